// Buffers stderr until the terminal has been restored.
//
// Otherwise its output, such as the message of a crash, would be drawn over the screen and vanish with it.

#include "internal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

static int kept = -1;
static int original = -1;

static int anonymous_file(void) {
#if defined(__linux__)
  return memfd_create("stderr", MFD_CLOEXEC);
#else
  FILE *file = tmpfile();
  if (file == NULL) return -1;
  int fd = fcntl(fileno(file), F_DUPFD_CLOEXEC, 3);
  fclose(file);
  return fd;
#endif
}

bool capture_begin(void) {
  // Redirected to a file, a pipe or another terminal, it does not disturb the picture.
  if (tcgetpgrp(STDERR_FILENO) < 0) return true;
  kept = anonymous_file();
  original = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 3);
  if (kept < 0 || original < 0 || dup2(kept, STDERR_FILENO) < 0) {
    int reason = errno;
    if (kept >= 0) close(kept);
    if (original >= 0) close(original);
    kept = original = -1;
    errno = reason;
    return false;
  }
  return true;
}

// Called by signal handlers too. A terminal that takes nothing must not keep the last words, nor the program with them.
void capture_end(void) {
  if (original < 0) return;
  dup2(original, STDERR_FILENO);
  char bytes[4096];
  off_t from = 0;
  ssize_t count;
  while ((count = pread(kept, bytes, sizeof bytes, from)) > 0) {
    if (!write_bytes(bytes, (size_t)count)) break;
    from += count;
  }
  close(kept);
  close(original);
  kept = original = -1;
}
