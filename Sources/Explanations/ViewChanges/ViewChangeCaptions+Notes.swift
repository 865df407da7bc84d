package import Evidence
internal import Language
package import PBFT
internal import Simulation

/// One sentence below a `ViewChangeTable`.
package struct ViewChangeNote: Hashable, Sendable {
  /// Where there is too little room for all notes, those of an earlier case are shown first.
  package enum Importance: Hashable, Comparable, Sendable {
    case selected, progress, problem, waiting, choice, rejection, background, detail
  }

  package let importance: Importance
  /// The longest wording comes first.
  package let texts: [String]

  init(_ importance: Importance, _ texts: [String]) {
    (self.importance, self.texts) = (importance, texts)
  }
}

/// The sentences below the table: what is awaited, what went wrong, and why the new view re-proposes what it does.
extension ViewChangeCaptions {
  /// The notes in reading order; the reason for the selected sequence number is the most important one.
  package func notes(selecting selected: SequenceNumber?) -> [ViewChangeNote] {
    guard let pbft else { return crashTolerantNotes(selecting: selected) + timeoutNotes }
    let waiting: [ViewChangeNote] = table.hasBegun ? waitingNotes(pbft) : []
    var notes: [ViewChangeNote] = [
      ViewChangeNote(
        .progress, [true, false].map { pbft.states(byName: $0, withPrimary: waiting.isEmpty) })
    ]
    notes += table.derivations.flatMap(pbft.refusals).map {
      ViewChangeNote(.rejection, ["NEW-VIEW: \($0)."])
    }
    notes += pbft.refusedAsks.map { ViewChangeNote(.rejection, [$0 + "."]) }
    notes += waiting + timeoutNotes
    if let derivation = table.derivations.first { notes += choiceNotes(derivation, pbft, selected) }
    notes += pbft.rollbacks.map { ViewChangeNote(.background, $0.map { $0 + "." }) }
    let details: [String] =
      table.members.flatMap(pbft.standing)
      + (table.hasBegun ? table.record.viewChanges.flatMap(pbft.lines) : pbft.explanation)
    return notes + details.map { ViewChangeNote(.detail, [$0]) }
  }

  /// What the new primary waits for; once it has sent the NEW-VIEW or cannot send it, what the backups wait for.
  private func waitingNotes(_ pbft: ViewChangeFormatter) -> [ViewChangeNote] {
    var notes: [ViewChangeNote] = []
    var backups: [(replica: ReplicaID, awaited: String)] = []
    let isPrimaryCollecting: Bool =
      !world.isCrashed(pbft.primary) && table.record.asked[pbft.primary.index] != nil
    for id in table.members {
      let sentence: String = "\(id) \(pbft.sentence(id))."
      switch table.record.progress(of: id, in: world) {
      case .collects(let have, let need) where have < need.now:
        notes.append(
          ViewChangeNote(
            .waiting,
            [sentence, "\(id) waits for \(pluralised(need.now - have, "more VIEW-CHANGE"))."]))
      case .collects, .obstructed, .verifies: notes.append(ViewChangeNote(.waiting, [sentence]))
      case .notAsked(_, _, let have, let need) where id == pbft.primary && have < need.now:
        let hasTimer: Bool = pbft.pendingTimers.contains {
          $0.owner == .replica(id) && $0.name == .viewChange
        }
        let missing: String =
          pluralised(need.now - have, "more VIEW-CHANGE") + (hasTimer ? " or its timeout" : "")
        notes.append(
          ViewChangeNote(
            .waiting,
            [
              "The new primary \(id) joins after \(missing).",
              "\(id) joins after \(missing).",
            ]))
      case .waitsForOthers(let have, let need) where !isPrimaryCollecting:
        backups.append((id, pluralised(need.now - have, "more VIEW-CHANGE")))
      // The first note names the replicas to which the NEW-VIEW is in flight.
      case .waitsForNewView(let arrival)
      where arrival.map({ $0.fate.arrives == nil }) ?? !isPrimaryCollecting:
        backups.append((id, awaited(arrival, from: pbft.primary)))
      default: break
      }
    }
    for awaited in backups.map(\.awaited).uniqued() {
      let waiting: [ReplicaID] = backups.filter { $0.awaited == awaited }.map(\.replica)
      let subjects: [String] =
        waiting.count == 1
        ? ["\(waiting[0]) waits"]
        : ["\(EventFormatter.list(waiting)) wait", "\(waiting.count) backups wait"]
      notes.append(ViewChangeNote(.waiting, subjects.map { "\($0) for \(awaited)." }))
    }
    let silent: [ReplicaID] = table.reports.filter { !$0.hasEntries }.map(\.sender)
    // A larger cluster may have rows out of sight.
    guard table.members.count > 4, table.completeStages < 2, (1...8).contains(silent.count) else {
      return notes
    }
    return notes + [
      ViewChangeNote(.waiting, ["No VIEW-CHANGE has come from \(EventFormatter.list(silent))."])
    ]
  }

