public import PBFT

/// An element of a VIEW-CHANGE's set C or P, or of a NEW-VIEW's set V or O, that the user can
/// select and alter.
protocol ViewChangeElement {
  var entryID: ViewChangeSet.Entry { get }
  var digest: Digest { get }
  /// Returns a copy with `change` applied, using `key` for any new signatures.
  ///
  /// A nil `change` leaves the contents as they are.
  func altered(_ change: Message.Change?, by key: Signer) -> Self
  /// Returns the set with one signed message of `entry` in place of the other signers' messages.
  static func repeatingSigner(of entry: ViewChangeSet.Entry, in elements: [Self]) -> [Self]
}

extension ViewChangeElement {
  static func repeatingSigner(of entry: ViewChangeSet.Entry, in elements: [Self]) -> [Self] {
    guard let repeated = elements.first(where: { $0.entryID == entry }) else { return elements }
    return Array(repeating: repeated, count: elements.count)
  }
}

extension Checkpoint: ViewChangeElement {
  var entryID: ViewChangeSet.Entry { .replica(replica) }
}

extension PreparedProof: ViewChangeElement {
  var entryID: ViewChangeSet.Entry { .number(sequence) }

  /// Applies the change to the certificate's PRE-PREPARE and to all its PREPAREs.
  func altered(_ change: Message.Change?, by key: Signer) -> PreparedProof {
    PreparedProof(
      prePrepare: prePrepare.altered(change, by: key),
      prepares: prepares.map { $0.altered(change, by: key) })
  }

  static func repeatingSigner(of entry: ViewChangeSet.Entry, in elements: [Self]) -> [Self] {
    elements.map { proof in
      guard proof.entryID == entry, let repeated = proof.prepares.first else { return proof }
      return PreparedProof(
        prePrepare: proof.prePrepare,
        prepares: Array(repeating: repeated, count: proof.prepares.count))
    }
  }
}

extension ViewChange: ViewChangeElement {
  var entryID: ViewChangeSet.Entry { .replica(replica) }
}

extension PrePrepare: ViewChangeElement {
  var entryID: ViewChangeSet.Entry { .number(sequence) }
}

extension Message {
  /// Returns the elements of the message's C, P, V or O; empty if the message has no such set.
  func elements(of set: ViewChangeSet) -> [any ViewChangeElement] {
    switch (self, set) {
    case (.viewChange(let viewChange), .c): viewChange.stableProof.checkpoints
    case (.viewChange(let viewChange), .p):
      viewChange.claims?.prepared ?? viewChange.prepared as [any ViewChangeElement]
    case (.newView(let newView), .v): newView.viewChanges
    case (.newView(let newView), .o): newView.prePrepares
    default: []
    }
  }

  /// Returns an identifier for each element of the message's set C, P, V or O.
  ///
  /// The identifier is the sender in C and V, and the sequence number in P and O.
  public func entries(of set: ViewChangeSet) -> [ViewChangeSet.Entry] {
    elements(of: set).map(\.entryID)
  }
}
