internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Search
internal import Simulation

/// Questions about checkpoints and view changes (§4.3, §4.4).
extension QuestionGenerator {
  /// Asks how many more CHECKPOINTs a replica needs for the 2f + 1 that make a checkpoint stable
  /// (§4.3).
  func checkpoint(_ randomSource: inout RandomSource) -> QuestionDraft? {
    let places = correct.compactMap { own in
      world.nextCheckpoint(at: own).flatMap { tally in
        tally.isReached && tally.others == 0 && !tally.tally.isReached ? (own, tally) : nil
      }
    }
    guard !places.isEmpty else { return nil }
    let (own, checkpoint) = randomSource.one(of: places)
    let (have, need) = (checkpoint.tally.have, checkpoint.tally.need)
    var draft = QuestionDraft(
      subject: QuizSubject(replica: own.id, sequence: checkpoint.sequence),
      given:
        "There are \(cluster.replicaCount) replicas. \(own.id) has executed up to \(own.lastExecuted.label) and has "
        + "\(pluralised(have, "matching CHECKPOINT")) for \(checkpoint.sequence.label), including its own.",
      text: "How many more does \(own.id) need before it can discard its log up to that point?",
      right: "\(need - have)",
      reasons: [
        "a stable checkpoint needs 2f + 1 = \(need) matching CHECKPOINTs, "
          + "so that at least f + 1 correct replicas have the state (section 4.3)"
      ])
    draft.add(cluster.weak > have ? "\(cluster.weak - have)" : "0", .weakCheckpoint)
    draft.add("\(need - have + 1)", "\(own.id)'s own CHECKPOINT also counts (section 4.3)")
    draft.add(
      "\(cluster.replicaCount - have)",
      "a replica cannot wait for all CHECKPOINTs, because f may never arrive (section 3)")
    return draft
  }

  /// Fires a replica's view-change timer and returns the VIEW-CHANGE that it sends, if any.
  private func viewChange(of id: ReplicaID, in world: inout World) -> ViewChange? {
    guard let traceEvents = try? world.perform(.fire(.replica(id), .viewChange)) else { return nil }
    for traceEvent in traceEvents {
      switch traceEvent.kind {
      case .send(_, .viewChange(let change), .replica(id), _, _),
        .drop(_, .viewChange(let change), .replica(id), _, _),
        .hold(_, .viewChange(let change), .replica(id), _):
        return change
      default: break
      }
    }
    return nil
  }

  private func told(_ numbers: [SequenceNumber]) -> String {
    numbers.isEmpty ? "nothing" : numbers.map(\.label).joined(separator: ", ")
  }

  /// Asks what the set P of a replica's VIEW-CHANGE covers, found by firing its timer in a copy of
  /// the simulation.
  func prepared(_ randomSource: inout RandomSource) -> QuestionDraft? {
    // With MACs, P holds claims rather than certificates.
    guard !settings.usesMACs else { return nil }
    let places = correct.filter { own in
      own.isActive && world.slotsInUse(at: own).contains { $0.prePrepare != nil }
    }
    guard !places.isEmpty else { return nil }
    let own = randomSource.one(of: places)
    var after = world
    guard let change = viewChange(of: own.id, in: &after) else { return nil }
    let numbers = world.slotsInUse(at: own).filter { $0.sequence > own.low }
    let proved = change.prepared.map(\.sequence)
    let holds = numbers.map { facts in
      let milestone = Milestone.allCases.last { $0.isReached(facts.sequence, at: own) }
      let earlier = facts.certificate.map { " (certificate from view \($0.view.name))" } ?? ""
      return "\(facts.sequence.label) is \(milestone?.word ?? "not proposed")\(earlier)"
    }
    var draft = QuestionDraft(
      subject: QuizSubject(replica: own.id),
      given:
        "\(own.id)'s low watermark is \(own.low.number). In its log, \(holds.joined(separator: ", ")).",
      text:
        "\(own.id) now sends VIEW-CHANGE. What does P, its set of prepared certificates, cover?",
      right: told(proved),
      reasons: [
        "P has a certificate for every sequence number above the low watermark "
          + "that \(own.id) has prepared (section 4.4)"
      ])
    let proposed = numbers.filter { $0.prePrepare != nil }.map(\.sequence)
    draft.add(
      told(proposed),
      "a PRE-PREPARE alone is not a certificate; it may have reached no other replica (section 4.4)"
    )
    let committed = numbers.filter { Milestone.committed.isReached($0.sequence, at: own) }
    draft.add(told(committed.map(\.sequence)), .uncommittedIsDropped)
    draft.add(
      told(proved.filter { $0 > own.lastExecuted }),
      "P includes executed requests above the low watermark, "
        + "because other replicas may lack them (section 4.4)")
    if !proved.isEmpty { draft.add(told([]), .uncommittedIsDropped) }
    return draft
  }

