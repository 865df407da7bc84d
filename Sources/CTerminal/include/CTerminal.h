// The C interface to the terminal.
//
// Swift reaches the terminal only through these declarations. This header does not include curses,
// which keeps the macros, globals and short names of curses out of Swift. There is one terminal,
// and every function must be called on the main thread.

#pragma once

#include <stdbool.h>
#include <stdint.h>

// Imported by Swift as an enum that can be switched over exhaustively.
#define CT_ENUM(name) enum __attribute__((enum_extensibility(closed))) name : int32_t

typedef CT_ENUM(CTStart) {
  CTStartRunning,
  // The process has no controlling terminal.
  CTStartNoTerminal,
  // TERM is unset or empty.
  CTStartNoName,
  // TERM names nothing in the terminfo database.
  CTStartUnknownName,
  // The terminal cannot place its cursor or clear its screen.
  CTStartDumb,
  // A system call failed, and errno gives the reason.
  CTStartFailed,
} CTStart;

// Events other than input bytes.
typedef struct {
  // Whether the whole screen must be redrawn, because the terminal was resized, was returned by the shell, or accepts
  // output again after a stall.
  bool resized;
  // The signal that asks the program to quit, or 0. It is SIGHUP if the terminal has hung up.
  int32_t quit;
} CTEvents;

// A cell to draw. A colour is a palette index, 0xRRGGBB on a terminal with more than 256 colours, or -1 for the
// default. The bits of `emphasis` are 1 for bold, 2 for reverse and 4 for underline.
//
// `glyph` is 0 in the second cell of a wide character. `marks` holds the glyph's combining marks,
// up to the first 0.
typedef struct {
  uint32_t glyph;
  uint32_t marks[4];
  bool isWide;
  int32_t foreground, background;
  uint32_t emphasis;
} CTCell;

typedef struct {
  int32_t columns, rows;
  // The number of colours, or 0 if colour is unsupported.
  int32_t colours;
  // Whether the locale's encoding is UTF-8, and whether it is Latin-1.
  bool utf8, latin1;
} CTInfo;

// The terminal's capabilities, found without starting ncurses.
typedef struct {
  CTStart start;
  int32_t columns, rows;
  // The number of colours in the terminfo entry, or 0.
  int32_t colours;
  bool utf8, latin1;
  // Whether the terminfo entry supports mouse reports.
  bool mouse;
  // Whether a built-in terminfo entry is used because the system has none.
  bool builtin;
} CTCapabilities;

CTCapabilities ct_capabilities(void);
// Asks a UTF-8 terminal how many cells a black circle takes. Returns 0 if the terminal does not say.
int32_t ct_symbol_width(void);

// Takes control of the terminal. The terminal is restored by ct_stop, at exit or on a crash.
CTStart ct_start(bool mouse);
// Returns the value of TERM, or an empty string if it is unset.
const char *_Nonnull ct_term(void);
CTInfo ct_info(void);
void ct_set_mouse(bool on);
// Queries the background colour, the width of a black circle, or both. The replies, if any, arrive
// among the input bytes. The screen must be empty.
void ct_query(bool background, bool symbol_width);
// Whether a reply to ct_query may still arrive.
bool ct_awaits_reply(void);

// Restores the terminal, then prints the stderr output buffered since ct_start. Does nothing if
// ncurses is not running.
void ct_stop(void);

// Restores the terminal, then ends the process with the signal, so that the parent sees that signal as the cause.
_Noreturn void ct_die(int32_t signal);

// Whether the terminal accepts output at the moment. If not, a frame drawn now might never arrive.
bool ct_accepts_output(void);
// Clears the whole screen, including text that ncurses did not draw.
void ct_clear(void);
// Draws cells in row `y`, starting at the left edge. The output is buffered until ct_flush, unless
// memory runs out.
void ct_put_row(int32_t y, const CTCell *_Nullable cells, int32_t count);
// Shows the cursor in this cell. Call it after the rows of a frame, because drawing moves the cursor.
void ct_show_cursor(int32_t x, int32_t y);
void ct_hide_cursor(void);
// Sends the changes drawn since the last flush. Returns false if the terminal does not accept them.
// The screen's contents are then unknown, and ct_take_events reports when to redraw.
bool ct_flush(void);

// Waits for input or a signal, for at most `milliseconds`, or without a limit if that is negative.
void ct_wait(int32_t milliseconds);
// Reads up to `capacity` input bytes without blocking, and returns their count.
int32_t ct_read(uint8_t *_Nonnull bytes, int32_t capacity);
// Returns the events since the last call.
//
// After Ctrl-Z, this call stops the process, and returns once it is in the foreground again.
CTEvents ct_take_events(void);
