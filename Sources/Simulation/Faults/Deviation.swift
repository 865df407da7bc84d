package import PBFT

/// A message that a faulty node has treated differently from a correct one.
///
/// A trace shows what was sent, but not what the protocol would have sent in its place.
package struct Deviation: Sendable {
  package enum Kind: Sendable { case withheld, delayed, repeated, altered, added }

  package let kind: Kind
  /// One ID, or two if the recipient runs as two copies.
  package let messageIDs: ClosedRange<Int>
  /// The command of the responsible fault.
  package let fault: Command
}

extension World {
  /// Records the messages that have got an ID since `previousID`, if ``deviations`` are recorded.
  mutating func recordDeviation(
    _ kind: Deviation.Kind?, by faults: @autoclosure () -> [Command], after previousID: Int
  ) {
    guard deviations != nil, let kind, lastMessageID > previousID else { return }
    let ids: ClosedRange<Int> = (previousID + 1)...lastMessageID
    deviations? += faults().map { Deviation(kind: kind, messageIDs: ids, fault: $0) }
  }
}

extension [OutgoingMessage] {
  /// Returns how one of the messages that are sent in place of `original` differs from it.
  func deviation(at index: Int, from original: Message) -> Deviation.Kind? {
    if self[index].message != original { return .altered }
    if self[..<index].contains(where: { $0.message == original }) { return .repeated }
    return self[index].delay > .seconds(0) ? .delayed : nil
  }
}

extension ActiveFault {
  /// Returns the command that gives a replica this fault.
  package func command(for replica: ReplicaID) -> Command {
    switch behaviour {
    case .silence: .silence(replica)
    case .equivocation(let plan): .equivocate(replica, plan)
    case .misconduct(let fault): .misbehave(replica, fault)
    }
  }
}
