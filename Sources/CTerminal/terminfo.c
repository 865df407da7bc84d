// Finds a terminfo entry for TERM and checks that it supports full-screen drawing.
//
// newterm would check this too, but only after it has begun to write to the terminal.

#include "internal.h"

#include <stdlib.h>
#include <string.h>
// This header is included last, and only in this file, because it defines hundreds of lower-case macros.
#include <term.h>

bool terminfo_has(const char *capability) {
  const char *value = tigetstr((char *)capability);
  return value != NULL && value != (const char *)-1 && *value != '\0';
}

static CTStart look_up(const char *name, int fd) {
  int found = 0;
  CTStart result = CTStartUnknownName;
  if (setupterm((char *)name, fd, &found) == OK) {
    result = terminfo_has("cup") && terminfo_has("clear") ? CTStartRunning : CTStartDumb;
    del_curterm(cur_term);
  } else if (found == 1) {
    result = CTStartDumb;
  }
  return result;
}

// Older systems have no terminfo entries for newer terminals. Returns the name of a compatible entry, or NULL.
static const char *fallback_for(const char *name) {
  static const struct {
    const char *part, *fallback;
  } families[] = {
      {"screen", "screen-256color"}, {"tmux", "screen-256color"},     {"xterm", "xterm-256color"},
      {"256color", "xterm-256color"}, {"alacritty", "xterm-256color"}, {"foot", "xterm-256color"},
      {"kitty", "xterm-256color"},    {"ghostty", "xterm-256color"},   {"wezterm", "xterm-256color"},
      {"rxvt", "xterm-256color"},     {"linux", "linux"},              {"vt1", "vt100"},
      {"vt2", "vt100"},
  };
  for (size_t i = 0; i < sizeof families / sizeof *families; i++) {
    if (strstr(name, families[i].part) != NULL) return families[i].fallback;
  }
  return NULL;
}

// Whether the current terminfo entry comes from builtin_terminfo.
static bool is_builtin;

// Loads a built-in entry, for systems without a terminfo database, such as small containers.
static CTStart look_up_builtin(const char *name, int fd) {
  for (const BuiltinTerminfo *term = builtin_terminfo; term->name != NULL; term++) {
    if (strcmp(term->name, name) != 0) continue;
    const char *current = getenv("TERMINFO");
    char *previous = current != NULL ? strdup(current) : NULL;
    setenv("TERMINFO", term->description, 1);
    CTStart result = look_up(name, fd);
    is_builtin = result == CTStartRunning;
    if (result != CTStartRunning && previous != NULL) setenv("TERMINFO", previous, 1);
    if (result != CTStartRunning && previous == NULL) unsetenv("TERMINFO");
    free(previous);
    return result;
  }
  return CTStartUnknownName;
}

CTStart terminfo_probe(int fd) {
  const char *name = getenv("TERM");
  if (name == NULL || *name == '\0') return CTStartNoName;
  CTStart result = look_up(name, fd);
  const char *fallback = result == CTStartUnknownName ? fallback_for(name) : NULL;
  if (fallback == NULL) return result;
  if (look_up(fallback, fd) != CTStartRunning && look_up_builtin(fallback, fd) != CTStartRunning) {
    return result;
  }
  setenv("TERM", fallback, 1);
  return CTStartRunning;
}

void terminfo_describe(int fd, CTCapabilities *capabilities) {
  int found = 0;
  if (setupterm(NULL, fd, &found) != OK) return;
  int colours = tigetnum("colors");
  capabilities->colours = colours > 0 ? colours : 0;
  capabilities->mouse = terminfo_has("kmous");
  capabilities->builtin = is_builtin;
  del_curterm(cur_term);
}

const char *ct_term(void) {
  const char *name = getenv("TERM");
  return name != NULL ? name : "";
}
