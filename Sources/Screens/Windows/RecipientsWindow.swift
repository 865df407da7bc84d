internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The replicas that one kind of message is to reach, while they are chosen.
package struct RecipientChoice: Hashable, Sendable {
  let kind: Message.Kind
  let candidates: [ReplicaID]
  private(set) var reached: Set<ReplicaID>
  /// The chosen line: a replica, or the line after the last one, which applies the choice.
  var line: Int

  init(_ kind: Message.Kind, reaching replica: ReplicaID, in world: World) {
    (self.kind, candidates, reached, line) = (kind, world.machines, [replica], world.machines.count)
  }

  func toggling(_ index: Int) -> RecipientChoice {
    var choice: RecipientChoice = self
    choice.reached.formSymmetricDifference([candidates[index]])
    return choice
  }

  /// Cuts the kind off from the other replicas, and drops the copies that are on their way there.
  func commands(in world: World) -> [Command] {
    let filter: MessageFilter = MessageFilter(kind, views: view(in: world).map { $0...$0 })
    let patterns: [LinkPattern] = candidates.filter { !reached.contains($0) }.map {
      LinkPattern(from: nil, to: .replica($0), only: filter)
    }
    return patterns.map(Command.cut)
      + patterns.filter { !world.copies(matching: $0, for: .drop).isEmpty }.map { .each(.drop, $0) }
  }

  /// The fault is limited to one view, so that a later view can recover from it; nil if the messages name none.
  private func view(in world: World) -> View? {
    guard kind != .request, kind != .checkpoint, !world.settings.protocol.hasBallots else {
      return nil
    }
    let (asked, entered): (View, View?) = world.highestViews
    return kind.role(in: world.settings.protocol) == .elect && entered == asked
      && !isInFlight(for: asked, in: world) ? asked.next : asked
  }

  private func isInFlight(for view: View, in world: World) -> Bool {
    world.inFlight.contains { $0.message.kind == kind && $0.message.view == view }
  }
}

extension Model {
  mutating func handleRecipientsKey(_ key: Key, _ choice: RecipientChoice) -> Bool {
    var choice: RecipientChoice = choice
    let isOnReplica: Bool = choice.line < choice.candidates.count
    if let place = key.place(from: choice.line, of: choice.candidates.count + 1) {
      choice.line = place
    } else if case .focus(let index)? = keys.action(for: key), index < choice.candidates.count {
      choice = choice.toggling(index)
    } else if isOnReplica, key == .enter || key == .character(" ") {
      choice = choice.toggling(choice.line)
    } else if key == .enter {
      let commands: [Command] = choice.commands(in: world)
      if commands.isEmpty {
        notice = Notice(refusal: "every replica is chosen, so nothing would change")
      }
      if !commands.isEmpty, performCommands(commands) { overlay = nil }
      return true
    } else {
      return false
    }
    overlay = .recipients(choice)
    return true
  }
}

extension Scene {
  func recipientsChooser(_ choice: RecipientChoice) -> Chooser {
    let lines: [[Span]] =
      choice.candidates.map { id in
        let isReached: Bool = choice.reached.contains(id)
        return [
          Span("\(id)".left(5), Style(.key)),
          isReached
            ? Span("\(text(glyphs.done)) gets them", .done)
            : Span("\(text(glyphs.delivery.lost)) gets none", .quiet),
        ]
      } + [[Span("Apply", .plain.bold)]]
    return Chooser(
      title: "Which replicas get \(choice.kind.plural)?",
      lines: lines.indices.map { Chooser.Line(spans: lines[$0], choice: $0) },
      chosen: choice.line, detail: [commandLine(choice.commands(in: world))],
      keys:
        "0-9: switch a replica  Enter: \(choice.line < choice.candidates.count ? "switch" : "apply")  Esc: close",
      detailRows: 2)
  }
}
