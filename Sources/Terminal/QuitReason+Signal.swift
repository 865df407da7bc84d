internal import Cells

#if canImport(Darwin)
  internal import Darwin
#elseif canImport(Musl)
  internal import Musl
#else
  internal import Glibc
#endif

extension QuitReason {
  /// The number of the signal that corresponds to this reason.
  var signal: Int32 {
    switch self {
    case .interrupt: SIGINT
    case .terminate: SIGTERM
    case .hangUp: SIGHUP
    case .quit: SIGQUIT
    case .signal(let number): number
    }
  }

  /// Creates the quit reason that corresponds to a signal number.
  init(signal: Int32) {
    switch signal {
    case SIGINT: self = .interrupt
    case SIGTERM: self = .terminate
    case SIGHUP: self = .hangUp
    case SIGQUIT: self = .quit
    default: self = .signal(signal)
    }
  }
}
