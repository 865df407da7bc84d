internal import Evidence
internal import Language
package import PBFT
internal import Simulation

/// A short explanation shown below a `ViewChangeTable`.
package struct ViewChangeNote: Hashable, Sendable {
  /// What a note is about, ordered from most to least important.
  ///
  /// When space is short, the more important notes are shown.
  package enum Importance: Hashable, Comparable, Sendable {
    case selectedSequence, problem, stateTransfer, fate
    case progress, waiting, proposalChoice, rejection, background
  }

  package let importance: Importance
  /// Alternative wordings of the note, from longest to shortest, so that the caller can pick one
  /// that fits.
  package let wordings: [String]

  /// Among equally important notes, those with a lower rank get room first.
  package let rank: Int

  init(_ importance: Importance, _ wordings: [String], rank: Int = 0) {
    self.importance = importance
    self.wordings = wordings
    self.rank = rank
  }
}

/// The notes below the view-change table.
///
/// They explain what replicas are waiting for, what went wrong and why each request is re-proposed.
extension ViewChangeCaptions {
  /// Returns the notes in reading order.
  ///
  /// The note about the `selected` sequence number gets the highest `importance`.
  package func notes(selecting selected: SequenceNumber?) -> [ViewChangeNote] {
    guard let pbftFormatter else {
      return vrOrPaxosNotes(selecting: selected) + comingTimeoutNotes + timeoutNotes
    }
    let waitingReplicaNotes: [ViewChangeNote] =
      table.hasBegun ? notesOnWaitingReplicas(pbftFormatter) : []
    var notes: [ViewChangeNote] = []
    // Once the one NEW-VIEW is sent, the table shows where it is.
    if table.newViewRows.count > 1 || table.newViewRows[0].status != .sent {
      let summaries: [String] = [true, false].map {
        pbftFormatter.progressSummary(byName: $0, withPrimary: waitingReplicaNotes.isEmpty)
      }
      notes.append(ViewChangeNote(.progress, summaries))
    }
    // A wrong entry has a note of its own, which says more than its rejection.
    let unexplained: [NewViewDerivation] = zip(table.derivations, table.newViewRows).filter {
      !$0.rows.contains(where: \.hasWrongProposal) || $1.check?.verdict == .rejectedEarlier
        || $1.id != .newView(0)
    }.map(\.0)
    notes += unexplained.flatMap(pbftFormatter.newViewRejections).map {
      ViewChangeNote(.problem, ["NEW-VIEW: \($0)."])
    }
    notes += pbftFormatter.viewChangeRejections.map { ViewChangeNote(.rejection, [$0 + "."]) }
    notes +=
      waitingReplicaNotes + stateTransferNotes + laterViewNotes + comingTimeoutNotes + timeoutNotes
    notes += fateNotes(selecting: selected)
    if let newViewDerivation = table.derivations.first {
      notes += proposalNotes(newViewDerivation, pbftFormatter, selected)
    }
    notes += pbftFormatter.rollbackTexts.map { ViewChangeNote(.background, $0.map { $0 + "." }) }
    return notes
  }

