internal import Evidence
internal import Language
package import PBFT
internal import Simulation

/// One sentence below a `ViewChangeTable`.
package struct ViewChangeNote: Hashable, Sendable {
  /// A note's priority, from highest to lowest, which decides the notes to show when not all of
  /// them fit.
  package enum Importance: Hashable, Comparable, Sendable {
    case selected, progress, problem, waiting, choice, rejection, background, detail
  }

  package let importance: Importance
  /// Alternative wordings of the note, the longest first.
  package let texts: [String]

  init(_ importance: Importance, _ texts: [String]) {
    (self.importance, self.texts) = (importance, texts)
  }
}

/// The notes below the view-change table, which explain what replicas are waiting for, what went
/// wrong and why each request is re-proposed.
extension ViewChangeCaptions {
  /// Returns the notes in reading order.
  ///
  /// The note about the selected sequence number has the highest priority.
  package func notes(selecting selected: SequenceNumber?) -> [ViewChangeNote] {
    guard let pbft else { return crashTolerantNotes(selecting: selected) + timeoutNotes }
    let waiting: [ViewChangeNote] = table.hasBegun ? waitingNotes(pbft) : []
    var notes: [ViewChangeNote] = [
      ViewChangeNote(
        .progress,
        [true, false].map { pbft.progressSummary(byName: $0, withPrimary: waiting.isEmpty) })
    ]
    notes += table.derivations.flatMap(pbft.newViewRejections).map {
      ViewChangeNote(.rejection, ["NEW-VIEW: \($0)."])
    }
    notes += pbft.viewChangeRejections.map { ViewChangeNote(.rejection, [$0 + "."]) }
    notes += waiting + timeoutNotes
    if let derivation = table.derivations.first { notes += choiceNotes(derivation, pbft, selected) }
    notes += pbft.rollbacks.map { ViewChangeNote(.background, $0.map { $0 + "." }) }
    let details: [String] =
      table.members.flatMap(pbft.statusLines)
      + (table.hasBegun ? table.record.viewChanges.flatMap(pbft.lines) : pbft.explanation)
    return notes + details.map { ViewChangeNote(.detail, [$0]) }
  }

