import AttackExplanations
import Explanations
import Language
import PBFT
import Simulation
import SeedSupport
import Testing

@testable import Search

@Suite struct `A search that finds nothing` {
  private func analyse(
    _ settings: String, _ goal: String = "violated agreement", byzantine: Int? = nil,
    moves: Int? = nil, jobs: Int = 1
  ) throws -> MissAnalysis {
    let search = try playScenario(settings).world.search(
      goal, byzantine: byzantine, moves: moves, plans: 750, jobs: jobs)
    try #require(search.attack == nil)
    var analysis = MissAnalysis(of: search)
    while !analysis.isFinished { analysis.advance() }
    if let miss = analysis.nearestMiss { try search.start.replayAndVerify(miss) }
    return analysis
  }

  @Test(
    arguments: Sweep.sample([
      ("", 2, "prepared"), ("protocol=vr", 1, "logged"), ("protocol=paxos", 1, "accepted"),
    ]))
  func `with every rule enabled, a fork needs more Byzantine replicas`(
    settings: String, count: Int, phase: String
  ) throws {
    let analysis = try analyse(settings)
    #expect(analysis.sufficientLimit == .byzantine(count))
    #expect(
      analysis.lines[1] == "No plan violated an invariant."
        && analysis.lines[2].hasPrefix("This is expected"))
    #expect(
      analysis.nearestMiss?.goal.text
        == "\(phase) 1 alice/1 at any correct and executed 1 bob/1 at any correct")
  }

  @Test func `the option that excludes the goal is named`() throws {
    #expect(try analyse("without=one-pre-prepare", byzantine: 0).sufficientLimit == .byzantine(1))
    #expect(try analyse("without=durable-prepared", moves: 2).sufficientLimit == .moves(6))
    #expect(try analyse("", "R0 view 1 and not R0 view 1").sufficientLimit == nil)
  }

  @Test func `lesser violations are counted alike with any number of jobs`() throws {
    let analysis = try analyse("without=reply-quorum")
    #expect(analysis.nearestMiss?.goal == .violated(.clientAgrees))
    #expect(analysis.lines[1].hasPrefix("They violated client-agrees ("))
    #expect(!analysis.lines.contains { $0.hasPrefix("This is expected") })
    #expect(try analyse("without=reply-quorum", jobs: 3).lines == analysis.lines)
  }

  @Test func `the nearest miss of a distant view is the highest view entered`() throws {
    let analysis = try analyse("", "view 40 at any correct")
    #expect(analysis.search.coverage.highestView >= View(3))
    #expect(analysis.nearestMiss?.goal == .view(analysis.search.coverage.highestView, .anyCorrect))
  }
}
