// Reads input bytes and reports signals as events. The bytes are decoded in Swift.

#include "internal.h"

#include <errno.h>
#include <unistd.h>

static bool hung_up;

void ct_wait(int32_t milliseconds) {
  // A signal may have been noted while a picture was sent.
  if (!terminal.running || signals_are_pending()) return;
  // A picture that could not be sent is made again as soon as the terminal takes it.
  int found = poll_terminal(READABLE | (is_stalled() ? WRITABLE : 0), milliseconds);
  signals_drain();
  if (found & WRITABLE) pending_signals.resized = true;
}

int32_t ct_read(uint8_t *bytes, int32_t room) {
  // What is typed to the shell is not for us; a program in the background that reads it is stopped.
  if (!terminal.running || !is_in_foreground() || hung_up) return 0;
  ssize_t count;
  do {
    count = read(terminal.fd, bytes, (size_t)room);
  } while (count < 0 && errno == EINTR);
  // Only this means that nobody is at the other end any more: readable, and yet there is nothing to read.
  if (count == 0 || (count < 0 && errno != EAGAIN)) hung_up = true;
  scan_for_reply(bytes, count);
  return count > 0 ? (int32_t)count : 0;
}

CTEvents ct_take_events(void) {
  CTEvents events = {0};
  if (!terminal.running) return events;
  if (pending_signals.stopped || pending_signals.continued) {
    if (pending_signals.stopped && !terminal.suspended) suspend(); else resume();
    signals_drain();
    pending_signals.stopped = false;
    // Told something in the background that was not the end, it goes on waiting for the terminal.
    pending_signals.continued = !is_in_foreground();
    // A window may have changed its size while nobody was listening.
    pending_signals.resized = true;
  }
  if (pending_signals.resized && !terminal.suspended) {
    pending_signals.resized = false;
    update_size();
    events.resized = true;
  }
  events.quit = pending_signals.quit;
  if (events.quit == 0 && hung_up) events.quit = SIGHUP;
  if (events.quit != 0) signals_acknowledge_quit();
  hung_up = false;
  return events;
}
