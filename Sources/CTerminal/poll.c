// Waits for the terminal and for signals at the same time.

#include "internal.h"

#include <errno.h>

#if defined(__APPLE__)

#include <string.h>
#include <sys/select.h>

// This uses select, because poll does not work with terminals on macOS.
int poll_terminal(int wanted, int milliseconds) {
  int pipe = signals_fd(), highest = pipe > terminal.fd ? pipe : terminal.fd;
  // With _DARWIN_UNLIMITED_SELECT, a set may be longer than one fd_set, which ends at descriptor 1023.
  fd_set in[highest / FD_SETSIZE + 1], out[highest / FD_SETSIZE + 1];
  memset(in, 0, sizeof in);
  memset(out, 0, sizeof out);
  if (pipe >= 0) FD_SET(pipe, in);
  if (wanted & READABLE) FD_SET(terminal.fd, in);
  if (wanted & WRITABLE) FD_SET(terminal.fd, out);
  struct timeval time = {milliseconds / 1000, milliseconds % 1000 * 1000};
  int ready = select(highest + 1, in, out, NULL, milliseconds < 0 ? NULL : &time);
  if (ready < 0) return errno == EINTR ? SIGNALLED : 0;
  return (pipe >= 0 && FD_ISSET(pipe, in) ? SIGNALLED : 0) |
         (FD_ISSET(terminal.fd, in) ? READABLE : 0) | (FD_ISSET(terminal.fd, out) ? WRITABLE : 0);
}

#else

#include <poll.h>

// This uses poll, because select cannot handle descriptors above 1023, and the parent may have left that many open.
int poll_terminal(int wanted, int milliseconds) {
  struct pollfd descriptors[2] = {{.fd = signals_fd(), .events = POLLIN}, {.fd = terminal.fd}};
  if (wanted & READABLE) descriptors[1].events |= POLLIN;
  if (wanted & WRITABLE) descriptors[1].events |= POLLOUT;
  int ready = poll(descriptors, 2, milliseconds);
  if (ready < 0) return errno == EINTR ? SIGNALLED : 0;
  // A terminal that has hung up is reported as ready, so that the next read detects the hang-up.
  bool hung_up = descriptors[1].revents & (POLLHUP | POLLERR | POLLNVAL);
  return (descriptors[0].revents != 0 ? SIGNALLED : 0) |
         (descriptors[1].revents & POLLIN || hung_up ? READABLE & wanted : 0) |
         (descriptors[1].revents & POLLOUT || hung_up ? WRITABLE & wanted : 0);
}

#endif
