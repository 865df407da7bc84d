import Testing

@testable import PBFT

/// A test case: a message that replica 1 must reject or ignore after it has received
/// `priorMessages`.
struct RejectedMessageCase: Sendable, CustomTestStringConvertible {
  let name: String
  var priorMessages: [Message] = []
  let message: Message
  let expectedResult: RuleResult
  var testDescription: String { "\(expectedResult.rule.name): \(name)" }

  static let fixture = ReplicaFixture()
  static let batchA = fixture.batchA
  static let batchB = fixture.batchB

  static let prePrepareForBatchA = Message.prePrepare(
    fixture.prePrepare(0, 1, batchA.digest), batchA)
  /// Two VIEW-CHANGE messages for view 2, which make the replica join the view change and leave
  /// view 0.
  static let viewChangesToView2 = [2, 3].map { Message.viewChange(fixture.viewChange(2, from: $0)) }
  static let newViewForView2 = Message.newView(
    fixture.newView(2, [0, 2, 3].map { fixture.viewChange(2, from: $0) }))

  static func digestPrefix(_ batch: Batch) -> Int { batch.digest.integerPrefix }

  static let prePrepareCases: [RejectedMessageCase] = [
    RejectedMessageCase(
      name: "signed by another than it names",
      message: .prePrepare(
        fixture.prePrepare(0, 1, batchA.digest, by: fixture.signingKey(2)), batchA),
      expectedResult: .refused(.authentic)),
    RejectedMessageCase(
      name: "by nobody of this cluster",
      message: .prepare(fixture.prepare(0, 1, batchA.digest, from: 7)),
      expectedResult: .refused(.knownSender, Values(.replica, 7))),
    RejectedMessageCase(
      name: "from a backup",
      message: .prePrepare(fixture.prePrepare(0, 1, batchA.digest, from: 2), batchA),
      expectedResult: .refused(.fromPrimary, Values(.replica, 2, .need, 0, .view, 0))),
    RejectedMessageCase(
      name: "with other requests",
      message: .prePrepare(fixture.prePrepare(0, 1, batchA.digest), batchB),
      expectedResult: .refused(
        .digestMatches, Values(.offered, digestPrefix(batchA), .held, digestPrefix(batchB)))),
    RejectedMessageCase(
      name: "with an invented request",
      message: { () -> Message in
        let forgedBatch = Batch([fixture.request(1, by: fixture.signingKey(0))])
        return .prePrepare(fixture.prePrepare(0, 1, forgedBatch.digest), forgedBatch)
      }(), expectedResult: .refused(.requestsAuthentic, Values(.client, 1))),
    RejectedMessageCase(
      name: "a second one for the number", priorMessages: [prePrepareForBatchA],
      message: .prePrepare(fixture.prePrepare(0, 1, batchB.digest), batchB),
      expectedResult: .refused(
        .onePrePrepare, Values(.n, 1, .held, digestPrefix(batchA), .offered, digestPrefix(batchB)))),
    RejectedMessageCase(
      name: "at h", message: .prePrepare(fixture.prePrepare(0, 0, batchA.digest), batchA),
      expectedResult: .refused(.withinWatermarks, Values(.n, 0, .low, 0, .high, 4))),
    RejectedMessageCase(
      name: "above H", message: .prePrepare(fixture.prePrepare(0, 5, batchA.digest), batchA),
      expectedResult: .refused(.withinWatermarks, Values(.n, 5, .low, 0, .high, 4))),
    RejectedMessageCase(
      name: "while the view changes", priorMessages: viewChangesToView2,
      message: prePrepareForBatchA,
      expectedResult: .refused(.active, Values(.view, 0, .ownView, 2))),
    RejectedMessageCase(
      name: "of a view left behind", priorMessages: [newViewForView2], message: prePrepareForBatchA,
      expectedResult: .refused(.sameView, Values(.view, 0, .ownView, 2))),
  ]

