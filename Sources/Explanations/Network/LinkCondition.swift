internal import PBFT
package import Simulation

/// A network fault's kind and short label, with the links that it affects.
package struct LinkCondition: Hashable, Sendable {
  /// The kinds of link fault, from the least to the most severe.
  package enum Kind: Hashable, Comparable, Sendable {
    case duplicating, slow, lossy, held, cut, partitioned
  }

  /// What the fault does to the messages that it affects.
  enum Outcome: String, Hashable, Sendable {
    case duplicated, slow, lossy, lost, held, cut
  }

  package let kind: Kind
  /// The label shown on screen, such as `slow +500ms` or `cut COMMIT`.
  package let text: String
  package var links: [Link]
  /// What the fault does to a link, such as cutting it or adding 300 ms of delay.
  let effect: LinkEffect
  /// The messages that the fault applies to.
  let messageFilter: MessageFilter
  let outcome: Outcome

  package var kindName: String { "\(kind)" }

  /// A plural noun for the affected messages, such as `COMMITs`; `links` if all messages are
  /// affected.
  var affectedMessagesNoun: String {
    messageFilter.kind?.pluralName ?? (messageFilter == .everything ? "links" : "some messages")
  }

  /// Returns whether both faults have the same outcome for the same kind of message.
  func hasSameOutcome(as other: LinkCondition) -> Bool {
    outcome == other.outcome && messageFilter.kind == other.messageFilter.kind
      && (messageFilter == .everything) == (other.messageFilter == .everything)
  }
}

extension [LinkCondition] {
  /// The most severe fault, merged with the faults that have the same `kind` and `effect`.
  ///
  /// The array must be sorted with the most severe fault first. The result is nil if the array is
  /// empty.
  package var mostSevere: LinkCondition? {
    guard var merged = first else { return nil }
    merged.links = filter { $0.kind == self[0].kind && $0.effect == self[0].effect }.flatMap(
      \.links)
    return merged
  }

  /// One label that describes all the faults, such as `COMMITs cut`.
  ///
  /// The value is nil unless they all affect the same single message type in the same way.
  package var commonFaultLabel: String? {
    guard let first, first.messageFilter.kind != nil, allSatisfy(first.hasSameOutcome) else {
      return nil
    }
    return "\(first.affectedMessagesNoun) \(first.outcome.rawValue)"
  }
}

extension World {
  /// The link faults that are in force, the most severe first.
  package var linkConditions: [LinkCondition] {
    networkFaults.compactMap { fault -> LinkCondition? in
      let effect: LinkEffect = fault.command.effectOnLinks
      func condition(
        _ kind: LinkCondition.Kind, _ text: String, _ outcome: LinkCondition.Outcome,
        _ pattern: LinkPattern?
      ) -> LinkCondition {
        LinkCondition(
          kind: kind, text: text, links: fault.links, effect: effect,
          messageFilter: pattern?.filter ?? .everything, outcome: outcome)
      }
      switch fault.command {
      case .delay(let pattern, let time) where time > .seconds(0),
        .jitter(let pattern, let time) where time > .seconds(0):
        return condition(.slow, "slow \(effect)", .slow, pattern)
      case .lose(let pattern, let percent) where percent > 0:
        return condition(
          .lossy, effect.description,
          percent == 100 && pattern.filter != .everything ? .lost : .lossy, pattern)
      case .duplicateLink(let pattern, 1...):
        return condition(.duplicating, effect.description, .duplicated, pattern)
      case .holdLink(let pattern): return condition(.held, effect.description, .held, pattern)
      case .cut(let pattern): return condition(.cut, effect.description, .cut, pattern)
      case .partition: return condition(.partitioned, "partition", .cut, nil)
      default: return nil
      }
    }.sorted { $0.kind > $1.kind }
  }
}
