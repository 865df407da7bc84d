import Testing

@testable import PBFT

/// A test case: a message that one rule must keep from having any effect at replica 1, after that
/// replica has received `priorMessages`.
struct RejectedMessageCase: Sendable, CustomTestStringConvertible {
  let what: String
  var before: [Message] = []
  let message: Message
  let finding: RuleResult
  var testDescription: String { "\(finding.rule.name): \(what)" }

  static let fixture = ReplicaFixture()
  static let a = fixture.a
  static let b = fixture.b

  static let proposed = Message.prePrepare(fixture.prePrepare(0, 1, a.digest), a)
  /// Two VIEW-CHANGE messages for view 2, which make the replica join the view change and leave
  /// view 0.
  static let leaving = [2, 3].map { Message.viewChange(fixture.viewChange(2, from: $0)) }
  static let entering = Message.newView(
    fixture.newView(2, [0, 2, 3].map { fixture.viewChange(2, from: $0) }))

  static func hash(_ batch: Batch) -> Int { batch.digest.number }

  static let proposals: [RejectedMessageCase] = [
    RejectedMessageCase(
      what: "signed by another than it names",
      message: .prePrepare(fixture.prePrepare(0, 1, a.digest, by: fixture.key(2)), a),
      finding: .refused(.authentic)),
    RejectedMessageCase(
      what: "by nobody of this cluster",
      message: .prepare(fixture.prepare(0, 1, a.digest, from: 7)),
      finding: .refused(.knownSender, Values(.replica, 7))),
    RejectedMessageCase(
      what: "from a backup", message: .prePrepare(fixture.prePrepare(0, 1, a.digest, from: 2), a),
      finding: .refused(.fromPrimary, Values(.replica, 2, .need, 0, .view, 0))),
    RejectedMessageCase(
      what: "with other requests", message: .prePrepare(fixture.prePrepare(0, 1, a.digest), b),
      finding: .refused(.digestMatches, Values(.offered, hash(a), .held, hash(b)))),
    RejectedMessageCase(
      what: "with an invented request",
      message: { () -> Message in
        let invented = Batch([fixture.request(1, by: fixture.key(0))])
        return .prePrepare(fixture.prePrepare(0, 1, invented.digest), invented)
      }(), finding: .refused(.requestsAuthentic, Values(.client, 1))),
    RejectedMessageCase(
      what: "a second one for the number", before: [proposed],
      message: .prePrepare(fixture.prePrepare(0, 1, b.digest), b),
      finding: .refused(.onePrePrepare, Values(.n, 1, .held, hash(a), .offered, hash(b)))),
    RejectedMessageCase(
      what: "at h", message: .prePrepare(fixture.prePrepare(0, 0, a.digest), a),
      finding: .refused(.withinWatermarks, Values(.n, 0, .low, 0, .high, 4))),
    RejectedMessageCase(
      what: "above H", message: .prePrepare(fixture.prePrepare(0, 5, a.digest), a),
      finding: .refused(.withinWatermarks, Values(.n, 5, .low, 0, .high, 4))),
    RejectedMessageCase(
      what: "while the view changes", before: leaving, message: proposed,
      finding: .refused(.active, Values(.view, 0, .ownView, 2))),
    RejectedMessageCase(
      what: "of a view left behind", before: [entering], message: proposed,
      finding: .refused(.sameView, Values(.view, 0, .ownView, 2))),
  ]

