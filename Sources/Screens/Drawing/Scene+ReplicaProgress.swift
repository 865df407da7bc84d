internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Builds the labels that every tab uses for phases, votes, timers and watermarks.
extension Scene {
  /// The sequence numbers that the lesson currently highlights.
  var pointedSequences: [SequenceNumber] {
    highlightTargets.compactMap { if case .milestone(_, _, let n) = $0 { n } else { nil } }
  }

  var pointedSequence: SequenceNumber? { pointedSequences.first }

  /// The sequence number that the tabs focus on.
  ///
  /// It is the first of these that exists: the sequence number that the lesson highlights, the one
  /// in the last event's message, one with conflicting requests, or the one in progress.
  var focusedSequence: SequenceNumber {
    pointedSequence ?? eventSequence ?? world.sequenceInConflict ?? world.sequenceInProgress
  }

  private var eventSequence: SequenceNumber? {
    for traceEvent in history.recentEvents.last ?? [] {
      if case .drop = traceEvent.kind { continue }
      guard let message = traceEvent.kind.messageWithID?.message, let n = message.sequence,
        [.propose, .vote].contains(message.kind.role(in: settings.protocol))
      else { continue }
      return n > .zero && n <= world.lastSequence ? n : nil
    }
    return nil
  }

  /// Returns the name of the phase in its colour; the success colour is used only once the request
  /// has committed.
  func phaseLabel(_ progress: SequenceProgress) -> Span {
    let word: String = formatter.phaseWord(progress)
    guard progress.earlierView == nil else { return Span(word, .quiet) }
    return switch (progress.phase, progress.remark) {
    case (_, .withheld), (_, .replacedBy): Span(word, .fault)
    case (_, .rolledBack), (_, .unverified): Span(word, Style(.notice, .bold))
    case (_, .tentative): Span(word, Style(.client, .bold))
    case (.executed, _): Span("\(word) \(text(glyphs.done))", .done)
    case (.committed, _), (.chosen, _): Span(word, Style(.commit, .bold))
    case (.prepared, _): Span(word, Style(.prepare, .bold))
    case (nil, _): Span(word, .quiet)
    default: Span(word, Style(.prePrepare, .bold))
    }
  }

  /// Returns the phase label, followed by the view in which the phase was reached if the replica
  /// has left that view.
  func phaseLabel(_ progress: SequenceProgress, width: Int) -> Span {
    let label: Span = phaseLabel(progress)
    guard let view = progress.earlierView else { return label }
    let short: String = progress.phase == .prePrepared ? "pre-prep." : label.text
    let texts: [String] =
      ["\(label.text) \(formatter.phrase(in: view))"]
      + [label.text, short].map { "\($0) \(formatter.short(view))" }
    return Span(fitting(width, texts), label.style)
  }

  /// Returns the coloured letter (A, B, …) that labels the request; empty if a faulty primary
  /// withheld the proposal.
  func badge(_ progress: SequenceProgress, padded: Bool = true) -> Span {
    badge(progress.remark == .withheld ? nil : progress.digest, padded: padded)
  }

  /// Returns the request and its phase on one line or, for an equivocating primary, the conflicting
  /// requests it sent.
  func phaseLine(_ n: SequenceNumber, at id: ReplicaID, width: Int) -> [Span] {
    let proposals: [(digest: Digest, recipients: [ReplicaID])] = equivocation(at: n, by: id)
    if !proposals.isEmpty {
      let badges: [Span] = Array(proposals.map { [badge($0.digest)] }.joined(separator: [" and "]))
      return fitting(
        width, [["sent "] + badges, badges, proposals.map { badge($0.digest, padded: false) }])
    }
    let progress: SequenceProgress = world.progress(of: n, at: id)
    let request: Span = badge(progress)
    let word: Span = phaseLabel(progress, width: width - badge(progress, padded: false).columns - 1)
    guard request.columns > 0 else { return [word] }
    return fitting(
      width, [[request, " ", word], [badge(progress, padded: false), " ", word], [word]])
  }

  /// Each request that an equivocating primary sent for this sequence number, with its recipients.
  func equivocation(at n: SequenceNumber, by id: ReplicaID) -> [(
    digest: Digest, recipients: [ReplicaID]
  )] {
    guard let sent = world.conflictingProposals(of: id), sent.sequence == n else { return [] }
    return sent.digests.compactMap { $0 }.uniqued().map { digest in
      (digest, world.machines.filter { sent.digests[$0.index] == digest })
    }
  }

  /// Returns a label for the phase that `n` has in the replica's own log, or nil unless the replica
  /// sent conflicting proposals for `n`.
  func equivocatorPhase(_ n: SequenceNumber, at id: ReplicaID, width: Int) -> Span? {
    guard !equivocation(at: n, by: id).isEmpty else { return nil }
    let word: String = formatter.phaseWord(world.progress(of: n, at: id))
    return Span(fitting(width, ["own log: \(word)", "log: \(word)", word, ""]), .quiet)
  }

  /// Returns a vote count such as `commits ●●○`, or `commits 8/11` if more than five votes are
  /// needed.
  func voteLabel(_ votes: VoteCount, width: Int, name: String? = nil) -> Span {
    let name: String = name ?? (votes.kind == .accepted ? "votes" : votes.kind.plural.lowercased())
    let count: String =
      votes.need > 5
      ? "\(votes.have)/\(votes.need)"
      : bar(votes.have, of: votes.need, glyphs.received, glyphs.kept)
    // Abbreviate VIEW-CHANGE votes as `new view`. The label appears below a request, where `votes`
    // would suggest votes for that request.
    let short: String = votes.kind == .viewChange ? "new view" : "votes"
    return Span(fitting(width, ["\(name) \(count)", "\(short) \(count)", count]))
  }

