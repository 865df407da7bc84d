import Evidence
import PBFT
import Simulation

@testable import Screens

/// Runs a simulation with many random faults.
///
/// It also computes each message's outcome by scanning the trace, as a reference for the sequence
/// diagram.
struct SequenceDiagramFuzzer {
  var history: History
  private var randomSource: SplitMix64

  init(seed: UInt64, replicas: Int = 4, steps: Int) throws {
    var configuration = Configuration(seed: seed, scheme: .ideal)
    configuration.settings.cluster =
      Cluster(replicaCount: replicas) ?? configuration.settings.cluster
    history = History(configuration)
    randomSource = SplitMix64(seed)
    _ = try history.perform(.load(every: .milliseconds(60)))
    while history.step < steps {
      if randomInt(below: 12) == 0 { injectRandomFault() } else { try history.perform(.step) }
    }
  }

  mutating func randomInt(below bound: Int) -> Int { Int(randomSource.next() >> 33) % bound }

  private mutating func randomReplica() -> ReplicaID {
    ReplicaID(randomInt(below: history.world.replicas.count))
  }

  /// Tries to inject or repair one random fault; does nothing if the chosen command does not apply.
  mutating func injectRandomFault() {
    let link = LinkPattern(from: .replica(randomReplica()), to: .replica(randomReplica()))
    let inFlight = history.world.inFlight
    let message =
      inFlight.isEmpty
      ? nil : MessageReference.number(inFlight[randomInt(below: inFlight.count)].id)
    let target = randomReplica()
    var command: Command?
    switch randomInt(below: 14) {
    case 0: command = .lose(link, percent: 30)
    case 1: command = .delay(link, by: .milliseconds(20 + randomInt(below: 200)))
    case 2: command = .holdLink(link)
    case 3, 4: command = .heal(nil)
    case 5: command = message.map { .drop($0) }
    case 6, 7: command = message.map { .duplicate($0) }
    case 8: command = message.map { .hold($0) }
    case 9: command = message.map { .deliver($0) }
    case 10: command = history.world.isCrashed(target) ? .restart(target) : nil
    case 11: command = history.world.faultCount == 0 ? .crash(target) : .restart(target)
    case 12: command = history.world.faultCount == 0 ? .silence(target) : nil
    default: command = .fire(.replica(target), .viewChange)
    }
    if let command { _ = try? history.perform(command) }
  }

  /// The outcome of one message at one recipient, found by scanning the trace.
  struct ExpectedDelivery: Equatable, CustomStringConvertible {
    let from: Principal
    let to: Principal
    let message: Message
    var status: DeliveryStatus.Category
    var time: Instant?
    /// Whether a message sent later on the same link arrived first.
    var arrivedOutOfOrder = false
    /// The ID of the original message if this message is a duplicate; otherwise `nil`.
    var originalID: Int?
    /// Whether the recipient has buffered the message because it has not entered the message's view
    /// yet.
    var isKeptForLaterView = false

    var description: String {
      "\(from)>\(to) \(message.kind.rawValue) \(status) \(arrivedOutOfOrder)"
    }
  }

  /// Scans the trace up to the current step and returns the outcome of every message, keyed by
  /// message ID.
  static func expectedDeliveries(of history: History) -> [Int: ExpectedDelivery] {
    var expectedDeliveries: [Int: ExpectedDelivery] = [:]
    var arrivals: [(id: Int, from: Principal, to: Principal)] = []
    for traceEvent in history.traceEvents(in: 1...max(history.step, 1)).prefix(history.step)
      .joined()
    {
      switch traceEvent.kind.unwrappingTwin {
      case .send(let id, let message, let from, let to, _):
        expectedDeliveries[id] = ExpectedDelivery(
          from: from, to: to, message: message, status: .inFlight)
      case .duplicate(let id, let original, let message, let from, let to, _):
        expectedDeliveries[id] = ExpectedDelivery(
          from: from, to: to, message: message, status: .inFlight, originalID: original)
      case .receive(let id, _, let from, let to, let result):
        expectedDeliveries[id]?.status = result.deliveryCategory
        expectedDeliveries[id]?.time = traceEvent.time
        expectedDeliveries[id]?.isKeptForLaterView =
          result.rule == .higherViewKept && result.verdict == .kept
        expectedDeliveries[id]?.arrivedOutOfOrder = arrivals.contains {
          $0.id > id && $0.from == from && $0.to == to
        }
        arrivals.append((id, from, to))
      case .drop(let id, let message, let from, let to, let dropReason):
        if expectedDeliveries[id] == nil {
          expectedDeliveries[id] = ExpectedDelivery(
            from: from, to: to, message: message, status: .lost)
        }
        expectedDeliveries[id]?.status = dropReason == .withheld ? .withheld : .lost
        expectedDeliveries[id]?.time = traceEvent.time
      case .observed(.replica(let replica), .judgedLater(let message, let result)):
        // The replica has processed a message that it stored for a later view. The result applies
        // to every stored duplicate of that message.
        for id in expectedDeliveries.keys.sorted() {
          guard let delivery = expectedDeliveries[id], delivery.isKeptForLaterView,
            delivery.to == .replica(replica),
            delivery.message == message
          else { continue }
          expectedDeliveries[id]?.status = result.deliveryCategory
          expectedDeliveries[id]?.time = traceEvent.time
          expectedDeliveries[id]?.isKeptForLaterView = false
        }
      case .hold(let id, _, _, _): expectedDeliveries[id]?.status = .held
      case .release(let id, _, _, _, _): expectedDeliveries[id]?.status = .inFlight
      default: break
      }
    }
    return expectedDeliveries
  }
}

extension Model {
  /// Returns the visible rows of the sequence diagram.
  ///
  /// Each row comes with its message's outcome at each recipient.
  func visibleDiagramRows(_ rowCount: Int) -> [(
    diagramRow: SequenceDiagramRow, outcomes: [DeliveryOutcome]
  )] {
    let diagram = self.ladderTabDrawing.visibleSequenceDiagram(rowCount)
    let inFlight = Dictionary(world.inFlight.map { ($0.id, $0) }) { first, _ in first }
    return diagram.diagramRows.map { diagramRow in
      (
        diagramRow,
        diagramRow.recipientCopies.map {
          diagram.cachedChunks.outcome(of: $0, diagramRow, upTo: world.step, inFlight: inFlight)
        }
      )
    }
  }
}
