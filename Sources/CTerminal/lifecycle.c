// Starts and stops ncurses, and suspends and resumes it for job control.

#include "internal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/select.h>
#include <unistd.h>

// Else a file that is opened takes the number of one that is closed, and gets what is written for people.
static void fill_standard_descriptors(void) {
  for (int fd = 0; fd <= 2; fd++) {
    // The lowest number that is free is taken.
    if (fcntl(fd, F_GETFD) < 0) open("/dev/null", fd == 0 ? O_RDONLY : O_WRONLY);
  }
}

static void release(void) {
  spool_end();
  if (terminal.fd >= 0) close(terminal.fd);
  terminal = (Terminal){.fd = -1};
}

// MARK: Line settings

// SIGTTOU stops a background process that writes to its terminal or changes the line settings. It is blocked
// while the terminal is in use, or the program could neither restore the terminal nor exit from the background.
static void block_sigttou(bool blocked) {
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, SIGTTOU);
  sigprocmask(blocked ? SIG_BLOCK : SIG_UNBLOCK, &set, NULL);
}

// How the line was set up last for the program.
static struct termios ours;

// Bytes come as they were typed, and go out as they are; only Ctrl-C, Ctrl-\ and Ctrl-Z are signals, so that a
// program that is busy hears them. Ctrl-S does not stop the line.
static void enter_cbreak_mode(void) {
  struct termios modes = terminal.saved;
  modes.c_iflag &= ~(tcflag_t)(IXON | IXOFF | ICRNL | INLCR | IGNCR | ISTRIP | PARMRK);
  modes.c_oflag &= ~(tcflag_t)OPOST;
  modes.c_lflag &= ~(tcflag_t)(ICANON | ECHO | ECHONL | IEXTEN);
  modes.c_cc[VMIN] = 1;
  modes.c_cc[VTIME] = 0;
  set_termios(&modes);
  tcgetattr(terminal.fd, &ours);
}

// A shell that has the terminal while the program is stopped may have set the line up for itself.
static bool is_line_ours(void) {
  struct termios now;
  return is_in_foreground() ||
         (tcgetattr(terminal.fd, &now) == 0 && now.c_iflag == ours.c_iflag &&
          now.c_oflag == ours.c_oflag && now.c_lflag == ours.c_lflag);
}

// MARK: Mouse reporting and bracketed paste

// Reports of presses, releases and drags, by numbers and not by characters, which end at column 223; and marks
// around what is pasted, so that a pasted `q` does not quit. Terminals that do not know one of these ignore it.
static const char mouse_on[] = "\033[?1000h\033[?1002h\033[?1006h";
static const char mouse_off[] = "\033[?1006l\033[?1002l\033[?1000l";
static const char paste_on[] = "\033[?2004h", paste_off[] = "\033[?2004l";

void ct_set_mouse(bool on) {
  if (!terminal.running) return;
  terminal.mouse = on;
  if (!terminal.suspended) write_control_sequence(on ? mouse_on : mouse_off);
}

// MARK: Starting and stopping

void update_size(void) {
  // More than any screen has: a line can be told any size, and pictures are made for it.
  enum { most_columns = 1000, most_rows = 500 };
  struct winsize size;
  if (ioctl(terminal.fd, TIOCGWINSZ, &size) != 0 || size.ws_row == 0 || size.ws_col == 0) return;
  resizeterm(size.ws_row < most_rows ? size.ws_row : most_rows,
             size.ws_col < most_columns ? size.ws_col : most_columns);
}

static void enter_screen(void) {
  enter_cbreak_mode();
  update_size();
  // Whatever had the terminal has left its own text.
  ct_clear();
  spool_send();
  write_control_sequence(paste_on);
  if (terminal.mouse) write_control_sequence(mouse_on);
}

