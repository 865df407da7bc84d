// Buffers stderr until the terminal has been restored.
//
// Otherwise text on stderr, such as a crash message, would be drawn over the program's screen and
// vanish when the terminal is restored.

#include "internal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

static int buffer_fd = -1;
static int original_fd = -1;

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
  // If stderr is a file, a pipe or another terminal, it cannot disturb the screen.
  if (tcgetpgrp(STDERR_FILENO) < 0) return true;
  buffer_fd = anonymous_file();
  original_fd = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 3);
  if (buffer_fd < 0 || original_fd < 0 || dup2(buffer_fd, STDERR_FILENO) < 0) {
    int saved_errno = errno;
    if (buffer_fd >= 0) close(buffer_fd);
    if (original_fd >= 0) close(original_fd);
    buffer_fd = original_fd = -1;
    errno = saved_errno;
    return false;
  }
  return true;
}

// Signal handlers also call this. It writes with a timeout, so that a stalled terminal cannot keep the program from
// exiting.
void capture_end(void) {
  if (original_fd < 0) return;
  dup2(original_fd, STDERR_FILENO);
  char bytes[4096];
  off_t offset = 0;
  ssize_t count;
  while ((count = pread(buffer_fd, bytes, sizeof bytes, offset)) > 0) {
    if (!write_bytes(bytes, (size_t)count)) break;
    offset += count;
  }
  close(buffer_fd);
  close(original_fd);
  buffer_fd = original_fd = -1;
}
