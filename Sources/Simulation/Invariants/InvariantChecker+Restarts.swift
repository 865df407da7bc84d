internal import PBFT

/// The votes, views, checkpoints and replies that a replica announced before a crash.
///
/// The replica must not contradict them after restarting.
struct PreCrashMessages: Equatable, Sendable {
  /// A vote that the replica sent for one sequence number in one view.
  struct SentVote: Equatable, Sendable {
    enum Kind { case prePrepare, prepare, commit }
    let kind: Kind
    let view: View
    let sequence: SequenceNumber
    let digest: Digest
  }

  /// The highest view that the replica had entered or was changing to.
  private(set) var view = View(0)
  /// The replica's votes in `view`, within its watermarks.
  private(set) var votes: [SentVote] = []
  /// The requests that the replica had prepared within its watermarks, as shown by its COMMITs and
  /// certificates.
  private(set) var preparedRequests: [SentVote] = []
  /// The requests that the replica had pre-prepared above its low watermark.
  ///
  /// They are recorded only when MACs are in use, because a VIEW-CHANGE must then report them in
  /// its set Q.
  private(set) var prePreparedEntries: [Claims.Entry] = []
  /// Whether the replica remembers only the last digest that it pre-prepared for each sequence
  /// number.
  ///
  /// This is the case when the rule `pre-prepared-set` is disabled.
  private var keepsLastDigestOnly: Bool = false
  /// The distance between the low and high watermarks; `Int.max` if the high watermark is ignored.
  ///
  /// It is used only to check VIEW-CHANGEs that are authenticated with MACs.
  private var watermarkWindowSize: Int = 0
  /// The last NEW-VIEW that the replica sent.
  private(set) var newView: NewView?
  /// The replica's own CHECKPOINTs, from the last stable one onwards.
  private(set) var checkpoints: [Checkpoint] = []
  /// The last reply to each client.
  private(set) var replies = ReplyTable()

  /// Records the votes, checkpoints and replies that were in a replica's memory when it crashed.
  ///
  /// Records from earlier crashes are kept until they become obsolete.
  mutating func recordMessages(sentBy replica: Replica) {
    view = max(view, replica.view)
    votes.removeAll { $0.view < view || $0.sequence <= replica.lowWatermark }
    preparedRequests.removeAll { $0.sequence <= replica.lowWatermark }
    if let sentNewView = replica.newView, sentNewView.replica == replica.id {
      newView = sentNewView
    }
    checkpoints.removeAll { $0.sequence < replica.lowWatermark }
    for checkpoint in replica.ownCheckpoints.map(\.message)
    where !checkpoints.contains(where: { $0.sequence == checkpoint.sequence }) {
      checkpoints.append(checkpoint)
    }
    for entry in replica.state.replies.entriesByClient {
      let (client, lastReply) = (entry.client, entry.entry)
      if lastReply.timestamp > replies[client]?.timestamp ?? Timestamp(0) {
        replies[client] = lastReply
      }
    }
    let rulesOff = replica.settings.rulesOff
    if replica.settings.usesMACs {
      prePreparedEntries.removeAll { $0.sequence <= replica.lowWatermark }
      prePreparedEntries += replica.claims.prePrepared.filter { !prePreparedEntries.contains($0) }
      keepsLastDigestOnly = rulesOff.contains(.prePreparedSet)
      watermarkWindowSize =
        replica.settings.ignoresHighWatermark ? .max : replica.settings.logSize
    }
    for slot in replica.log.slots {
      let ownVotes = Self.votes(of: replica.id, in: slot)
      // With `.onePrePrepare` disabled, a replica may send conflicting votes even without a
      // restart.
      if !rulesOff.contains(.onePrePrepare) { votes += ownVotes }
      // With `.proofsInViewChange` disabled, a VIEW-CHANGE may omit prepared requests even without
      // a restart.
      if rulesOff.contains(.proofsInViewChange) { continue }
      preparedRequests += ownVotes.filter { $0.kind == .commit }
      if let proof = slot.certificate {
        preparedRequests.append(SentVote(kind: .commit, proof.view, proof.sequence, proof.digest))
      }
    }
  }

