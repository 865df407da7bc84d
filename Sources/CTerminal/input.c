// Reads input bytes and reports signals as events. The bytes are decoded in Swift.

#include "internal.h"

#include <errno.h>
#include <unistd.h>

static bool hung_up;

void ct_wait(int32_t milliseconds) {
  // A signal may have been read from the pipe while a frame was being written.
  if (!terminal.running || signals_are_pending()) return;
  // If the last frame could not be written, request a redraw as soon as the terminal accepts output.
  int ready = poll_terminal(READABLE | (is_stalled() ? WRITABLE : 0), milliseconds);
  signals_drain();
  if (ready & WRITABLE) pending_signals.resized = true;
}

int32_t ct_read(uint8_t *bytes, int32_t capacity) {
  // In the background, input belongs to the shell, and reading it would stop this process.
  if (!terminal.running || !is_in_foreground() || hung_up) return 0;
  ssize_t count;
  do {
    count = read(terminal.fd, bytes, (size_t)capacity);
  } while (count < 0 && errno == EINTR);
  // End of file or a read error means that the terminal has hung up. EAGAIN means only that no input is waiting.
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
    // If a signal woke the process in the background and the program does not quit, the next call
    // waits again until the process is in the foreground.
    pending_signals.continued = !is_in_foreground();
    // The window may have been resized while the process was stopped.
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
