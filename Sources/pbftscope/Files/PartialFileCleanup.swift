internal import Platform

/// Deletes the partly written file if a signal ends the program.
enum PartialFileCleanup {
  private nonisolated(unsafe) static var path: UnsafeMutablePointer<CChar>?

  static func remember(_ name: String) {
    forget()
    path = strdup(name)
    for number in [SIGHUP, SIGINT, SIGQUIT, SIGPIPE, SIGTERM] {
      var before = sigaction()
      sigaction(number, nil, &before)
      let handler = signal(number) { number in
        if let path = PartialFileCleanup.path { unlink(path) }
        signal(number, SIG_DFL)
        raise(number)
      }
      // Whoever ignores it, or has taken it already, goes on so.
      if handler != nil { sigaction(number, &before, nil) }
    }
  }

  static func forget() {
    // A signal may come in between.
    let old = path
    path = nil
    free(old)
  }

  static func remove(_ name: String) {
    unlink(name)
    forget()
  }
}