  /// Returns notes on what the new primary is waiting for.
  ///
  /// Once the primary has sent the NEW-VIEW, or if it cannot send one, the notes say what the
  /// backups are waiting for.
  private func waitingNotes(_ pbft: ViewChangeFormatter) -> [ViewChangeNote] {
    var notes: [ViewChangeNote] = []
    var backups: [(replica: ReplicaID, awaited: String)] = []
    let isPrimaryCollecting: Bool =
      !world.isCrashed(pbft.primary) && table.record.initiations[pbft.primary.index] != nil
    for id in table.members {
      let sentence: String = "\(id) \(pbft.sentence(id))."
      switch table.record.progress(of: id, in: world) {
      case .collectingViewChanges(let have, let need) where have < need.effectiveCount:
        notes.append(
          ViewChangeNote(
            .waiting,
            [
              sentence,
              "\(id) waits for \(pluralised(need.effectiveCount - have, "more VIEW-CHANGE")).",
            ]))
      case .collectingViewChanges, .obstructed, .verifyingViewChanges:
        notes.append(ViewChangeNote(.waiting, [sentence]))
      case .inLowerView(_, _, let have, let need)
      where id == pbft.primary && have < need.effectiveCount:
        let hasTimer: Bool = pbft.pendingTimers.contains {
          $0.owner == .replica(id) && $0.name == .viewChange
        }
        let missing: String =
          pluralised(need.effectiveCount - have, "more VIEW-CHANGE")
          + (hasTimer ? " or its timeout" : "")
        notes.append(
          ViewChangeNote(
            .waiting,
            [
              "The new primary \(id) joins after \(missing).",
              "\(id) joins after \(missing).",
            ]))
      case .waitsForViewChanges(let have, let need) where !isPrimaryCollecting:
        backups.append((id, pluralised(need.effectiveCount - have, "more VIEW-CHANGE")))
      // Skip a backup whose NEW-VIEW is in flight, because the progress note already names that
      // backup.
      case .waitsForNewView(let arrival)
      where arrival.map({ $0.status.arrivalTime == nil }) ?? !isPrimaryCollecting:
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
    // In a larger cluster some rows may be off screen, so name the replicas that sent no
    // VIEW-CHANGE.
    guard table.members.count > 4, table.completeStages < 2, (1...8).contains(silent.count) else {
      return notes
    }
    return notes + [
      ViewChangeNote(
        .waiting,
        [
          "\(EventFormatter.list(silent)) \(silent.count == 1 ? "has" : "have") sent no VIEW-CHANGE."
        ])
    ]
  }

  /// Describes what a backup without a valid NEW-VIEW is waiting for.
  private func awaited(_ arrival: DeliveryRecord?, from primary: ReplicaID) -> String {
    let timeout: String = "a timeout and view \(table.view.next.name)"
    if world.isCrashed(primary), arrival?.status.isPending != true {
      return "\(timeout), as \(primary) has crashed"
    }
    return switch arrival?.status.category {
    case .held: "the NEW-VIEW, which is held back"
    case .lost: "a resent NEW-VIEW, or else \(timeout)"
    case .rejected: "a valid NEW-VIEW, or else \(timeout)"
    default: "a NEW-VIEW, or else \(timeout)"
    }
  }

  /// A note on the replicas whose timeout has doubled after consecutive view changes (§4.5.2).
  private var timeoutNotes: [ViewChangeNote] {
    let base: Duration = world.settings.viewChangeTimeout
    let backedOff: [ReplicaID] = table.members.filter { id in
      !world.isCrashed(id) && world.currentTimeout(of: id) > base
        && !world.timeoutOverrides.contains { $0.replica == id }
    }
    guard !backedOff.isEmpty, table.view == table.views.last else { return [] }
    let timeoutTexts: [String] = backedOff.map(world.currentTimeout).uniqued().map { wait in
      "\(wait.text) at "
        + EventFormatter.list(backedOff.filter { world.currentTimeout(of: $0) == wait })
    }
    let texts: [String] = [
      timeoutTexts.joined(separator: "; "),
      (backedOff.map(world.currentTimeout).max() ?? base).text,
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
    guard !derivation.viewChanges.isEmpty else {
      let usable: String =
        world.settings.usesMACs ? "acknowledged VIEW-CHANGE" : "VIEW-CHANGE to compute O from"
      let text: String = "Nothing to re-propose yet: \(pbft.primary) holds no \(usable)."
      return table.hasBegun && !table.isAbandoned && !world.isCrashed(pbft.primary)
        ? [ViewChangeNote(.choice, [text])] : []
    }
    var notes: [ViewChangeNote] = []
    if let decision = derivation.decision, derivation.viewChanges.count >= decision.quorum {
      notes += pbft.checkpointChoice(decision, of: derivation.viewChanges.count).map {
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
      let prefix: String = notePrefix(row.sequence)
      notes.append(
        ViewChangeNote(importance, pbft.reasons(row, derivation).map { "\(prefix): \($0)." }))
      notes += pbft.objections(row, derivation).map {
        ViewChangeNote(importance, $0.map { $0 + "." })
      }
    }
    return notes
  }

  /// Returns whether the VIEW-CHANGEs conflict or offer no usable request at the row's sequence
  /// number, or the NEW-VIEW's entry there is wrong.
  func isDisputed(_ row: NewViewRow) -> Bool {
    guard let claims = row.claims else {
      return row.isWrong || Set(row.proofs.map(\.digest)).count != 1
    }
    return row.isWrong || claims.candidates.count != 1
      || claims.outcome != .chosen(claims.candidates[0].entry)
  }

  /// Returns the start of a note about sequence number `n`, such as `seq 5 gets B`.
  func notePrefix(_ n: SequenceNumber) -> String {
    guard case .proposed(let digest)? = table.results[0].entries[n] else { return n.label }
    return
      "\(n.label) \(table.results[0].status == .sent ? "gets" : "would get") \(formatter.phrase(for: digest))"
  }
}
