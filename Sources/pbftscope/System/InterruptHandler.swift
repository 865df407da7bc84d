internal import Platform
internal import Scenarios

/// Handles Ctrl-C when the line-based `--plain` mode reads from a terminal.
///
/// At the prompt, Ctrl-C ends the program. During a command, Ctrl-C cancels the command. SIGINT is
/// blocked and polled while a command runs, so that no operation is cut off in the middle.
enum InterruptHandler {
  private static var interruptSignalSet: sigset_t {
    var signals = sigset_t()
    sigemptyset(&signals)
    sigaddset(&signals, SIGINT)
    return signals
  }

  /// Runs `body` with Ctrl-C blocked, so that `body` can poll `isInterruptPending()` and stop
  /// early.
  static func withInterruptBlocked<Result>(_ body: () -> Result) -> Result {
    var (blockedSignals, previousMask) = (interruptSignalSet, sigset_t())
    pthread_sigmask(SIG_BLOCK, &blockedSignals, &previousMask)
    defer {
      // Consume any pending SIGINT; otherwise unblocking the signal would end the program.
      var signalNumber: Int32 = 0
      if isInterruptPending() { sigwait(&blockedSignals, &signalNumber) }
      pthread_sigmask(SIG_SETMASK, &previousMask, nil)
    }
    return body()
  }

  /// Returns whether the user has pressed Ctrl-C while the signal was blocked.
  @Sendable static func isInterruptPending() -> Bool {
    var signals = sigset_t()
    return sigpending(&signals) == 0 && sigismember(&signals, SIGINT) == 1
  }

  /// Reads a saved session to its end; returns false if the user cancels with Ctrl-C.
  static func read(_ reader: inout SessionReader) throws(SessionProblem) -> Bool {
    while !(try reader.continueLoading(steps: 1_000)) { if isInterruptPending() { return false } }
    return true
  }
}
