// Declarations shared by the files of CTerminal, lowest layer first.
//
// A file may use only the files listed before it; LayeringTests checks this. Functions marked "Signal handlers
// call this" must use only async-signal-safe calls.

#pragma once

#if defined(__linux__) && !defined(_GNU_SOURCE)
#define _GNU_SOURCE 1
#endif

#include "CTerminal.h"

#include <curses.h>
#include <signal.h>
#include <stddef.h>
#include <termios.h>

// ncurses 6.1 added colour pair numbers and colour numbers above 32767.
#if defined(NCURSES_VERSION_PATCH) && NCURSES_VERSION_PATCH >= 20180127
#define HAVE_EXTENDED_PAIRS 1
#endif

// MARK: state.c

typedef struct {
  // A non-blocking descriptor of the controlling terminal, or -1.
  int fd;
  SCREEN *screen;
  // The line settings to restore.
  struct termios saved;
  // Whether ncurses has been started, and whether Ctrl-Z has since returned the terminal to the shell.
  bool running, suspended;
  bool mouse;
  int32_t colours;
  bool utf8, latin1;
} Terminal;

extern Terminal terminal;

// Changes the line settings immediately. Signal handlers call this.
void set_termios(const struct termios *modes);
bool is_in_foreground(void);
// Sets the locale's character type and records its encoding in `terminal`.
void choose_encoding(void);

// MARK: builtin_terminfo.c

typedef struct {
  const char *name, *description;
} BuiltinTerminfo;

// Ends with an entry whose name is NULL.
extern const BuiltinTerminfo builtin_terminfo[];

// MARK: terminfo.c

// Checks that TERM names a usable terminal. If the name is unknown, sets TERM to the name of a
// similar terminal if possible.
CTStart terminfo_probe(int fd);
// Whether the current terminfo entry has a non-empty value for the string capability.
bool terminfo_has(const char *capability);
// Fills in the fields that come from the terminfo entry.
void terminfo_describe(int fd, CTCapabilities *capabilities);

// MARK: capabilities.c

// Defines only functions of CTerminal.h.

// MARK: signals.c

typedef struct {
  bool resized, stopped, continued;
  // The signal that asks the program to quit, or 0.
  int quit;
} PendingSignals;

extern PendingSignals pending_signals;

// Installs handlers that write each signal to a pipe. If the program ignores repeated requests to quit, the handler
// calls `restore`, which must be async-signal-safe, and ends the process.
bool signals_begin(void (*restore)(void));
void signals_end(void);
// A descriptor that is readable when a signal has arrived.
int signals_fd(void);
// Moves signals from the pipe to `pending_signals`. Signal handlers call this, through write_bytes.
void signals_drain(void);
bool signals_are_pending(void);
void signals_acknowledge_quit(void);
// Stops the process as an uncaught SIGTSTP would, and returns when it is continued.
void stop_by_default(void);
// Stops the process like stop_by_default, unless `may_continue` returns true. A SIGCONT that
// arrives while `may_continue` runs also cancels the stop.
void stop_unless(bool (*may_continue)(void));
// Raises a signal with its default action. Signal handlers call this.
void raise_by_default(int signal);

// MARK: poll.c

enum { READABLE = 1, WRITABLE = 2, SIGNALLED = 4 };

// Waits for a signal, or for the terminal to meet a condition in `wanted` (READABLE, WRITABLE or
// both). Returns the flags of the conditions met, plus SIGNALLED if a signal arrived, or 0 on
// timeout or error. A negative timeout means no limit. Signal handlers call this.
int poll_terminal(int wanted, int milliseconds);

// MARK: write.c

// Opens the spool, the pipe that ncurses writes to.
FILE *spool_begin(void);
void spool_end(void);
// How many cells ncurses may write between calls of spool_collect without filling the pipe.
int32_t spool_columns(void);
// Moves what ncurses has written from the pipe to a buffer.
void spool_collect(void);
// Writes the buffer to the terminal. If the terminal stalls, discards the rest and returns false.
bool spool_send(void);
// Whether the last spool_send failed.
bool is_stalled(void);
// Writes to the terminal directly, bypassing ncurses. Signal handlers call this.
bool write_bytes(const char *bytes, size_t length);
// Writes an xterm control sequence directly. Returns false if the write fails or stalls. Also
// returns false, without writing, if the terminal might not understand the sequence.
bool write_control_sequence(const char *sequence);

// MARK: stderr_capture.c

// Starts to buffer stderr, if it is the terminal.
bool capture_begin(void);
// Restores stderr and prints what was buffered. Signal handlers call this.
void capture_end(void);

// MARK: crash.c

// Installs handlers for fatal signals.
void crash_begin(void);
void crash_end(void);
// Restores the terminal without ncurses. Signal handlers call this.
void crash_restore(void);

// MARK: draw.c

void reset_colour_pairs(void);

// MARK: query.c

// Draws U+25CF BLACK CIRCLE at the start of the line, asks for the cursor's position, and erases the line.
extern const char symbol_width_query[];
// Scans input for the device attributes reply, which shows that no more replies are outstanding.
void scan_for_reply(const uint8_t *bytes, ssize_t count);
// Reads and discards outstanding replies, which would otherwise be typed into the shell.
void discard_pending_replies(void);

// MARK: lifecycle.c

// Handles Ctrl-Z: restores the terminal, stops the process and resumes.
void suspend(void);
// Waits until the process is in the foreground, then sets the terminal up again. Returns early if a
// signal asks the program to quit during the wait.
void resume(void);
// Passes the terminal's current size to ncurses.
void update_size(void);

// MARK: symbol_width.c

// Defines only functions of CTerminal.h.

// MARK: input.c

// Defines only functions of CTerminal.h.