  /// Returns notes on what the new primary and the backups are waiting for.
  ///
  /// Most notes about backups are omitted while the primary is still collecting VIEW-CHANGEs.
  private func notesOnWaitingReplicas(_ pbftFormatter: ViewChangeFormatter) -> [ViewChangeNote] {
    var notes: [ViewChangeNote] = []
    var waitingBackups: [(replica: ReplicaID, awaited: String)] = []
    let isPrimaryCollecting: Bool =
      !world.isCrashed(pbftFormatter.primary)
      && table.record.viewChangeStarts[pbftFormatter.primary.index] != nil
    for id in table.members {
      var progressSentence: String { "\(id) \(pbftFormatter.progressPhrase(id))." }
      switch table.record.progress(of: id, in: world) {
      case .collectingViewChanges(let voteCount, let requirement)
      where voteCount < requirement.effectiveCount:
        notes.append(
          ViewChangeNote(
            .waiting,
            [
              progressSentence,
              "\(id) waits for \(pluralised(requirement.effectiveCount - voteCount, "more VIEW-CHANGE")).",
            ]))
      case .collectingViewChanges, .cannotBuildNewView, .verifyingViewChanges:
        notes.append(ViewChangeNote(.waiting, [progressSentence]))
      case .inLowerView(_, _, let voteCount, let requirement)
      where id == pbftFormatter.primary && voteCount < requirement.effectiveCount
        && !pbftFormatter.isOff(.join):
        let neededText: String = pluralised(
          requirement.effectiveCount - voteCount, "more VIEW-CHANGE")
        notes.append(
          ViewChangeNote(
            .waiting,
            ["The new primary \(id)", "\(id)"].map { "\($0) needs \(neededText) to join." }))
      case .waitsForViewChanges(let voteCount, let requirement) where !isPrimaryCollecting:
        waitingBackups.append(
          (id, pluralised(requirement.effectiveCount - voteCount, "more VIEW-CHANGE")))
      // Skip a backup whose NEW-VIEW is in flight, because the progress summary already covers that
      // case.
      case .waitsForNewView(let newViewDelivery)
      where newViewDelivery.map({ $0.status.arrivalTime == nil }) ?? !isPrimaryCollecting:
        waitingBackups.append((id, pbftFormatter.awaitedNewViewText(newViewDelivery)))
      default: break
      }
    }
    for awaitedEvent in waitingBackups.map(\.awaited).uniqued() {
      let waitingReplicas: [ReplicaID] = waitingBackups.filter { $0.awaited == awaitedEvent }.map(
        \.replica)
      let openingPhrases: [String] =
        waitingReplicas.count == 1
        ? ["\(waitingReplicas[0]) waits"]
        : ["\(waitingReplicas.joinedAsList()) wait", "\(waitingReplicas.count) backups wait"]
      notes.append(ViewChangeNote(.waiting, openingPhrases.map { "\($0) for \(awaitedEvent)." }))
    }
    let silentReplicas: [ReplicaID] = table.viewChangeRows.filter { !$0.hasEntries }.map(\.sender)
    // In a larger cluster some rows may be off screen. Name the replicas that sent no VIEW-CHANGE,
    // if the list is short enough.
    guard table.members.count > 4, table.completedStageCount < 2,
      (1...8).contains(silentReplicas.count)
    else {
      return notes
    }
    return notes + [
      ViewChangeNote(
        .waiting,
        [
          "\(silentReplicas.joinedAsList()) \(agreeing("have", with: silentReplicas.count)) sent no VIEW-CHANGE."
        ])
    ]
  }

  /// Returns the line of each request by sequence number, or only those at the selected one.
  ///
  /// There are none while a question is open.
  func fateNotes(selecting selected: SequenceNumber?) -> [ViewChangeNote] {
    guard let all = table.requestFates, !hidesAnswers else { return [] }
    let words: FateFormatter = FateFormatter(all, formatter)
    let importance: ViewChangeNote.Importance = selected == nil ? .fate : .selectedSequence
    let ranked = all.fates.enumerated().filter { selected == nil || $1.sequence == selected }
    return ranked.sorted { $0.element.sequence < $1.element.sequence }.enumerated().map {
      let (rank, fate): (Int, RequestFate) = $1
      let wordings: [String] = words.wordings(fate, choices?.tally(of: fate), isFirst: $0 == 0)
      return ViewChangeNote(importance, wordings, rank: rank)
    }
  }

  /// Names the running replicas that have not executed up to the new view's checkpoint (§4.4).
  private var stateTransferNotes: [ViewChangeNote] {
    guard table.newViewRows[0].status == .sent, let start = table.newViewRows[0].checkpoint else {
      return []
    }
    let behind: [Principal] = table.members.filter {
      !world.isCrashed($0) && world.lastExecuted(of: $0) < start
    }.map(Principal.replica)
    let text: String = "behind checkpoint \(start.number), and must fetch its state."
    return behind.isEmpty ? [] : [ViewChangeNote(.stateTransfer, ["\(behind.with("are")) \(text)"])]
  }

  /// Explains the cells of VIEW-CHANGEs that later ones have replaced (§4.5.2).
  private var laterViewNotes: [ViewChangeNote] {
    let view: View? = table.viewChangeRows.flatMap(\.deliveries.values).compactMap(\.laterView)
      .min()
    return [view].compactMap(\.self).map {
      ViewChangeNote(
        .waiting,
        [
          "\"now v\($0.name)\": the sender's later VIEW-CHANGE has replaced this one. Only a backup that waits for \(viewName) counts it.",
          "\"now v\($0.name)\": the sender's later VIEW-CHANGE has replaced this one.",
        ])
    }
  }

  /// A note on the timeouts that the look-ahead has found.
  private var comingTimeoutNotes: [ViewChangeNote] {
    replicasTimingOut.prefix(1).map {
      ViewChangeNote(.waiting, ["If you do nothing, \($0) times out and gives up \(viewName)."])
    }
  }

