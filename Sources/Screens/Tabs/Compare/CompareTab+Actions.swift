internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The state of the Compare tab: the simulations that mirror the main one, and which of them is
/// selected.
struct CompareTabState {
  var mirroredSimulations: [MirroredSimulation] = []
  /// The messages of each, for its diagram.
  var logs: [MessageLog] = []
  /// 0 is the world that all other pages show.
  var choice = 0
  /// The chosen world is shown in full.
  var isOpened = false
}

/// An action on the Compare tab.
enum CompareAction: TabAction {
  case move(Int), choose(Int)
  case open

  func perform(on model: inout Model) -> UpdateEffect {
    let count = model.compareTab.mirroredSimulations.count + 1
    switch self {
    case .move(let distance):
      model.compareTab.choice = (model.compareTab.choice + distance + count) % count
    case .choose(let place): model.compareTab.choice = place
    case .open: model.compareTab.isOpened.toggle()
    }
    return .none
  }
}

extension Model {
  /// The protocols of the other worlds: those that the page names, or else all others.
  private var others: [ReplicationProtocol] {
    let named = lesson?.scenario.otherProtocols ?? []
    let own = world.settings.protocol
    return named.isEmpty ? ReplicationProtocol.allCases.filter { $0 != own } : named
  }

  /// Whether the open scenario names several protocols.
  var comparesProtocols: Bool { lesson?.scenario.otherProtocols.isEmpty == false }

  /// The same where another world is opened in full, as if that were the one that all pages show.
  var inOpenedWorld: Model? {
    let place = compareTab.choice - 1
    guard tab == .compare, compareTab.isOpened,
      compareTab.mirroredSimulations.indices.contains(place)
    else {
      return nil
    }
    var model = showing(mirroredSimulation: place)
    model.before = Self.world(before: model.history)
    return model
  }

  /// The model with another protocol's simulation in the place of its own.
  func showing(mirroredSimulation place: Int) -> Model {
    var model: Model = self
    (model.history, model.diagram.log) = (
      compareTab.mirroredSimulations[place].history, compareTab.logs[place]
    )
    (model.before, model.motion) = (nil, nil)
    if replica.index >= model.machineCount { model.replica = ReplicaID(0) }
    return model
  }

  /// The other protocols on the comparison tab that have violated an invariant.
  var violatedProtocols: [ReplicationProtocol] {
    tab == .compare && !compareTab.isOpened
      ? compareTab.mirroredSimulations.filter { !$0.world.violations.isEmpty }.map(\.protocol) : []
  }

  /// Shows an error if the action is not allowed while a mirrored simulation, which is read-only,
  /// is shown in full; returns whether it did.
  mutating func refuseIfMirrored(_ action: Action) -> Bool {
    guard tab == .compare, compareTab.isOpened, compareTab.choice > 0 else { return false }
    let inspects: Bool =
      switch action {
      case .focus, .actions, .state, .why, .watchExpressions, .compare, .faults, .zoom: true
      default: false
      }
    guard inspects || action.needsSelection else { return false }
    notice = Notice(
      refusal: "this view is read-only; press Esc, then act on all protocols at once")
    return true
  }

  /// Brings the mirrored simulations to the moment that the main one is at.
  mutating func synchroniseMirrors() {
    guard world.supports(.inspection) else { return compareTab.mirroredSimulations = [] }
    let base = world.configuration
    let wanted = others.map(base.playing)
    if compareTab.mirroredSimulations.map(\.configuration) != wanted {
      compareTab.mirroredSimulations = wanted.map(MirroredSimulation.init)
      compareTab.logs = wanted.map { _ in MessageLog() }
    }
    for index in compareTab.mirroredSimulations.indices {
      let restarts = compareTab.mirroredSimulations[index].restarts
      compareTab.mirroredSimulations[index].follow(history)
      if compareTab.mirroredSimulations[index].restarts != restarts {
        compareTab.logs[index] = MessageLog()
      }
      compareTab.logs[index].follow(compareTab.mirroredSimulations[index].history)
    }
  }
}
