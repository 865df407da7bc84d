import Evidence
import PBFT
import Simulation

@testable import Screens

/// A simulation with many random faults, and a brute-force reference for what happened to every
/// message in it.
struct SequenceDiagramFuzzer {
  var history: History
  private var source: SplitMix64

  init(seed: UInt64, replicas: Int = 4, steps: Int) throws {
    var configuration = Configuration(seed: seed, scheme: .ideal)
    configuration.settings.cluster =
      Cluster(replicaCount: replicas) ?? configuration.settings.cluster
    history = History(configuration)
    source = SplitMix64(seed)
    _ = try history.perform(.load(every: .milliseconds(60)))
    while history.step < steps {
      if below(12) == 0 { injectRandomFault() } else { try history.perform(.step) }
    }
  }

  mutating func below(_ bound: Int) -> Int { Int(source.next() >> 33) % bound }

  private mutating func replica() -> ReplicaID { ReplicaID(below(history.world.replicas.count)) }

  /// Injects or repairs one random fault, ignoring a command that fails.
  mutating func injectRandomFault() {
    let link = LinkPattern(from: .replica(replica()), to: .replica(replica()))
    let inFlight = history.world.inFlight
    let message =
      inFlight.isEmpty ? nil : MessageReference.number(inFlight[below(inFlight.count)].id)
    let one = replica()
    var command: Command?
    switch below(14) {
    case 0: command = .lose(link, percent: 30)
    case 1: command = .delay(link, by: .milliseconds(20 + below(200)))
    case 2: command = .holdLink(link)
    case 3, 4: command = .heal(nil)
    case 5: command = message.map { .drop($0) }
    case 6, 7: command = message.map { .duplicate($0) }
    case 8: command = message.map { .hold($0) }
    case 9: command = message.map { .deliver($0) }
    case 10: command = history.world.isCrashed(one) ? .restart(one) : nil
    case 11: command = history.world.faultCount == 0 ? .crash(one) : .restart(one)
    case 12: command = history.world.faultCount == 0 ? .silence(one) : nil
    default: command = .fire(.replica(one), .viewChange)
    }
    if let command { _ = try? history.perform(command) }
  }

  /// The outcome of one message copy, found by scanning the whole trace.
  struct Fact: Equatable, CustomStringConvertible {
    let from: Principal
    let to: Principal
    let message: Message
    var fate: DeliveryStatus.Category
    var time: Instant?
    var isOvertaken = false
    /// The ID of the copy that this one duplicates, if any.
    var repeats: Int?
    /// Whether the recipient has stored the message for a view that it has not entered yet.
    var isForLater = false

    var description: String { "\(from)>\(to) \(message.kind.rawValue) \(fate) \(isOvertaken)" }
  }

  /// Scans the trace up to the current step and returns the outcome of every message copy, by ID.
  static func facts(of history: History) -> [Int: Fact] {
    var facts: [Int: Fact] = [:]
    var arrivals: [(id: Int, from: Principal, to: Principal)] = []
    for traceEvent in history.traceEvents(in: 1...max(history.step, 1)).prefix(history.step)
      .joined()
    {
      switch traceEvent.kind.ofEither {
      case .send(let id, let message, let from, let to, _):
        facts[id] = Fact(from: from, to: to, message: message, fate: .onItsWay)
      case .duplicate(let id, let other, let message, let from, let to, _):
        facts[id] = Fact(from: from, to: to, message: message, fate: .onItsWay, repeats: other)
      case .receive(let id, _, let from, let to, let finding):
        facts[id]?.fate = finding.mark
        facts[id]?.time = traceEvent.time
        facts[id]?.isForLater = finding.rule == .higherViewKept && finding.verdict == .kept
        facts[id]?.isOvertaken = arrivals.contains { $0.id > id && $0.from == from && $0.to == to }
        arrivals.append((id, from, to))
      case .drop(let id, let message, let from, let to, let loss):
        if facts[id] == nil { facts[id] = Fact(from: from, to: to, message: message, fate: .lost) }
        facts[id]?.fate = loss == .withheld ? .withheld : .lost
        facts[id]?.time = traceEvent.time
      case .observed(.replica(let replica), .judgedLater(let message, let finding)):
        // The deferred verdict applies to every stored copy of the message.
        for id in facts.keys.sorted() {
          guard let fact = facts[id], fact.isForLater, fact.to == .replica(replica),
            fact.message == message
          else { continue }
          facts[id]?.fate = finding.mark
          facts[id]?.time = traceEvent.time
          facts[id]?.isForLater = false
        }
      case .hold(let id, _, _, _): facts[id]?.fate = .held
      case .release(let id, _, _, _, _): facts[id]?.fate = .onItsWay
      default: break
      }
    }
    return facts
  }
}

extension Model {
  /// Returns the visible rows of the Ladder tab, each with the delivery outcomes of its message
  /// copies.
  func seenOnLadder(_ rows: Int) -> [(diagramRow: SequenceDiagramRow, outcomes: [DeliveryOutcome])]
  {
    let sheet = self.ladderDrawing.visibleSequenceDiagram(rows)
    let inFlight = Dictionary(world.inFlight.map { ($0.id, $0) }) { first, _ in first }
    return sheet.diagramRows.map { diagramRow in
      (
        diagramRow,
        diagramRow.copies.map {
          sheet.pieces.outcome(of: $0, diagramRow, upTo: world.step, inFlight: inFlight)
        }
      )
    }
  }
}