  static let voteCases: [RejectedMessageCase] = [
    RejectedMessageCase(
      name: "a PREPARE of the primary", priorMessages: [prePrepareForBatchA],
      message: .prepare(fixture.prepare(0, 1, batchA.digest, from: 0)),
      expectedResult: .refused(.notFromPrimary, Values(.replica, 0, .view, 0))),
    RejectedMessageCase(
      name: "a second PREPARE",
      priorMessages: [.prepare(fixture.prepare(0, 1, batchA.digest, from: 2))],
      message: .prepare(fixture.prepare(0, 1, batchB.digest, from: 2)),
      expectedResult: .refused(
        .oneVote,
        Values(.replica, 2, .n, 1, .held, digestPrefix(batchA), .offered, digestPrefix(batchB)))),
    RejectedMessageCase(
      name: "a second COMMIT",
      priorMessages: [.commit(fixture.commit(0, 1, batchA.digest, from: 0))],
      message: .commit(fixture.commit(0, 1, batchB.digest, from: 0)),
      expectedResult: .refused(
        .oneVote,
        Values(.replica, 0, .n, 1, .held, digestPrefix(batchA), .offered, digestPrefix(batchB)))),
    RejectedMessageCase(
      name: "a COMMIT above H", message: .commit(fixture.commit(0, 5, batchA.digest, from: 0)),
      expectedResult: .refused(.withinWatermarks, Values(.n, 5, .low, 0, .high, 4))),
    RejectedMessageCase(
      name: "a CHECKPOINT between two checkpoints",
      message: .checkpoint(fixture.checkpoint(3, batchA.digest, from: 0)),
      expectedResult: .refused(.checkpointInterval, Values(.n, 3, .interval, 2))),
    RejectedMessageCase(
      name: "a CHECKPOINT at 0",
      message: .checkpoint(fixture.checkpoint(0, batchA.digest, from: 0)),
      expectedResult: .refused(.checkpointInterval, Values(.n, 0, .interval, 2))),
    RejectedMessageCase(
      name: "the same CHECKPOINT again",
      priorMessages: [.checkpoint(fixture.checkpoint(2, batchA.digest, from: 0))],
      message: .checkpoint(fixture.checkpoint(2, batchA.digest, from: 0)),
      expectedResult: .nothingNew(
        .oneVote,
        Values(.replica, 0, .n, 2, .held, digestPrefix(batchA), .offered, digestPrefix(batchA)))),
    RejectedMessageCase(
      name: "a second CHECKPOINT",
      priorMessages: [.checkpoint(fixture.checkpoint(2, batchA.digest, from: 0))],
      message: .checkpoint(fixture.checkpoint(2, batchB.digest, from: 0)),
      expectedResult: .refused(
        .oneVote,
        Values(.replica, 0, .n, 2, .held, digestPrefix(batchA), .offered, digestPrefix(batchB)))),
    RejectedMessageCase(
      name: "more of higher views than are kept",
      priorMessages: (0..<16).map {
        .commit(fixture.commit($0 / 4 + 1, $0 % 4 + 1, batchA.digest, from: 0))
      },
      message: .commit(fixture.commit(9, 1, batchA.digest, from: 0)),
      expectedResult: .refused(.bufferBound, Values(.replica, 0, .have, 16, .need, 16))),
  ]

  static let requestCases: [RejectedMessageCase] = [
    RejectedMessageCase(
      name: "signed by another client",
      message: .request(fixture.request(1, by: fixture.signingKey(ofClient: 0))),
      expectedResult: .refused(.authentic)),
    RejectedMessageCase(
      name: "older than the one that waits", priorMessages: [.request(fixture.request(0, 2))],
      message: .request(fixture.request(0, 1)),
      expectedResult: .nothingNew(.requestNewest, Values(.timestamp, 1, .heldTimestamp, 2))),
    RejectedMessageCase(
      name: "a REPLY at a replica",
      message: .reply(
        Reply(
          view: View(0), timestamp: Timestamp(1), client: ClientID(0), replica: ReplicaID(2),
          result: "", by: fixture.signingKey(2))), expectedResult: .refused(.replyCurrent)),
  ]

