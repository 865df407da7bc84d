// Signals are turned into bytes in a pipe, so that they are handled between frames and not within one.
//
// ncurses has its own handlers for SIGINT, SIGTERM, SIGTSTP and SIGWINCH, but does not replace a
// handler that is already installed.

#include "internal.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/select.h>
#include <unistd.h>

PendingSignals pending_signals;

static int pipe_fds[2] = {-1, -1};

// Requests to quit since the last call of signals_acknowledge_quit.
static volatile sig_atomic_t unacknowledged;

// After this many unacknowledged requests to quit, on_signal assumes that the program has hung and
// ends the process.
enum { max_unacknowledged = 3 };

// on_signal calls this function before ending the process. The pointer is set before on_signal is
// installed, and does not change until on_signal has been removed.
static void (*volatile restore_terminal)(void);

typedef struct {
  bool installed;
  struct sigaction previous;
} SignalHandler;

static SignalHandler handlers[NSIG];

// Whether a signal is written to the pipe. True for SIGWINCH, SIGTSTP, SIGCONT and all signals that
// end a process by default, except those that crash.c handles or that cannot be caught.
static bool is_handled(int number) {
  switch (number) {
  case SIGKILL: case SIGSTOP: return false;
  case SIGCHLD: case SIGURG: return false;
  case SIGTTIN: case SIGTTOU: return false;
  case SIGSEGV: case SIGBUS: case SIGILL: case SIGTRAP: case SIGFPE: case SIGABRT: return false;
#if defined(SIGINFO)
  case SIGINFO: return false;
#endif
  default: return true;
  }
}

static void on_signal(int number) {
  int saved_errno = errno;
  unsigned char byte = (unsigned char)number;
  ssize_t written = write(pipe_fds[1], &byte, 1);
  (void)written;  // If the pipe is full, enough signals are pending that this one can be dropped.
  bool is_quit_request = number != SIGWINCH && number != SIGTSTP && number != SIGCONT;
  if (is_quit_request && ++unacknowledged >= max_unacknowledged) {
    restore_terminal();
    raise_by_default(number);
  }
  errno = saved_errno;
}

bool signals_begin(void (*restore)(void)) {
  if (pipe(pipe_fds) != 0) return false;
  restore_terminal = restore;
  for (int i = 0; i < 2; i++) {
    fcntl(pipe_fds[i], F_SETFL, O_NONBLOCK);
    fcntl(pipe_fds[i], F_SETFD, FD_CLOEXEC);
  }
  pending_signals = (PendingSignals){0};
  unacknowledged = 0;
  struct sigaction action = {.sa_handler = on_signal, .sa_flags = SA_RESTART};
  sigset_t handled;
  sigemptyset(&handled);
  sigemptyset(&action.sa_mask);
  for (int number = 1; number < NSIG; number++) {
    handlers[number].installed = false;
    // Except for SIGWINCH, signals that the parent set to be ignored (nohup, a shell without job
    // control) stay ignored. sigaction fails for the signals that the C library reserves.
    if (!is_handled(number) || sigaction(number, NULL, &handlers[number].previous) != 0) continue;
    if (handlers[number].previous.sa_handler == SIG_IGN && number != SIGWINCH) continue;
    handlers[number].installed = sigaction(number, &action, NULL) == 0;
    if (handlers[number].installed) sigaddset(&handled, number);
  }
  // The parent may have blocked these signals, as the threads of a thread pool do.
  sigprocmask(SIG_UNBLOCK, &handled, NULL);
  return true;
}

void signals_end(void) {
  for (int number = 1; number < NSIG; number++) {
    if (handlers[number].installed) sigaction(number, &handlers[number].previous, NULL);
    handlers[number].installed = false;
  }
  for (int i = 0; i < 2; i++) {
    if (pipe_fds[i] >= 0) close(pipe_fds[i]);
    pipe_fds[i] = -1;
  }
}

int signals_fd(void) { return pipe_fds[0]; }

bool signals_are_pending(void) {
  return pending_signals.resized || pending_signals.stopped || pending_signals.continued ||
         pending_signals.quit != 0;
}

void signals_acknowledge_quit(void) {
  unacknowledged = 0;
  pending_signals.quit = 0;
}

void signals_drain(void) {
  unsigned char bytes[64];
  ssize_t length;
  while ((length = read(pipe_fds[0], bytes, sizeof bytes)) > 0) {
    for (ssize_t i = 0; i < length; i++) {
      switch (bytes[i]) {
      case SIGWINCH: pending_signals.resized = true; break;
      case SIGTSTP: pending_signals.stopped = true; break;
      case SIGCONT: pending_signals.continued = true; break;
      default:
        // SIGINT might cancel just the current operation, so SIGINT must not overwrite a signal
        // that ends the program.
        if (pending_signals.quit == 0 || pending_signals.quit == SIGINT) pending_signals.quit = bytes[i];
      }
    }
  }
}

void stop_by_default(void) {
  struct sigaction previous, default_action = {.sa_handler = SIG_DFL};
  sigemptyset(&default_action.sa_mask);
  sigaction(SIGTSTP, &default_action, &previous);
  raise(SIGTSTP);
  sigaction(SIGTSTP, &previous, NULL);
}

// Stops the process unless `may_continue` returns true, and returns when the process is continued.
//
// To avoid a race, SIGTSTP is blocked and raised before `may_continue` is called. A shell sends
// SIGCONT after handing over the terminal or sending a signal to quit. SIGCONT discards the pending
// SIGTSTP, so the process cannot stop after the SIGCONT that was meant to wake it.
void stop_unless(bool (*may_continue)(void)) {
  struct sigaction previous, default_action = {.sa_handler = SIG_DFL};
  sigset_t stop;
  sigemptyset(&default_action.sa_mask);
  sigemptyset(&stop);
  sigaddset(&stop, SIGTSTP);
  sigprocmask(SIG_BLOCK, &stop, NULL);
  sigaction(SIGTSTP, &default_action, &previous);
  raise(SIGTSTP);
  if (may_continue()) {
    // Ignoring the signal discards the pending SIGTSTP.
    default_action.sa_handler = SIG_IGN;
    sigaction(SIGTSTP, &default_action, NULL);
  }
  sigprocmask(SIG_UNBLOCK, &stop, NULL);
  sigaction(SIGTSTP, &previous, NULL);
}

// If this is called from the signal's own handler, the default action happens when the handler returns.
void raise_by_default(int number) {
  struct sigaction default_action = {.sa_handler = SIG_DFL};
  sigemptyset(&default_action.sa_mask);
  sigaction(number, &default_action, NULL);
  raise(number);
}