  /// A note that lists the running replicas whose timeout has doubled after consecutive view
  /// changes (§4.5.2).
  ///
  /// The note appears only if there are such replicas and the table shows the most recent view
  /// change.
  private var timeoutNotes: [ViewChangeNote] {
    let baseTimeout: Duration = world.settings.viewChangeTimeout
    let backedOffReplicas: [ReplicaID] = table.members.filter { id in
      !world.isCrashed(id) && world.currentTimeout(of: id) > baseTimeout
        && !world.timeoutOverrides.contains { $0.replica == id }
    }
    guard !backedOffReplicas.isEmpty, table.view == table.views.last else { return [] }
    let timeoutTexts: [String] = backedOffReplicas.map(world.currentTimeout).uniqued().map {
      timeout in
      "\(timeout.text) at "
        + backedOffReplicas.filter { world.currentTimeout(of: $0) == timeout }.joinedAsList()
    }
    let texts: [String] = [
      timeoutTexts.joined(separator: "; "),
      (backedOffReplicas.map(world.currentTimeout).max() ?? baseTimeout).text,
    ]
    return [
      ViewChangeNote(
        pbftFormatter == nil ? .background : .waiting,
        texts.map { "The timeout has doubled from \(baseTimeout.text) to \($0)." })
    ]
  }

  private func proposalNotes(
    _ newViewDerivation: NewViewDerivation, _ pbftFormatter: ViewChangeFormatter,
    _ selected: SequenceNumber?
  )
    -> [ViewChangeNote]
  {
    guard !newViewDerivation.viewChanges.isEmpty else {
      let missingMessageText: String =
        world.settings.usesMACs ? "acknowledged VIEW-CHANGE" : "VIEW-CHANGE to compute O from"
      let text: String =
        "Nothing to re-propose yet: \(pbftFormatter.primary) holds no \(missingMessageText)."
      return table.hasBegun && !table.isAbandoned && !world.isCrashed(pbftFormatter.primary)
        ? [ViewChangeNote(.proposalChoice, [text])] : []
    }
    var notes: [ViewChangeNote] = []
    let explained: Set<SequenceNumber> = Set(table.requestFates?.fates.map(\.sequence) ?? [])
    if let primaryDecision = newViewDerivation.decisionWithMACs,
      newViewDerivation.viewChanges.count >= primaryDecision.quorum
    {
      notes += pbftFormatter.checkpointChoiceReasons(
        primaryDecision, of: newViewDerivation.viewChanges.count
      ).map {
        ViewChangeNote(
          primaryDecision.chosenCheckpoint == nil ? .problem : .background, $0.map(\.sentenceCased))
      }
    }
    if newViewDerivation.rows.isEmpty, newViewDerivation.areProposalsDetermined,
      newViewDerivation.newView != nil, explained.isEmpty
    {
      notes.append(ViewChangeNote(.proposalChoice, [pbftFormatter.nothingToProposeText + "."]))
    }
    if let selected, !explained.contains(selected),
      !newViewDerivation.rows.contains(where: { $0.sequence == selected })
    {
      let reason: String =
        selected <= newViewDerivation.expectedProposals.minS
        ? "the stable checkpoint covers it" : "V does not report it"
      notes.append(
        ViewChangeNote(
          .selectedSequence, ["\(selected.label) is not re-proposed, because \(reason)."]))
    }
    let hasDisputedProposal: Bool = newViewDerivation.rows.contains(where: isDisputed)
    // With MACs, a request's own line leaves out the conditions that decide between claims.
    for row in newViewDerivation.rows
    where !explained.contains(row.sequence) || row.sequence == selected || row.hasWrongProposal
      || row.claimsInViewChanges?.candidates.isEmpty == false
    {
      let importance: ViewChangeNote.Importance =
        row.sequence == selected
        ? .selectedSequence
        : row.hasWrongProposal
          ? .problem
          : isDisputed(row) || row == newViewDerivation.rows.last && !hasDisputedProposal
            ? .proposalChoice : .background
      let prefix: String = notePrefix(row.sequence)
      notes.append(
        ViewChangeNote(
          importance,
          pbftFormatter.newViewEntryExplanations(row, newViewDerivation).map { "\(prefix): \($0)." }
        ))
      notes += pbftFormatter.candidateRejectionTexts(row, newViewDerivation).map {
        ViewChangeNote(importance, $0.map { $0 + "." })
      }
    }
    return notes
  }

  /// Returns whether the proposal for the row's sequence number is disputed.
  ///
  /// A proposal is disputed if the VIEW-CHANGEs conflict or offer no usable request, or if the
  /// NEW-VIEW proposes the wrong request.
  func isDisputed(_ row: NewViewRow) -> Bool {
    guard let viewChangeClaims = row.claimsInViewChanges else {
      return row.hasWrongProposal || Set(row.certificates.map(\.digest)).count != 1
    }
    return row.hasWrongProposal || viewChangeClaims.candidates.count != 1
      || viewChangeClaims.outcome != .chosen(viewChangeClaims.candidates[0].entry)
  }

  /// Returns the start of a note about sequence number `n`, such as `seq 5 gets B`.
  func notePrefix(_ n: SequenceNumber) -> String {
    guard case .proposed(let digest)? = table.newViewRows[0].entries[n] else { return n.label }
    return
      "\(n.label) \(table.newViewRows[0].status == .sent ? "gets" : "would get") \(formatter.phrase(for: digest))"
  }
}
