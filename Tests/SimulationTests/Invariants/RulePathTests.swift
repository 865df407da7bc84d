import Search
import SeedSupport
import Simulation
import Testing

@testable import PBFT

/// Checks that `Rule.path(for:)` lists the rules in the order in which the handlers apply them.
@Suite struct `The order of rule checks on a message` {
  private static let runs = 80
  private static let messages = 400

  /// Disables each rule that rejects a message until no rule does.
  ///
  /// The rejections must follow the order of `Rule.path(for:)`.
  @Test func `handlers apply rules in the order listed for each message type`() {
    var refusers: [Message.Kind: Set<Rule>] = [:]
    var noticed = 0
    for seed in Seeds.part(0, of: 1, outOf: Self.runs) {
      var walk = RandomWalk(seed: seed)
      walk.injectFaults(rounds: walk.randomSource.number(5...60))
      let world = walk.world
      var fuzzer = Fuzzer(
        world, as: walk.randomSource.one(of: world.cluster.replicas), walk.randomSource)
      for _ in 0..<Self.messages {
        let recipient = Recipient(in: world, &fuzzer.randomSource)
        let message = recipient.message(from: &fuzzer)
        // Skip VR and Multi-Paxos messages, which may share a type name with PBFT messages but not
        // their rules.
        if case .benign = message { continue }
        let findings = recipient.refusals(of: message)
        refusers[message.kind, default: []].formUnion(findings.map(\.rule))
        var path = Rule.path(for: message.kind)
        if !Self.areInOrder(findings, on: path, message.kind) {
          fail("\(message.kind.rawValue) is refused by \(findings.map(\.rule.name))", seed)
        }
        // Check that this test would detect two swapped rules.
        guard let place = path.firstIndex(of: .sameView) else { continue }
        path.swapAt(place, place + 1)
        if !Self.areInOrder(findings, on: path, message.kind) { noticed += 1 }
      }
    }
    guard Seeds.chosen == nil else { return }
    #expect(noticed > 0)
    #expect(refusers.values.reduce(0) { $0 + $1.count } > 40)
  }

  private static func areInOrder(
    _ findings: [RuleResult], on path: [Rule], _ kind: Message.Kind
  ) -> Bool {
    let places = findings.map { $0.passed(path, by: kind).endIndex }
    return places == places.sorted()
  }
}

/// A randomly chosen replica or client that receives a fuzzed message.
private struct Recipient {
  let replica: Replica
  /// The receiving client, or nil if the recipient is `replica`.
  let client: Client?

  init(in world: World, _ randomSource: inout RandomSource) {
    replica = randomSource.one(of: Array(world.replicas))
    client = randomSource.chance(10) ? randomSource.one(of: world.clients) : nil
  }

  /// Returns a fuzzed message.
  ///
  /// Where possible, a DATA message answers the recipient's pending fetch, and a NEW-VIEW carries
  /// genuine VIEW-CHANGEs.
  func message(from fuzzer: inout Fuzzer) -> Message {
    if let client { return .reply(fuzzer.reply(to: client.id)) }
    let message = fuzzer.message()
    switch message {
    case .data(let data):
      return .data(
        DataMessage(wanted ?? data.item, data.content, replica: fuzzer.own, by: fuzzer.key))
    case .newView(let newView):
      let known = fuzzer.heard.compactMap { if case .newView(let one) = $0 { one } else { nil } }
      guard let other = known.last else { return message }
      return .newView(
        NewView(
          view: other.view, viewChanges: other.viewChanges, prePrepares: newView.prePrepares,
          replica: newView.replica, by: fuzzer.key))
    default: return message
    }
  }

  /// The state or batch that the replica is waiting to fetch, if any.
  private var wanted: FetchItem? {
    if let transfer = replica.transfer { return .state(transfer.sequence, transfer.digest) }
    let slot = replica.log.slots.first { $0.prePrepare != nil && !$0.hasBatch }
    return slot.flatMap { slot in slot.prePrepare.map { .batch(slot.sequence, $0.digest) } }
  }

  /// Returns the successive rejections of `message`, disabling each rejecting rule before the next
  /// attempt.
  func refusals(of message: Message) -> [RuleResult] {
    var settings = replica.settings
    var findings: [RuleResult] = []
    while true {
      let finding = finding(of: message, by: settings)
      guard finding.verdict != .accepted, !settings.rulesOff.contains(finding.rule) else { break }
      findings.append(finding)
      guard finding.rule.cannotBeOff == nil else { break }
      settings.rulesOff.insert(finding.rule)
    }
    // The known-sender rule cannot be disabled, so add the authentication failure that would follow
    // it.
    if findings.last?.rule == .knownSender, !message.isOfAuthor {
      findings.append(.refused(.authentic))
    }
    return findings
  }

  private func finding(of message: Message, by settings: Settings) -> RuleResult {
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
