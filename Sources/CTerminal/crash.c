// Restores the terminal when the program crashes.
//
// endwin is not async-signal-safe, so the sequence that it would send is prepared at the start.

#include "internal.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char reset_sequence[512];
static size_t reset_length;

// A stack overflow leaves no stack to run a handler on.
static char spare_stack[64 * 1024];
static stack_t stack_before;

// Swift's own handler prints a backtrace, but on a terminal it then asks questions and keeps the
// shell waiting for half a minute. Whoever sets this variable wants it.
static bool wants_backtrace;

typedef struct {
  int number;
  struct sigaction before;
} Fatal;

static Fatal all[] = {{SIGSEGV}, {SIGBUS}, {SIGILL}, {SIGTRAP}, {SIGFPE}, {SIGABRT}};
enum { count = sizeof all / sizeof all[0] };

static void append(const char *bytes) {
  while (*bytes != '\0' && reset_length < sizeof reset_sequence) {
    // Terminfo may ask for a pause, $<5>, which no terminal of today needs.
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
  // One that was sent by somebody has no fault to come back to, and whoever writes backtraces
  // would let the program go on.
  bool is_fault = info->si_code != SI_USER;
  for (int i = 0; i < count; i++) {
    if (all[i].number != number || !wants_backtrace || !is_fault) continue;
    sigaction(number, &all[i].before, NULL);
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
  struct sigaction ours = {.sa_sigaction = on_crash, .sa_flags = SA_ONSTACK | SA_SIGINFO};
  sigemptyset(&ours.sa_mask);
  for (int i = 0; i < count; i++) sigaction(all[i].number, &ours, &all[i].before);
}

void crash_end(void) {
  for (int i = 0; i < count; i++) sigaction(all[i].number, &all[i].before, NULL);
  sigaltstack(&stack_before, NULL);
}
