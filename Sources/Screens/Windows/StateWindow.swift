internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The window that shows the selected replica's state.
struct StateWindow: ScrollingWindow {
  /// The number of lines by which the window is scrolled.
  var scrollOffset: Int = 0
  let showsSelectedReplica: Bool = true
  let showsCurrentStep: Bool = true

  func title(in scene: Scene) -> WindowTitle { "State of \(scene.replica)" }
  /// Returns what the window must look up in the history: how many messages each client request has
  /// caused.
  func requiredHistoryData(in scene: Scene) -> [HistoryLookup] { [.costs] }

  func lines(for region: Region, _ scene: Scene) -> [[Span]] {
    StateDrawing(scene: scene, id: scene.replica).stateLines
  }
}

/// Lists a replica's progress, key-value state and disk contents, and its twin (a second running
/// copy) if it has one.
struct StateDrawing: Drawing {
  let scene: Scene
  let id: ReplicaID

  /// The window's lines, with the values changed by the last step highlighted.
  var stateLines: [[Span]] {
    let previousSections = stateSections(scene.previousWorld)
    var lines: [[Span]] = []
    for (index, section) in stateSections(world).enumerated() {
      if let title = section.title { lines += [[], [Span(title, Style(.label, .bold))]] }
      // Compare lines by content, not position, so that adding or removing an entry does not
      // highlight the others.
      let previousLines = Set(previousSections[index].lines)
      for line in section.lines {
        let isNew = !previousLines.contains(line)
        lines.append(
          line.dropLast()
            + line.suffix(1).map { Span($0.text, $0.style.markedAsChanged(if: isNew)) })
      }
    }
    return lines
  }

  /// A group of related lines in the window, such as "Disk".
  ///
  /// A line is usually a label followed by a value.
  private struct StateSection {
    let title: String?
    let lines: [[Span]]

    init(_ title: String?, _ lines: [[Span]], placeholder: String? = nil) {
      self.title = title
      self.lines = lines.isEmpty ? placeholder.map { [[Span($0, .muted)]] } ?? [] : lines
    }
  }

  private func line(_ name: String, _ value: String) -> [Span] {
    [Span(name.leftAligned(14) + " ", .label), Span(value)]
  }

  /// Returns the sections for a VR or Multi-Paxos replica.
  private func crashTolerantSections(_ world: World) -> [StateSection] {
    let viewStatus =
      world.viewStatus(of: id).map {
        "\($0.isActive ? "now in " : "changing to ")\(formatter.terms.view) \($0.view.name)"
      }
      ?? ""
    let disk = world.disk(of: id).crashTolerant
    let summary: [[Span]] = [
      line(
        "last executed",
        world.lastExecuted(of: id).label + (viewStatus.isEmpty ? "" : "; \(viewStatus)")),
      line("guarantee", formatter.guaranteeSentence(world)),
    ]
    let diskContents: [[Span]] =
      disk.map {
        let lastNormalViewText: String =
          world.settings.protocol.hasBallots ? "" : ", last normal view \($0.lastNormalView.name)"
        return [
          line(formatter.terms.view, $0.view.name + lastNormalViewText),
          line("entries", "\($0.log.count)"), line("executed", "\($0.lastExecuted.number)"),
        ]
      } ?? []
    return [StateSection(nil, summary)] + serviceSections(world.state(of: id))
      + [StateSection("Disk", diskContents, placeholder: "nothing yet")]
  }

  /// The key-value store and the last reply to each client.
  private func serviceSections(_ state: Snapshot) -> [StateSection] {
    [
      StateSection(
        "Keys and values", state.store.entries.map { line($0.key, $0.value) },
        placeholder: "none yet"),
      StateSection(
        "Last replies",
        state.replies.entriesByClient.flatMap { client, entry in
          entry.storedReplies.map { line("\(client)/\($0.timestamp.number)", $0.result) }
        }, placeholder: "none yet"),
    ]
  }

