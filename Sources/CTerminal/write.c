// Writes to the terminal with a timeout. ncurses writes into a pipe, the spool, which is sent a frame at a time.
//
// ncurses blocks until everything is written, even if signals arrive, so paused terminal output or
// a dead connection would hang the program. The spool is a pipe rather than a file because the
// process may have a file size limit.

#include "internal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// How long to wait for the terminal to accept more output before discarding the rest of a frame.
enum { stall_timeout_ms = 500 };

static int pipe_fds[2] = {-1, -1};
static FILE *spool;
static char *buffer;
static size_t length, capacity;
static bool stalled;

FILE *spool_begin(void) {
  if (pipe(pipe_fds) != 0) return NULL;
  for (int i = 0; i < 2; i++) fcntl(pipe_fds[i], F_SETFD, FD_CLOEXEC);
  fcntl(pipe_fds[0], F_SETFL, O_NONBLOCK);
  length = 0;
  stalled = false;
  spool = fdopen(pipe_fds[1], "w");
  return spool;
}

void spool_end(void) {
  if (spool != NULL) fclose(spool);
  if (pipe_fds[0] >= 0) close(pipe_fds[0]);
  spool = NULL;
  pipe_fds[0] = pipe_fds[1] = -1;
}

int32_t spool_columns(void) {
  // An upper bound on the bytes written for one cell, with its colours, emphasis and combining marks.
  enum { max_cell_bytes = 96 };
#if defined(F_GETPIPE_SZ)
  int size = fcntl(pipe_fds[0], F_GETPIPE_SZ);
  if (size > 0) return size / max_cell_bytes;
#endif
  // A pipe holds at least 4096 bytes on every supported system.
  return 4096 / max_cell_bytes;
}

void spool_collect(void) {
  for (;;) {
    if (capacity - length < 4096) {
      size_t new_capacity = 2 * capacity + 64 * 1024;
      char *larger = realloc(buffer, new_capacity);
      // If the buffer cannot grow, the frame is sent in pieces.
      if (larger == NULL) spool_send(); else buffer = larger, capacity = new_capacity;
      if (capacity - length < 4096) return;
    }
    ssize_t count = read(pipe_fds[0], buffer + length, capacity - length);
    if (count <= 0) return;
    length += (size_t)count;
  }
}

// Waits until the terminal accepts output. Returns false on timeout, or if a signal asks the program to quit.
static bool wait_until_writable(int milliseconds) {
  for (;;) {
    int ready = poll_terminal(WRITABLE, milliseconds);
    if (ready & WRITABLE) return true;
    if (ready == 0) return false;
    signals_drain();
    if (pending_signals.quit != 0) return false;
  }
}

bool write_bytes(const char *bytes, size_t count) {
  while (count > 0) {
    ssize_t sent = write(terminal.fd, bytes, count);
    if (sent > 0) {
      bytes += sent;
      count -= (size_t)sent;
    } else if (sent == 0 ||
               (errno != EINTR && (errno != EAGAIN || !wait_until_writable(stall_timeout_ms)))) {
      return false;
    }
  }
  return true;
}

bool write_control_sequence(const char *sequence) {
  // A terminal without mouse support might print a sequence that it does not understand.
  return terminfo_has("kmous") && write_bytes(sequence, strlen(sequence));
}

bool spool_send(void) {
  stalled = !write_bytes(buffer, length);
  length = 0;
  return !stalled;
}

bool is_stalled(void) { return stalled; }

bool ct_accepts_output(void) {
  return terminal.running && is_in_foreground() && (!stalled || wait_until_writable(0));
}
