// Starts and stops ncurses, and suspends and resumes it for job control.

#include "internal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/select.h>
#include <unistd.h>

// Opens /dev/null for a closed stdin, stdout or stderr. Otherwise the next file opened would get that descriptor, and
// receive messages meant for the user.
static void fill_standard_descriptors(void) {
  for (int fd = 0; fd <= 2; fd++) {
    // open returns the lowest free descriptor, which is `fd`.
    if (fcntl(fd, F_GETFD) < 0) open("/dev/null", fd == 0 ? O_RDONLY : O_WRONLY);
  }
}

static void release(void) {
  spool_end();
  if (terminal.fd >= 0) close(terminal.fd);
  terminal = (Terminal){.fd = -1};
}

// MARK: Line settings

// SIGTTOU stops a background process that changes the line settings or, if TOSTOP is set, writes to
// its terminal. The program blocks SIGTTOU from ct_start to ct_stop. Otherwise the program could
// neither restore the terminal nor exit while in the background.
static void block_sigttou(bool blocked) {
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, SIGTTOU);
  sigprocmask(blocked ? SIG_BLOCK : SIG_UNBLOCK, &set, NULL);
}

// The line settings that enter_cbreak_mode last applied.
static struct termios applied_modes;

// Turns off line editing, echo, Ctrl-S flow control and the translation of input and output. Ctrl-C, Ctrl-\ and Ctrl-Z
// still raise signals, so that they work while the program is busy.
static void enter_cbreak_mode(void) {
  struct termios modes = terminal.saved;
  modes.c_iflag &= ~(tcflag_t)(IXON | IXOFF | ICRNL | INLCR | IGNCR | ISTRIP | PARMRK);
  modes.c_oflag &= ~(tcflag_t)OPOST;
  modes.c_lflag &= ~(tcflag_t)(ICANON | ECHO | ECHONL | IEXTEN);
  modes.c_cc[VMIN] = 1;
  modes.c_cc[VTIME] = 0;
  set_termios(&modes);
  tcgetattr(terminal.fd, &applied_modes);
}

// Whether this program may restore the line settings. In the background, the shell may have applied its own.
static bool owns_line_settings(void) {
  struct termios now;
  return is_in_foreground() ||
         (tcgetattr(terminal.fd, &now) == 0 && now.c_iflag == applied_modes.c_iflag &&
          now.c_oflag == applied_modes.c_oflag && now.c_lflag == applied_modes.c_lflag);
}

// MARK: Mouse reporting and bracketed paste

// The mouse sequences turn reports of presses, releases and drags on and off. The reports use SGR
// encoding, because the default encoding ends at column 223. Bracketed paste keeps a pasted `q`
// from quitting the program. Terminals ignore the modes that they do not support.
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
  // Limit the size, because a terminal can report any size and memory is allocated for frames that
  // large. These limits exceed every real screen.
  enum { max_columns = 1000, max_rows = 500 };
  struct winsize size;
  if (ioctl(terminal.fd, TIOCGWINSZ, &size) != 0 || size.ws_row == 0 || size.ws_col == 0) return;
  resizeterm(size.ws_row < max_rows ? size.ws_row : max_rows,
             size.ws_col < max_columns ? size.ws_col : max_columns);
}

static void enter_screen(void) {
  enter_cbreak_mode();
  update_size();
  // Remove the text that the shell or another program left on the screen.
  ct_clear();
  spool_send();
  write_control_sequence(paste_on);
  if (terminal.mouse) write_control_sequence(mouse_on);
}

static void leave_screen(void) {
  if (terminal.mouse) write_control_sequence(mouse_off);
  write_control_sequence(paste_off);
  // Clear the screen first. Otherwise, if the window has grown, some terminals leave parts of the
  // last frame on the shell's screen.
  ct_clear();
  endwin();
  spool_collect();
  spool_send();
  if (!owns_line_settings()) return;
  if (is_in_foreground()) discard_pending_replies();
  set_termios(&terminal.saved);
  // Discard unread mouse reports, such as those of a turning wheel, so that the shell does not receive them.
  if (terminal.mouse) tcflush(terminal.fd, TCIFLUSH);
}

static void set_modes(void) {
  nonl();
  // Pending input must not interrupt the drawing of a frame.
  typeahead(-1);
  curs_set(0);
  leaveok(stdscr, TRUE);
  if (has_colors()) {
    start_color();
    use_default_colors();
    terminal.colours = COLORS;
  }
}

CTStart ct_start(bool mouse) {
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
  // tcflow stops a background process until the process is in the foreground. No signal handlers
  // are installed yet, so the waiting process can be killed as usual.
  if (spool == NULL || tcflow(terminal.fd, TCOON) != 0 ||
      tcgetattr(terminal.fd, &terminal.saved) != 0 || !signals_begin(crash_restore)) {
    int saved_errno = errno;
    release();
    errno = saved_errno;
    return CTStartFailed;
  }
  if (!registered) registered = atexit(ct_stop) == 0;

  // Ignore the variables LINES and COLUMNS, because update_size asks the terminal for its size.
  // Apple's ncurses 5.7 has no use_tioctl, without which use_env(FALSE) rejects an entry that gives no size.
  unsetenv("LINES");
  unsetenv("COLUMNS");
  if (!capture_begin() || (terminal.screen = newterm(NULL, spool, spool)) == NULL) {
    int saved_errno = errno;
    capture_end();
    signals_end();
    release();
    errno = saved_errno;
    return CTStartFailed;
  }
  block_sigttou(true);
  reset_colour_pairs();
  set_modes();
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

static bool may_continue(void) {
  signals_drain();
  return pending_signals.quit != 0 || is_in_foreground();
}

// Stops the process until it is in the foreground again, or a signal asks it to quit.
static void wait_for_foreground(void) {
  while (!is_in_foreground()) {
    stop_unless(may_continue);
    if (pending_signals.quit != 0) return;
    // SIGTSTP does not stop an orphaned process group, so sleep between checks until the terminal hangs up.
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

// After another process has stopped and continued this one, the terminal may have the shell's settings.
void resume(void) { wait_for_foreground(); }
