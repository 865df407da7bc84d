internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The Cluster tab: every replica with its phases and its log.
struct ClusterTab: TabDefinition {
  static let title = "Cluster"
  static let shortDescription = "each replica's log, votes, timer and messages"

  static let keys: [KeyBinding] = [
    keyBinding(
      [.character("/")], "/", ClusterAction.swapDiagram, "swap",
      "switch between the diagram and taller logs"
    ).allowedToBeUnbound,
    keyBinding(
      [.character("\\"), .wordRight], "\\ Alt-→", ClusterAction.moveInLog(1), "seq",
      "select the next sequence number in the logs; Esc follows the run again", rank: 8
    ).allowedToBeUnbound,
    keyBinding(
      [.character("|"), .wordLeft], "| Alt-←", ClusterAction.moveInLog(-1), "seq back",
      "select the previous sequence number in the logs"
    ).allowedToBeUnbound,
  ]

  static let listsMessages: Bool = true
  static func messageSelectionHint(_ keys: KeyMap) -> String {
    "press ↓ to select one, or \(keys.name(of: .onTab(ClusterAction.moveInLog(1)))) for a cell"
  }

  func selection(in scene: Scene) -> SelectedItem { scene.selectedReplicaOrMessage }

  func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    ClusterDrawing(scene: scene).parts(bodyLayout)
  }

  static func legend(_ scene: Scene) -> [LegendSection] {
    ClusterDrawing(scene: scene).legend
  }

  mutating func handleEscape(_ context: inout ActionContext) -> Bool {
    guard context.cursor.focus == .replicas else { return false }
    if context.cursor.sequence.take() != nil { return true }
    guard context.scene.showsFactsOfSelection else { return false }
    context.cursor.showsReplicaFacts = false
    return true
  }

  mutating func refresh(_ context: inout ActionContext) {
    if context.cursor.tab == .cluster {
      context.display.isZoomed = false
    } else {
      context.cursor.showsReplicaFacts = false
    }
  }

  static let plainModeCommands: [TabQuery] = [
    query("logs", "list each replica's log entries, watermarks and checkpoints") { _, context, _ in
      context.scene.formatter.lines(of: context.scene.logGrid)
    },
    query(
      "replicas", requiresPBFT: true,
      "list each replica's view, watermarks, last executed request and timer"
    ) { tab, context, _ in ClusterDrawing(scene: context.scene).replicaStatusLines },
    query(
      "state", as: "state R1", requiresPBFT: true, needs: [.costs],
      "show a replica's key-value state, disk and last replies, or a client's view and requests"
    ) { tab, context, words in
      guard let node = ClusterDrawing(scene: context.scene).node(named: words.first) else {
        return nil
      }
      if case .replica(let id) = node { context.cursor.replica = id }
      return context.scene.stateLines(of: node).map(\.text).filter { !$0.isEmpty }
    },
    query(
      "log", as: "log R1 [40]", requiresPBFT: true,
      "list the latest events at a replica or client (20 by default)"
    ) { tab, context, words in
      guard let node = ClusterDrawing(scene: context.scene).node(named: words.first) else {
        return nil
      }
      return ClusterDrawing(scene: context.scene).logLines(
        of: node, last: words.dropFirst().first.flatMap { Int($0) } ?? 20)
    },
  ]
}

extension ClusterDrawing {
  /// Returns the replica or client with a name such as `R2` or `alice`; nil if there is none.
  fileprivate func node(named name: String?) -> Principal? {
    (world.machines.map { .replica($0) } + world.clients.map { .client($0.id) })
      .first { $0.description.lowercased() == name?.lowercased() }
  }

  /// The latest events at a replica or client, oldest first.
  fileprivate func logLines(of node: Principal, last count: Int) -> [String] {
    let count = min(max(count, 1), 10_000)
    var events: [TraceEvent] = []
    forEachPastEvent { traceEvent in
      guard traceEvent.kind.unwrappingTwin.location == node else { return }
      events.append(traceEvent)
      if events.count > 2 * count { events.removeFirst(events.count - count) }
    }
    guard !events.isEmpty else { return ["nothing has happened at \(node)"] }
    return events.suffix(count).map(scene.exactTimeFormatter.traceLine)
  }

  private func forEachPastEvent(_ body: (TraceEvent) -> Void) {
    guard history.step > 0 else { return }
    history.visit(1...history.step) { events in events.forEach(body) }
  }

