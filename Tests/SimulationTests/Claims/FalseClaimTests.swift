import Language
import PBFT
import Simulation
import Testing

@testable import Evidence

/// Each test writes out a claim that release 0.8 made about a run.
@Suite struct `The judge rejects` {
  private func judged(_ script: String, in settings: String = "") throws -> (
    judge: OutcomeClaimJudge, outcome: Outcome, causes: OutcomeCauses
  ) {
    var history = History(
      try Configuration(parsing: "scheme=ideal " + settings, base: Configuration()))
    for line in script.split(separator: "; ") {
      try history.perform(
        Command(parsing: String(line), in: Vocabulary(history.world.configuration)))
    }
    let (outcome, causes) = try history.runToOutcome(inSlicesOf: 5_000)
    let judge = OutcomeClaimJudge(outcome, in: history)
    let summary = causes.summary
    #expect(
      (summary.result + summary.faults + summary.step + summary.further.joined()).allSatisfy(
        judge.holds))
    return (judge, outcome, causes)
  }

  @Test func `a picture about another request than the words`() throws {
    let (judge, outcome, _) = try judged(
      "request alice append x a; misbehave R0 censor alice; request bob append x b")
    let keepsA = try #require(
      outcome.votes.overlaps(at: SequenceNumber(1), in: outcome.world).first)
    #expect(!judge.isAboutSubject(keepsA))
  }

  @Test func `a crash before the proposal of another request than the subject`() throws {
    let (judge, outcome, causes) = try judged(
      "request alice append x a; request alice append x b; run until R0 sent PRE-PREPARE n1; crash R0"
    )
    var crash = causes.faults[0]
    crash.crashPoint = .beforeProposing(outcome.report.courses.last?.digest)
    #expect(!judge.holds(.faults([crash])))
  }

  @Test func `a crash after a message that was not the last`() throws {
    let (judge, _, causes) = try judged(
      "request alice append x a; advance R2 committed 1; crash R0")
    var crash = try #require(causes.faults.first { $0.isCrash })
    crash.crashPoint = .afterSending(
      RunFault.Sending(kind: .prePrepare, digest: nil, isMulticast: true))
    #expect(!judge.holds(.faults([crash])))
  }

  @Test func `a count of one thing under the name of another`() throws {
    let (judge, outcome, _) = try judged("load 300ms; crash R1", in: "rotate=2s")
    let end = try #require(outcome.laterTraffic).end
    #expect(judge.holds(.laterViewsFail(count: 3, until: end)))
    // Nine more views start by then.
    #expect(!judge.holds(.laterViewsFail(count: 9, until: end)))
  }

  @Test func `causes without the crash that the wait is due to`() throws {
    let (judge, _, causes) = try judged(
      "load 300ms; lose *>* 10%; run 3s; crash R2; run 1s; restart R2 amnesia", in: "seed=3")
    #expect(judge.omittedCrashes(from: [.faults([causes.faults[0]])]) == [.crash(ReplicaID(2))])
    #expect(judge.omittedCrashes(from: causes.summary.faults).isEmpty)
  }

  @Test func `an obstacle in a view that the cluster has long left`() throws {
    let (judge, _, _) = try judged(
      "request alice append x a; cut PRE-PREPARE *>R0; cut PRE-PREPARE *>R1; cut PRE-PREPARE *>R2; run 8s; crash R0"
    )
    let obstacle = Obstacle.tooFewInView([ReplicaID(2), ReplicaID(3)], View(2), quorum: 3)
    let step = try #require(judge.facts.viewRequests.first { $0.view == View(3) }).event.step
    #expect(!judge.holds(.obstacle(obstacle, step: step, nil)))
  }

  @Test func `a quorum that the subject has not used`() throws {
    let (judge, _, _) = try judged(
      "load 300ms; run 1s; crash R3; run 4s; restart R3; run 0.1s; crash R2")
    let members = [0, 1, 3].map { ReplicaID($0) }
    #expect(
      !members.contains { judge.holds(.defence(.otherVotes(members, at: $0, avoidsFaults: true))) })
  }

  @Test func `a resend that has not happened`() throws {
    let (judge, _, _) = try judged("load 300ms; delay R0>* 500ms")
    let running = RunClaimJudge(facts: judge.facts, world: judge.world)
    #expect(running.holds(.slowResults(hasResend: false)))
    #expect(!running.holds(.slowResults(hasResend: true)))
    #expect(!judge.world.clients.contains { running.holds(.resent($0.id, isToAll: true)) })
  }
}