  /// Asks for the set O of a NEW-VIEW, computed by firing the timers of a quorum in a copy of the
  /// simulation.
  func proposals(_ randomSource: inout RandomSource) -> QuestionDraft? {
    // With MACs, O is computed by other rules, because one replica's claim to have prepared is not
    // enough.
    guard !settings.usesMACs else { return nil }
    var candidates = correct.filter(\.isActive).map(\.id)
    while candidates.count > cluster.quorum {
      candidates.remove(at: randomSource.below(candidates.count))
    }
    guard candidates.count == cluster.quorum, cluster.replicaCount == 4 else { return nil }
    var after = world
    let changes = candidates.compactMap { viewChange(of: $0, in: &after) }
    guard changes.count == cluster.quorum, Set(changes.map(\.view)).count == 1 else { return nil }
    let selection = Selection(from: changes, rulesOff: [])
    guard !selection.rows.isEmpty, selection.rows.count <= 4 else { return nil }
    let names = after.formatter
    func told(_ rows: [(SequenceNumber, Digest)]) -> String {
      AnswerValue.proposals(rows.map { AnswerValue.Proposal($0.0, names.name(of: $0.1)) }).text
    }
    // If two certificates for one sequence number conflict, the higher view wins, so the question
    // must show views.
    let all = changes.flatMap(\.prepared)
    let isDisputed = all.contains { one in
      all.contains { $0.sequence == one.sequence && $0.digest != one.digest }
    }
    let given = changes.map { change in
      let proofs = change.prepared.map {
        "\($0.sequence.number):\(names.name(of: $0.digest))\(isDisputed ? " (view \($0.view.name))" : "")"
      }
      return "\(change.replica) has checkpoint \(change.stable.sequence.number) and P = "
        + (proofs.isEmpty ? "empty" : proofs.joined(separator: " "))
    }
    let rows = selection.rows.map { ($0.sequence, $0.digest) }
    var draft = QuestionDraft(
      subject: QuizSubject(others: candidates),
      given:
        "Three replicas send VIEW-CHANGE (P lists prepared seq:request pairs). \(given.joined(separator: ". ")).",
      text: "What is O, the set of PRE-PREPAREs in the NEW-VIEW?", right: told(rows),
      reasons: [
        "O starts after the latest stable checkpoint (min-s = \(selection.minS.number)) and ends at "
          + "the highest prepared sequence number (max-s = \(selection.maxS.number)). "
          + "One certificate is enough, and gaps get null requests (section 4.4)"
      ])
    let outvoted = selection.rows.filter { row in
      if case .proof(_, let holders) = row.reason {
        holders.count > cluster.faultsTolerated
      } else {
        false
      }
    }
    draft.add(told(outvoted.map { ($0.sequence, $0.digest) }), .uncommittedIsDropped)
    draft.add(
      told(rows.filter { $0.1 != Batch.null.digest }),
      "a gap would block execution forever, so it gets a null request (section 4.4)")
    let lowest = changes.map(\.stable.sequence).min() ?? selection.minS
    var union: [(SequenceNumber, Digest)] = []
    for proof in all.filter({ $0.sequence > lowest }).sorted(by: { $0.sequence < $1.sequence })
    where !union.contains(where: { $0.0 == proof.sequence }) {
      union.append((proof.sequence, proof.digest))
    }
    draft.add(
      told(union), "O starts after the latest stable checkpoint in the VIEW-CHANGEs (section 4.4)")
    if let last = rows.last, last.1 != Batch.null.digest {
      draft.add(told(rows.dropLast() + [(last.0, Batch.null.digest)]), .uncommittedIsDropped)
    }
    draft.add(
      told(rows + [(selection.maxS.next, Batch.null.digest)]),
      "O ends at max-s = \(selection.maxS.number), the highest prepared sequence number (section 4.4)"
    )
    draft.add("empty", .uncommittedIsDropped)
    return draft
  }

