internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// An action on the Compare tab.
enum CompareAction: TabAction {
  case move(Int), choose(Int)
  case open

  func perform(on tab: inout CompareTab, _ context: inout ActionContext) {
    let count = tab.mirroredSimulations.count + 1
    switch self {
    case .move(let distance):
      tab.choice = (tab.choice + distance + count) % count
    case .choose(let place): tab.choice = place
    case .open: tab.isOpened.toggle()
    }
  }
}

extension CompareTab {
  /// The scene of another protocol, if one is shown in full.
  func openedScene(in scene: Scene) -> Scene? {
    guard isOpened, mirroredSimulations.indices.contains(choice - 1) else { return nil }
    let history: History = mirroredSimulations[choice - 1].history
    return Scene(scene, showing: (history, logs[choice - 1], history.previousWorld))
  }

  /// The other protocols that have violated an invariant; empty while one protocol is shown in
  /// full.
  var violatedProtocols: [ReplicationProtocol] {
    !isOpened
      ? mirroredSimulations.filter { !$0.world.violations.isEmpty }.map(\.protocol) : []
  }

  /// Returns an error message if the action is blocked because another protocol is shown in full,
  /// which is read-only.
  func refusal(of action: Action) -> String? {
    guard isOpened, choice > 0 else { return nil }
    let inspects: Bool =
      switch action {
      case .focus, .actions, .state, .why, .watchExpressions, .compare, .faults, .zoom: true
      default: false
      }
    guard inspects || action.needsSelection else { return nil }
    return "this view is read-only; press Esc, then act on all protocols at once"
  }

  /// Moves the other protocols' simulations to the main simulation's current point in time.
  mutating func synchronise(with scene: Scene) {
    guard scene.world.supports(.inspection) else { return mirroredSimulations = [] }
    // The protocols that the scenario names, or else all others.
    let named: [ReplicationProtocol] = scene.lesson?.scenario.otherProtocols ?? []
    let others: [ReplicationProtocol] =
      named.isEmpty ? ReplicationProtocol.allCases.filter { $0 != scene.settings.protocol } : named
    let wanted = others.map(scene.world.configuration.playing)
    if mirroredSimulations.map(\.configuration) != wanted {
      mirroredSimulations = wanted.map(MirroredSimulation.init)
      logs = wanted.map { _ in MessageLog() }
    }
    for index in mirroredSimulations.indices {
      let restarts = mirroredSimulations[index].restarts
      mirroredSimulations[index].follow(scene.history)
      if mirroredSimulations[index].restarts != restarts {
        logs[index] = MessageLog()
      }
      logs[index].follow(mirroredSimulations[index].history)
    }
  }
}
