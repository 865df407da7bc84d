import Explanations
import Language
import PBFT
import Simulation
import Testing

private let digestA = Digest(of: [1])
private let digestB = Digest(of: [2])
private let formatter = EventFormatter(labelledDigests: [digestA, digestB])
private let r2 = Principal.replica(ReplicaID(2))
private let signer = Signer(owner: r2, seed: 1, scheme: .ideal)

private func prepare(_ digest: Digest) -> Message {
  .prepare(
    Prepare(
      view: View(0), sequence: SequenceNumber(1), digest: digest, replica: ReplicaID(2), by: signer)
  )
}

@Suite struct `Formatting events as sentences` {
  @Test(arguments: Rule.allCases)
  func `for every protocol rule, the verdict on a message is formatted as one line of text`(
    rule: Rule
  ) {
    let sampleValues: [Values] = [
      .none, Values(.have, 2, .need, 3, .n, 14, .high, 10),
      Values(.view, 1, .ownView, 0, .replica, 999, .client, -1),
      Values(.held, .min, .offered, .max, .timestamp, 3, .lastTimestamp, 4),
    ]
    for value in sampleValues {
      for result in [
        RuleResult.accepted(rule, value), .kept(rule, value), .refused(rule, value),
      ] {
        let sentence = formatter.sentence(result)
        #expect(!sentence.isEmpty)
        #expect(!sentence.contains("Optional") && !sentence.contains("\n"))
      }
    }
  }

  @Test(arguments: [
    (
      RuleResult.refused(.withinWatermarks, Values(.n, 14, .low, 0, .high, 10)),
      "seq 14 is above the high watermark (H = 10) (section 4.2)"
    ),
    (
      .refused(.withinWatermarks, Values(.n, 5, .low, 5, .high, 15)),
      "seq 5 is not above the low watermark (h = 5) (section 4.2)"
    ),
    (.refused(.withinWatermarks), "the sequence number is outside the watermarks (section 4.2)"),
    (
      .accepted(.prepared, Values(.have, 2, .need, 2)),
      "2 of 2 matching PREPAREs (2f needed), so the request is prepared"
    ),
    (
      .accepted(.prepareCounts, Values(.have, 1, .need, 2, .n, 1)),
      "1 of 2 matching PREPAREs (2f needed)"
    ),
    (
      .accepted(.committed, Values(.have, 3, .need, 3)),
      "a prepared certificate and 3 of 3 matching COMMITs (2f + 1 needed), so the request is committed"
    ),
    (
      .refused(.sameView, Values(.view, 0, .ownView, 1)),
      "the receiver is already in view 1, not view 0 (section 4.2)"
    ),
    (
      .kept(
        .voteForOtherDigest, Values(.held, digestA.integerPrefix, .offered, digestB.integerPrefix)),
      "the vote for B is stored but not counted, because the accepted PRE-PREPARE is for A (section 4.2)"
    ),
    (
      .refused(.sameEpoch, Values(.view, 2, .ownView, View(0, in: 1).number)),
      "the message names epoch 0, but the receiver is in epoch 1 (membership)"
    ),
    (
      .refused(.sameEpoch, Values(.view, 0, .ownView, 2)),
      "the message names epoch 0, but its sequence number belongs to a different epoch (membership)"
    ),
    (
      .kept(.viewSurvives, Values(.view, 1, .ownView, 2)),
      "the recovering sender had reached view 1 and was ahead of this replica, so this replica starts a view change to view 2 (extension)"
    ),
    (
      .accepted(.join, Values(.have, 2, .need, 2, .view, 3)),
      "2 of 2 VIEW-CHANGEs from other replicas for higher views (f + 1 needed), so the replica joins the view change to view 3"
    ),
    (
      .accepted(.backOff, Values(.view, 2, .duration, 4_000_000)),
      "the timeout doubles with each consecutive view change and is 4s for view 2"
    ),
  ])
  func `the reason for accepting or rejecting a message gives details such as vote counts`(
    result: RuleResult, sentence: String
  ) {
    #expect(formatter.sentence(result) == sentence)
  }

  @Test
  func `a digest is shown by its label, such as B, or by its first four digits if it has none`() {
    #expect(formatter.name(of: digestB) == "B")
    #expect(formatter.name(of: Batch.null.digest) == "null")
    #expect(EventFormatter().name(of: Batch.null.digest) == "null")
    let unknownDigest = Digest(of: [3])
    #expect(formatter.name(of: unknownDigest) == String(unknownDigest.description.prefix(4)))
  }