  private static func votes(of replica: ReplicaID, in slot: Slot) -> [SentVote] {
    var votes: [SentVote] = []
    if let prePrepare = slot.prePrepare, prePrepare.replica == replica {
      votes.append(
        SentVote(kind: .prePrepare, prePrepare.view, prePrepare.sequence, prePrepare.digest))
    }
    for prepare in slot.prepares where prepare.replica == replica {
      votes.append(SentVote(kind: .prepare, prepare.view, prepare.sequence, prepare.digest))
    }
    for commit in slot.commits where commit.replica == replica {
      votes.append(SentVote(kind: .commit, commit.view, commit.sequence, commit.digest))
    }
    return votes
  }

  /// Returns a violation if the message contradicts one that the replica sent before its crash.
  func violation(by message: Message, of replica: ReplicaID) -> Violation? {
    guard message.author == .replica(replica) else { return nil }
    switch message {
    case .prePrepare(let prePrepare, _):
      return violation(
        by: SentVote(kind: .prePrepare, prePrepare.view, prePrepare.sequence, prePrepare.digest),
        replica)
    case .prepare(let prepare):
      return violation(
        by: SentVote(kind: .prepare, prepare.view, prepare.sequence, prepare.digest), replica)
    case .commit(let commit):
      return violation(
        by: SentVote(kind: .commit, commit.view, commit.sequence, commit.digest), replica)
    case .viewChange(let viewChange): return violation(by: viewChange)
    case .newView(let sentNewView):
      // A primary sends only one NEW-VIEW per view, so that all replicas start with the same O
      // (§4.4).
      guard let earlierNewView = newView, earlierNewView.view == sentNewView.view,
        earlierNewView != sentNewView
      else {
        return nil
      }
      let n = Self.firstDifference(earlierNewView.prePrepares, sentNewView.prePrepares) ?? .zero
      func digest(_ newView: NewView) -> Digest? {
        newView.prePrepares.first { $0.sequence == n }?.digest
      }
      return Violation(
        .restartConsistent, n, sentNewView.view,
        [.init(replica, digest(earlierNewView)), .init(replica, digest(sentNewView))],
        statement: .newView)
    case .checkpoint(let checkpoint):
      guard
        let earlierCheckpoint = checkpoints.first(where: { $0.sequence == checkpoint.sequence }),
        earlierCheckpoint.digest != checkpoint.digest
      else { return nil }
      return Violation(
        .restartConsistent, checkpoint.sequence, View(0),
        [.init(replica, earlierCheckpoint.digest), .init(replica, checkpoint.digest)],
        statement: .checkpoint)
    case .reply(let reply):
      // Replicas are deterministic: a request has one result (§4).
      guard reply.kind == .committed, let earlierReply = replies[reply.client],
        earlierReply.timestamp == reply.timestamp,
        (reply.isDigest ? Reply.digest(of: earlierReply.result) : earlierReply.result)
          != reply.result
      else { return nil }
      return Violation(
        .restartConsistent, .zero, reply.view,
        [
          .init(replica, nil, result: earlierReply.result),
          .init(replica, nil, result: reply.result),
        ],
        request: RequestName(reply.client, reply.timestamp), statement: .reply)
    default: return nil
    }
  }

  private static func firstDifference(
    _ lhs: [PrePrepare], _ rhs: [PrePrepare]
  ) -> SequenceNumber? {
    func lacksProposal(_ proposals: [PrePrepare], _ prePrepare: PrePrepare) -> Bool {
      !proposals.contains { $0.sequence == prePrepare.sequence && $0.digest == prePrepare.digest }
    }
    return (lhs.filter { lacksProposal(rhs, $0) } + rhs.filter { lacksProposal(lhs, $0) }).map(
      \.sequence
    ).min()
  }

  private func violation(by viewChange: ViewChange) -> Violation? {
    func makeViolation(
      _ view: View, _ n: SequenceNumber, _ earlierDigest: Digest?, _ currentDigest: Digest?
    ) -> Violation {
      Violation(
        .restartConsistent, n, view,
        [.init(viewChange.replica, earlierDigest), .init(viewChange.replica, currentDigest)])
    }
    // A replica must never return to an earlier view.
    if viewChange.view < view { return makeViolation(view, viewChange.lowWatermark, nil, nil) }
    // If the replica sent a COMMIT for a request above the stable checkpoint, the VIEW-CHANGE must
    // report that request in its set P (§4.4). Requests from before the last reconfiguration are
    // exempt, because they are either decided or abandoned.
    let reportedEntries: [Claims.Entry] =
      viewChange.claims?.prepared
      ?? viewChange.prepared.map { Claims.Entry($0.sequence, $0.digest, in: $0.view) }
    for vote in preparedRequests
    where vote.sequence > viewChange.lowWatermark && vote.view < viewChange.view
      && vote.view.epoch == viewChange.view.epoch
    {
      let reportedEntry = reportedEntries.first { $0.sequence == vote.sequence }
      if reportedEntry == nil || reportedEntry.map({ $0.view < vote.view }) == true {
        return makeViolation(vote.view, vote.sequence, vote.digest, reportedEntry?.digest)
      }
    }
    return missingPrePrepareViolation(in: viewChange)
  }

