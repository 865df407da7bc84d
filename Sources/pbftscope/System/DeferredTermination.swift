internal import Platform

/// Lets a search write its result so far before SIGTERM ends the program.
enum DeferredTermination {
  private nonisolated(unsafe) static var hasReceivedSignal: sig_atomic_t = 0

  /// From now on, SIGTERM only sets ``isRequested``.
  static func begin() {
    signal(SIGTERM) { _ in DeferredTermination.hasReceivedSignal = 1 }
  }

  static var isRequested: Bool { hasReceivedSignal != 0 }

  /// Ends the program by SIGTERM if one has arrived, so that the parent sees the usual status.
  static func finish() {
    guard isRequested else { return }
    signal(SIGTERM, SIG_DFL)
    raise(SIGTERM)
  }
}
