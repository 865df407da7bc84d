// Waits for the terminal and for signals at the same time.

#include "internal.h"

#include <errno.h>

#if defined(__APPLE__)

#include <sys/select.h>

// Not poll: on macOS it does not work with terminals.
int poll_terminal(int wanted, int milliseconds) {
  int pipe = signals_fd(), highest = pipe > terminal.fd ? pipe : terminal.fd;
  fd_set in, out;
  FD_ZERO(&in);
  FD_ZERO(&out);
  if (pipe >= 0) FD_SET(pipe, &in);
  if (wanted & READABLE) FD_SET(terminal.fd, &in);
  if (wanted & WRITABLE) FD_SET(terminal.fd, &out);
  struct timeval time = {milliseconds / 1000, milliseconds % 1000 * 1000};
  int ready = select(highest + 1, &in, &out, NULL, milliseconds < 0 ? NULL : &time);
  if (ready < 0) return errno == EINTR ? SIGNALLED : 0;
  return (pipe >= 0 && FD_ISSET(pipe, &in) ? SIGNALLED : 0) |
         (FD_ISSET(terminal.fd, &in) ? READABLE : 0) | (FD_ISSET(terminal.fd, &out) ? WRITABLE : 0);
}

#else

#include <poll.h>

// Not select: whoever starts us may have left a thousand files open, and it knows no higher numbers.
int poll_terminal(int wanted, int milliseconds) {
  struct pollfd places[2] = {{.fd = signals_fd(), .events = POLLIN}, {.fd = terminal.fd}};
  if (wanted & READABLE) places[1].events |= POLLIN;
  if (wanted & WRITABLE) places[1].events |= POLLOUT;
  int ready = poll(places, 2, milliseconds);
  if (ready < 0) return errno == EINTR ? SIGNALLED : 0;
  // A terminal that has gone is readable: that is how it is noticed.
  bool gone = places[1].revents & (POLLHUP | POLLERR | POLLNVAL);
  return (places[0].revents != 0 ? SIGNALLED : 0) |
         (places[1].revents & POLLIN || gone ? READABLE & wanted : 0) |
         (places[1].revents & POLLOUT || gone ? WRITABLE & wanted : 0);
}

#endif
