// Draws cells. ncurses remembers what is on the screen and sends only the difference.

#include "internal.h"

#include <stdlib.h>
#include <string.h>
#include <wchar.h>

// A hash table from foreground and background colour to ncurses pair number. A theme uses a few dozen pairs.
enum { slot_count = 4096 };
static struct {
  int32_t foreground, background;
  int32_t pair;
} colour_pairs[slot_count];
static int32_t next_pair = 1;

void reset_colour_pairs(void) {
  memset(colour_pairs, 0, sizeof colour_pairs);
  next_pair = 1;
}

static int32_t make_pair(int32_t foreground, int32_t background) {
  if (next_pair >= COLOR_PAIRS || next_pair >= slot_count / 2) return 0;
#if HAVE_EXTENDED_PAIRS
  int status = init_extended_pair(next_pair, foreground, background);
#else
  int status = init_pair((short)next_pair, (short)foreground, (short)background);
#endif
  return status == ERR ? 0 : next_pair++;
}

// Pair 0 has the terminal's default colours, and is also returned when no pair numbers are left.
static int32_t pair_for(int32_t foreground, int32_t background) {
  if (terminal.colours == 0 || (foreground < 0 && background < 0)) return 0;
  uint32_t hash = (uint32_t)foreground * 2654435761u ^ (uint32_t)background * 2246822519u;
  for (uint32_t i = hash >> 20;; i++) {
    i %= slot_count;
    if (colour_pairs[i].pair == 0) {
      int32_t pair = make_pair(foreground, background);
      if (pair == 0) return 0;
      colour_pairs[i].foreground = foreground;
      colour_pairs[i].background = background;
      colour_pairs[i].pair = pair;
    }
    if (colour_pairs[i].foreground == foreground && colour_pairs[i].background == background) {
      return colour_pairs[i].pair;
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

// Whether the C library, and therefore ncurses, agrees with the cell about the width of its glyph.
static bool has_expected_width(const CTCell *cell) {
  if (cell->glyph >= 32 && cell->glyph <= 126) return !cell->isWide;
  return terminal.utf8 && wcwidth((wchar_t)cell->glyph) == (cell->isWide ? 2 : 1);
}

static void make_cell(cchar_t *target, const CTCell *cell, int32_t pair, attr_t attrs) {
  wchar_t text[6] = {L'?'};
  if (has_expected_width(cell)) {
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

// Makes ncurses write the changes since the last refresh, and buffers that output.
static void refresh_screen(void) {
  wnoutrefresh(stdscr);
  doupdate();
  spool_collect();
}

static void put_cells(int32_t y, int32_t x, const cchar_t *cells, int32_t count) {
  // This call never wraps to the next row, and never moves the cursor.
  mvadd_wchnstr(y, x, cells, count);
  refresh_screen();
}

void ct_put_row(int32_t y, const CTCell *cells, int32_t count) {
  static cchar_t *line;
  static int32_t capacity;
  if (!terminal.running || y < 0 || y >= LINES) return;
  if (count > COLS) count = COLS;
  if (cells == NULL || count <= 0) return;
  if (count > capacity) {
    cchar_t *larger = realloc(line, (size_t)count * sizeof *line);
    if (larger == NULL) return;
    line = larger;
    capacity = count;
  }
  // Adjacent cells usually share a style, so the colour pair and attributes are looked up only when it changes.
  const CTCell *last = NULL;
  int32_t pair = 0;
  attr_t attrs = A_NORMAL;
  // A row is written in pieces if its output could fill the pipe that ncurses writes to.
  int32_t max_columns = spool_columns(), start = 0, length = 0;
  for (int32_t x = 0; x < count; x++) {
    const CTCell *cell = &cells[x];
    if (last == NULL || cell->foreground != last->foreground ||
        cell->background != last->background || cell->emphasis != last->emphasis) {
      pair = pair_for(cell->foreground, cell->background);
      attrs = attributes(cell->emphasis);
      last = cell;
    }
    // Skip the second cell of a wide character, which ncurses fills itself. That cell is drawn only if it starts the
    // row, or if the wide character was replaced by '?'.
    if (cell->glyph == 0 && x > 0 && has_expected_width(&cells[x - 1])) continue;
    if (x - start >= max_columns) {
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

void ct_show_cursor(int32_t x, int32_t y) {
  if (!terminal.running) return;
  // While rows are drawn, ncurses may leave the cursor anywhere.
  leaveok(stdscr, FALSE);
  wmove(stdscr, y, x);
  refresh_screen();
  leaveok(stdscr, TRUE);
  if (curs_set(1) != 1) spool_collect();
}

void ct_hide_cursor(void) {
  if (terminal.running && curs_set(0) != 0) spool_collect();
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
