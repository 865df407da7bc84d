internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Says what each new primary knew about the sequence number under attack, and what it missed.
extension AttackSentences {
  /// The start of a view, as the correct replicas see it.
  struct ViewStart {
    let view: View
    let author: ReplicaID
    let step: Int
    /// The reports from which the view was formed; empty if some arrived before the attack.
    let reports: [LogReport]
    let newView: NewView?
  }

  /// The moment at which a replica came to hold a request that it must report in a view change.
  struct LogEntryEvent {
    let replica: ReplicaID
    let digest: Digest
    let view: View?
    let step: Int
  }

  /// The phase from which a replica reports a request: prepared, logged or accepted.
  var reportedPhase: Phase {
    formatter.protocol.hasCertificates ? .prepared : formatter.protocol.phases[0]
  }

  /// Every time that a request reached ``reportedPhase`` at the sequence number under attack.
  var loggedEntries: [LogEntryEvent] {
    guard let n = attackedSequence else { return [] }
    let (start, phase): (World, Phase) = (replay.start, reportedPhase)
    let earlier: [LogEntryEvent] = start.machines.compactMap { id in
      let proof: PreparedProof? = start.pbftReplica(id).flatMap {
        start.slotSummary(of: n, at: $0).certificate
      }
      let digest: Digest? =
        phase == .prepared ? proof?.digest : start.progress(of: n, at: id).digest
      return digest.map {
        LogEntryEvent(replica: id, digest: $0, view: proof?.view, step: start.step)
      }
    }
    return earlier
      + replay.events.compactMap {
        guard case .observed(.replica(let id), .phase(phase, let view, n, let digest, _)) = $0.kind
        else { return nil }
        return LogEntryEvent(replica: id, digest: digest, view: view, step: $0.step)
      }
  }

  /// The starts of views; a view appears twice if replicas accepted different NEW-VIEWs for it.
  var viewStarts: [ViewStart] {
    var starts: [ViewStart] = []
    for event in replay.events {
      guard case .observed(.replica(let id), .view(let view, active: true, let entry)) = event.kind,
        !starts.contains(where: { $0.view == view && $0.newView == entry?.newView })
      else { continue }
      if let newView = entry?.newView {
        // A Byzantine primary may log one NEW-VIEW and send another.
        guard !world.isFaulty(id) else { continue }
        let reports: [LogReport] = newView.viewChanges.compactMap {
          LogReport(in: .viewChange($0), at: attackedSequence ?? .zero)
        }
        starts.append(
          ViewStart(
            view: view, author: newView.replica, step: event.step, reports: reports,
            newView: newView))
      } else if !formatter.protocol.hasCertificates, world.settings.primary(of: view) == id {
        starts.append(
          ViewStart(
            view: view, author: id, step: event.step,
            reports: reports(to: id, for: view, upTo: event.step), newView: nil))
      }
    }
    return starts
  }

  /// Returns what a leader of VR or Multi-Paxos has learnt by a step, including its own log.
  private func reports(to leader: ReplicaID, for view: View, upTo step: Int) -> [LogReport] {
    guard let n = attackedSequence else { return [] }
    let ownStep: Int = firstStep(of: leader, in: view) ?? step
    let ownDigest: Digest? = replay.world(after: ownStep - 1).progress(of: n, at: leader).digest
    let ownView: View? = loggedEntries.last { $0.replica == leader && $0.step < ownStep }?.view
    let reports: [LogReport] =
      [LogReport(sender: leader, entry: ownDigest.map { .init(digest: $0, view: ownView) })]
      + replay.events.prefix { $0.step <= step }.compactMap {
        guard case .receive(_, let message, _, .replica(leader), let result) = $0.kind,
          message.view == view, result.verdict != .refused
        else { return nil }
        return LogReport(in: message, at: n)
      }.uniqued()
    return reports.count < world.settings.voteThresholds.newView ? [] : reports
  }

