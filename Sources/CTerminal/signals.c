// Signals are turned into bytes in a pipe, so that they are handled between frames and not within one.
//
// ncurses would install handlers of its own for three of these; it leaves alone what is already taken.

#include "internal.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/select.h>
#include <unistd.h>

PendingSignals pending_signals;

static int ends[2] = {-1, -1};

// Requests to quit since the last call of signals_acknowledge_quit.
static volatile sig_atomic_t unacknowledged;

// After this many unacknowledged requests to quit, the program is taken to hang and the handler ends it.
enum { most_unacknowledged = 3 };

// Called by the handler before it ends the process. Set before the handler is installed, and unchanged while it is.
static void (*volatile restore_terminal)(void);

typedef struct {
  bool taken;
  struct sigaction before;
} Taken;

static Taken all[NSIG];

// Whether a signal is turned into a byte: those of the terminal and of its shell, and all that would end a program
// that knows nothing of them. A crash has a file of its own; the rest is ignored anyway, or cannot be caught.
static bool is_ours(int number) {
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
  int reason = errno;
  unsigned char byte = (unsigned char)number;
  ssize_t written = write(ends[1], &byte, 1);
  (void)written;  // A full pipe holds more signals than anybody needs to hear of.
  bool asks = number != SIGWINCH && number != SIGTSTP && number != SIGCONT;
  if (asks && ++unacknowledged >= most_unacknowledged) {
    restore_terminal();
    raise_by_default(number);
  }
  errno = reason;
}

bool signals_begin(void (*restore)(void)) {
  if (pipe(ends) != 0) return false;
  restore_terminal = restore;
  for (int i = 0; i < 2; i++) {
    fcntl(ends[i], F_SETFL, O_NONBLOCK);
    fcntl(ends[i], F_SETFD, FD_CLOEXEC);
  }
  pending_signals = (PendingSignals){0};
  unacknowledged = 0;
  struct sigaction ours = {.sa_handler = on_signal, .sa_flags = SA_RESTART};
  sigset_t mine;
  sigemptyset(&mine);
  sigemptyset(&ours.sa_mask);
  for (int number = 1; number < NSIG; number++) {
    all[number].taken = false;
    // What our parent had us ignore (nohup, a shell without job control) stays ignored. The C library keeps some
    // for itself.
    if (!is_ours(number) || sigaction(number, NULL, &all[number].before) != 0) continue;
    if (all[number].before.sa_handler == SIG_IGN && number != SIGWINCH) continue;
    all[number].taken = sigaction(number, &ours, NULL) == 0;
    if (all[number].taken) sigaddset(&mine, number);
  }
  // Whoever has started us may have blocked them, as threads of a pool do.
  sigprocmask(SIG_UNBLOCK, &mine, NULL);
  return true;
}

void signals_end(void) {
  for (int number = 1; number < NSIG; number++) {
    if (all[number].taken) sigaction(number, &all[number].before, NULL);
    all[number].taken = false;
  }
  for (int i = 0; i < 2; i++) {
    if (ends[i] >= 0) close(ends[i]);
    ends[i] = -1;
  }
}

int signals_fd(void) { return ends[0]; }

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
  while ((length = read(ends[0], bytes, sizeof bytes)) > 0) {
    for (ssize_t i = 0; i < length; i++) {
      switch (bytes[i]) {
      case SIGWINCH: pending_signals.resized = true; break;
      case SIGTSTP: pending_signals.stopped = true; break;
      case SIGCONT: pending_signals.continued = true; break;
      default:
        // Ctrl-C may only end what is under way, so it never takes the place of one that means the end.
        if (pending_signals.quit == 0 || pending_signals.quit == SIGINT) pending_signals.quit = bytes[i];
      }
    }
  }
}

// Stops the process as if nobody had caught SIGTSTP; returns when it is continued.
void stop_by_default(void) {
  struct sigaction before, plain = {.sa_handler = SIG_DFL};
  sigemptyset(&plain.sa_mask);
  sigaction(SIGTSTP, &plain, &before);
  raise(SIGTSTP);
  sigaction(SIGTSTP, &before, NULL);
}

// Stops the process unless it may go on; returns when it is continued.
//
// The stop is on its way before that is asked. A shell first gives the terminal, or a signal that ends, and then
// continues the process: that takes back a stop that has not happened yet, so that none comes after it.
void stop_unless(bool (*may_go_on)(void)) {
  struct sigaction before, plain = {.sa_handler = SIG_DFL};
  sigset_t stop;
  sigemptyset(&plain.sa_mask);
  sigemptyset(&stop);
  sigaddset(&stop, SIGTSTP);
  sigprocmask(SIG_BLOCK, &stop, NULL);
  sigaction(SIGTSTP, &plain, &before);
  raise(SIGTSTP);
  if (may_go_on()) {
    // What is ignored is forgotten.
    plain.sa_handler = SIG_IGN;
    sigaction(SIGTSTP, &plain, NULL);
  }
  sigprocmask(SIG_UNBLOCK, &stop, NULL);
  sigaction(SIGTSTP, &before, NULL);
}

// Lets a signal do what it does to a program that knows nothing of it. Within its own handler that
// happens as soon as the handler returns.
void raise_by_default(int number) {
  struct sigaction plain = {.sa_handler = SIG_DFL};
  sigemptyset(&plain.sa_mask);
  sigaction(number, &plain, NULL);
  raise(number);
}
