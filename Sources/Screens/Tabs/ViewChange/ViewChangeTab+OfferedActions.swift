internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Lists what the user can do with the selected item of the view-change table.
extension ViewChangeTab {
  /// The most alterations that the menu lists for a whole message.
  private static let maxAlterationCount: Int = 4

  /// Returns what `g` does where it delivers more than the selected message.
  func deliveryActions(in table: ViewChangeTable, _ scene: Scene) -> [OfferedAction] {
    guard !scene.isInGradedExercise else { return [] }
    switch selectedItem(in: table) {
    case .resumption where scene.limitedAssignment == nil:
      guard let filter = table.resumption?.nextMessages, let name = filter.kind?.pluralName else {
        return []
      }
      return [
        OfferedAction(
          action: .deliver, title: "Deliver the \(name)", hint: "deliver \(name)",
          round: LinkPattern(from: nil, to: nil, only: filter))
      ]
    // With MACs, delivering a VIEW-CHANGE that the new primary already has brings it the ACKs.
    case .delivery(let id, let column):
      guard let row = table.rows.first(where: { $0.id == id }),
        let delivery = row.deliveries[column], delivery.needsAcknowledgement,
        let commands = scene.world.commandsToAcknowledge(viewChangeOf: row.sender, for: table.view)
      else { return [] }
      return [
        OfferedAction(
          action: .deliver, title: "Deliver its ACKs", hint: "deliver ACKs", commands: commands)
      ]
    case .sequence, .resumption, nil: return []
    }
  }

  /// A PBFT message has its details on the Message tab.
  func inspectionActions(in table: ViewChangeTable, _ scene: Scene) -> [OfferedAction] {
    guard scene.world.supports(.certificates) else {
      return [OfferedAction(action: .onTab(ViewChangeAction.showDetails), title: "Show details")]
    }
    switch selectedItem(in: table) {
    case .delivery: return [.inspectMessageAction]
    case .sequence, .resumption: return []
    case nil:
      guard let row = selectedRow(in: table, scene), row.sender == scene.replica,
        let kind = row.message?.kind, let id = row.deliveries.values.compactMap(\.record.id).min()
      else { return [] }
      return [OfferedAction(action: .inspectMessage(id), title: "Inspect its \(kind.rawValue)")]
    }
  }

  /// Returns the lies that the sender of the selected message can still put into it.
  func alterationActions(in table: ViewChangeTable, _ scene: Scene) -> [OfferedAction] {
    guard let row = selectedRow(in: table, scene), let message = row.message,
      tableSelection != .resumption, tableSelection != nil || row.sender == scene.replica
    else { return [] }
    let copies: [Envelope] = scene.world.inFlight.filter {
      $0.from == .replica(row.sender) && $0.message.isCopy(of: message)
    }
    guard !copies.isEmpty, !scene.world.isCrashed(row.sender) else { return [] }
    let selected: SequenceNumber? = if case .sequence(let n) = tableSelection { n } else { nil }
    let lies: [[Lie]] = table.sequences.filter { selected == nil || $0 == selected }.map {
      self.lies(at: $0, in: row, of: table, scene)
    }
    // Every entry gets its first lie before any gets a second.
    let ordered: [Lie] = lies.compactMap(\.first) + lies.flatMap { $0.dropFirst() }
    let corruption: [Command] =
      scene.world.isFaulty(row.sender) ? [] : [.misbehave(row.sender, FaultSpecification(.byHand))]
    return ordered.prefix(Self.maxAlterationCount).map { lie in
      let commands: [Command] =
        corruption + copies.map { .alter(scene.world.reference(to: $0), lie.alteration) }
      let words: String = "\(row.sender) is Byzantine, and tries to \(lie.words)"
      return OfferedAction(
        action: .onTab(ViewChangeAction.alter(commands, words: words)),
        title: "Make \(row.sender) lie: \(lie.words)", commands: commands)
    }
  }

  private struct Lie {
    let words: String
    let alteration: Alteration
  }

  private func lies(
    at n: SequenceNumber, in row: ViewChangeTable.Row, of table: ViewChangeTable, _ scene: Scene
  ) -> [Lie] {
    switch row.entries[n] {
    // The new primary's own VIEW-CHANGE reaches V without a message that could be altered.
    case .preparedOrAccepted(let digest, _)? where row.sender != table.primary:
      let report: String = scene.settings.usesMACs ? "claim" : "certificate"
      let words: String = "hide its \(report) for \(scene.requestLabel(digest)) at \(n.label)"
      return [Lie(words: words, alteration: .entry(.p, .number(n), .withheld))]
    case .proposed(let digest)?, .wrongProposal(let digest?)?:
      return replacements(for: digest, at: n, in: table, scene.world).map { name in
        let other: String = name == .bogus ? "a made-up request" : name.text
        return Lie(
          words: "replace \(scene.requestLabel(digest)) at \(n.label) with \(other)",
          alteration: .entry(.o, .number(n), .digest(name)))
      }
    default: return []
    }
  }

  /// Returns null, and then other requests, starting with those that were reported at `n`.
  private func replacements(
    for digest: Digest, at n: SequenceNumber, in table: ViewChangeTable, _ world: World
  ) -> [DigestName] {
    let rivals: [Digest] = table.viewChangeRows.compactMap {
      if case .preparedOrAccepted(let rival, _)? = $0.entries[n] { rival } else { nil }
    }
    let recent: [Digest] = world.requestLabels.indices.suffix(4).map { world.requestLabels[$0] }
    let others: [DigestName] = (rivals + recent).uniqued().filter { $0 != digest }.compactMap {
      world.requestLabels.firstIndex(of: $0).map(DigestName.letter)
    }
    return (digest == Batch.null.digest ? [] : [.null]) + (others.isEmpty ? [.bogus] : others)
  }
}

extension Message {
  /// Whether both are the same VIEW-CHANGE or NEW-VIEW, perhaps with other MACs.
  fileprivate func isCopy(of other: Message) -> Bool {
    switch (self, other) {
    case (.viewChange(let one), .viewChange(let other)): one.digest == other.digest
    case (.newView(let one), .newView(let other)):
      one.view == other.view && one.differsOnlyInMACs(from: other)
    default: false
    }
  }
}
