// Queries the terminal's background colour.
//
// The query is followed by one for the device attributes, which every terminal answers. Replies come in order, so
// after that reply no other is outstanding, whether or not the terminal understood the first query.

#include "internal.h"

#include <errno.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static const char queries[] = "\033]11;?\033\\\033[c";

// How long to wait for a reply.
enum { reply_timeout_ms = 1000 };

// Whether the reply to the second query is outstanding, and when the query was sent.
static bool awaited;
static int64_t asked;

static int64_t now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (int64_t)time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

void ct_query_background(void) {
  // Linux's own console is dark, and some of them print the question.
  if (!terminal.running || terminal.suspended || strcmp(ct_term(), "linux") == 0) return;
  if (!write_control_sequence(queries)) return;
  awaited = true;
  asked = now();
}

void scan_for_reply(const uint8_t *bytes, ssize_t count) {
  // How much has come of ESC [ ? and numbers; c ends it.
  static int come;
  for (ssize_t i = 0; i < count; i++) {
    uint8_t byte = bytes[i];
    if (byte == 27) come = 1;
    else if (come == 1) come = byte == '[' ? 2 : 0;
    else if (come == 2) come = byte == '?' ? 3 : 0;
    else if (come == 3 && byte == 'c') awaited = false, come = 0;
    else if (come == 3 && byte != ';' && (byte < '0' || byte > '9')) come = 0;
  }
}

bool ct_awaits_reply(void) { return awaited && now() < asked + reply_timeout_ms; }

void discard_pending_replies(void) {
  while (awaited) {
    int64_t left = asked + reply_timeout_ms - now();
    int found = left > 0 ? poll_terminal(READABLE, (int)left) : 0;
    if (found & SIGNALLED) signals_drain();
    if (found == 0) break;
    if (!(found & READABLE)) continue;
    uint8_t bytes[256];
    ssize_t count = read(terminal.fd, bytes, sizeof bytes);
    if (count == 0 || (count < 0 && errno != EINTR)) break;
    scan_for_reply(bytes, count);
  }
  awaited = false;
}
