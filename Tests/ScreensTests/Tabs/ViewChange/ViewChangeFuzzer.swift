import Cells
import Evidence
import PBFT
import Simulation
import Testing

/// A simulation with many random faults, and all its trace events.
struct ViewChangeFuzzer {
  private(set) var history: History
  private(set) var traceEvents: [TraceEvent] = []
  private var lastDeliveryEvents: [Principal: [ViewChange: TraceEvent.Kind]] = [:]
  private var random: SplitMix64
  let seed: UInt64

  init(_ seed: UInt64, replicas: Int, usesMACs: Bool = false) throws {
    self.seed = seed
    random = SplitMix64(seed)
    let cluster = try #require(Cluster(replicaCount: replicas))
    var settings = Settings(
      cluster: cluster, checkpointInterval: 2, logSize: 4, assignAhead: 4,
      primaries: seed % 5 == 0 ? .permuted(seed: seed) : .inTurn)
    (settings.usesMACs, settings.executesTentatively) = (usesMACs, usesMACs)
    if usesMACs { settings.keyRefresh = .seconds(1) }
    history = History(
      Configuration(settings: settings, seed: seed, clientCount: 3, scheme: .ideal))
  }

  var world: World { history.world }

  private mutating func randomInt(below bound: Int) -> Int { Int(random.next() % UInt64(bound)) }

  mutating func performRandomCommand() throws {
    let replica = ReplicaID(randomInt(below: world.cluster.replicaCount))
    let peer = ReplicaID(randomInt(below: world.cluster.replicaCount))
    let inFlight = world.inFlight
    let message = MessageReference.number(
      inFlight.isEmpty ? 1 : inFlight[randomInt(below: inFlight.count)].id)
    let link = LinkPattern(from: .replica(replica), to: .replica(peer))
    let command: Command =
      switch randomInt(below: 16) {
      case 0, 1: .request(ClientID(randomInt(below: 3)), .append(key: "x", value: "a"))
      case 2: world.isCrashed(replica) ? .restart(replica) : .crash(replica)
      case 3: .fire(.replica(replica), .viewChange)
      case 4: .fire(.replica(replica), .viewChange)
      case 5: .cut(link)
      case 6: .lose(link, percent: 50)
      case 7: .heal(nil)
      case 8: .drop(message)
      case 9: .duplicate(message)
      case 10: .hold(message)
      case 11: .release(message)
      case 12:
        .misbehave(
          ReplicaID(1),
          FaultSpecification(
            [.hideProofs, .twoFaced, .omitInNewView, .byHand][randomInt(below: 4)]))
      default: .run(.milliseconds(20 + randomInt(below: 400)))
      }
    // Skip a command that is not possible in the current state.
    guard world.validationError(for: command) == nil else { return }
    let events = try history.perform(command)
    traceEvents += events
    for event in events {
      switch event.kind {
      case .receive(_, .viewChange(let content), _, let to, _),
        .drop(_, .viewChange(let content), _, let to, _):
        lastDeliveryEvents[to, default: [:]][content] = event.kind
      default: break
      }
    }
  }

  /// Returns the record of the view change to `view`, as the View change tab displays it.
  func record(of view: View) -> ViewChangeRecord {
    ViewChangeRecord(of: view, viewChangeEvents, in: world)
  }

  var viewChangeEvents: ArraySlice<TraceEvent> {
    var archive = EventArchive(of: .viewChanges)
    archive.follow(history)
    return archive.pastEvents(of: history)
  }
}

extension ViewChangeFuzzer {
  /// Returns the result of each delivery of the given VIEW-CHANGE to `replica`.
  func results(for content: ViewChange, at replica: ReplicaID) -> [RuleResult] {
    traceEvents.compactMap {
      if case .receive(_, .viewChange(content), _, .replica(replica), let result) = $0.kind {
        result
      } else {
        nil
      }
    }
  }

  /// Returns the most recent event in which the given VIEW-CHANGE reached `replica` or was lost on
  /// the way.
  func lastEvent(of content: ViewChange, at replica: ReplicaID) -> TraceEvent.Kind? {
    lastDeliveryEvents[.replica(replica)]?[content]
  }
}

extension TraceEvent.Kind {
  /// Returns whether this event reports that `replica` moved to `view`.
  ///
  /// Pass true for `active` to match the end of the view change, or false to match its start.
  func isTransition(to view: View, at replica: ReplicaID, active: Bool) -> Bool {
    if case .observed(.replica(replica), .view(view, active, _)) = self { true } else { false }
  }
}