  /// Asks which replica sends the NEW-VIEW: only the primary of the new view (§4.4).
  func newView(_ randomSource: inout RandomSource) -> QuestionDraft? {
    guard settings.primaries == .inTurn else { return nil }
    let present = correct.map(\.view).max() ?? View(0)
    let view = View(present.number + 1 + randomSource.below(cluster.replicaCount))
    let leader = settings.primary(of: view)
    let others = correct.filter { $0.id != leader }
    guard !others.isEmpty else { return nil }
    let own = randomSource.one(of: others)
    var draft = QuestionDraft(
      subject: QuizSubject(replica: own.id, view: view),
      given: "There are \(cluster.replicaCount) replicas.",
      text:
        "\(own.id) has sent VIEW-CHANGE for view \(view.name). Where must the NEW-VIEW come from?",
      right: "from \(leader) alone",
      reasons: [
        "the primary of view v, replica v mod n, sends the NEW-VIEW, "
          + "and \(own.id) checks its contents (section 4.4)"
      ])
    draft.add("from 2f + 1 replicas", .newViewIsVotedOn)
    draft.add("from f + 1 replicas", .newViewIsVotedOn)
    let before = settings.primary(of: View(view.number - 1))
    draft.add("from \(before) alone", "\(before) is the primary of the previous view")
    return draft
  }

  /// Asks whether a replica joins a view change, found by delivering VIEW-CHANGEs in a copy of the
  /// simulation (§4.5.2).
  func joins(_ randomSource: inout RandomSource) -> QuestionDraft? {
    let active = correct.filter { $0.isActive && $0.transfer == nil && $0.viewChanges.isEmpty }
    guard let view = active.first?.view, active.allSatisfy({ $0.view == view }),
      active.count > cluster.weak, world.pbftReplicas.allSatisfy({ $0.view <= view })
    else { return nil }
    var others = active.map(\.id)
    let own = others.remove(at: randomSource.below(others.count))
    // Skip the primary of the next view, which does more than join the view change.
    guard settings.primary(of: View(view.number + 1)) != own else { return nil }
    let count = randomSource.number(1...min(cluster.weak, others.count))
    var after = world
    var senders: [ReplicaID] = []
    for _ in 0..<count {
      let sender = others.remove(at: randomSource.below(others.count))
      let first = after.copiesSent
      guard viewChange(of: sender, in: &after) != nil else { return nil }
      let copy = after.inFlight.first {
        $0.id > first && $0.to == .replica(own) && $0.message.kind == .viewChange
      }
      guard let copy, (try? after.perform(.deliver(.number(copy.id)))) != nil else { return nil }
      // The recipient rejects a VIEW-CHANGE whose MAC uses an outdated key.
      guard
        !settings.usesMACs
          || after.pbft(own)?.viewChanges.contains(where: { $0.replica == sender }) == true
      else { return nil }
      senders.append(sender)
    }
    let hasJoined = after.summary(of: own).view > view
    let next = view.number + 1
    let texts = ["it stays in view \(view.name)", "it also sends VIEW-CHANGE for view \(next)"]
    var draft = QuestionDraft(
      subject: QuizSubject(replica: own, view: View(next), others: senders.sorted()),
      given:
        "All \(cluster.replicaCount) replicas are in view \(view.name), and \(own) is running normally.",
      text:
        "\(own) receives VIEW-CHANGE for view \(next) from \(list(senders)). What does \(own) do?",
      right: texts[hasJoined ? 1 : 0],
      reasons: [
        hasJoined
          ? "f + 1 = \(cluster.weak) senders include a correct replica, so \(own) joins the view change (section 4.5.2)"
          : "up to f = \(cluster.faultsTolerated) may be faulty, so \(own) waits for f + 1 VIEW-CHANGEs (section 4.5.2)"
      ])
    if hasJoined {
      draft.add(
        texts[0],
        "f + 1 = \(cluster.weak) VIEW-CHANGEs show that a correct replica's timer expired (section 4.5.2)"
      )
    } else {
      draft.add(texts[1], .oneViewChangeIsEnough)
    }
    draft.add(
      "it enters view \(next)",
      "a backup enters a view only when it accepts the NEW-VIEW (section 4.4)")
    return draft
  }
}
