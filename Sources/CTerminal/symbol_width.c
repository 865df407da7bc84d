// Measures how wide the terminal draws a symbol whose width Unicode leaves ambiguous.

#include "internal.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

// Reads the reply, ESC [ ROW ; COLUMN R, and returns the column, or 0 if there is no such reply.
static int read_cursor_column(int fd) {
  char reply[64] = {0};
  for (size_t length = 0; length + 1 < sizeof reply && read(fd, &reply[length], 1) == 1; length++) {
    const char *start = strrchr(reply, '\033');
    int column;
    if (reply[length] == 'R' && start != NULL && sscanf(start, "\033[%*d;%4d", &column) == 1) return column;
  }
  return 0;
}

int32_t ct_symbol_width(void) {
  int fd = open("/dev/tty", O_RDWR | O_NOCTTY | O_CLOEXEC);
  if (fd < 0) return 0;
  int column = 0, typed_bytes = 0;
  struct termios original;
  if (tcgetpgrp(fd) == getpgrp() && tcgetattr(fd, &original) == 0) {
    // Without ISIG, Ctrl-C cannot end the program before the settings are restored.
    struct termios raw = original;
    raw.c_lflag &= ~(tcflag_t)(ICANON | ECHO | ISIG);
    raw.c_cc[VMIN] = 0;
    raw.c_cc[VTIME] = 20;  // Tenths of a second.
    tcsetattr(fd, TCSANOW, &raw);
    // Reading the reply would discard whatever the user has typed ahead.
    ioctl(fd, FIONREAD, &typed_bytes);
    if (typed_bytes == 0 && write(fd, symbol_width_query, strlen(symbol_width_query)) > 0) {
      column = read_cursor_column(fd);
    }
    tcsetattr(fd, TCSANOW, &original);
  }
  close(fd);
  return column > 0 ? column - 1 : 0;
}
