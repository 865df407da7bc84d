import Cells
import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

@testable import Evidence
@testable import Screens

@Suite struct `The conditions and predicates in runs with faults` {
  @Test func `the ticks agree with the receiver, and the predicates with the logs`() throws {
    var findings: Set<Acceptance.Row> = []
    var truths: Set<[LogPredicates.Truth]> = []
    // A replica discards its prepared certificate in a reconfiguration (181) and in a restart (1,714).
    for seed in Seeds.sweep(1...200, keeping: [181, 1_714]) {
      var run = CheckedRun(seed: seed)
      try run.play()
      findings.formUnion(run.findings)
      truths.formUnion(run.truths)
    }
    guard Seeds.fromEnvironment == nil else { return }
    let held = Set(findings.filter { $0.finding == .holds }.map(\.condition))
    let failed = Set(findings.filter { $0.finding == .fails }.map(\.condition))
    #expect(held.count == 18 && failed.count >= 12, "\(held) \(failed)")
    #expect(truths.isSuperset(of: [[.holds, .fails, .fails], [.holds, .fails, .holds]]))
  }
}

/// Replays a random run one step at a time, and checks each step.
private struct CheckedRun {
  private struct Proposal: Hashable {
    let view: View
    let sequence: SequenceNumber
    let digest: Digest
  }

  let seed: UInt64
  private let commands: [Command]
  @CopyOnWrite private var history: History
  /// The replicas that have reported each proposal as prepared.
  private var reports: [Proposal: Set<ReplicaID>] = [:]
  private var drawnRejections: Set<String> = []
  private(set) var findings: Set<Acceptance.Row> = []
  private(set) var truths: Set<[LogPredicates.Truth]> = []

  init(seed: UInt64) {
    self.seed = seed
    let rules: [Rule] = [
      .authentic, .sameView, .active, .withinWatermarks, .onePrePrepare, .digestMatches, .oneVote,
      .requestFresh, .replyCurrent, .viewChangeCurrent, .viewChangeOnce, .garbageCollection,
    ]
    let rulesOff: RuleSet = seed % 5 == 0 ? [rules[Int(seed / 5) % rules.count]] : []
    var walk = RandomWalk(
      seed: seed, rulesOff: rulesOff, changingMembers: seed % 4 == 1, mixed: seed % 2 == 0)
    walk.injectFaults(rounds: 100)
    commands = walk.outcome.commands
    history = History(walk.outcome.configuration)
  }

  mutating func play() throws {
    for command in commands {
      guard case .run(let duration) = command else {
        try perform(command)
        continue
      }
      let end = history.world.now + duration
      while let due = history.world.nextEvent?.due, due <= end { try perform(.step) }
      let rest = end.microseconds - history.world.now.microseconds
      if rest > 0 { try perform(.run(Duration(microseconds: rest))) }
    }
  }

  private mutating func perform(_ command: Command) throws {
    let before = history.world
    try history.perform(command)
    guard history.step > before.step else { return }
    for step in before.step + 1...history.step {
      for event in history.traceEvents(of: step) {
        switch event.kind {
        case .receive(let id, let message, _, let to, let result)
        where history.step == before.step + 1:
          check(id, message, at: to, result, before: before)
        case .observed(.replica(let id), .phase(.prepared, let view, let n, let digest, _)):
          reports[Proposal(view: view, sequence: n, digest: digest), default: []].insert(id)
        default: break
        }
      }
    }
    if history.step % 7 == 0, history.world.rulesOff.isEmpty { checkPredicates() }
  }

  private mutating func check(
    _ id: Int, _ message: Message, at receiver: Principal, _ result: RuleResult, before: World
  ) {
    var replica: Replica?
    if case .replica(let id) = receiver { replica = before.pbftReplica(id) }
    guard
      let acceptance = Acceptance(
        message, at: receiver, result: result, under: before.settings, replica: replica)
    else { return }
    let context = "#\(id) \(message.kind) at \(receiver): \(result), \(acceptance.rows)"
    let found = acceptance.rows.map(\.finding)
    findings.formUnion(acceptance.rows)
    if result.verdict == .accepted, found.contains(.fails) || found.contains(.notChecked) {
      fail("accepted without a tick: \(context)", seed)
    }
    if result.verdict == .refused { checkCross(id, message, result.rule) }
    for row in acceptance.rows where row.finding == .holds || row.finding == .fails {
      let expected = Self.isTrue(row.condition, of: message, at: receiver, in: before)
      if let expected, expected != (row.finding == .holds) {
        fail("\(row.condition) is \(expected): \(context)", seed)
      }
    }
    if id % 16 == 0, let copy = history.sentMessage(of: id)?.copy(id),
      copy.status == .judged(result),
      copy.deferredResult == nil, history.acceptance(of: copy)?.rows != acceptance.rows
    {
      fail("the tab has other findings: \(context)", seed)
    }
  }

