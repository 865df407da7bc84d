// Restores the terminal when the program crashes.
//
// endwin is not async-signal-safe, so crash_begin prepares an equivalent reset sequence in advance.

#include "internal.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char reset_sequence[512];
static size_t reset_length;

// A stack overflow leaves no stack to run a handler on.
static char spare_stack[64 * 1024];
static stack_t stack_before;

// Whether SWIFT_BACKTRACE is set and not empty. Swift's crash handler is called only in that case,
// because the handler prompts for input after the backtrace and keeps the shell waiting for half a
// minute.
static bool wants_backtrace;

typedef struct {
  int number;
  struct sigaction previous;
} FatalSignal;

static FatalSignal fatal_signals[] = {{SIGSEGV}, {SIGBUS}, {SIGILL}, {SIGTRAP}, {SIGFPE}, {SIGABRT}};
enum { fatal_signal_count = sizeof fatal_signals / sizeof fatal_signals[0] };

static void append(const char *bytes) {
  while (*bytes != '\0' && reset_length < sizeof reset_sequence) {
    // Skip terminfo's padding delays, such as $<5>, which modern terminals do not need.
    if (bytes[0] == '$' && bytes[1] == '<' && strchr(bytes, '>') != NULL) {
      bytes = strchr(bytes, '>') + 1;
    } else {
      reset_sequence[reset_length++] = *bytes++;
    }
  }
}

static void prepare_reset_sequence(void) {
  static const char *const capabilities[] = {"sgr0", "op", "cnorm", "rmkx", "rmcup"};
  reset_length = 0;
  if (terminfo_has("kmous")) append("\033[?1003l\033[?1002l\033[?1000l\033[?1006l\033[?2004l");
  for (size_t i = 0; i < sizeof capabilities / sizeof capabilities[0]; i++) {
    if (terminal.colours == 0 && strcmp(capabilities[i], "op") == 0) continue;
    if (terminfo_has(capabilities[i])) append(tigetstr((char *)capabilities[i]));
  }
  if (!terminfo_has("rmcup")) append("\r\n");
}

void crash_restore(void) {
  if (!terminal.running) return;
  terminal.running = false;
  if (!terminal.suspended) {
    write_bytes(reset_sequence, reset_length);
    set_termios(&terminal.saved);
  }
  capture_end();
}

static void on_crash(int number, siginfo_t *info, void *context) {
  (void)context;
  crash_restore();
  // A real fault recurs when its handler returns, but a signal sent with kill does not. Passing a
  // signal from kill to Swift's backtrace handler would therefore let the program continue.
  bool is_fault = info->si_code != SI_USER;
  for (int i = 0; i < fatal_signal_count; i++) {
    if (fatal_signals[i].number != number || !wants_backtrace || !is_fault) continue;
    sigaction(number, &fatal_signals[i].previous, NULL);
    raise(number);
    return;
  }
  raise_by_default(number);
}

void crash_begin(void) {
  prepare_reset_sequence();
  const char *setting = getenv("SWIFT_BACKTRACE");
  wants_backtrace = setting != NULL && *setting != '\0';
  stack_t spare = {.ss_sp = spare_stack, .ss_size = sizeof spare_stack};
  sigaltstack(&spare, &stack_before);
  struct sigaction action = {.sa_sigaction = on_crash, .sa_flags = SA_ONSTACK | SA_SIGINFO};
  sigemptyset(&action.sa_mask);
  for (int i = 0; i < fatal_signal_count; i++) sigaction(fatal_signals[i].number, &action, &fatal_signals[i].previous);
}

void crash_end(void) {
  for (int i = 0; i < fatal_signal_count; i++) sigaction(fatal_signals[i].number, &fatal_signals[i].previous, NULL);
  sigaltstack(&stack_before, NULL);
}
