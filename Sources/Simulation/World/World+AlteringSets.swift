internal import PBFT

/// Altering one element of C, P, V or O by hand.
extension World {
  func check(
    _ set: ViewChangeSet, _ entry: ViewChangeSet.Entry, _ inner: Alteration, in message: Message
  ) throws(CommandError) {
    guard message.kind == set.kind else {
      throw CommandError(
        "\(message.kind.rawValue) has no set \(set.rawValue)",
        help: "C and P belong to a VIEW-CHANGE, and V and O belong to a NEW-VIEW")
    }
    guard inner == .withheld || inner.field != nil else {
      throw CommandError(
        "this alteration does not apply to an entry of \(set.rawValue)",
        help: "drop the entry or alter one of its fields")
    }
    if let field = inner.field, !set.fields.contains(field) {
      let names = set.fields.map(\.rawValue).joined(separator: ", ")
      throw CommandError(
        "an entry of \(set.rawValue) has no \(field.rawValue) field to alter",
        help: "use \(names) or drop")
    }
    if case .sender(let other) = inner { try check(.replica(other)) }
    if case .digest(let name) = inner { _ = try resolve(name) }
    let known = message.entries(of: set)
    guard known.contains(entry) else {
      throw CommandError(
        "\(set.rawValue) has no entry for \(entry.name) in this message",
        help: known.isEmpty
          ? "the set is empty" : "its entries are \(known.map(\.name).joined(separator: ", "))")
    }
  }

  /// The message with one element of a set altered or left out; all that is altered is signed with this key.
  func message(
    _ message: Message, with set: ViewChangeSet, _ entry: ViewChangeSet.Entry,
    _ inner: Alteration, by key: Signer
  ) -> Message {
    let change = change(inner)
    /// The elements of one of its sets, with this one altered if that is the set.
    func altered<Element: ViewChangeElement>(
      _ elements: [Element], in other: ViewChangeSet
    ) -> [Element] {
      guard set == other else { return elements }
      return elements.compactMap { element in
        element.entry == entry ? change.map { element.altered($0, by: key) } : element
      }
    }
    switch message {
    case .viewChange(let m):
      let stable = StableProof(
        sequence: m.stable.sequence, digest: m.stable.digest,
        checkpoints: altered(m.stable.checkpoints, in: .c))
      return .viewChange(
        ViewChange(
          view: m.view, stable: stable, prepared: altered(m.prepared, in: .p), replica: m.replica,
          by: key))
    case .newView(let m):
      return .newView(
        NewView(
          view: m.view, viewChanges: altered(m.viewChanges, in: .v),
          prePrepares: altered(m.prePrepares, in: .o), replica: m.replica, by: key))
    default: preconditionFailure("a \(message.kind.rawValue) has no \(set.rawValue)")
    }
  }
}

extension ViewChangeSet {
  /// What can be altered in an element.
  fileprivate var fields: [Message.Field] {
    switch self {
    case .c: Message.Kind.checkpoint.fields
    case .p: [.view, .sequence, .digest]
    case .v: Message.Kind.viewChange.fields
    case .o: Message.Kind.prePrepare.fields
    }
  }
}

extension ViewChangeSet.Entry {
  /// `n2`, `R3`.
  fileprivate var name: String {
    switch self {
    case .number(let n): "n\(n.number)"
    case .replica(let replica): replica.description
    }
  }
}