  @Test func `a message's arrival can be formatted as a sentence and as a plain-text trace line`() {
    let result = RuleResult.accepted(.prepareCounts, Values(.have, 2, .need, 2, .n, 1))
    let traceEvent = TraceEvent(
      step: 16, time: Instant(microseconds: 342_000),
      kind: .receive(
        id: 31, prepare(digestA), from: r2, to: .replica(ReplicaID(1)), result))
    #expect(
      formatter.sentence(traceEvent)
        == "R1 receives PREPARE v0 seq 1 A from R2: 2 of 2 matching PREPAREs (2f needed)")
    #expect(
      formatter.traceLine(traceEvent)
        == "   16     0.342     receive    R1 <- R2     #31 PREPARE v0 n1 A  accepted  prepare-counts 2 of 2"
    )
  }

  @Test func `plain trace lines have fixed columns`() {
    let eventKinds: [TraceEvent.Kind] = [
      .crash(ReplicaID(0)), .fault(.cut(LinkPattern(from: r2, to: nil))),
      .drop(id: 2, prepare(digestB), from: r2, to: .client(ClientID(0)), .cut),
      .timerSet(r2, .viewChange, for: Instant(microseconds: 2_500_001)),
    ]
    let lines = eventKinds.map {
      formatter.traceLine(
        TraceEvent(step: 1_000, time: Instant(microseconds: 12_000_345), kind: $0))
    }
    #expect(
      lines == [
        " 1000    12.000345  crash      R0",
        " 1000    12.000345  fault      -            cut R2>*",
        " 1000    12.000345  drop       R2 -> alice  #2 PREPARE v0 n1 B  cut",
        " 1000    12.000345  timer      R2           view-change set  at 2.500001",
      ])
  }

  @Test func `the formatter can describe every event of a run with faults and a view change`()
    throws
  {
    let scenario = try Scenario(
      parsing: """
        request alice append x 1
        request bob append x b
        run until executed 2 within 5s
        forge R2>R1 PREPARE v7 n99 bogus
        crash R0
        request alice append x 2
        run until R1 executed 3 and R2 executed 3 within 60s
        restart R0
        run until executed 3 within 60s
        misbehave alice two-operations
        request alice append x 4
        request bob append x 5
        alter REQUEST alice>R1 corrupt
        alter REQUEST alice>R2 drop
        run until executed 4 within 60s
        honest alice
        twin R2 R1 alice | R0 R3
        request alice append x 6
        run 2s
        honest R2
        partition R0 R1 | R2
        """)
    var world = World(scenario.configuration)
    var lines: [String] = []
    for command in scenario.commands {
      let traceEvents = try world.perform(command)
      let formatter = EventFormatter(labelledDigests: world.requestLabels, cluster: world.cluster)
      for traceEvent in traceEvents {
        let sentence = formatter.sentence(traceEvent)
        #expect(!sentence.isEmpty && !sentence.contains("Optional"))
        #expect(!formatter.traceLine(traceEvent).contains { $0.isNewline })
        lines.append(sentence)
      }
    }
    #expect(
      lines.contains(
        "from now on alice sends different replicas different operations with one timestamp; "
          + "clients do not count against f"))
    #expect(
      lines.contains { $0.contains("from alice to R1 is altered (corrupt) and now reads REQUEST") })
    #expect(
      lines.contains(
        "from now on R2 runs as two copies that share one key and follow the protocol; "
          + "the first talks to R1 and alice, the second to R0 and R3, and all other nodes talk to both"
      ))
    #expect(lines.contains { $0.hasPrefix("(second copy) R2 receives") })
    #expect(
      lines.contains(
        "the network splits (partition R0 R1 | R2); unlisted replicas are grouped with R0 and R1, "
          + "and unlisted clients can reach every replica"))
    #expect(lines.contains("R2 forges PREPARE v7 seq 99 bogus for R1"))
    #expect(
      lines.contains {
        $0.hasPrefix("R1 enters view 1, which re-proposes seq 1 A, seq 2 B (min-s = 0, max-s = 2)")
      })
  }

  @Test(arguments: [
    (
      "misbehave R0 withhold COMMIT to R1,R2 n 1..3 v 0",
      "from now on R0 withholds every COMMIT (withhold), towards R1 and R2, at seq 1 to seq 3, in view 0"
    ),
    (
      "misbehave R0 slow 1.8s",
      "from now on R0 delays each PRE-PREPARE by 1.8s and sends at most one in that time (slow)"
    ),
    (
      "misbehave R3 wrong-votes n 2",
      "from now on R3 changes the digest of each of its PREPAREs and COMMITs (wrong-votes), at seq 2"
    ),
    (
      "misbehave R1 thin-new-view",
      "from now on R1 sends a NEW-VIEW with only 2f = 2 VIEW-CHANGEs (thin-new-view)"
    ),
    (
      "misbehave R3 usurp v 0..2",
      "from now on R3 sends PRE-PREPAREs although it is a backup (usurp), in view 0 to view 2"
    ),
  ])
  func `the description of a Byzantine fault says what the replica does, to whom and when`(
    line: String, sentence: String
  ) throws {
    let command = try Command(parsing: line, in: Vocabulary())
    let traceEvent = TraceEvent(
      step: 1, time: Instant(microseconds: 0), kind: .fault(command))
    #expect(formatter.sentence(traceEvent) == sentence)
    #expect(formatter.traceLine(traceEvent).hasSuffix(line))
  }

  @Test func `the formatter describes disk writes, data lost in a restart, and rescheduled timers`()
    throws
  {
    let prePrepare = PrePrepare(
      view: View(0), sequence: SequenceNumber(1), digest: digestA, replica: ReplicaID(0),
      by: signer)
    let diskWriteSentences = [ReplicaID(0), ReplicaID(1)].map {
      formatter.sentence(
        TraceEvent(step: 1, time: .start, kind: .write($0, .prePrepared(prePrepare, nil))))
    }
    #expect(
      diskWriteSentences == [
        "R0 writes its PRE-PREPARE for A at seq 1 in view 0 to disk",
        "R1 writes its PREPARE for A at seq 1 in view 0 to disk",
      ])
    #expect(
      formatter.sentence(.refused(.durableView, Values(.view, 1, .ownView, 0)))
        == "the view change to view 1 was not on disk, so the replica is back in view 0 (stable storage)"
    )
    #expect(
      try Scenario(parsing: "restart R2 amnesia\ncorrupt R1\ntimers tie\ntimers spread").commands
        == [
          .restartEmpty(ReplicaID(2)), .corruptState(ReplicaID(1)),
          .spreadTimers(by: .seconds(0)), .spreadTimers(by: World.defaultTimerGap),
        ])
    let timerSentences = [Duration.seconds(0), .milliseconds(250)].map {
      formatter.sentence(TraceEvent(step: 1, time: .start, kind: .fault(.spreadTimers(by: $0))))
    }
    #expect(
      timerSentences == [
        "all running view-change timers now expire together, at the latest of their deadlines",
        "the running view-change timers now expire 250ms apart, "
          + "in order of replica number",
      ])
    let violation = Violation(
      .restartConsistent, SequenceNumber(1), View(0),
      [.init(ReplicaID(2), digestA), .init(ReplicaID(2), digestB)])
    #expect(
      formatter.sentence(violation)
        == "restart-consistent is violated at seq 1 in view 0: after a restart, R2 supports B, although it supported A before"
    )
  }

  @Test
  func `a replica that loses its disk is called faulty in PBFT but not in VR`()
    throws
  {
    func sentences(_ protocolName: String) throws -> [String] {
      let scenario = try Scenario(
        parsing: "world protocol=\(protocolName) scheme=ideal\ncrash R1\nrestart R1 amnesia")
      var world = World(scenario.configuration)
      let traceEvents = try scenario.commands.flatMap { try world.perform($0) }
      return traceEvents.map { world.formatter.sentence($0) }
    }
    let (pbftSentences, vrSentences) = (try sentences("pbft"), try sentences("vr"))
    #expect(
      pbftSentences.contains { $0.hasPrefix("R1 restarts with an empty disk and counts as faulty") }
    )
    #expect(
      vrSentences.contains(
        "R1 restarts with an empty disk and must recover from the other replicas"))
    #expect(!vrSentences.contains { $0.contains("faulty") }, "\(vrSentences)")
  }

  @Test func `the "signed by" field of a forged message names the replica that really signed it`() {
    let fields = formatter.fields(prepare(digestA))
    #expect(
      fields.map(\.name) == ["type", "v view", "n sequence", "d digest", "sender", "signed by"])
    #expect(fields.last?.value == "R2")
    let forgedPrepare = Message.prepare(
      Prepare(
        view: View(0), sequence: SequenceNumber(1), digest: digestA, replica: ReplicaID(1),
        by: signer))
    #expect(
      formatter.fields(forgedPrepare).last?.value == "R2, but the message names R1 as its sender")
  }

  @Test func `times are formatted in seconds`() {
    #expect(EventFormatter.secondsText(Instant(microseconds: 3_420_000)) == "3.42 s")
    #expect(EventFormatter.secondsText(.start) == "0.00 s")
    #expect(EventFormatter.secondsText(Instant(microseconds: 1_234_567)) == "1.234567 s")
  }
}
