package import Evidence
package import Cells
internal import Language
package import PBFT
internal import Simulation

/// The items that a lesson stop points at in one cluster.
///
/// The code that draws an item asks whether it is included, so a highlight appears wherever its item
/// does: on any tab, at any screen size, and on a web page.
package struct LessonHighlights: Sendable {
  private let targets: [HighlightTarget]
  /// The messages in flight that the lesson names one by one.
  private(set) var messageIDs: [Int] = []

  init(_ allTargets: [HighlightTarget], in world: World) {
    self.init(allTargets, in: world.settings.protocol)
    messageIDs = targets.compactMap {
      if case .message(let reference) = $0 { try? world.envelope(reference).id } else { nil }
    }
  }

  /// Creates the items without the single messages, which only a simulation can identify.
  init(_ allTargets: [HighlightTarget], in replication: ReplicationProtocol) {
    targets = allTargets.compactMap { target in
      guard case .inProtocol(let name, let inner) = target else { return target }
      return name == replication ? inner : nil
    }
  }

  package var isEmpty: Bool { targets.isEmpty }

  package var sequences: [SequenceNumber] {
    targets.compactMap { target in
      switch target {
      case .milestone(_, _, let n), .replicas(_, .sequence(let n)): n
      default: nil
      }
    }
  }

  func includes(_ target: HighlightTarget) -> Bool { targets.contains(target) }

  func includes(_ part: HighlightTarget.ReplicaPart, of id: ReplicaID) -> Bool {
    targets.contains { target in
      switch target {
      case .replicas(let ids, part): ids.isEmpty || ids.contains(id)
      case .milestone(id, _, let n): part == .sequence(n)
      // Only the view-change timer is drawn, so the replica's name stands for its other timers.
      case .timer(.replica(id), let timer): part == (timer == .viewChange ? .timers : .name)
      default: false
      }
    }
  }

  func includesAtAnyReplica(_ part: HighlightTarget.ReplicaPart) -> Bool {
    targets.contains { if case .replicas(_, part) = $0 { true } else { false } }
  }

  /// The patterns of the messages that the lesson points at, whether they have arrived or not.
  var sentPatterns: [LinkPattern] {
    targets.compactMap { if case .sent(let pattern) = $0 { pattern } else { nil } }
  }

  var includesRule: Bool { targets.contains { if case .rule = $0 { true } else { false } } }

  /// Whether the lesson points at messages that the diagram draws.
  var includesArrow: Bool { !sentPatterns.allSatisfy(Self.isLeftOutOfDiagram) }

  /// Whether the lesson points at messages that no diagram draws.
  var includesUndrawnMessage: Bool { sentPatterns.contains(where: Self.isLeftOutOfDiagram) }

  /// The diagram leaves out STATUS messages and the like, in every protocol.
  private static func isLeftOutOfDiagram(_ pattern: LinkPattern) -> Bool {
    guard let kind = pattern.filter.kind else { return false }
    return kind.role(in: .pbft) == .move && !kind.transfersState
  }

  /// Whether the lesson points at something in the row of the clients and the messages in flight.
  var includesClientOrMessage: Bool {
    targets.contains { target in
      switch target {
      case .client, .timer(.client, _), .sent: true
      default: false
      }
    }
  }

  /// Returns whether the lesson points at this phase, or at the sequence number as a whole.
  func includes(_ phase: Milestone, _ n: SequenceNumber, of id: ReplicaID) -> Bool {
    targets.contains { target in
      guard case .replicas(let ids, .sequence(n)) = target else {
        return target == .milestone(id, phase, n)
      }
      return ids.isEmpty || ids.contains(id)
    }
  }

  package func includes(node: Principal) -> Bool {
    switch node {
    case .replica(let id): includes(.name, of: id)
    case .client(let id): includes(.client(id)) || includes(.timer(node, .retry))
    }
  }

  func includes(_ envelope: Envelope) -> Bool {
    includes(envelope.message, id: envelope.id, from: envelope.from, to: envelope.to)
  }

  package func includes(_ arrow: MessageDiagram.Arrow) -> Bool {
    includes(arrow.message, id: arrow.id, from: arrow.from, to: arrow.to)
  }

  func includes(_ message: Message, id: Int, from: Principal, to: Principal) -> Bool {
    !isEmpty
      && includes(
        MessageCopy(id: id, kind: message.kind, from: from, to: to), message.view, message.sequence)
  }

  func includes(_ copy: MessageCopy, _ view: View?, _ n: SequenceNumber?) -> Bool {
    copy.id.map(messageIDs.contains) == true
      || targets.contains { target in
        guard case .sent(let pattern) = target else { return false }
        return pattern.filter.matches(copy.kind, view, n)
          && pattern.matches(Link(copy.from, copy.to))
      }
  }

  /// Returns whether the lesson points at a message without naming a recipient.
  func includesMulticast(_ kind: Message.Kind, _ view: View, from sender: ReplicaID) -> Bool {
    targets.contains { target in
      guard case .sent(let pattern) = target, pattern.to == nil else { return false }
      return pattern.filter.matches(kind, view, nil)
        && [nil, .replica(sender)].contains(pattern.from)
    }
  }
}

extension Style {
  func highlighted(if condition: Bool) -> Style { condition ? reverse.underline : self }

  /// Whether this is the style of an item that a lesson points at.
  package var isHighlighted: Bool { emphasis.contains(.reverse) && emphasis.contains(.underline) }
}

extension Span {
  func highlighted(if condition: Bool) -> Span {
    condition ? Span(text, style.highlighted(if: true)) : self
  }
}

extension [Span] {
  func highlighted(if condition: Bool) -> [Span] {
    condition ? map { $0.highlighted(if: true) } : self
  }
}