  /// What a backup without a valid NEW-VIEW waits for.
  private func awaited(_ arrival: DeliveryRecord?, from primary: ReplicaID) -> String {
    let timeout: String = "a timeout and view \(table.view.next.name)"
    if world.isCrashed(primary), arrival?.fate.isPending != true {
      return "\(timeout), as \(primary) has crashed"
    }
    return switch arrival?.fate.mark {
    case .held: "the NEW-VIEW, which is held back"
    case .lost: "a resent NEW-VIEW, or else \(timeout)"
    case .refused: "a valid NEW-VIEW, or else \(timeout)"
    default: "a NEW-VIEW, or else \(timeout)"
    }
  }

  /// The replicas that wait longer than at first, because view changes have followed one another (§4.5.2).
  private var timeoutNotes: [ViewChangeNote] {
    let base: Duration = world.settings.viewChangeTimeout
    let patient: [ReplicaID] = table.members.filter { id in
      !world.isCrashed(id) && world.wait(of: id) > base
        && !world.timeoutOverrides.contains { $0.replica == id }
    }
    guard !patient.isEmpty, table.view == table.views.last else { return [] }
    let waits: [String] = patient.map(world.wait).uniqued().map { wait in
      "\(wait.text) at " + EventFormatter.list(patient.filter { world.wait(of: $0) == wait })
    }
    let texts: [String] = [
      waits.joined(separator: "; "), (patient.map(world.wait).max() ?? base).text,
    ]
    return [
      ViewChangeNote(
        pbft == nil ? .background : .waiting,
        texts.map { "The timeout has doubled from \(base.text) to \($0)." })
    ]
  }

  private func choiceNotes(
    _ derivation: NewViewDerivation, _ pbft: ViewChangeFormatter, _ selected: SequenceNumber?
  )
    -> [ViewChangeNote]
  {
    guard !derivation.members.isEmpty else {
      let text: String =
        "Nothing to re-propose yet: \(pbft.primary) holds no VIEW-CHANGE to compute O from."
      return table.hasBegun && !table.isAbandoned && !world.isCrashed(pbft.primary)
        ? [ViewChangeNote(.choice, [text])] : []
    }
    var notes: [ViewChangeNote] = []
    if let decision = derivation.decision, derivation.members.count >= decision.quorum {
      notes += pbft.checkpointChoice(decision, of: derivation.members.count).map {
        ViewChangeNote(decision.checkpoint == nil ? .problem : .background, $0.map(\.sentenceCased))
      }
    }
    if derivation.rows.isEmpty, derivation.isDecided, derivation.newView != nil {
      notes.append(ViewChangeNote(.choice, [pbft.nothingToPropose + "."]))
    }
    if let selected, !derivation.rows.contains(where: { $0.sequence == selected }) {
      let reason: String =
        selected <= derivation.selection.minS
        ? "the stable checkpoint covers it" : "V does not report it"
      notes.append(
        ViewChangeNote(.selected, ["\(selected.label) is not re-proposed, because \(reason)."]))
    }
    let hasDispute: Bool = derivation.rows.contains(where: isDisputed)
    for row in derivation.rows {
      let importance: ViewChangeNote.Importance =
        row.sequence == selected
        ? .selected
        : row.isWrong
          ? .problem
          : isDisputed(row) || row == derivation.rows.last && !hasDispute ? .choice : .background
      let lead: String = lead(row.sequence)
      notes.append(
        ViewChangeNote(importance, pbft.reasons(row, derivation).map { "\(lead): \($0)." }))
      notes += pbft.objections(row, derivation).map {
        ViewChangeNote(importance, $0.map { $0 + "." })
      }
    }
    return notes
  }

  /// Whether the choice for a sequence number is more than taking the one request that V reports.
  func isDisputed(_ row: NewViewRow) -> Bool {
    guard let claims = row.claims else {
      return row.isWrong || Set(row.proofs.map(\.digest)).count != 1
    }
    return row.isWrong || claims.candidates.count != 1
      || claims.outcome != .chosen(claims.candidates[0].entry)
  }