  /// Returns the step at which a replica asked for a view or entered it.
  private func firstStep(of replica: ReplicaID, in view: View) -> Int? {
    replay.events.first {
      if case .observed(.replica(replica), .view(view, _, _)) = $0.kind { true } else { false }
    }?.step
  }

  func description(of start: ViewStart) -> String {
    let opening: String =
      "\(listMarkingByzantine([start.author])) starts \(formatter.label(start.view))"
    guard !start.reports.isEmpty else { return opening }
    let senders: [ReplicaID] = start.reports.map(\.sender)
    let sources: String = start.newView == nil ? "log" : Message.Kind.viewChange.rawValue
    let formation: String =
      "\(opening) from the \(noun(sources, for: Set(senders).count)) of \(senders.allNames)"
      + joinedSuffix(senders, in: start.view)
    guard let n = attackedSequence else { return formation }
    if let checkpoint = start.newView?.viewChanges.first(where: { $0.lowWatermark >= n }) {
      return
        "\(formation). \(listMarkingByzantine([checkpoint.replica])) reports a stable checkpoint at \(checkpoint.lowWatermark.label)"
    }
    return EventFormatter.joinedAsSentences(
      [formation, "at \(n.label), " + knowledge(at: start) + proposal(after: start, at: n)]
        + omissions(from: start))
  }

  /// Says which of the replicas have asked for a view only because others did (§4.5.2).
  private func joinedSuffix(_ replicas: [ReplicaID], in view: View) -> String {
    let joined: [ReplicaID] = replicas.filter { replica in
      (firstStep(of: replica, in: view).map(replay.events) ?? []).actions.contains {
        $0.kind == .askForView(view, .joinedOtherReplicas)
      }
    }
    return joined.isEmpty ? "" : " (\(joined.allNames) joined without timing out)"
  }

  /// Says who reports which request, as in `R1 reports A from view 0`.
  func knowledge(at start: ViewStart) -> String {
    let known: [String] = grouped(start.reports.filter { $0.entry != nil }, by: \.entry).map {
      entry, reports in
      let senders: [ReplicaID] = reports.map(\.sender)
      return "\(listMarkingByzantine(senders)) \(verb("report", for: senders)) \(phrase(entry))"
    }
    return known.isEmpty ? "no request is reported" : known.joined(separator: ", and ")
  }

  func phrase(_ entry: LogReport.Entry?) -> String {
    entry.map { name(of: $0.digest) + ($0.view.map { " from \(formatter.label($0))" } ?? "") }
      ?? "nothing"
  }

  private func proposal(after start: ViewStart, at n: SequenceNumber) -> String {
    if let reproposal = start.newView?.prePrepares.first(where: { $0.sequence == n }) {
      let entries: [LogReport.Entry] = start.reports.compactMap(\.entry).uniqued()
      let isTie: Bool =
        !world.settings.usesMACs && entries.count > 1 && Set(entries.map(\.view)).count == 1
      return "; "
        + (isTie ? "each has a certificate and neither is newer, so the choice is arbitrary: " : "")
        + "the NEW-VIEW re-proposes \(name(of: reproposal.digest))"
    }
    let isReported: Bool = start.reports.contains { $0.entry != nil }
    if start.newView != nil, isReported { return ", but the NEW-VIEW leaves \(n.label) free" }
    guard isReported else { return ", so \(start.author) may propose any request there" }
    guard !world.isFaulty(start.author) else { return "" }
    let digest: Digest? = replay.world(after: start.step).progress(of: n, at: start.author).digest
    return "; \(start.author) continues with \(digest.map(name) ?? "nothing") there"
  }

