import Evidence
import PBFT
import SeedSupport
import Simulation
import Testing

@Suite struct `Navigating to significant events` {
  /// Returns a history with lossy links, a crash and a restart, which contains many retransmissions
  /// and duplicates.
  private func lossyHistory(_ seed: UInt64) throws -> History {
    var history = History(Configuration(seed: seed, scheme: .ideal))
    try history.perform(.load(every: .milliseconds(300)))
    try history.perform(.lose(LinkPattern(from: nil, to: nil), percent: 25))
    try history.perform(.run(.seconds(4)))
    try history.perform(.crash(r0))
    try history.perform(.run(.seconds(6)))
    try history.perform(.restart(r0))
    try history.perform(.run(.seconds(6)))
    return history
  }

  private func isSignificant(_ traceEvent: TraceEvent) -> Bool {
    switch traceEvent.kind.unwrappingTwin {
    case .receive(_, _, _, _, let result), .observed(_, .judgedLater(_, let result)):
      result.verdict == .refused
    case .observed(_, .view), .observed(_, .stable), .observed(_, .transferred), .violation, .crash,
      .restart, .fault:
      true
    case .timerFired(_, let timerName): timerName == .viewChange
    default: false
    }
  }

  @Test(arguments: Seeds.sweep(1...4))
  func `jumping to the next significant event skips retransmissions and duplicates`(seed: UInt64)
    throws
  {
    var history = try lossyHistory(seed)
    let end = history.end
    var (skippedTimerCount, expectedSteps) = (0, [Int]())
    for step in 1...end {
      let traceEvents = history.traceEvents(of: step)
      if traceEvents.contains(where: isSignificant) {
        expectedSteps.append(step)
      } else if case .timerFired? = traceEvents.first?.kind {
        skippedTimerCount += 1
      }
    }
    history.seek(0)
    var visitedSteps: [Int] = []
    while let _ = try? history.perform(.next(.event)), history.step <= end {
      visitedSteps.append(history.step)
    }
    #expect(visitedSteps == expectedSteps)
    #expect(skippedTimerCount > 5 && !expectedSteps.isEmpty)
  }

  @Test func `searching for a future event that never occurs leaves the history unchanged`() throws
  {
    var history = try lossyHistory(5)
    let historyBefore = history
    let unreachableCondition = Condition.time(Instant(microseconds: 900_000_000_000))
    for (noun, search) in [
      ("violation", ResumableOperation(.next(.violation))),
      ("change", ResumableOperation(.next(.change(WatchExpression(r1, .value(key: "none")))))),
      ("match", ResumableOperation(from: history, toOneOf: [unreachableCondition])),
    ] {
      var search = search
      #expect(
        throws: CommandError(
          "there is no \(noun) within the next \(TimeCommand.forwardSearchLimit) events")
      ) {
        try search.finish(in: &history)
      }
      #expect(history.step == historyBefore.step && history.end == historyBefore.end)
      #expect(history.stepCount == historyBefore.stepCount && history.world == historyBefore.world)
      #expect(
        history.recentEvents == historyBefore.recentEvents
          && history.branches.count == historyBefore.branches.count)
    }
  }

  @Test
  func `a replica that has crashed or been made silent no longer counts as correct`()
    throws
  {
    for seed in Seeds.sweep(1...8) {
      var history = try lossyHistory(seed)
      try history.perform(.silence(ReplicaID(Int(seed % 4))))
      try history.perform(.crash(ReplicaID(Int((seed + 1) % 4))))
      for step in stride(from: 0, through: history.end, by: 37) + [history.end] {
        let world = history.world(at: step)
        let faultyReplicas = world.guarantee.faults.map(\.replica)
        let correctReplicas = world.cluster.replicas.filter { !faultyReplicas.contains($0) }
        #expect(
          world.correctReplicas == correctReplicas && world.faultCount == faultyReplicas.count)
        for replica in world.cluster.replicas {
          #expect(world.holds(.faulty(replica)) == faultyReplicas.contains(replica))
        }
        for view in 0..<3 {
          let view = View(view)
          let allInView = correctReplicas.allSatisfy { world.holds(.view(view, .replica($0))) }
          #expect(world.holds(.view(view, .allCorrect)) == (allInView && !correctReplicas.isEmpty))
        }
      }
    }
  }
}
