internal import PBFT

/// The statements that a replica made in its messages before a crash, which it must not contradict
/// after restarting.
struct PreCrashStatements: Equatable, Sendable {
  /// A vote that the replica sent for one sequence number in one view.
  struct SentVote: Equatable, Sendable {
    enum Kind { case prePrepare, prepare, commit }
    let kind: Kind
    let view: View
    let sequence: SequenceNumber
    let digest: Digest
  }

  /// The highest view that the replica had voted in or sent a VIEW-CHANGE for.
  private(set) var view = View(0)
  /// The replica's votes in `view`, within its watermarks.
  private(set) var votes: [SentVote] = []
  /// The requests that the replica had prepared within its watermarks, as shown by its COMMITs and
  /// certificates.
  private(set) var prepared: [SentVote] = []
  /// With MACs, the set Q: the requests that the replica had pre-prepared within its watermarks.
  private(set) var prePrepared: [Claims.Entry] = []
  /// Whether a later digest may replace an earlier one in Q, because `pre-prepared-set` is off.
  private var keepsLastDigestOnly: Bool = false
  /// The number of sequence numbers above the low watermark h for which a VIEW-CHANGE can make
  /// claims.
  private var claimWindow: Int = 0
  /// The last NEW-VIEW that the replica sent.
  private(set) var newView: NewView?
  /// The replica's own CHECKPOINTs, from the last stable one onwards.
  private(set) var checkpoints: [Checkpoint] = []
  /// The last reply to each client.
  private(set) var replies = ReplyTable()

  /// Adds the statements that a crashed replica made since it last started.
  ///
  /// Older statements are kept for as long as they can be contradicted.
  mutating func add(_ replica: Replica) {
    view = max(view, replica.view)
    votes.removeAll { $0.view < view || $0.sequence <= replica.low }
    prepared.removeAll { $0.sequence <= replica.low }
    if let own = replica.newView, own.replica == replica.id { newView = own }
    checkpoints.removeAll { $0.sequence < replica.low }
    for own in replica.ownCheckpoints.map(\.message)
    where !checkpoints.contains(where: { $0.sequence == own.sequence }) { checkpoints.append(own) }
    for entry in replica.state.replies.all {
      let (client, last) = (entry.client, entry.entry)
      if last.timestamp > replies[client]?.timestamp ?? Timestamp(0) { replies[client] = last }
    }
    // With the rules below disabled, a replica may contradict itself even without a restart, so the
    // affected statements are not recorded.
    let rulesOff = replica.settings.rulesOff
    if replica.settings.usesMACs {
      prePrepared.removeAll { $0.sequence <= replica.low }
      prePrepared += replica.claims.prePrepared.filter { !prePrepared.contains($0) }
      keepsLastDigestOnly = rulesOff.contains(.prePreparedSet)
      claimWindow = replica.settings.isWindowOpen ? .max : replica.settings.logSize
    }
    for slot in replica.log.slots {
      let own = Self.votes(of: replica.id, in: slot)
      if !rulesOff.contains(.onePrePrepare) { votes += own }
      if rulesOff.contains(.proofsInViewChange) { continue }
      prepared += own.filter { $0.kind == .commit }
      if let proof = slot.certificate {
        prepared.append(SentVote(kind: .commit, proof.view, proof.sequence, proof.digest))
      }
    }
  }

  private static func votes(of replica: ReplicaID, in slot: Slot) -> [SentVote] {
    var votes: [SentVote] = []
    if let own = slot.prePrepare, own.replica == replica {
      votes.append(SentVote(kind: .prePrepare, own.view, own.sequence, own.digest))
    }
    for own in slot.prepares where own.replica == replica {
      votes.append(SentVote(kind: .prepare, own.view, own.sequence, own.digest))
    }
    for own in slot.commits where own.replica == replica {
      votes.append(SentVote(kind: .commit, own.view, own.sequence, own.digest))
    }
    return votes
  }

  /// Returns a violation if the message contradicts a statement that the replica made before its
  /// crash.
  func violation(by message: Message, of replica: ReplicaID) -> Violation? {
    guard message.author == .replica(replica) else { return nil }
    switch message {
    case .prePrepare(let own, _):
      return violation(by: SentVote(kind: .prePrepare, own.view, own.sequence, own.digest), replica)
    case .prepare(let own):
      return violation(by: SentVote(kind: .prepare, own.view, own.sequence, own.digest), replica)
    case .commit(let own):
      return violation(by: SentVote(kind: .commit, own.view, own.sequence, own.digest), replica)
    case .viewChange(let own): return violation(by: own)
    case .newView(let own):
      // A primary sends only one NEW-VIEW per view, so that all replicas start with the same O
      // (§4.4).
      guard let then = newView, then.view == own.view, then != own else { return nil }
      let n = Self.firstDifference(then.prePrepares, own.prePrepares) ?? .zero
      func digest(_ newView: NewView) -> Digest? {
        newView.prePrepares.first { $0.sequence == n }?.digest
      }
      return Violation(
        .restartConsistent, n, own.view,
        [.init(replica, digest(then)), .init(replica, digest(own))], statement: .newView)
    case .checkpoint(let own):
      guard let then = checkpoints.first(where: { $0.sequence == own.sequence }),
        then.digest != own.digest
      else { return nil }
      return Violation(
        .restartConsistent, own.sequence, View(0),
        [.init(replica, then.digest), .init(replica, own.digest)], statement: .checkpoint)
    case .reply(let own):
      // Replicas are deterministic: a request has one result (§4).
      guard own.kind == .committed, let then = replies[own.client], then.timestamp == own.timestamp,
        (own.isDigest ? Reply.digest(of: then.result) : then.result) != own.result
      else { return nil }
      return Violation(
        .restartConsistent, .zero, own.view,
        [.init(replica, nil, result: then.result), .init(replica, nil, result: own.result)],
        request: RequestName(own.client, own.timestamp), statement: .reply)
    default: return nil
    }
  }