  /// The status of all replicas as lines of text, for the line-based `--plain` mode.
  fileprivate var replicaStatusLines: [String] {
    if !world.supports(.certificates) {
      return (formatter.leaderChangeTables(in: world).first?.plainLines ?? [])
        + sequenceProgressLines
    }
    return world.pbftReplicas.map { replica in
      let id = replica.id
      var statusPhrases = [
        replica.isActive ? "view \(replica.view.name)" : "changing to view \(replica.view.name)"
      ]
      if world.isCrashed(id) {
        statusPhrases.insert("crashed", at: 0)
      } else if world.isLeading(id) {
        statusPhrases.insert("primary", at: 0)
      }
      statusPhrases += world.activeFaults(of: id).isEmpty ? [] : ["Byzantine"]
      statusPhrases += [
        "watermarks \(replica.lowWatermark.number) to \(replica.highWatermark.number)",
        "stable checkpoint \(replica.stableProof.sequence.number)",
        "last executed \(replica.lastExecuted.label)",
      ]
      if !world.isCrashed(id), let timer = scene.viewChangeTimer(of: id) {
        statusPhrases.append("view-change timer expires at \(timer.due.roundedSecondsText) s")
      }
      return "\(id): \(statusPhrases.joined(separator: ", "))"
    } + sequenceProgressLines
      + world.pbftReplicas.flatMap { replica in
        replica.pendingReads.map { "at \(replica.id): read \($0.request) is waiting" }
      }
  }

  /// One line per replica, showing the phase that the replica has reached for
  /// `scene.focus.sequenceToInspect`.
  ///
  /// The line for an equivocating primary lists its conflicting proposals instead. The array is
  /// empty before the first proposal.
  private var sequenceProgressLines: [String] {
    guard world.lastSequence > .zero else { return [] }
    let n: SequenceNumber = scene.focus.sequenceToInspect
    return world.machines.map { id in
      let conflictingRequestLabels: [String] = scene.equivocatedRequests(at: n, by: id).map {
        scene.requestLabel($0.digest)
      }
      let progress: SequenceProgress = world.progress(of: n, at: id)
      return "at \(id): "
        + (conflictingRequestLabels.isEmpty
          ? formatter.sentence(progress)
          : "seq \(n.number) sent as " + conflictingRequestLabels.joined(separator: " and "))
    }
  }
}

extension TraceEvent.Kind {
  /// The replica or client whose log shows this event, if any.
  ///
  /// A network event, such as a dropped message, belongs to the sender. The value is nil for an
  /// `ofTwin` event, so apply `unwrappingTwin` first.
  fileprivate var location: Principal? {
    switch self {
    case .send(_, _, let from, _, _), .hold(_, _, let from, _), .release(_, _, let from, _, _),
      .drop(_, _, let from, _, _), .duplicate(_, _, _, let from, _, _),
      .alter(_, _, let from, _, _):
      from
    case .receive(_, _, _, let to, _): to
    case .observed(let principal, _), .timerSet(let principal, _, _), .timerFired(let principal, _),
      .timerStopped(let principal, _):
      principal
    case .crash(let replica), .restart(let replica), .write(let replica, _): .replica(replica)
    case .command, .fault, .violation, .ofTwin: nil
    }
  }
}

/// The legend that explains the Cluster tab's symbols.
extension ClusterDrawing {
  var legend: [LegendSection] {
    [
      LogCellDrawing(scene: scene, width: 1).legendSection,
      LegendSection(
        title: "Phase symbols",
        lines: [
          (Span.symbol(glyphs.received), "a vote received, such as a PREPARE or COMMIT"),
          (Span.symbol(glyphs.incomplete), "a vote still needed for the quorum"),
          (Span.symbol(glyphs.empty), "nothing yet"),
          (Span.symbol(glyphs.done, .success), "done: executed, accepted, or true"),
          (Span.symbol(word: "v1"), "after a phase: reached in view 1, which the replica has left"),
          (
            Span("text", .plain.underline),
            "underlined: changed by the last step"
          ),
        ]),
      LegendSection(
        title: "Replica symbols",
        lines: [
          (Span.symbol(glyphs.primary, Style(.leader)), "the primary of its view"),
          (
            Span.symbol(glyphs.oldPrimary, .muted),
            "the primary of a view that the others have left"
          ),
          (
            Span.symbol(glyphs.crashed, .fault),
            "crashed: sends and receives nothing, and keeps only its disk"
          ),
          (Span.symbol(glyphs.faulty, .fault), "is or was Byzantine, or has lost its disk"),
          (Span.symbol(word: "R3'"), "a second copy of R3 with the same key, started by :twin"),
        ]),
    ] + scene.optimisationLegend
  }
}