  static let viewChangeCases: [RejectedMessageCase] = [
    RejectedMessageCase(
      name: "for the own view", message: .viewChange(fixture.viewChange(0, from: 2)),
      expectedResult: .nothingNew(.viewChangeCurrent, Values(.view, 0, .ownView, 0))),
    RejectedMessageCase(
      name: "for a view entered already", priorMessages: [newViewForView2],
      message: .viewChange(fixture.viewChange(2, from: 3)),
      expectedResult: .nothingNew(.viewChangeCurrent, Values(.view, 2, .ownView, 2))),
    RejectedMessageCase(
      name: "a second one of its sender",
      priorMessages: [.viewChange(fixture.viewChange(3, from: 2))],
      message: .viewChange(fixture.viewChange(2, from: 2)),
      expectedResult: .nothingNew(.viewChangeOnce, Values(.replica, 2, .view, 2, .heldView, 3))),
    RejectedMessageCase(
      name: "a NEW-VIEW of another",
      message: .newView(
        fixture.newView(2, [0, 2, 3].map { fixture.viewChange(2, from: $0) }, from: 3)),
      expectedResult: .refused(.newViewFromPrimary, Values(.replica, 3, .view, 2))),
    RejectedMessageCase(
      name: "a second NEW-VIEW", priorMessages: [newViewForView2], message: newViewForView2,
      expectedResult: .nothingNew(.newViewCurrent, Values(.view, 2, .ownView, 2))),
    RejectedMessageCase(
      name: "2f members",
      message: .newView(fixture.newView(2, [0, 2].map { fixture.viewChange(2, from: $0) })),
      expectedResult: .refused(.newViewQuorum, Values(.have, 2, .need, 3, .view, 2))),
    RejectedMessageCase(
      name: "one member twice",
      message: .newView(fixture.newView(2, [0, 2, 2].map { fixture.viewChange(2, from: $0) })),
      expectedResult: .refused(.newViewQuorum, Values(.have, 2, .need, 3, .view, 2))),
    RejectedMessageCase(
      name: "a member that asks for another view",
      message: .newView(
        fixture.newView(
          2, [0, 2].map { fixture.viewChange(2, from: $0) } + [fixture.viewChange(3, from: 3)])),
      expectedResult: .refused(.newViewQuorum, Values(.have, 2, .need, 3, .view, 2))),
    RejectedMessageCase(
      name: "a member with an invalid proof",
      message: .newView(
        fixture.newView(
          2,
          [0, 2].map { fixture.viewChange(2, from: $0) }
            + [fixture.viewChange(2, from: 3, [fixture.preparedProof(0, 1, batchA, from: [1])])])),
      expectedResult: .refused(.newViewQuorum, Values(.have, 2, .need, 3, .view, 2))),
    RejectedMessageCase(
      name: "an O that leaves out what is proved",
      message: .newView(
        fixture.newView(
          2,
          [0, 2].map { fixture.viewChange(2, from: $0) }
            + [fixture.viewChange(2, from: 3, [fixture.preparedProof(0, 1, batchA, from: [1, 3])])])
      ),
      expectedResult: .refused(.newViewComputed, Values(.have, 0, .need, 1, .minS, 0, .maxS, 1))),
    RejectedMessageCase(
      name: "an O with another digest",
      message: .newView(
        fixture.newView(
          2,
          [0, 2].map { fixture.viewChange(2, from: $0) }
            + [
              fixture.viewChange(2, from: 3, [fixture.preparedProof(0, 1, batchA, from: [1, 3])])
            ],
          [fixture.prePrepare(2, 1, batchB.digest)])),
      expectedResult: .refused(.newViewComputed, Values(.have, 1, .need, 1, .minS, 0, .maxS, 1))),
  ]

  static let fetchCases: [RejectedMessageCase] = [
    RejectedMessageCase(
      name: "that nobody asked for",
      message: .data(
        DataMessage(
          .batch(SequenceNumber(1), batchA.digest), .batch(batchA), replica: ReplicaID(2),
          by: fixture.signingKey(2))), expectedResult: .refused(.dataWanted, Values(.n, 1))),
    RejectedMessageCase(
      name: "other than what was asked for",
      priorMessages: [.prePrepare(fixture.prePrepare(0, 1, batchA.digest), nil)],
      message: .data(
        DataMessage(
          .batch(SequenceNumber(1), batchA.digest), .batch(batchB), replica: ReplicaID(2),
          by: fixture.signingKey(2))),
      expectedResult: .refused(
        .dataDigest, Values(.n, 1, .held, digestPrefix(batchA), .offered, digestPrefix(batchB)))),
    RejectedMessageCase(
      name: "an invented request behind a digest",
      priorMessages: [
        .prePrepare(
          fixture.prePrepare(0, 1, Batch([fixture.request(1, by: fixture.signingKey(0))]).digest),
          nil)
      ],
      message: { () -> Message in
        let forgedBatch = Batch([fixture.request(1, by: fixture.signingKey(0))])
        return .data(
          DataMessage(
            .batch(SequenceNumber(1), forgedBatch.digest), .batch(forgedBatch),
            replica: ReplicaID(0),
            by: fixture.signingKey(0)))
      }(), expectedResult: .refused(.requestsAuthentic, Values(.client, 1))),
    RejectedMessageCase(
      name: "a question for what is not held",
      message: .fetch(
        Fetch(
          .batch(SequenceNumber(1), batchA.digest), replica: ReplicaID(2), by: fixture.signingKey(2)
        )),
      expectedResult: .refused(.dataHeld, Values(.n, 1, .replica, 2))),
  ]

  static let all = prePrepareCases + voteCases + requestCases + viewChangeCases + fetchCases
}