  /// Explains, for each request of an earlier view that was not reported, why it was not.
  private func omissions(from start: ViewStart) -> [String] {
    let earlier: [LogEntryEvent] = loggedEntries.filter { entry in
      entry.view.map { $0 < start.view || $0 == start.view && entry.step < start.step } ?? true
    }
    let missed: [LogEntryEvent] = grouped(earlier, by: \.replica).compactMap(\.elements.last).filter
    { entry in
      !start.reports.contains { $0.entry?.digest == entry.digest }
        && (entry.step <= start.step || start.reports.contains { $0.sender == entry.replica })
    }.sorted { $0.replica < $1.replica }
    return grouped(missed, by: \.digest).map { digest, entries in
      let reasons: [String] = grouped(entries) { omission(of: $0, from: start) }.map {
        phrase($0, by: $1.map(\.replica))
      }
      return "the new \(formatter.terms.view) misses \(name(of: digest)): "
        + reasons.joined(separator: "; ")
    }
  }

  /// Why a new primary did not learn of a request that a replica had.
  private enum Omission {
    case hidden, forged, forgotten, discarded, loggedLater, unreported, lost, late, unused, unsent
  }

  private func omission(of entry: LogEntryEvent, from start: ViewStart) -> Omission {
    let sender: Principal = .replica(entry.replica)
    let events: [TraceEvent] = replay.events.filter {
      guard let message = $0.kind.messageWithID?.message else { return false }
      return $0.step <= start.step && message.author == sender && message.view == start.view
        && message.kind == formatter.protocol.viewChangeVoteKind
    }
    if start.reports.contains(where: { $0.sender == entry.replica }) {
      let sendStep: Int =
        events.first?.step ?? firstStep(of: entry.replica, in: start.view) ?? start.step
      if start.newView?.viewChanges.contains(where: {
        $0.replica == entry.replica && !$0.isFromClaimedSender
      }) == true {
        return .forged
      }
      if entry.step > sendStep { return .loggedLater }
      if world.isFaulty(entry.replica) { return .hidden }
      if replay.events.contains(where: {
        $0.restartedReplica == entry.replica && (entry.step...sendStep).contains($0.step)
      }) {
        return .forgotten
      }
      let held: Digest? = attackedSequence.flatMap {
        replay.world(after: sendStep - 1).progress(of: $0, at: entry.replica).digest
      }
      return held == entry.digest ? .unreported : .discarded
    }
    switch events.last(where: { $0.kind.recipient == .replica(start.author) })?.kind {
    case .drop?: return .lost
    case .receive?: return .unused
    case nil:
      // The replay does not show a message that was sent before the attack.
      let hadAsked: Bool = replay.start.summary(of: entry.replica).view >= start.view
      return hadAsked || entry.replica == start.author ? .unused : .unsent
    default: return .late
    }
  }

  private func phrase(_ omission: Omission, by replicas: [ReplicaID]) -> String {
    let kind: Message.Kind = formatter.protocol.viewChangeVoteKind
    let (report, be): (String, String) =
      replicas.count == 1 ? ("its \(kind.rawValue)", "is") : ("their \(kind.pluralName)", "are")
    let holders: String = "\(replicas.allNames) \(reportedPhase.name) it"
    return switch omission {
    case .hidden: "Byzantine \(holders), but \(verb("hide", for: replicas)) that"
    case .forgotten: "\(holders), but lost it in a restart"
    case .loggedLater:
      "\(holders) only after sending \(report), which \(be) meant to be the final report on the old \(formatter.terms.view)"
    case .unreported: "\(holders), but \(verb("leave", for: replicas)) it out"
    case .forged: "\(holders), but \(report) \(be) forged"
    case .discarded: "\(holders), but discarded it"
    case .lost: "\(holders), but \(report) \(be) lost"
    case .late: "\(holders), but \(report) \(be) still in flight"
    case .unused: "\(holders), but \(report) \(be) not used"
    case .unsent:
      "\(holders), but \(agreeing("have", with: replicas.count)) sent no \(kind.rawValue)"
    }
  }
}

extension Phase {
  /// The verb for reaching the first phase of VR or Multi-Paxos, and otherwise "prepare".
  var verb: String { self == .logged ? "log" : self == .accepted ? "accept" : "prepare" }
}