  /// Draws the Message tab for the first message of each kind that a rule rejects.
  private mutating func checkCross(_ id: Int, _ message: Message, _ rule: Rule) {
    guard drawnRejections.insert("\(message.kind) \(rule.name)").inserted else { return }
    var model = Model(history: history)
    model.showMessage(id)
    // The tab loads its message after a key; this one has no action.
    _ = model.update(.key(.function(12)))
    let screen = draw(model, Size(columns: 80, rows: 40)).text
    let lines = screen.split(separator: "\n").drop { !$0.contains("rejects it") }
    if !lines.dropFirst().contains(where: { $0.drop(while: \.isWhitespace).hasPrefix("✗ ") }) {
      fail("#\(id) is rejected without a cross:\n\(screen)", seed)
    }
  }

  /// Reads a condition from the receiver's state; nil if that would take a copy of the engine's code.
  private static func isTrue(
    _ condition: AcceptanceCondition, of message: Message, at receiver: Principal, in world: World
  ) -> Bool? {
    switch (receiver, message) {
    case (.client(let id), .reply(let reply)):
      return isTrue(condition, of: reply, at: world.clients[id.index])
    case (.replica(let id), _):
      return world.pbftReplica(id).flatMap { isTrue(condition, of: message, at: $0) }
    default: return nil
    }
  }

  private static func isTrue(_ condition: AcceptanceCondition, of reply: Reply, at client: Client)
    -> Bool?
  {
    switch condition {
    case .authentic: reply.isFromClaimedSender
    case .awaitedReply:
      reply.client == client.id
        && client.unansweredRequests.contains { $0.timestamp == reply.timestamp }
    case .firstReply where client.pipelinedRequests.isEmpty && !client.settings.hasOptimisations:
      !client.replies.contains { $0.replica == reply.replica }
    default: nil
    }
  }

  private static func isTrue(
    _ condition: AcceptanceCondition, of message: Message, at replica: Replica
  ) -> Bool? {
    let n = message.sequence ?? .zero
    let view = message.view ?? View(0)
    switch (condition, message) {
    case (.authentic, _): return message.isAuthentic(for: replica.id)
    case (.authenticProposal, .prePrepare(let proposal, let batch?))
    where !replica.settings.requestsUseMACs:
      return message.isAuthentic(for: replica.id) && batch.digest == proposal.digest
        && batch.requests.allSatisfy { $0.isAuthentic(for: replica.id) }
    case (.inView, _): return replica.isActive && replica.view == view
    case (.noOtherDigest, .prePrepare(let proposal, _)):
      return replica.log[n]?.prePrepare.map { $0.digest == proposal.digest } ?? true
    // With MACs, the checkpoint of a NEW-VIEW can take the place of h.
    case (.betweenWatermarks, _) where !replica.settings.usesMACs || message.kind != .prePrepare:
      return n > replica.lowWatermark && n <= replica.highWatermark
    case (.freshRequest, .request(let request)) where replica.settings.maxOutstanding == 1:
      return replica.state.replies[request.client].map { request.timestamp >= $0.timestamp } ?? true
    case (.atCheckpointInterval, _):
      return n > .zero && n.number % replica.settings.checkpointInterval == 0
    case (.aboveLowWatermark, _): return n > replica.lowWatermark
    case (.firstCheckpoint, .checkpoint(let vote)):
      return !replica.checkpoints.contains { $0.replica == vote.replica && $0.sequence == n }
    case (.laterView, _): return view > replica.view || view == replica.view && !replica.isActive
    case (.firstViewChange, .viewChange(let change)):
      return !replica.viewChanges.contains { $0.replica == change.replica && $0.view >= view }
    default: return nil
    }
  }

  /// Compares the predicates with the replica's own tallies, and with what all replicas have reported.
  private mutating func checkPredicates() {
    let world = history.world
    for replica in world.correctReplicas.compactMap(world.pbftReplica) {
      for slot in replica.log.slots {
        guard let proposal = slot.prePrepare else { continue }
        let n = slot.sequence
        let predicates = LogPredicates(n, at: replica.id, in: world)
        let context = "\(n) at \(replica.id), step \(world.step): \(predicates)"
        truths.insert([predicates.prepared, predicates.committedLocal, predicates.committed])
        let phase = slot.phase(in: replica.settings)
        let hasCertificate = slot.certificate?.prePrepare == proposal
        if (predicates.prepared == .holds) != (phase >= .prepared || hasCertificate) {
          fail("prepared differs from \(phase): \(context)", seed)
        }
        if phase >= .prepared, (predicates.committedLocal == .holds) != (phase >= .committed) {
          fail("committed-local differs from \(phase): \(context)", seed)
        }
        let key = Proposal(view: proposal.view, sequence: n, digest: proposal.digest)
        let reporters = reports[key, default: []].filter { !world.countsAsFaulty($0) }
        let isCommitted =
          reporters.count >= predicates.cluster.replicaCount - predicates.cluster.quorum + 1
        if predicates.committed == (isCommitted ? .fails : .holds) {
          fail("committed differs from the reports of \(reporters): \(context)", seed)
        }
      }
    }
  }
}