  private static func firstDifference(
    _ one: [PrePrepare], _ other: [PrePrepare]
  ) -> SequenceNumber? {
    func lacks(_ proposals: [PrePrepare], _ own: PrePrepare) -> Bool {
      !proposals.contains { $0.sequence == own.sequence && $0.digest == own.digest }
    }
    return (one.filter { lacks(other, $0) } + other.filter { lacks(one, $0) }).map(\.sequence).min()
  }

  private func violation(by own: ViewChange) -> Violation? {
    func contradicted(
      _ view: View, _ n: SequenceNumber, _ then: Digest?, _ now: Digest?
    ) -> Violation {
      Violation(.restartConsistent, n, view, [.init(own.replica, then), .init(own.replica, now)])
    }
    // A replica must never return to an earlier view.
    if own.view < view { return contradicted(view, own.low, nil, nil) }
    // P must hold every request above the stable checkpoint for which the replica sent a COMMIT
    // (§4.4). Requests of earlier epochs are exempt, being either decided or abandoned.
    let reported: [Claims.Entry] =
      own.claims?.prepared ?? own.prepared.map { Claims.Entry($0.sequence, $0.digest, in: $0.view) }
    for vote in prepared
    where vote.sequence > own.low && vote.view < own.view
      && vote.view.epoch == own.view.epoch
    {
      let proof = reported.first { $0.sequence == vote.sequence }
      if proof == nil || proof.map({ $0.view < vote.view }) == true {
        return contradicted(vote.view, vote.sequence, vote.digest, proof?.digest)
      }
    }
    return omissionFromQ(in: own)
  }

  /// Returns a violation if Q omits a digest that the replica had pre-prepared (TOCS 2002, §4.5).
  private func omissionFromQ(in own: ViewChange) -> Violation? {
    guard let claims = own.claims else { return nil }
    for then in prePrepared
    where then.sequence > own.low && then.view < own.view && then.view.epoch == own.view.epoch {
      // Skip entries above this VIEW-CHANGE's window. They arise because the disk also stores a
      // NEW-VIEW's proposals above H, and a resent VIEW-CHANGE keeps its old h.
      guard then.sequence <= own.low + claimWindow else { continue }
      let now: [Claims.Entry] = claims.prePrepared.filter { $0.sequence == then.sequence }
      guard now.isEmpty || !keepsLastDigestOnly,
        !now.contains(where: { $0.digest == then.digest && $0.view >= then.view })
      else { continue }
      return Violation(
        .restartConsistent, then.sequence, then.view,
        [.init(own.replica, then.digest), .init(own.replica, nil)], statement: .viewChange)
    }
    return nil
  }

  private func violation(by vote: SentVote, _ replica: ReplicaID) -> Violation? {
    func contradicted(_ then: Digest?) -> Violation {
      Violation(
        .restartConsistent, vote.sequence, vote.view,
        [.init(replica, then), .init(replica, vote.digest)])
    }
    // A replica must not vote in a view that it has left.
    if vote.view < view { return contradicted(nil) }
    let other = votes.first {
      $0.kind == vote.kind && $0.view == vote.view && $0.sequence == vote.sequence
        && $0.digest != vote.digest
    }
    return other.map { contradicted($0.digest) }
  }
}

extension PreCrashStatements.SentVote {
  init(kind: Kind, _ view: View, _ sequence: SequenceNumber, _ digest: Digest) {
    self.init(kind: kind, view: view, sequence: sequence, digest: digest)
  }
}

extension InvariantChecker {
  /// Records a crashed replica's statements, before the replica restarts.
  mutating func remember(_ replica: Replica) {
    if preCrashStatements.isEmpty {
      preCrashStatements = Array(repeating: nil, count: settings.machineCount)
    }
    preCrashStatements[replica.id.index, default: PreCrashStatements()].add(replica)
  }

  /// Whether `owner` is a replica that has restarted.
  ///
  /// The check returns at once until the first restart.
  @inline(__always)
  func hasRestarted(_ owner: Principal) -> Bool {
    guard !preCrashStatements.isEmpty, case .replica(let replica) = owner else { return false }
    return preCrashStatements[replica.index] != nil
  }

  /// Checks a message that a restarted replica sends against its earlier statements.
  mutating func checkAfterRestart(_ message: Message, by owner: Principal) -> [Violation] {
    guard case .replica(let replica) = owner, !isFaulty(replica),
      let found = preCrashStatements[replica.index]?.violation(by: message, of: replica)
    else { return [] }
    var violations: [Violation] = []
    report(found, &violations)
    return violations
  }
}

extension Array where Element == PreCrashStatements? {
  fileprivate subscript(index: Int, default value: PreCrashStatements) -> PreCrashStatements {
    get { self[index] ?? value }
    set { self[index] = newValue }
  }
}
