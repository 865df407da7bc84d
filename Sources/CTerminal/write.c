// Writes to the terminal with a timeout. ncurses writes into a pipe, the spool, which is sent a frame at a time.
//
// ncurses itself blocks until everything is written, whatever signals arrive, so a stopped line or a dead connection
// would hang the program. The spool is not a file because the size of files may be limited.

#include "internal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// How long the terminal may accept no output before the rest of a frame is discarded.
enum { stall_timeout_ms = 500 };

static int ends[2] = {-1, -1};
static FILE *spool;
static char *taken;
static size_t length, room;
static bool stalled;

FILE *spool_begin(void) {
  if (pipe(ends) != 0) return NULL;
  for (int i = 0; i < 2; i++) fcntl(ends[i], F_SETFD, FD_CLOEXEC);
  fcntl(ends[0], F_SETFL, O_NONBLOCK);
  length = 0;
  stalled = false;
  spool = fdopen(ends[1], "w");
  return spool;
}

void spool_end(void) {
  if (spool != NULL) fclose(spool);
  if (ends[0] >= 0) close(ends[0]);
  spool = NULL;
  ends[0] = ends[1] = -1;
}

int32_t spool_columns(void) {
  // A cell with all its colours, emphasis and accents is shorter than this.
  enum { longest_cell = 96 };
#if defined(F_GETPIPE_SZ)
  int size = fcntl(ends[0], F_GETPIPE_SZ);
  if (size > 0) return size / longest_cell;
#endif
  // What a pipe holds everywhere.
  return 4096 / longest_cell;
}

void spool_collect(void) {
  for (;;) {
    if (room - length < 4096) {
      size_t more = 2 * room + 64 * 1024;
      char *larger = realloc(taken, more);
      // Without memory the picture is sent in pieces.
      if (larger == NULL) spool_send(); else taken = larger, room = more;
      if (room - length < 4096) return;
    }
    ssize_t count = read(ends[0], taken + length, room - length);
    if (count <= 0) return;
    length += (size_t)count;
  }
}

// Whether the terminal takes something, or does so within a time; a signal that asks for the end is heard.
static bool wait_until_writable(int milliseconds) {
  for (;;) {
    int found = poll_terminal(WRITABLE, milliseconds);
    if (found & WRITABLE) return true;
    if (found == 0) return false;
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
  stalled = !write_bytes(taken, length);
  length = 0;
  return !stalled;
}

bool is_stalled(void) { return stalled; }

bool ct_accepts_output(void) {
  return terminal.running && is_in_foreground() && (!stalled || wait_until_writable(0));
}
