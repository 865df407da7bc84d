import SeedSupport
import Simulation
import SoakTest
import Testing

@testable import PBFT

/// Checks that `Rule.orderedChecks(for:)` lists the rules in the order in which the handlers apply
/// them.
@Suite struct `The order of rule checks on a message` {
  private static let runCount: UInt64 = 80
  private static let messagesPerRun = 400

  /// Delivers a message repeatedly, each time disabling the rule that rejected it.
  ///
  /// The rules must reject the message in the order that `Rule.orderedChecks(for:)` lists.
  @Test
  func `the checks on a received message run in the order that Rule.orderedChecks lists`() {
    var rejectingRules: [Message.Kind: Set<Rule>] = [:]
    var wrongOrderDetectionCount = 0
    for seed in Seeds.sweep(1...Self.runCount, atLeast: 24) {
      var randomRun = RandomWalk(seed: seed)
      randomRun.injectFaults(rounds: randomRun.randomSource.integer(in: 5...60))
      let world = randomRun.world
      var fuzzer = Fuzzer(
        world, as: randomRun.randomSource.randomElement(of: world.cluster.replicas),
        randomRun.randomSource)
      for _ in 0..<Self.messagesPerRun {
        let recipient = Recipient(in: world, &fuzzer.randomSource)
        let message = recipient.message(from: &fuzzer)
        // Skip VR and Multi-Paxos messages. Some have the same name as a PBFT message, but
        // different rules apply to them.
        if case .benign = message { continue }
        let results = recipient.rejections(of: message)
        rejectingRules[message.kind, default: []].formUnion(results.map(\.rule))
        var ruleOrder = Rule.orderedChecks(for: message.kind)
        if !Self.areInRuleOrder(results, expected: ruleOrder, message.kind) {
          fail("\(message.kind.rawValue) is refused by \(results.map(\.rule.name))", seed)
        }
        // Check that this test would detect two swapped rules.
        guard let index = ruleOrder.firstIndex(of: .sameView) else { continue }
        ruleOrder.swapAt(index, index + 1)
        if !Self.areInRuleOrder(results, expected: ruleOrder, message.kind) {
          wrongOrderDetectionCount += 1
        }
      }
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(wrongOrderDetectionCount > 0)
    #expect(rejectingRules.values.reduce(0) { $0 + $1.count } > 40)
  }

  private static func areInRuleOrder(
    _ results: [RuleResult], expected ruleOrder: [Rule], _ kind: Message.Kind
  ) -> Bool {
    let positions = results.map { $0.passedRules(in: ruleOrder, for: kind).endIndex }
    return positions == positions.sorted()
  }
}

/// A randomly chosen replica or client that receives a fuzzed message.
private struct Recipient {
  let replica: Replica
  /// The receiving client, or nil if the recipient is `replica`.
  let client: Client?

  init(in world: World, _ randomSource: inout RandomSource) {
    replica = randomSource.randomElement(of: Array(world.replicas))
    client = randomSource.chance(percent: 10) ? randomSource.randomElement(of: world.clients) : nil
  }

  /// Returns a random message for this recipient.
  ///
  /// Where possible, the message is made plausible. A DATA message (the reply to a fetch) names the
  /// item that the replica is waiting for, and a NEW-VIEW carries genuine VIEW-CHANGEs.
  func message(from fuzzer: inout Fuzzer) -> Message {
    if let client { return .reply(fuzzer.reply(to: client.id)) }
    let message = fuzzer.message()
    switch message {
    case .data(let data):
      return .data(
        DataMessage(
          pendingFetch ?? data.item, data.content, replica: fuzzer.sender, by: fuzzer.signer)
      )
    case .newView(let newView):
      let genuineNewViews = fuzzer.observedMessages.compactMap {
        if case .newView(let genuineNewView) = $0 { genuineNewView } else { nil }
      }
      guard let latestNewView = genuineNewViews.last else { return message }
      return .newView(
        NewView(
          view: latestNewView.view, viewChanges: latestNewView.viewChanges,
          prePrepares: newView.prePrepares,
          replica: newView.replica, by: fuzzer.signer))
    default: return message
    }
  }

  /// The state or batch that the replica is waiting to fetch, if any.
  private var pendingFetch: FetchItem? {
    if let transfer = replica.transfer { return .state(transfer.sequence, transfer.digest) }
    let slot = replica.log.slots.first { $0.prePrepare != nil && !$0.hasBatch }
    return slot.flatMap { slot in slot.prePrepare.map { .batch(slot.sequence, $0.digest) } }
  }

  /// Delivers `message` repeatedly, and returns the rejection from each attempt.
  ///
  /// Each attempt disables the rule that rejected the previous one. The attempts end when the
  /// message is accepted, or when disabling the rule is impossible or does not help.
  func rejections(of message: Message) -> [RuleResult] {
    var settings = replica.settings
    var results: [RuleResult] = []
    while true {
      let result = ruleResult(for: message, under: settings)
      guard result.verdict != .accepted, !settings.rulesOff.contains(result.rule) else { break }
      results.append(result)
      guard result.rule.reasonCannotBeDisabled == nil else { break }
      settings.rulesOff.insert(result.rule)
    }
    // The `knownSender` rule cannot be disabled, so a message that it rejects never reaches the
    // signature check. Add the result of that check here.
    if results.last?.rule == .knownSender, !message.isFromClaimedSender {
      results.append(.refused(.authentic))
    }
    return results
  }

  private func ruleResult(for message: Message, under settings: Settings) -> RuleResult {
    var effects: [Effect] = []
    if var client {
      client.use(settings)
      return client.receive(message, into: &effects)
    }
    var replica = replica
    replica.use(settings)
    return replica.receive(message, over: message.author, into: &effects)
  }
}
