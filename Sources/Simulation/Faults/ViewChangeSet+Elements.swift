public import PBFT

/// An element of C, P, V or O: what it is named by there, and what can be made of it.
protocol ViewChangeElement {
  var entry: ViewChangeSet.Entry { get }
  var digest: Digest { get }
  /// The same with one field changed, signed again with this key.
  func altered(_ change: Message.Change?, by key: Signer) -> Self
}

extension Checkpoint: ViewChangeElement {
  var entry: ViewChangeSet.Entry { .replica(replica) }
}

extension PreparedProof: ViewChangeElement {
  var entry: ViewChangeSet.Entry { .number(sequence) }

  /// What it proves is changed in all its parts.
  func altered(_ change: Message.Change?, by key: Signer) -> PreparedProof {
    PreparedProof(
      prePrepare: prePrepare.altered(change, by: key),
      prepares: prepares.map { $0.altered(change, by: key) })
  }
}

extension ViewChange: ViewChangeElement {
  var entry: ViewChangeSet.Entry { .replica(replica) }
}

extension PrePrepare: ViewChangeElement {
  var entry: ViewChangeSet.Entry { .number(sequence) }
}

extension Message {
  /// What one of its sets holds, in order.
  func elements(of set: ViewChangeSet) -> [any ViewChangeElement] {
    switch (self, set) {
    case (.viewChange(let m), .c): m.stable.checkpoints
    case (.viewChange(let m), .p): m.claims?.prepared ?? m.prepared as [any ViewChangeElement]
    case (.newView(let m), .v): m.viewChanges
    case (.newView(let m), .o): m.prePrepares
    default: []
    }
  }

  /// The names of these elements.
  public func entries(of set: ViewChangeSet) -> [ViewChangeSet.Entry] {
    elements(of: set).map(\.entry)
  }
}
