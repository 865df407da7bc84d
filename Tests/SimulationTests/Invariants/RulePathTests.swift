import Search
import SeedSupport
import Simulation
import Testing

@testable import PBFT

/// The order in which the rules are said to be applied is that of the handlers.
@Suite struct `The path of a message` {
  private static let runs = 80
  private static let messages = 400

  /// Whatever refuses a message is switched off until nothing does: each refusal comes later on the path than the last.
  @Test func `is the order in which it is refused`() {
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
        // It has the name of another protocol's message, and no path here.
        if case .benign = message { continue }
        let findings = recipient.refusals(of: message)
        refusers[message.kind, default: []].formUnion(findings.map(\.rule))
        var path = Rule.path(for: message.kind)
        if !Self.areInOrder(findings, on: path, message.kind) {
          fail("\(message.kind.rawValue) is refused by \(findings.map(\.rule.name))", seed)
        }
        // Two rules that had changed places would be noticed.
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

/// Somebody to whom a message comes.
private struct Recipient {
  let replica: Replica
  /// Where it is a client.
  let client: Client?

  init(in world: World, _ randomSource: inout RandomSource) {
    replica = randomSource.one(of: Array(world.replicas))
    client = randomSource.chance(10) ? randomSource.one(of: world.clients) : nil
  }

  /// Whatever may come from a liar; some of it answers what the recipient has asked for, or has a true V.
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

  /// What it waits for.
  private var wanted: FetchItem? {
    if let transfer = replica.transfer { return .state(transfer.sequence, transfer.digest) }
    let slot = replica.log.slots.first { $0.prePrepare != nil && !$0.hasBatch }
    return slot.flatMap { slot in slot.prePrepare.map { .batch(slot.sequence, $0.digest) } }
  }

  /// What it makes of the message, each time without the rules that have kept it out before.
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
    // Nobody can do without the rule about strangers, who sign nothing either.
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
