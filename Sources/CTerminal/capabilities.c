// Reports the terminal's capabilities without starting ncurses.

#include "internal.h"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <unistd.h>

CTCapabilities ct_capabilities(void) {
  CTCapabilities capabilities = {.start = CTStartNoTerminal};
  int fd = open("/dev/tty", O_RDWR | O_NOCTTY | O_CLOEXEC | O_NONBLOCK);
  if (fd < 0) return capabilities;
  struct winsize size;
  if (ioctl(fd, TIOCGWINSZ, &size) == 0) {
    capabilities.columns = size.ws_col;
    capabilities.rows = size.ws_row;
  }
  choose_encoding();
  capabilities.utf8 = terminal.utf8;
  capabilities.latin1 = terminal.latin1;
  capabilities.start = terminfo_probe(fd);
  if (capabilities.start == CTStartRunning) terminfo_describe(fd, &capabilities);
  close(fd);
  return capabilities;
}
