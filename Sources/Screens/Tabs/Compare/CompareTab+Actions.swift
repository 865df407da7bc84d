internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// An action on the Compare tab.
enum CompareAction: TabAction {
  case moveSelection(Int), selectProtocol(Int)
  case toggleExpanded

  func perform(on tab: inout CompareTab, _ context: inout ActionContext) {
    let protocolCount = tab.otherProtocolSimulations.count + 1
    switch self {
    case .moveSelection(let distance):
      tab.selectedIndex = (tab.selectedIndex + distance + protocolCount) % protocolCount
    case .selectProtocol(let index): tab.selectedIndex = index
    case .toggleExpanded: tab.isExpanded.toggle()
    }
  }
}

extension CompareTab {
  /// Returns the scene to draw instead of `scene` when the user has expanded another protocol to
  /// full size.
  ///
  /// Returns nil if nothing is expanded, or if the expanded protocol is the one that `scene`
  /// already shows.
  func sceneForExpandedProtocol(in scene: Scene) -> Scene? {
    guard isExpanded, otherProtocolSimulations.indices.contains(selectedIndex - 1) else {
      return nil
    }
    let history: History = otherProtocolSimulations[selectedIndex - 1].history
    return Scene(scene, showing: (history, logs[selectedIndex - 1], history.previousWorld))
  }

  /// The other protocols in the side-by-side comparison that have violated an invariant.
  ///
  /// The list is empty while one protocol is expanded to full size.
  var protocolsWithViolations: [ReplicationProtocol] {
    !isExpanded
      ? otherProtocolSimulations.filter { !$0.world.violations.isEmpty }.map(\.protocol) : []
  }

  /// Returns an error message if the Compare tab does not allow `action` at present.
  ///
  /// The user can select and act on replicas and messages only in the main simulation, not while a
  /// simulation of another protocol fills the tab.
  func rejectionReason(of action: Action) -> String? {
    guard isExpanded, selectedIndex > 0 else { return nil }
    let needsMainSimulation: Bool =
      switch action {
      case .selectReplica, .actionsMenu, .showReplicaState, .explainProgress,
        .chooseVariableToWatch,
        .compareBranches, .faultMenu, .togglePaneZoom:
        true
      default: false
      }
    guard needsMainSimulation || action.needsSelection else { return nil }
    return "this view is read-only; press Esc, then act on all protocols at once"
  }

  /// Moves the other protocols' simulations to the main simulation's current point in time.
  ///
  /// Discards them if the main simulation runs a custom protocol.
  mutating func synchronise(with scene: Scene) {
    guard scene.world.supports(.inspection) else { return otherProtocolSimulations = [] }
    // Compare with the protocols that the scenario names or, if it names none, with every other
    // protocol.
    let namedProtocols: [ReplicationProtocol] = scene.lesson?.scenario.otherProtocols ?? []
    let otherProtocols: [ReplicationProtocol] =
      namedProtocols.isEmpty
      ? ReplicationProtocol.allCases.filter { $0 != scene.settings.protocol } : namedProtocols
    let configurations = otherProtocols.map(scene.world.configuration.adapted)
    if otherProtocolSimulations.map(\.configuration) != configurations {
      otherProtocolSimulations = configurations.map(MirroredSimulation.init)
      logs = configurations.map { _ in MessageDiagramLog() }
    }
    for index in otherProtocolSimulations.indices {
      let previousRestartCount = otherProtocolSimulations[index].restartCount
      otherProtocolSimulations[index].follow(scene.history)
      if otherProtocolSimulations[index].restartCount != previousRestartCount {
        logs[index] = MessageDiagramLog()
      }
      logs[index].update(from: otherProtocolSimulations[index].history)
    }
  }
}
