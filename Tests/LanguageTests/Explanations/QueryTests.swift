import Evidence
import Explanations
import Language
import PBFT
import Simulation
import Testing

/// Tests the answers to `why` queries, which explain why something has or has not happened.
@Suite struct `Answers to the "why" command` {
  private static let configuration = Configuration(
    leastLatency: .milliseconds(60), mostLatency: .milliseconds(60), scheme: .ideal)

  private func world(_ lines: [String]) throws -> World {
    var world = World(Self.configuration)
    for line in lines {
      _ = try world.perform(Command(parsing: line, in: Vocabulary(Self.configuration)))
    }
    return world
  }

  private func answer(_ question: String, in world: World) throws -> [String] {
    let formatter = EventFormatter(labelledDigests: world.requestLabels, cluster: world.cluster)
    let query = try Query.table.value(parsing: question, in: Vocabulary(Self.configuration))
    #expect(try Query.table.value(parsing: query.text, in: Vocabulary(Self.configuration)) == query)
    return formatter.answer(
      query, in: world, from: Diagnosis(query.subject(in: world), of: world).completed)
  }

  @Test func `the "why" command explains why a replica has or has not reached a phase`() throws {
    let stuckWorld = try world(["crash R3", "cut R2>R1", "request alice put x 1", "run 170ms"])
    #expect(
      try answer("why R1 prepared 1", in: stuckWorld).dropFirst() == [
        "  R1 has 1 of 2 required PREPAREs for seq 1",
        "    the link faults prevent any new request from committing",
        "    R2's PREPARE is lost, because link R2>R1 is cut",
        "    R3 has crashed", "  R3 can still supply one after a restart",
        "  R2 can still supply one once all faults are repaired",
        "  if you do nothing, this wait is not over by 62 s",
        "  to end the wait, type `heal R2>R1`",
      ])
    #expect(
      try answer("why R3 executed 1", in: stuckWorld).prefix(2) == [
        "R3 has not executed seq 1:", "  R3 has crashed",
      ])
    #expect(
      try answer("why R1 pre-prepared 2", in: stuckWorld).prefix(3) == [
        "R1 has not pre-prepared seq 2:",
        "  R0, the primary of view 0, has not proposed seq 2",
        "    no client has sent another request",
      ])
    #expect(
      try answer("why R1 pre-prepared 99", in: stuckWorld).first?
        .hasPrefix("R1 has not pre-prepared seq 99") == true)

    let healthyWorld = try world(["request alice put x 1", "run 1s"])
    #expect(
      try answer("why R1 pre-prepared 1", in: healthyWorld) == [
        "R1 has pre-prepared seq 1: R0 proposed A in view 0"
      ])
    #expect(
      try answer("why R1 prepared 1", in: healthyWorld) == [
        "R1 has prepared seq 1 (A in view 0): it has PREPAREs from R1, R2 and R3 (2f = 2 needed)"
      ])
    #expect(
      try answer("why R1 executed 1", in: healthyWorld) == [
        "R1 has executed seq 1 (A in view 0): it has COMMITs from R0, R1, R2 and R3 (2f + 1 = 3 needed)"
      ])
  }

  @Test func `the "why" command suggests how to unblock a replica`()
    throws
  {
    let cases = [
      (["run 130ms"], "this wait ends at 0.24 s"),
      (["crash R1", "crash R3", "run 130ms"], "type `restart R1`"),
      (["partition R0 R1 alice bob | R2 R3", "run 5s"], "type `heal`"),
    ]
    for (lines, advice) in cases {
      let world = try world(["request alice put x 1"] + lines)
      #expect(
        try answer("why R2 committed 1", in: world).last?.hasSuffix(advice) == true)
    }
  }

  @Test func `the "why" command explains what a client is waiting for, if anything`() throws {
    let stuckWorld = try world(["crash R0", "request alice put x 1", "run 2s"])
    let lines = try answer("why", in: stuckWorld)
    #expect(
      lines.prefix(2) == [
        "alice/1 is waiting:", "  R0, the primary of view 0, has crashed",
      ])
    #expect(try answer("why alice", in: stuckWorld) == lines)
    #expect(try answer("why bob", in: stuckWorld) == ["bob has no outstanding request"])
    #expect(try answer("why", in: world([])) == ["no client is waiting for a result"])
  }

  @Test(arguments: [
    ("why R9 prepared 1", "there is no replica R9"), ("why R1", "the line ends too early"),
    ("why R1 prepard 1", "prepared"), ("why R1 prepared 0", "start at 1"),
    ("why alice 3", "unexpected"), ("wy", "why"),
  ])
  func `an invalid "why" command is rejected with a helpful error`(
    question: String, expectedText: String
  ) {
    do {
      _ = try Query.table.value(parsing: question, in: Vocabulary(Self.configuration))
      Issue.record("\(question) was understood")
    } catch {
      #expect("\(error)".contains(expectedText), "\(error)")
    }
  }

  @Test func `the explanation of an event names the protocol rule or invariant behind it`() throws {
    var world = World(Self.configuration)
    var eventsByStep: [[TraceEvent]] = []
    for line in ["request alice put x 1", "crash R0", "run 4s", "forge R1>R2 COMMIT v7 n99 bogus"] {
      let traceEvents = try world.perform(
        Command(parsing: line, in: Vocabulary(Self.configuration)))
      eventsByStep += Dictionary(grouping: traceEvents, by: \.step).sorted { $0.key < $1.key }
        .map(\.value)
    }
    let formatter = EventFormatter(labelledDigests: world.requestLabels, cluster: world.cluster)
    var explanations: [[String]] = []
    for step in eventsByStep {
      for traceEvent in step {
        let lines =
          [formatter.sentence(traceEvent)]
          + formatter.ruleExplanationLines(behind: traceEvent, among: step)
        #expect(lines.allSatisfy { !$0.isEmpty && !$0.contains("Optional") })
        // Each line about a rule check must name the replica or client that made the check.
        #expect(!lines.contains { $0.hasPrefix("in this case: ") }, "\(lines)")
        explanations.append(lines)
      }
    }
    #expect(
      explanations.contains([
        "R1 starts a view change to view 1",
        "rule timeout (section 4.4): When a backup's view-change timer expires, the backup leaves its view and sends a VIEW-CHANGE for the next view. This rule protects liveness.",
        "at R1: the timer expired in view 0, so the replica starts a view change to view 1",
      ]))
    #expect(
      explanations.contains { lines in
        lines.contains("at R1: 3 of 3 VIEW-CHANGEs (2f + 1 needed), so view 1 starts")
          && lines.contains { $0.hasPrefix("rule new-view-quorum (section 4.4): ") }
      })
    let violation = TraceEvent(
      step: 1, time: .start,
      kind: .violation(Violation(.exactlyOnce, SequenceNumber(1), View(0), [])))
    #expect(
      formatter.ruleExplanationLines(behind: violation).last
        == "invariant exactly-once (section 4.1): No correct replica executes a request twice.")
  }
}
