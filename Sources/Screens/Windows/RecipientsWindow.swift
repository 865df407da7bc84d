internal import Cells
internal import Explanations
internal import PBFT
internal import Simulation

/// The window for blocking one type of message, in which the user chooses the replicas that will
/// still receive it.
struct RecipientsWindow: ListWindow {
  let kind: Message.Kind
  let listedReplicas: [ReplicaID]
  private(set) var selectedRecipients: Set<ReplicaID>
  /// The index of the selected line: a replica, or the final Apply line.
  var selectedItemIndex: Int

  init(_ kind: Message.Kind, reaching replica: ReplicaID, in world: World) {
    (self.kind, listedReplicas, selectedRecipients, selectedItemIndex) = (
      kind, world.machines, [replica], world.machines.count
    )
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    if moveSelection(key, among: listedReplicas.count + 1) { return true }
    if case .selectReplica(let index)? = context.scene.keys.action(for: key),
      index < listedReplicas.count
    {
      click(line: index, &context)
    } else if key == .enter || key == .character(" ") && selectedItemIndex < listedReplicas.count {
      click(line: selectedItemIndex, &context)
    } else {
      return false
    }
    return true
  }

  /// Handles a click: a replica's line toggles that replica, and the Apply line blocks the messages
  /// to the unselected replicas.
  mutating func click(line: Int, _ context: inout ActionContext) {
    if line < listedReplicas.count {
      return selectedRecipients.formSymmetricDifference([listedReplicas[line]])
    }
    let commands: [Command] = commands(in: context.world)
    guard !commands.isEmpty else {
      return context.showError("every replica is chosen, so nothing would change")
    }
    context.request(.applyAndClose(commands))
  }

  /// Returns commands that stop the unselected replicas from receiving this message type, including
  /// messages already in flight.
  ///
  /// If `affectedView(in:)` returns a view, only that view's messages are blocked.
  func commands(in world: World) -> [Command] {
    let filter: MessageFilter = MessageFilter(kind, views: affectedView(in: world).map { $0...$0 })
    let patterns: [LinkPattern] = listedReplicas.filter { !selectedRecipients.contains($0) }.map {
      LinkPattern(from: nil, to: .replica($0), only: filter)
    }
    return patterns.map(Command.cut)
      + patterns.filter { !world.inFlightMessages(matching: $0, for: .drop).isEmpty }.map {
        .each(.drop, $0)
      }
  }

  /// Returns the view in which to block the messages, or nil to block them in every view.
  ///
  /// Blocking only one view lets the cluster recover in a later view. REQUEST and CHECKPOINT carry
  /// no view, so they give nil, as does any message of Multi-Paxos.
  private func affectedView(in world: World) -> View? {
    guard kind != .request, kind != .checkpoint, !world.settings.protocol.hasBallots else {
      return nil
    }
    let (highestRequested, highestEntered): (View, View?) = world.highestViews
    return kind.role(in: world.settings.protocol) == .elect && highestEntered == highestRequested
      && !hasMessageInFlight(for: highestRequested, in: world)
      ? highestRequested.next : highestRequested
  }

  private func hasMessageInFlight(for view: View, in world: World) -> Bool {
    world.inFlight.contains { $0.message.kind == kind && $0.message.view == view }
  }

  /// Returns the window's contents: one line per replica, followed by the Apply line.
  func listContent(in scene: Scene) -> ListContent {
    let lines: [[Span]] =
      listedReplicas.map { id in
        let isRecipient: Bool = selectedRecipients.contains(id)
        return [
          Span("\(id)".leftAligned(5), Style(.key)),
          isRecipient
            ? Span("\(text(scene.glyphs.done)) gets them", .success)
            : Span("\(text(scene.glyphs.delivery.lost)) gets none", .muted),
        ]
      } + [[Span("Apply", .plain.bold)]]
    return ListContent(
      title: "Which replicas get \(kind.pluralName)?",
      lines: lines.indices.map { ListContent.Line(spans: lines[$0], itemIndex: $0) },
      selectedIndex: selectedItemIndex, detail: [commandPreview(commands(in: scene.world))],
      keyHints:
        "0-9: switch a replica  Enter: \(selectedItemIndex < listedReplicas.count ? "switch" : "apply")  Esc: close",
      maxDetailRows: 2)
  }
}