  static let votes: [RejectedMessageCase] = [
    RejectedMessageCase(
      what: "a PREPARE of the primary", before: [proposed],
      message: .prepare(fixture.prepare(0, 1, a.digest, from: 0)),
      finding: .refused(.notFromPrimary, Values(.replica, 0, .view, 0))),
    RejectedMessageCase(
      what: "a second PREPARE", before: [.prepare(fixture.prepare(0, 1, a.digest, from: 2))],
      message: .prepare(fixture.prepare(0, 1, b.digest, from: 2)),
      finding: .refused(
        .oneVote, Values(.replica, 2, .n, 1, .held, hash(a), .offered, hash(b)))),
    RejectedMessageCase(
      what: "a second COMMIT", before: [.commit(fixture.commit(0, 1, a.digest, from: 0))],
      message: .commit(fixture.commit(0, 1, b.digest, from: 0)),
      finding: .refused(
        .oneVote, Values(.replica, 0, .n, 1, .held, hash(a), .offered, hash(b)))),
    RejectedMessageCase(
      what: "a COMMIT above H", message: .commit(fixture.commit(0, 5, a.digest, from: 0)),
      finding: .refused(.withinWatermarks, Values(.n, 5, .low, 0, .high, 4))),
    RejectedMessageCase(
      what: "a CHECKPOINT between two checkpoints",
      message: .checkpoint(fixture.checkpoint(3, a.digest, from: 0)),
      finding: .refused(.checkpointInterval, Values(.n, 3, .interval, 2))),
    RejectedMessageCase(
      what: "a CHECKPOINT at 0", message: .checkpoint(fixture.checkpoint(0, a.digest, from: 0)),
      finding: .refused(.checkpointInterval, Values(.n, 0, .interval, 2))),
    RejectedMessageCase(
      what: "the same CHECKPOINT again",
      before: [.checkpoint(fixture.checkpoint(2, a.digest, from: 0))],
      message: .checkpoint(fixture.checkpoint(2, a.digest, from: 0)),
      finding: .nothingNew(
        .oneVote, Values(.replica, 0, .n, 2, .held, hash(a), .offered, hash(a)))),
    RejectedMessageCase(
      what: "a second CHECKPOINT",
      before: [.checkpoint(fixture.checkpoint(2, a.digest, from: 0))],
      message: .checkpoint(fixture.checkpoint(2, b.digest, from: 0)),
      finding: .refused(
        .oneVote, Values(.replica, 0, .n, 2, .held, hash(a), .offered, hash(b)))),
    RejectedMessageCase(
      what: "more of higher views than are kept",
      before: (0..<16).map { .commit(fixture.commit($0 / 4 + 1, $0 % 4 + 1, a.digest, from: 0)) },
      message: .commit(fixture.commit(9, 1, a.digest, from: 0)),
      finding: .refused(.bufferBound, Values(.replica, 0, .have, 16, .need, 16))),
  ]

  static let requests: [RejectedMessageCase] = [
    RejectedMessageCase(
      what: "signed by another client",
      message: .request(fixture.request(1, by: fixture.key(ofClient: 0))),
      finding: .refused(.authentic)),
    RejectedMessageCase(
      what: "older than the one that waits", before: [.request(fixture.request(0, 2))],
      message: .request(fixture.request(0, 1)),
      finding: .nothingNew(.requestNewest, Values(.timestamp, 1, .heldTimestamp, 2))),
    RejectedMessageCase(
      what: "a REPLY at a replica",
      message: .reply(
        Reply(
          view: View(0), timestamp: Timestamp(1), client: ClientID(0), replica: ReplicaID(2),
          result: "", by: fixture.key(2))), finding: .refused(.replyCurrent)),
  ]

