// Queries the terminal's background colour and the width of its symbols.
//
// A last query asks for the device attributes, which every terminal reports. Replies come in
// order, so no reply is outstanding once the attributes arrive, whether or not the terminal
// understood the other queries.

#include "internal.h"

#include <errno.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

const char symbol_width_query[] = "\r\xe2\x97\x8f\033[6n\r\033[K";
static const char background_query[] = "\033]11;?\033\\", attributes_query[] = "\033[c";

// How long to wait for a reply.
enum { reply_timeout_ms = 1000 };

// Whether the reply to the last query is outstanding, and when the query was sent.
static bool reply_pending;
static int64_t query_time_ms;

static int64_t now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (int64_t)time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

void ct_query(bool background, bool symbol_width) {
  if (!background && !symbol_width) return;
  // The Linux console is dark, and some versions would print the query as text.
  if (!terminal.running || terminal.suspended || strcmp(ct_term(), "linux") == 0) return;
  if (symbol_width && !write_control_sequence(symbol_width_query)) return;
  if (background && !write_control_sequence(background_query)) return;
  if (!write_control_sequence(attributes_query)) return;
  reply_pending = true;
  query_time_ms = now();
}

void scan_for_reply(const uint8_t *bytes, ssize_t count) {
  // The reply is ESC [ ?, then numbers, then c. `matched_bytes` counts how many of the reply's
  // first three bytes have arrived.
  static int matched_bytes;
  for (ssize_t i = 0; i < count; i++) {
    uint8_t byte = bytes[i];
    if (byte == 27) matched_bytes = 1;
    else if (matched_bytes == 1) matched_bytes = byte == '[' ? 2 : 0;
    else if (matched_bytes == 2) matched_bytes = byte == '?' ? 3 : 0;
    else if (matched_bytes == 3 && byte == 'c') reply_pending = false, matched_bytes = 0;
    else if (matched_bytes == 3 && byte != ';' && (byte < '0' || byte > '9')) matched_bytes = 0;
  }
}

bool ct_awaits_reply(void) { return reply_pending && now() < query_time_ms + reply_timeout_ms; }

void discard_pending_replies(void) {
  while (reply_pending) {
    int64_t remaining_ms = query_time_ms + reply_timeout_ms - now();
    int ready = remaining_ms > 0 ? poll_terminal(READABLE, (int)remaining_ms) : 0;
    if (ready & SIGNALLED) signals_drain();
    if (ready == 0) break;
    if (!(ready & READABLE)) continue;
    uint8_t bytes[256];
    ssize_t count = read(terminal.fd, bytes, sizeof bytes);
    if (count == 0 || (count < 0 && errno != EINTR)) break;
    scan_for_reply(bytes, count);
  }
  reply_pending = false;
}
