internal import PBFT
package import Simulation

/// One fault of the network in a word, with the links that have it.
package struct LinkCondition: Hashable, Sendable {
  /// From the mildest to the gravest.
  package enum Kind: Hashable, Comparable, Sendable {
    case duplicating, slow, lossy, held, cut, partitioned
  }

  package let kind: Kind
  /// `slow +500ms`, `cut COMMIT`.
  package let text: String
  package let links: [Link]
  /// The kind of message that a cut is limited to; nil for any other fault.
  let cutMessages: Message.Kind?

  package var word: String { "\(kind)" }
}

extension [LinkCondition] {
  /// `COMMITs cut`, if all of these faults are cuts of one kind of message; otherwise nil.
  package var cutLabel: String? {
    guard let kind = first?.cutMessages, allSatisfy({ $0.cutMessages == kind }) else { return nil }
    return "\(kind.plural) cut"
  }
}

extension World {
  /// The faults of links that are in force, the gravest first.
  package var linkConditions: [LinkCondition] {
    networkFaults.compactMap { fault -> LinkCondition? in
      let effect: String = fault.command.effectOnLinks
      let found: (kind: LinkCondition.Kind, text: String)? =
        switch fault.command {
        case .delay(_, let time) where time > .seconds(0),
          .jitter(_, let time) where time > .seconds(0):
          (.slow, "slow \(effect)")
        case .lose(_, 1...): (.lossy, effect)
        case .duplicateLink(_, 1...): (.duplicating, effect)
        case .holdLink: (.held, effect)
        case .cut: (.cut, effect)
        case .partition: (.partitioned, "partition")
        default: nil
        }
      let cutMessages: Message.Kind? =
        if case .cut(let pattern) = fault.command { pattern.only.kind } else { nil }
      return found.map {
        LinkCondition(kind: $0.kind, text: $0.text, links: fault.links, cutMessages: cutMessages)
      }
    }.sorted { $0.kind > $1.kind }
  }
}
