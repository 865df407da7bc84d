// The terminal's state, its line settings and its character encoding.

#include "internal.h"

#include <errno.h>
#include <langinfo.h>
#include <locale.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

Terminal terminal = {.fd = -1};

void set_termios(const struct termios *modes) {
  // TCSADRAIN would block for ever if the terminal's output is stopped.
  while (tcsetattr(terminal.fd, TCSANOW, modes) != 0 && errno == EINTR) continue;
}

// Also returns true if the terminal has hung up, so that ct_read goes on to read from the terminal
// and detects the hang-up.
bool is_in_foreground(void) {
  pid_t group = tcgetpgrp(terminal.fd);
  return group < 0 || group == getpgrp();
}

static const char *wanted_locale(void) {
  static const char *const names[] = {"LC_ALL", "LC_CTYPE", "LANG"};
  for (size_t i = 0; i < 3; i++) {
    const char *value = getenv(names[i]);
    if (value != NULL && *value != '\0') return value;
  }
  return NULL;
}

// Sets only LC_CTYPE, so that numbers keep their decimal point.
void choose_encoding(void) {
  const char *wanted = wanted_locale();
  // Containers and remote logins often have no locale, or one that is not installed.
  if (wanted == NULL || (setlocale(LC_CTYPE, "") == NULL && strcasestr(wanted, "utf"))) {
    static const char *const utf8_locales[] = {"C.UTF-8", "UTF-8", "en_US.UTF-8"};
    for (size_t i = 0; i < 3 && setlocale(LC_CTYPE, utf8_locales[i]) == NULL; i++) continue;
  }
  const char *codeset = nl_langinfo(CODESET);
  terminal.utf8 = strcmp(codeset, "UTF-8") == 0;
  terminal.latin1 = strcmp(codeset, "ISO-8859-1") == 0 || strcmp(codeset, "ISO8859-1") == 0;
}
