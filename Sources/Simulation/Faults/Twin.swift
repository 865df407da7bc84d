internal import PBFT

/// The second of two honest copies that run under one name and with one key.
///
/// Neither copy lies, and together they do: what one half of the cluster hears from the first, the other
/// half hears otherwise from the second. Attacks need no code of their own (Bano et al., Twins).
struct Twin: Equatable, Sendable {
  /// Of PBFT, or of another protocol.
  var replica: Replica?
  var anyNode: AnyNode?
  /// Two groups, or none: the first talks only to the first copy, the second only to the second; all others to both.
  var groups: [[Principal]]

  var first: [Principal] { groups.first ?? [] }
  var second: [Principal] { groups.last ?? [] }

  /// Whether messages pass between a copy and this principal.
  func talks(_ other: Principal, toSecond isSecond: Bool) -> Bool {
    isSecond ? !first.contains(other) : !second.contains(other)
  }

  /// Delivers a message to the second copy.
  mutating func receive(
    _ message: Message, over link: Principal, into effects: inout [Effect]
  ) -> RuleResult? {
    replica?.receive(message, over: link, into: &effects)
      ?? anyNode?.node.receive(message, over: link, into: &effects)
  }

  /// Passes any other event to the second copy.
  mutating func step(_ event: Event, into effects: inout [Effect]) {
    replica?.step(event, into: &effects)
    anyNode?.node.step(event, into: &effects)
  }

  /// Gives the second copy new settings.
  mutating func use(_ settings: Settings, into effects: inout [Effect]) {
    replica?.use(settings, into: &effects)
    anyNode?.node.use(settings, into: &effects)
  }

  /// Gives the second copy another key of the same owner.
  mutating func use(_ signer: Signer) {
    replica?.use(signer)
    anyNode?.node.use(signer)
  }
}
