internal import CTerminal

#if canImport(Darwin)
  internal import Darwin
#elseif canImport(Musl)
  internal import Musl
#else
  internal import Glibc
#endif

/// The reason why the terminal cannot show the full-screen interface.
package enum ConsoleError: Error, Hashable, Sendable {
  /// The process has no terminal, for example because it runs under cron.
  case noTerminal
  /// TERM is unset or empty.
  case termNotSet
  /// The system has no terminfo entry for this value of TERM.
  case unknownTerminalType(String)
  /// The terminal cannot place its cursor or clear its screen.
  case dumbTerminal(String)
  /// A system call failed, with this error message.
  case systemError(String)

  init?(_ result: CTStart) {
    // Save `errno` before another call can change it.
    let errorCode = errno
    let terminalType = String(cString: ct_term())
    switch result {
    case .running: return nil
    case .noTerminal: self = .noTerminal
    case .noName: self = .termNotSet
    case .unknownName: self = .unknownTerminalType(terminalType)
    case .dumb: self = .dumbTerminal(terminalType)
    case .failed: self = .systemError(String(cString: strerror(errorCode)))
    }
  }
}

extension ConsoleError: CustomStringConvertible {
  /// The error message, followed in most cases by a suggestion on a second line.
  package var description: String {
    let terminalTypeHint = "try: TERM=xterm-256color pbftscope"
    return switch self {
    case .noTerminal: "there is no terminal to draw on\ntry: run it from a terminal window"
    case .termNotSet: "TERM is not set, so the terminal is unknown\n\(terminalTypeHint)"
    case .unknownTerminalType(let name):
      "this system has no description of TERM=\(name)\n\(terminalTypeHint)"
    case .dumbTerminal(let name): "TERM=\(name) cannot show a full screen\n\(terminalTypeHint)"
    case .systemError(let reason): "the terminal cannot be used: \(reason)"
    }
  }
}