static void leave_screen(void) {
  if (terminal.mouse) write_control_sequence(mouse_off);
  write_control_sequence(paste_off);
  // Where a window has grown since, some terminals would leave parts of the picture among what was there before.
  ct_clear();
  endwin();
  spool_collect();
  spool_send();
  if (!is_line_ours()) return;
  if (is_in_foreground()) discard_pending_replies();
  set_termios(&terminal.saved);
  // A wheel that is still turning would be typed into the shell.
  if (terminal.mouse) tcflush(terminal.fd, TCIFLUSH);
}

static void set_modes(bool colour) {
  nonl();
  // Pictures are sent whole, whatever has been typed meanwhile.
  typeahead(-1);
  curs_set(0);
  leaveok(stdscr, TRUE);
  if (colour && has_colors()) {
    start_color();
    use_default_colors();
    terminal.colours = COLORS;
  }
}

CTStart ct_start(bool mouse, bool colour) {
  static bool registered;
  if (terminal.running) return CTStartRunning;
  release();
  fill_standard_descriptors();
  terminal.fd = open("/dev/tty", O_RDWR | O_NOCTTY | O_CLOEXEC | O_NONBLOCK);
  if (terminal.fd < 0) return CTStartNoTerminal;
  CTStart probed = terminfo_probe(terminal.fd);
  if (probed != CTStartRunning) {
    release();
    return probed;
  }
  choose_encoding();
  FILE *spool = spool_begin();
  // Started in the background it is stopped here until it has the terminal, and can be ended like any program.
  if (spool == NULL || tcflow(terminal.fd, TCOON) != 0 ||
      tcgetattr(terminal.fd, &terminal.saved) != 0 || !signals_begin(crash_restore)) {
    int reason = errno;
    release();
    errno = reason;
    return CTStartFailed;
  }
  if (!registered) registered = atexit(ct_stop) == 0;

  // The size is the terminal's own, whatever LINES and COLUMNS say; it is found out by update_size.
  use_env(FALSE);
#if defined(NCURSES_VERSION_PATCH) && NCURSES_VERSION_PATCH >= 20120421
  // Else a description without a size is refused.
  use_tioctl(TRUE);
#endif
  if (!capture_begin() || (terminal.screen = newterm(NULL, spool, spool)) == NULL) {
    int reason = errno;
    capture_end();
    signals_end();
    release();
    errno = reason;
    return CTStartFailed;
  }
  block_sigttou(true);
  reset_colour_pairs();
  set_modes(colour);
  crash_begin();
  terminal.running = true;
  terminal.mouse = mouse;
  enter_screen();
  return CTStartRunning;
}

void ct_stop(void) {
  if (!terminal.running) return;
  if (!terminal.suspended) leave_screen();
  terminal.running = false;
  crash_end();
  signals_end();
  delscreen(terminal.screen);
  capture_end();
  release();
  block_sigttou(false);
}

void ct_die(int32_t number) {
  ct_stop();
  fflush(NULL);
  raise_by_default(number);
  _exit(128 + number);
}

// MARK: Job control

static bool may_go_on(void) {
  signals_drain();
  return pending_signals.quit != 0 || is_in_foreground();
}

// Stops until the program has the terminal in the foreground again, or is told to end.
static void wait_for_foreground(void) {
  while (!is_in_foreground()) {
    stop_unless(may_go_on);
    if (pending_signals.quit != 0) return;
    // A process that no shell looks after any more is not stopped: it waits for the end of its terminal.
    if (!is_in_foreground()) select(0, NULL, NULL, NULL, &(struct timeval){.tv_usec = 100000});
  }
  terminal.suspended = false;
  enter_screen();
}

// Ctrl-Z: the shell has the terminal until the program is continued.
void suspend(void) {
  leave_screen();
  terminal.suspended = true;
  stop_by_default();
  wait_for_foreground();
}

// Continued after it was stopped from outside: the shell, or whatever had the terminal, has left its own modes.
void resume(void) { wait_for_foreground(); }
