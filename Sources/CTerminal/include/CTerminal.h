// The C interface to the terminal.
//
// Everything Swift may know about the terminal is declared here. The header includes no curses header,
// so that none of its macros, globals and short names reach Swift. There is one terminal, and all
// functions are for the main thread.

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
  // The system refused something; errno says what.
  CTStartFailed,
} CTStart;

// Events other than input bytes.
typedef struct {
  // The terminal has another size, has been given back by the shell, or takes pictures again: everything is to be
  // drawn from the start.
  bool resized;
  // The signal that asks the program to end, SIGHUP too if the terminal has gone; or 0.
  int32_t quit;
} CTEvents;

// A cell as it is sent. A colour is an index, or 0xRRGGBB if there are more than 256, or -1 for the
// terminal's own. Emphasis: 1 bold, 2 reverse, 4 underline.
//
// `glyph` is 0 in the second cell of what is two columns wide. `marks` are written into the glyph; 0 ends them.
typedef struct {
  uint32_t glyph;
  uint32_t marks[4];
  bool isWide;
  int32_t foreground, background;
  uint32_t emphasis;
} CTCell;

typedef struct {
  int32_t columns, rows;
  // How many colours there are; 0 for none, or none wanted.
  int32_t colours;
  // The locale's encoding is UTF-8, or Latin-1.
  bool utf8, latin1;
} CTInfo;

// The terminal's capabilities, found without starting ncurses.
typedef struct {
  CTStart start;
  int32_t columns, rows;
  // How many colours its description has; 0 for none.
  int32_t colours;
  bool utf8, latin1;
  // It is asked to report the mouse.
  bool mouse;
  // The system has no description of it, and the program's own is used.
  bool builtin;
} CTCapabilities;

CTCapabilities ct_capabilities(void);

// Takes the terminal over. It is given back by ct_stop, at exit, and when the program crashes.
CTStart ct_start(bool mouse, bool colour);
// The name the terminal goes by, TERM; empty if it has none.
const char *_Nonnull ct_term(void);
CTInfo ct_info(void);
void ct_set_mouse(bool on);
// Queries the background colour. The reply, if any, arrives among the input bytes.
void ct_query_background(void);
// Whether that reply may still arrive.
bool ct_awaits_reply(void);

// Gives the terminal back as it was, then prints what went to stderr meanwhile. Harmless if not started.
void ct_stop(void);

// Stops, then ends the process by a signal, so that the parent learns the true reason.
_Noreturn void ct_die(int32_t signal);

// Whether the terminal accepts output at the moment. If not, a frame drawn now might never arrive.
bool ct_accepts_output(void);
// Empties the whole screen, whatever is believed to be on it.
void ct_clear(void);
// Draws cells from the left of a row. Nothing is sent before ct_flush.
void ct_put_row(int32_t y, const CTCell *_Nullable cells, int32_t count);
// Sends what has changed since the last time. False if the terminal does not accept it: the screen's contents are
// then unknown, and ct_take_events reports when to redraw.
bool ct_flush(void);

// Sleeps until something has come, or for so many milliseconds; for ever if negative.
void ct_wait(int32_t milliseconds);
// Takes bytes that have come, as many as there is room for; returns how many.
int32_t ct_read(uint8_t *_Nonnull bytes, int32_t room);
// Returns the events since the last call.
//
// Ctrl-Z is dealt with here: it returns when the program has the terminal again.
CTEvents ct_take_events(void);
