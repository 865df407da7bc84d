package import PBFT
package import Simulation

extension Command {
  /// The highest sequence number that the command specifies for a forged or altered message.
  ///
  /// It is nil if the command specifies none, and for a forged REQUEST, REPLY, NEW-VIEW, STATUS or
  /// EPOCH.
  package var highestForgedSequence: SequenceNumber? {
    switch self {
    case .among(_, let inner), .ifAny(let inner): inner.highestForgedSequence
    case .alter(_, let alteration): alteration.sequence
    case .forge(let forgery): forgery.content.sequence
    default: nil
    }
  }
}

extension Alteration {
  fileprivate var sequence: SequenceNumber? {
    switch self {
    case .sequence(let n): n
    case .entry(_, _, let inner): inner.sequence
    default: nil
    }
  }
}

extension Forgery.Content {
  fileprivate var sequence: SequenceNumber? {
    switch self {
    case .prePrepare(_, let n, _), .prepare(_, let n, _), .commit(_, let n, _),
      .checkpoint(let n, _), .fetch(let n, _), .data(let n, _), .dataState(let n),
      .decided(let n, _):
      n
    case .viewChange(_, let stableCheckpoint, let preparedEntries):
      (preparedEntries.map(\.sequence) + [stableCheckpoint?.sequence].compactMap { $0 }).max()
    case .told(_, let content): content.sequence
    case .request, .reply, .newView, .status, .epoch: nil
    }
  }
}
