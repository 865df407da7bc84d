// Draws cells. ncurses remembers what is on the screen and sends only the difference.

#include "internal.h"

#include <stdlib.h>
#include <string.h>
#include <wchar.h>

// Which pair of colours has which number. A theme has a few dozen.
enum { slots = 4096 };
static struct {
  int32_t foreground, background;
  int32_t pair;
} known[slots];
static int32_t next_pair = 1;

void reset_colour_pairs(void) {
  memset(known, 0, sizeof known);
  next_pair = 1;
}

static int32_t make_pair(int32_t foreground, int32_t background) {
  if (next_pair >= COLOR_PAIRS || next_pair >= slots / 2) return 0;
#if HAVE_EXTENDED_PAIRS
  int made = init_extended_pair(next_pair, foreground, background);
#else
  int made = init_pair((short)next_pair, (short)foreground, (short)background);
#endif
  return made == ERR ? 0 : next_pair++;
}

// Pair 0 is the terminal's own colours, and stands in when there are no pairs left.
static int32_t pair_for(int32_t foreground, int32_t background) {
  if (terminal.colours == 0 || (foreground < 0 && background < 0)) return 0;
  uint32_t hash = (uint32_t)foreground * 2654435761u ^ (uint32_t)background * 2246822519u;
  for (uint32_t i = hash >> 20;; i++) {
    i %= slots;
    if (known[i].pair == 0) {
      int32_t pair = make_pair(foreground, background);
      if (pair == 0) return 0;
      known[i].foreground = foreground;
      known[i].background = background;
      known[i].pair = pair;
    }
    if (known[i].foreground == foreground && known[i].background == background) {
      return known[i].pair;
    }
  }
}

static attr_t attributes(uint32_t emphasis) {
  attr_t result = A_NORMAL;
  if (emphasis & 1) result |= A_BOLD;
  if (emphasis & 2) result |= A_REVERSE;
  if (emphasis & 4) result |= A_UNDERLINE;
  return result;
}

// Whether the C library, and with it ncurses, gives a glyph the columns that it has in the picture.
static bool is_known(const CTCell *cell) {
  if (cell->glyph >= 32 && cell->glyph <= 126) return !cell->isWide;
  return terminal.utf8 && wcwidth((wchar_t)cell->glyph) == (cell->isWide ? 2 : 1);
}

static void make_cell(cchar_t *target, const CTCell *cell, int32_t pair, attr_t attrs) {
  wchar_t text[6] = {L'?'};
  if (is_known(cell)) {
    text[0] = (wchar_t)cell->glyph;
    int length = 1;
    for (int i = 0; i < 4 && cell->marks[i] != 0; i++) {
      wchar_t mark = (wchar_t)cell->marks[i];
      if (terminal.utf8 && wcwidth(mark) == 0) text[length++] = mark;
    }
  }
#if HAVE_EXTENDED_PAIRS
  int extended = pair;
  setcchar(target, text, attrs, (short)pair, &extended);
#else
  setcchar(target, text, attrs, (short)pair, NULL);
#endif
}

// ncurses compares with what it believes to be on the screen, and writes the difference.
static void refresh_screen(void) {
  wnoutrefresh(stdscr);
  doupdate();
  spool_collect();
}

static void put_cells(int32_t y, int32_t x, const cchar_t *cells, int32_t count) {
  // Never wraps, and never moves the cursor.
  mvadd_wchnstr(y, x, cells, count);
  refresh_screen();
}

void ct_put_row(int32_t y, const CTCell *cells, int32_t count) {
  static cchar_t *line;
  static int32_t room;
  if (!terminal.running || y < 0 || y >= LINES) return;
  if (count > COLS) count = COLS;
  if (cells == NULL || count <= 0) return;
  if (count > room) {
    cchar_t *more = realloc(line, (size_t)count * sizeof *line);
    if (more == NULL) return;
    line = more;
    room = count;
  }
  // Neighbours mostly look the same, so pair and attributes are looked up once for a run.
  const CTCell *last = NULL;
  int32_t pair = 0;
  attr_t attrs = A_NORMAL;
  // A row is sent in pieces if it is longer than the way to the terminal holds.
  int32_t most = spool_columns(), start = 0, length = 0;
  for (int32_t x = 0; x < count; x++) {
    const CTCell *cell = &cells[x];
    if (last == NULL || cell->foreground != last->foreground ||
        cell->background != last->background || cell->emphasis != last->emphasis) {
      pair = pair_for(cell->foreground, cell->background);
      attrs = attributes(cell->emphasis);
      last = cell;
    }
    // ncurses gives a wide character its second column itself. Where there is none, or the character is replaced,
    // this column has a cell of its own.
    if (cell->glyph == 0 && x > 0 && is_known(&cells[x - 1])) continue;
    if (x - start >= most) {
      put_cells(y, start, line, length);
      start = x;
      length = 0;
    }
    CTCell blank = *cell;
    blank.glyph = ' ';
    blank.isWide = false;
    bool isCut = cell->isWide && x + 1 == count;
    make_cell(&line[length++], isCut ? &blank : cell, pair, attrs);
  }
  put_cells(y, start, line, length);
}

void ct_clear(void) {
  if (!terminal.running) return;
  werase(stdscr);
  clearok(curscr, TRUE);
  refresh_screen();
}

bool ct_flush(void) { return terminal.running && !terminal.suspended && spool_send(); }

CTInfo ct_info(void) {
  CTInfo info = {
    .colours = terminal.colours, .utf8 = terminal.utf8, .latin1 = terminal.latin1};
  if (terminal.running) {
    info.columns = COLS;
    info.rows = LINES;
  }
  return info;
}
