internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Lists a replica's progress, key-value state and disk contents, and its twin (a second running
/// copy) if it has one.
struct ReplicaStateDrawing: StateDrawing {
  let scene: Scene
  let id: ReplicaID

  private static let maxLogEntries: Int = 12
  private static let maxKeysPerCopy: Int = 8
  private static let maxColumnsPerCopy: Int = 46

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
      + progressSections(world) + [StateSection("Disk", diskContents, placeholder: "nothing yet")]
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

  /// The timers and links, and the latest entries of the log with their votes.
  private func progressSections(_ world: World) -> [StateSection] {
    let timers = world.pendingTimers.filter { $0.owner == .replica(id) && !$0.isTwin }.map {
      line($0.name.keyword, "expires at \($0.due.roundedSecondsText) s")
    }
    let links = NetworkSummary(world).faultLabels(of: id).prefix(1).map { line("links", $0) }
    let timeout = line("timeout", world.currentTimeout(of: id).text)
    return [
      StateSection("Timers and links", [timeout] + timers + links),
      StateSection("Log", logLines(world), placeholder: "empty"),
    ]
  }

  private func logLines(_ world: World) -> [[Span]] {
    let summary = world.summary(of: id)
    let last = max(summary.lastLoggedSequence, summary.lastExecuted).number
    let discarded = summary.watermarks?.lowerBound.number ?? 0
    return stride(from: max(discarded, last - Self.maxLogEntries) + 1, through: last, by: 1).map {
      let progress = world.progress(of: SequenceNumber($0), at: id)
      let request = progress.digest.map { scene.requestLabel($0) + " " } ?? ""
      let detail =
        progress.votes.map { "\($0.receivedCount) of \($0.requiredCount) \($0.kind.pluralName)" }
        ?? formatter.phaseDetailText(progress)
      let phase = scene.phaseLabel(progress, width: .max).text
      return line(progress.sequence.label, request + phase + (detail.map { "; " + $0 } ?? ""))
    }
  }

  func sections(in world: World) -> [StateSection] {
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
      StateSection(nil, summary + optimisationStateLines(replica) + twinReplicaLines(world)),
      StateSection("Copies of the state (section 4.3)", stateCopyLines(replica)),
    ]
      + serviceSections(replica.state) + [
        StateSection(
          "Pending requests",
          replica.waitingRequests.map { line("\($0.request)", $0.request.operation.text) },
          placeholder: "none")
      ] + progressSections(world) + [
        StateSection("Disk", diskLines(world)),
        StateSection("Messages per request", messageCountLines(world)),
      ]
  }

  /// Lists the last stable checkpoint, the checkpoints that are not stable, and the current state (§4.3).
  private func stateCopyLines(_ replica: Replica) -> [[Span]] {
    let stable = replica.stableProof
    let stableCopy = replica.ownCheckpoints.first {
      $0.sequence == stable.sequence && $0.digest == stable.digest
    }
    let missingText = stable.sequence == .zero ? "the initial state" : "not fetched yet"
    let stableLines =
      stableCopy.map { copyLines("stable", at: stable.sequence, $0.snapshot) }
      ?? [line("stable", "\(stable.sequence.label): \(missingText)")]
    let unstableLines = replica.ownCheckpoints.filter { $0.sequence > stable.sequence }.flatMap {
      copyLines("not stable", at: $0.sequence, $0.snapshot)
    }
    return stableLines + (unstableLines.isEmpty ? [line("not stable", "none")] : unstableLines)
      + copyLines("current", at: replica.lastExecuted, replica.state)
  }

  /// Lists the values of one copy of the state, in one line if they are short.
  private func copyLines(_ name: String, at n: SequenceNumber, _ state: Snapshot) -> [[Span]] {
    let entries = state.store.entries
    var values = entries.prefix(Self.maxKeysPerCopy).map { "\($0.key) = \($0.value)" }
    if values.count < entries.count {
      values.append(pluralised(entries.count - values.count, "more key"))
    }
    let together = values.isEmpty ? "no keys" : values.joined(separator: ", ")
    guard together.columns > Self.maxColumnsPerCopy else {
      return [line(name, "\(n.label): \(together)")]
    }
    return [line(name, "\(n.label):")] + values.map { line("", $0) }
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
