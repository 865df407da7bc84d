internal import Language
internal import PBFT
package import Simulation

/// A network fault's kind and short label, with the links that it affects.
package struct LinkCondition: Hashable, Sendable {
  /// The kinds of link fault, from the least to the most severe.
  package enum Kind: Hashable, Comparable, Sendable {
    case duplicating, slow, lossy, held, cut, partitioned
  }

  /// What the fault does to the messages that it affects.
  enum MessageEffect: String, Hashable, Sendable {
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
  let outcome: MessageEffect

  package var kindName: String { "\(kind)" }

  /// A plural noun for the affected messages, such as `COMMITs`; `links` if all messages are
  /// affected.
  var affectedMessagesNoun: String {
    guard let kind = messageFilter.kind else {
      return messageFilter == .everything ? "links" : "some messages"
    }
    switch (messageFilter.views, messageFilter.sequences) {
    case (nil, nil): return kind.pluralName
    case (let views?, nil) where views.lowerBound == views.upperBound:
      return "v\(views.lowerBound.name) \(kind.pluralName)"
    case (nil, let numbers?) where numbers.lowerBound == numbers.upperBound:
      return "seq \(numbers.lowerBound.number) \(kind.pluralName)"
    default: return "some \(kind.pluralName)"
    }
  }

  /// Returns whether both faults have the same outcome for the same messages.
  func hasSameOutcome(as other: LinkCondition) -> Bool {
    outcome == other.outcome && messageFilter == other.messageFilter
  }
}

extension [LinkCondition] {
  /// The most severe fault, with the links of all faults that have the same `kind` and `effect`.
  ///
  /// The array must be sorted with the most severe fault first. The result is nil if the array is
  /// empty.
  package var mostSevere: LinkCondition? {
    let similar: [LinkCondition] = filter { $0.kind == self[0].kind }
    // A fault for all messages must not seem to extend to links where only some are affected.
    let total: [LinkCondition] = similar.filter { $0.messageFilter == .everything }
    guard var merged = total.first ?? first else { return nil }
    merged.links = (total.isEmpty ? similar : total).filter { $0.effect == merged.effect }.flatMap(
      \.links)
    return merged
  }

  /// Labels for faults of one kind, such as `COMMITs cut`, the longest first.
  ///
  /// The array is empty if one of the faults affects all messages.
  package var messageLabels: [String] {
    guard let first, !contains(where: { $0.messageFilter == .everything }) else { return [] }
    let kinds: [Message.Kind] = compactMap {
      $0.messageFilter == MessageFilter($0.messageFilter.kind) ? $0.messageFilter.kind : nil
    }
    let nouns: [String] =
      [map(\.affectedMessagesNoun).uniqued().joinedAsList()]
      + (kinds.count == count && !areAlike
        ? [kinds.uniqued().map(\.rawValue).joined(separator: "+"), "\(Set(kinds).count) kinds"]
        : [])
    return (nouns + ["some messages", "some"]).map { "\($0) \(first.outcome.rawValue)" }
  }

  /// Whether all the faults affect the same messages in the same way.
  package var areAlike: Bool { allSatisfy { $0.hasSameOutcome(as: self[0]) } }
}

extension World {
  /// The link faults that are in force, the most severe first.
  package var linkConditions: [LinkCondition] {
    networkFaults.compactMap { fault -> LinkCondition? in
      let effect: LinkEffect = fault.command.effectOnLinks
      func condition(
        _ kind: LinkCondition.Kind, _ text: String, _ outcome: LinkCondition.MessageEffect,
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