  /// Checks that a VIEW-CHANGE reports the requests that its sender pre-prepared before the crash.
  ///
  /// The check applies only with MACs (the set Q of TOCS 2002, §4.5). Requests outside the
  /// watermarks or from before a reconfiguration are exempt.
  private func missingPrePrepareViolation(in viewChange: ViewChange) -> Violation? {
    guard let viewChangeClaims = viewChange.claims else { return nil }
    for earlierEntry in prePreparedEntries
    where earlierEntry.sequence > viewChange.lowWatermark && earlierEntry.view < viewChange.view
      && earlierEntry.view.epoch == viewChange.view.epoch
    {
      // Skip requests above the VIEW-CHANGE's high watermark, which need not be reported. They can
      // occur because a replica saves every proposal in a NEW-VIEW, or because a resent VIEW-CHANGE
      // has outdated watermarks.
      guard earlierEntry.sequence <= viewChange.lowWatermark + watermarkWindowSize else {
        continue
      }
      let reportedEntries: [Claims.Entry] = viewChangeClaims.prePrepared.filter {
        $0.sequence == earlierEntry.sequence
      }
      guard reportedEntries.isEmpty || !keepsLastDigestOnly,
        !reportedEntries.contains(where: {
          $0.digest == earlierEntry.digest && $0.view >= earlierEntry.view
        })
      else { continue }
      return Violation(
        .restartConsistent, earlierEntry.sequence, earlierEntry.view,
        [.init(viewChange.replica, earlierEntry.digest), .init(viewChange.replica, nil)],
        statement: .viewChange)
    }
    return nil
  }

  private func violation(by vote: SentVote, _ replica: ReplicaID) -> Violation? {
    func makeViolation(_ earlierDigest: Digest?) -> Violation {
      Violation(
        .restartConsistent, vote.sequence, vote.view,
        [.init(replica, earlierDigest), .init(replica, vote.digest)])
    }
    // A replica must not vote in a view that it has left.
    if vote.view < view { return makeViolation(nil) }
    let conflictingVote = votes.first {
      $0.kind == vote.kind && $0.view == vote.view && $0.sequence == vote.sequence
        && $0.digest != vote.digest
    }
    return conflictingVote.map { makeViolation($0.digest) }
  }
}

extension PreCrashMessages.SentVote {
  init(kind: Kind, _ view: View, _ sequence: SequenceNumber, _ digest: Digest) {
    self.init(kind: kind, view: view, sequence: sequence, digest: digest)
  }
}

extension InvariantChecker {
  /// Records what a crashed replica has asserted in its messages, so that its messages after the
  /// restart can be checked for contradictions.
  mutating func recordPreCrashMessages(of replica: Replica) {
    if preCrashMessages.isEmpty {
      preCrashMessages = Array(repeating: nil, count: settings.machineCount)
    }
    preCrashMessages[replica.id.index, default: PreCrashMessages()].recordMessages(sentBy: replica)
  }

  /// Whether `owner` is a replica that has restarted and whose earlier messages were recorded.
  ///
  /// The check is cheap as long as no replica has restarted.
  @inline(__always)
  func hasRestarted(_ owner: Principal) -> Bool {
    guard !preCrashMessages.isEmpty, case .replica(let replica) = owner else { return false }
    return preCrashMessages[replica.index] != nil
  }

  /// Checks that a message from a restarted replica does not contradict those that it sent before
  /// its crash.
  ///
  /// Faulty replicas are not checked.
  mutating func checkAfterRestart(_ message: Message, by owner: Principal) -> [Violation] {
    guard case .replica(let replica) = owner, !isFaulty(replica),
      let violation = preCrashMessages[replica.index]?.violation(by: message, of: replica)
    else { return [] }
    var violations: [Violation] = []
    report(violation, &violations)
    return violations
  }
}

extension Array where Element == PreCrashMessages? {
  fileprivate subscript(index: Int, default value: PreCrashMessages) -> PreCrashMessages {
    get { self[index] ?? value }
    set { self[index] = newValue }
  }
}