  /// `seq 5 gets B`.
  private func lead(_ n: SequenceNumber) -> String {
    guard case .proposed(let digest)? = table.results[0].entries[n] else { return n.label }
    return
      "\(n.label) \(table.results[0].status == .sent ? "gets" : "would get") \(formatter.name(of: digest))"
  }

  // MARK: VR and Multi-Paxos

  private func crashTolerantNotes(selecting selected: SequenceNumber?) -> [ViewChangeNote] {
    let result: ViewChangeTable.Row = table.results[0]
    var notes: [ViewChangeNote] = [ViewChangeNote(.progress, [crashTolerantProgress + "."])]
    let last: SequenceNumber? = result.entries.keys.max()
    for n in result.entries.keys.sorted() where n == selected || n == last || known.hasBallots {
      notes.append(
        ViewChangeNote(
          n == selected ? .selected : n == last ? .choice : .background,
          ["\(lead(n)): \(reason(n))."]))
    }
    return notes
      + formatter.leaderChangeTables(in: world).flatMap(\.remarks).map {
        ViewChangeNote(.detail, [$0])
      }
  }

  private var crashTolerantProgress: String {
    guard table.hasBegun, let primary = table.primary else {
      return
        "No \(known.hasBallots ? "election" : "view change") yet. One \(known.terms.backup)'s timeout starts it"
    }
    let entered: [ReplicaID] = table.members.filter { table.record.entered[$0.index] != nil }
    if table.results[0].status == .sent {
      let others: [ReplicaID] = table.members.filter {
        !entered.contains($0) && !world.isCrashed($0)
      }
      return "\(primary) is the \(known.terms.primary) of \(viewName)"
        + (others.isEmpty
          ? ""
          : "; \(EventFormatter.list(others)) \(others.count == 1 ? "has" : "have") not followed")
    }
    if table.isAbandoned {
      return "The replicas went on to a later \(known.terms.view) before \(primary) could lead"
    }
    if world.isCrashed(primary) {
      return "\(primary) has crashed, so the others will time out again"
    }
    let have: Int =
      world.summary(of: primary).view == table.view
      ? world.viewChangeVotes(at: primary)?.have ?? 0 : 0
    return
      "\(primary) has \(have) of the \(need.now) \(known.viewChangeVoteKind.plural) it needs, counting its own"
  }

  private func reason(_ n: SequenceNumber) -> String {
    guard known.hasBallots else {
      return world.rulesOff.contains(.latestNormalView)
        ? "the longest log is taken, as latest-normal-view is disabled"
        : "the log with the latest normal view is taken, and the longest if several tie"
    }
    if table.results[0].entries[n] == .proposed(Batch.null.digest) {
      return "a no-op fills the gap"
    }
    return
      "the value of the \(world.rulesOff.contains(.highestBallotValue) ? "lowest" : "highest") reported ballot is taken"
  }

  // MARK: Details

  /// Every fact of the view change, one on each line.
  package var lines: [String] {
    if let pbft { return pbft.lines(table.derivations) }
    return formatter.leaderChangeTables(in: world).flatMap(\.plainLines)
      + notes(selecting: nil).filter { $0.importance < .detail }.map { $0.texts[0] }
      + table.rows.flatMap(deliveryLines)
  }

  /// The facts about a replica: what it waits for, its timer, and its reports.
  package func details(of id: ReplicaID) -> [String] {
    guard let pbft, table.members.contains(id) else { return [] }
    return pbft.standing(of: id) + pbft.timerDetails(id)
      + table.record.viewChanges.filter { $0.sender == id }.flatMap(pbft.lines)
  }

  /// The facts about the message of a row.
  package func details(of id: ViewChangeTable.RowID) -> [String] {
    guard let pbft else { return table.rows.filter { $0.id == id }.flatMap(deliveryLines) }
    return switch id {
    case .report(let sender, let version):
      table.record.viewChanges.filter { $0.sender == sender && $0.number == version }.flatMap(
        pbft.lines)
    case .result(let index): table.derivations.dropFirst(index).prefix(1).flatMap(pbft.lines)
    }
  }

  /// The facts about a sequence number.
  package func details(of n: SequenceNumber) -> [String] {
    table.derivations.flatMap { derivation in
      derivation.rows.filter { $0.sequence == n }.flatMap { pbft?.details($0, derivation) ?? [] }
    }
  }

  private func deliveryLines(_ row: ViewChangeTable.Row) -> [String] {
    table.columns.compactMap { column in
      guard let delivery = row.deliveries[column], let id = delivery.record.id else { return nil }
      return
        "#\(id) \(delivery.kind.rawValue) from \(row.sender) to \(column.recipient): \(word(for: delivery))"
    }
  }
}
