internal import Platform

/// Deletes a partly written file if a signal such as SIGINT or SIGTERM ends the program.
///
/// It tracks one file at a time, and does not take over signals that already have a handler.
enum PartialFileCleanup {
  private static let terminatingSignals: [Int32] = [SIGHUP, SIGINT, SIGQUIT, SIGPIPE, SIGTERM]
  private nonisolated(unsafe) static var path: UnsafeMutablePointer<CChar>?

  /// Creates a file that is deleted if a signal ends the program, and returns its descriptor.
  ///
  /// Like `open`, it returns -1 and sets `errno` if the file exists or cannot be created.
  static func create(_ name: String) -> Int32 {
    withSignalsBlocked {
      let descriptor: Int32 = open(name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o666)
      if descriptor >= 0 { scheduleDeletion(name) }
      return descriptor
    }
  }

  /// Runs `body`, and delays the signals in `terminatingSignals` until it has returned.
  static func withSignalsBlocked<Value, Failure: Error>(
    _ body: () throws(Failure) -> Value
  ) throws(Failure) -> Value {
    var blockedSignals: sigset_t = sigset_t()
    var previousMask: sigset_t = sigset_t()
    sigemptyset(&blockedSignals)
    for signalNumber in terminatingSignals { sigaddset(&blockedSignals, signalNumber) }
    pthread_sigmask(SIG_BLOCK, &blockedSignals, &previousMask)
    defer { pthread_sigmask(SIG_SETMASK, &previousMask, nil) }
    return try body()
  }

  /// Stores a file's path and installs the signal handlers that delete the file.
  ///
  /// The caller must block the signals first, because this method overwrites any existing handler
  /// and then restores it.
  private static func scheduleDeletion(_ name: String) {
    cancelDeletion()
    path = strdup(name)
    for signalNumber in terminatingSignals {
      var previousAction = sigaction()
      sigaction(signalNumber, nil, &previousAction)
      let previousHandler = signal(signalNumber) { signalNumber in
        if let path = PartialFileCleanup.path { unlink(path) }
        signal(signalNumber, SIG_DFL)
        raise(signalNumber)
      }
      // If the program was already handling or ignoring this signal, restore that behaviour.
      if previousHandler != nil { sigaction(signalNumber, &previousAction, nil) }
    }
  }

  static func cancelDeletion() {
    // Clear the pointer before freeing it, because a signal handler may run at any point.
    let oldPath = path
    path = nil
    free(oldPath)
  }

  static func remove(_ name: String) {
    unlink(name)
    cancelDeletion()
  }
}