  /// Returns the vote count for the next phase or, if there is none, a remark on the request's
  /// progress.
  func detailLabel(_ progress: SequenceProgress, width: Int) -> Span? {
    progress.votes.map { voteLabel($0, width: width) }
      ?? formatter.remark(progress).map { Span($0, .quiet) }
  }

  /// Returns the vote count for a replica's next checkpoint, or a note that its checkpoint is
  /// stable (§4.3).
  func checkpointLabel(_ id: ReplicaID, width: Int) -> Span? {
    guard let state = world.pbft(id) else { return nil }
    guard let next = world.nextCheckpoint(at: state) else {
      // Keep showing a stable checkpoint until the replica executes another request.
      guard state.low > .zero, state.low == state.lastExecuted else { return nil }
      let names: [String] = [
        "checkpoint \(state.low.number) stable", "checkpoint \(state.low.number)", "checkpoint",
      ]
      return Span(fitting(width, names.map { "\($0) \(text(glyphs.done))" } + [""]), .done)
    }
    let labels: [String] = ["checkpoint \(next.sequence.number)", "checkpoint"].map {
      voteLabel(VoteCount(.checkpoint, next.tally), width: .max, name: $0).text
    }
    let labelsWithMismatches: [String] =
      next.conflictingCount > 0
      ? labels.map { "\($0) \(text(glyphs.differs))\(next.conflictingCount)" } : []
    return Span(
      fitting(width, labelsWithMismatches + labels + ["checkpoint", ""]), Style(.maintenance))
  }

  /// Returns a one-line status for a replica, usually the votes that it is collecting.
  ///
  /// A primary that sent conflicting proposals shows the phase in its own log instead.
  func quorumLabel(_ n: SequenceNumber, at id: ReplicaID, width: Int) -> Span {
    guard !world.isCrashed(id) else { return Span("") }
    if let phase = equivocatorPhase(n, at: id, width: width) { return phase }
    return world.viewChangeVotes(at: id).map { voteLabel($0, width: width) }
      ?? detailLabel(world.progress(of: n, at: id), width: width) ?? readLabel(id, width: width)
      ?? checkpointLabel(id, width: width) ?? Span("")
  }

  /// Returns a label with the number of read-only requests that the replica cannot answer yet
  /// (§5.1); nil if there are none.
  func readLabel(_ id: ReplicaID, width: Int) -> Span? {
    guard let count = world.pbft(id)?.pendingReads.count, count > 0 else { return nil }
    let reads: String = pluralised(count, "read")
    return Span(fitting(width, ["\(reads) waiting", reads, "read"]), Style(.notice))
  }

  /// Returns the view-change timer (§4.4) as a shrinking bar and a countdown; empty if the timer is
  /// not running.
  func timerBar(_ id: ReplicaID, width: Int) -> Span {
    guard let timer = viewChangeTimer(of: id) else { return Span("") }
    let remainingMicroseconds: Int = max(
      timer.due.microseconds - max(now, world.now).microseconds, 0)
    let seconds: String = countdown(to: timer.due)
    let cells: Int = min(max(width - seconds.columns - 1, 0), 16)
    let total: Int = max(world.currentTimeout(of: id).microseconds, remainingMicroseconds, 1)
    return Span(
      bar(
        (remainingMicroseconds * cells + total - 1) / total, of: cells, glyphs.timerBar,
        glyphs.empty) + " " + seconds,
      Style(.maintenance))
  }

  /// Formats the time until `due`, such as `1.8s`.
  func countdown(to due: Instant) -> String {
    let tenths: Int =
      (max(due.microseconds - max(now, world.now).microseconds, 0) + 99_999) / 100_000
    return tenths < 100 ? "\(tenths / 10).\(tenths % 10)s" : "\(tenths / 10)s"
  }

  /// Returns a label with a replica's low and high watermarks (§4.3).
  ///
  /// If there is space, a bar shows where the last executed sequence number lies between them.
  func watermarkLine(_ id: ReplicaID, width: Int) -> [Span] {
    guard let marks = world.summary(of: id).watermarks else { return [] }
    let (low, high): (Int, Int) = (marks.lowerBound.number, marks.upperBound.number)
    let label: String = fitting(
      width, ["watermarks \(low)-\(high)", "h \(low) H \(high)", "\(low)-\(high)"])
    let cells: Int = min(high - low, 10)
    guard cells > 0, label.columns + 1 + cells <= width else { return [Span(label)] }
    let filledCells: Int =
      min(max(world.lastExecuted(of: id).number - low, 0), high - low) * cells / (high - low)
    return [
      Span(label + " "), Span(bar(filledCells, of: cells, glyphs.tick, glyphs.empty), .quiet),
    ]
  }

  private func bar(_ filled: Int, of count: Int, _ full: Unicode.Scalar, _ empty: Unicode.Scalar)
    -> String
  {
    String(repeating: text(full), count: filled)
      + String(repeating: text(empty), count: count - filled)
  }

  /// The sequence number shown in big mode, the large display for projectors.
  var bigSequence: SequenceNumber {
    pointedSequence ?? world.sequenceInConflict ?? world.sequenceInProgress
  }
}