  static let views: [RejectedMessageCase] = [
    RejectedMessageCase(
      what: "for the own view", message: .viewChange(fixture.viewChange(0, from: 2)),
      finding: .nothingNew(.viewChangeCurrent, Values(.view, 0, .ownView, 0))),
    RejectedMessageCase(
      what: "for a view entered already", before: [entering],
      message: .viewChange(fixture.viewChange(2, from: 3)),
      finding: .nothingNew(.viewChangeCurrent, Values(.view, 2, .ownView, 2))),
    RejectedMessageCase(
      what: "a second one of its sender", before: [.viewChange(fixture.viewChange(3, from: 2))],
      message: .viewChange(fixture.viewChange(2, from: 2)),
      finding: .nothingNew(.viewChangeOnce, Values(.replica, 2, .view, 2, .heldView, 3))),
    RejectedMessageCase(
      what: "a NEW-VIEW of another",
      message: .newView(
        fixture.newView(2, [0, 2, 3].map { fixture.viewChange(2, from: $0) }, from: 3)),
      finding: .refused(.newViewFromPrimary, Values(.replica, 3, .view, 2))),
    RejectedMessageCase(
      what: "a second NEW-VIEW", before: [entering], message: entering,
      finding: .nothingNew(.newViewCurrent, Values(.view, 2, .ownView, 2))),
    RejectedMessageCase(
      what: "2f members",
      message: .newView(fixture.newView(2, [0, 2].map { fixture.viewChange(2, from: $0) })),
      finding: .refused(.newViewQuorum, Values(.have, 2, .need, 3, .view, 2))),
    RejectedMessageCase(
      what: "one member twice",
      message: .newView(fixture.newView(2, [0, 2, 2].map { fixture.viewChange(2, from: $0) })),
      finding: .refused(.newViewQuorum, Values(.have, 2, .need, 3, .view, 2))),
    RejectedMessageCase(
      what: "a member that asks for another view",
      message: .newView(
        fixture.newView(
          2, [0, 2].map { fixture.viewChange(2, from: $0) } + [fixture.viewChange(3, from: 3)])),
      finding: .refused(.newViewQuorum, Values(.have, 2, .need, 3, .view, 2))),
    RejectedMessageCase(
      what: "a member with an invalid proof",
      message: .newView(
        fixture.newView(
          2,
          [0, 2].map { fixture.viewChange(2, from: $0) }
            + [fixture.viewChange(2, from: 3, [fixture.proof(0, 1, a, from: [1])])])),
      finding: .refused(.newViewQuorum, Values(.have, 2, .need, 3, .view, 2))),
    RejectedMessageCase(
      what: "an O that leaves out what is proved",
      message: .newView(
        fixture.newView(
          2,
          [0, 2].map { fixture.viewChange(2, from: $0) }
            + [fixture.viewChange(2, from: 3, [fixture.proof(0, 1, a, from: [1, 3])])])),
      finding: .refused(.newViewComputed, Values(.have, 0, .need, 1, .minS, 0, .maxS, 1))),
    RejectedMessageCase(
      what: "an O with another digest",
      message: .newView(
        fixture.newView(
          2,
          [0, 2].map { fixture.viewChange(2, from: $0) }
            + [fixture.viewChange(2, from: 3, [fixture.proof(0, 1, a, from: [1, 3])])],
          [fixture.prePrepare(2, 1, b.digest)])),
      finding: .refused(.newViewComputed, Values(.have, 1, .need, 1, .minS, 0, .maxS, 1))),
  ]

  static let data: [RejectedMessageCase] = [
    RejectedMessageCase(
      what: "that nobody asked for",
      message: .data(
        DataMessage(
          .batch(SequenceNumber(1), a.digest), .batch(a), replica: ReplicaID(2),
          by: fixture.key(2))), finding: .refused(.dataWanted, Values(.n, 1))),
    RejectedMessageCase(
      what: "other than what was asked for",
      before: [.prePrepare(fixture.prePrepare(0, 1, a.digest), nil)],
      message: .data(
        DataMessage(
          .batch(SequenceNumber(1), a.digest), .batch(b), replica: ReplicaID(2),
          by: fixture.key(2))),
      finding: .refused(.dataDigest, Values(.n, 1, .held, hash(a), .offered, hash(b)))),
    RejectedMessageCase(
      what: "an invented request behind a digest",
      before: [
        .prePrepare(
          fixture.prePrepare(0, 1, Batch([fixture.request(1, by: fixture.key(0))]).digest), nil)
      ],
      message: { () -> Message in
        let invented = Batch([fixture.request(1, by: fixture.key(0))])
        return .data(
          DataMessage(
            .batch(SequenceNumber(1), invented.digest), .batch(invented), replica: ReplicaID(0),
            by: fixture.key(0)))
      }(), finding: .refused(.requestsAuthentic, Values(.client, 1))),
    RejectedMessageCase(
      what: "a question for what is not held",
      message: .fetch(
        Fetch(.batch(SequenceNumber(1), a.digest), replica: ReplicaID(2), by: fixture.key(2))),
      finding: .refused(.dataHeld, Values(.n, 1, .replica, 2))),
  ]

  static let all = proposals + votes + requests + views + data
}