  /// Returns the window's sections for one simulation state.
  ///
  /// The sections come in the same order at every step, so two steps can be compared section by
  /// section.
  private func stateSections(_ world: World) -> [StateSection] {
    guard let replica = world.pbftReplica(id) else { return crashTolerantSections(world) }
    let (stable, low, high) = (
      replica.stableProof.sequence, replica.lowWatermark, replica.highWatermark
    )
    let summary = [
      line(
        "last executed",
        "\(replica.lastExecuted.label); \(replica.isActive ? "now in" : "changing to") view \(replica.view.name)"
      ),
      line("checkpoint", "\(stable.label) stable; watermarks \(low.number)-\(high.number)"),
      line("guarantee", formatter.guaranteeSentence(world)),
      line("state digest", String(replica.state.digest.description.prefix(16))),
    ]
    return [
      StateSection(nil, summary + optimisationStateLines(replica) + twinReplicaLines(world))
    ]
      + serviceSections(replica.state) + [
        StateSection(
          "Pending requests",
          replica.waitingRequests.map { line("\($0.request)", $0.request.operation.text) },
          placeholder: "none"),
        StateSection("Disk", diskLines(world)),
        StateSection("Messages per request", messageCountLines(world)),
      ]
  }

  /// Shows how many messages each client's latest request has caused and, for comparison, how many
  /// a request needs in the normal case.
  private func messageCountLines(_ world: World) -> [[Span]] {
    world.latestRequests.flatMap { request -> [[Span]] in
      let cost: RequestCost = scene.historyCache.messageCosts.fullCost(
        of: request, upTo: world.step)
      let details: [String] = cost.isAccepted ? [cost.delayText] + cost.cryptoSummaries : []
      return [line("\(request)", cost.messages.label)] + details.map { line("", $0) }
    } + [line("normal case", Cost(ofOneRequestIn: scene.cluster).label)]
  }

  /// Returns the replica's additional state for MACs and the optimisations of section 5.
  private func optimisationStateLines(_ replica: Replica) -> [[Span]] {
    scene.optimisationStateRows(replica).map { line($0.name, $0.value) }
  }

  /// Returns a one-line summary of the replica's twin (a second instance with the same identity),
  /// if it has one.
  private func twinReplicaLines(_ world: World) -> [[Span]] {
    guard let twinReplica = world.twin(of: id) else { return [] }
    let slotTexts = world.slotsInUse(at: twinReplica).compactMap { slot in
      slot.digest.map { "\(slot.sequence.label) \(scene.requestLabel($0)) \(slot.phase.name)" }
    }
    let logText = slotTexts.isEmpty ? "empty log" : slotTexts.joined(separator: ", ")
    let viewPrefix = twinReplica.isActive ? "view" : "changing to view"
    return [
      line(
        "second copy",
        "executed up to \(twinReplica.lastExecuted.label), \(viewPrefix) \(twinReplica.view.name), "
          + "low watermark \(twinReplica.lowWatermark.number); \(logText)"
      )
    ]
  }

  /// Returns the contents of the replica's disk, which survive a crash.
  private func diskLines(_ world: World) -> [[Span]] {
    let disk = world.disk(of: id)
    let checkpointsText =
      "\(disk.stableProof.sequence.label) stable"
      + disk.checkpoints.map { ", own at \($0.sequence.label)" }.joined()
    let entryLines = disk.entries.map { entry in
      var statusPhrases: [String] = []
      if let acceptedProposal = entry.acceptedPrePrepare {
        statusPhrases.append(
          "accepted \(scene.requestLabel(acceptedProposal.digest)) in view \(acceptedProposal.view.name)"
        )
      }
      if let preparedProof = entry.preparedProof {
        statusPhrases.append(
          "prepared \(scene.requestLabel(preparedProof.digest)) in view \(preparedProof.view.name)")
      }
      if entry.committedBatch != nil { statusPhrases.append("committed") }
      return line(entry.sequence.label, statusPhrases.joined(separator: ", "))
    }
    let viewText = "\(disk.view.name), \(disk.isActive ? "active" : "view change in progress")"
    return [line("view", viewText), line("checkpoints", checkpointsText)] + entryLines
  }
}
