internal import PBFT
internal import Simulation

/// Methods that change which replica or message is selected.
extension Model {
  var selection: SelectedItem { tabs[tab].selection(in: Scene(self)) }

  /// Selects a replica, and deselects any other item on the current tab.
  mutating func selectReplica(_ id: ReplicaID) {
    cursor.select(id)
    tabs[tab].clearSelection()
  }

  /// Selects the replica that the user has named or clicked, and shows its facts on the Cluster tab.
  mutating func inspectReplica(_ id: ReplicaID) {
    showReplica(id)
    cursor.showsReplicaFacts = tab == .cluster
  }

  /// Whether the current tab draws the clients, so that one can be selected.
  var showsClients: Bool { tab == .network || tab == .cluster }

  mutating func selectClient(_ id: ClientID) {
    selectReplica(replica)
    cursor.client = id
  }

  mutating func focus(on replicaIndex: Int) throws(InputRefusal) {
    guard replicaIndex < totalReplicaCount else {
      let lastIndex = totalReplicaCount - 1
      throw InputRefusal("there is no R\(replicaIndex); the replicas are R0 to R\(lastIndex)")
    }
    let wasAlreadySelected: Bool =
      selection == .replica(ReplicaID(replicaIndex))
      && (tab != .quorums || tabs[QuorumsTab.self].replicaOfPredicates(in: self) == replica)
    let showedFacts: Bool = cursor.showsReplicaFacts
    inspectReplica(ReplicaID(replicaIndex))
    // An open window covers the facts.
    if wasAlreadySelected, showedFacts == cursor.showsReplicaFacts || !tabTakesKeys {
      throw InputRefusal("\(replica) is already selected")
    }
  }

  /// Selects a replica.
  ///
  /// If the current tab cannot highlight the replica and no window is open, this also switches to
  /// the Cluster tab.
  mutating func showReplica(_ id: ReplicaID) {
    selectReplica(id)
    if tabTakesKeys, selection != .replica(id) { cursor.tab = .cluster }
  }

  /// Cycles the focus through the replicas.
  ///
  /// The cycle includes the list of in-flight messages if that list is visible and not empty,
  /// and then the clients.
  mutating func moveFocus(by distance: Int) {
    let hasMessageList: Bool =
      tabTakesKeys && tab.definition.listsMessages && !world.inFlight.isEmpty
    let firstClientIndex: Int = totalReplicaCount + (hasMessageList ? 1 : 0)
    let paneCount: Int =
      firstClientIndex + (tabTakesKeys && showsClients ? world.configuration.clientCount : 0)
    let currentIndex: Int =
      cursor.client.map { firstClientIndex + $0.index }
      ?? (hasMessageList && cursor.focus == .messages ? totalReplicaCount : replica.index)
    let newIndex: Int = (currentIndex + distance + paneCount) % paneCount
    if newIndex >= firstClientIndex {
      selectClient(world.clients[newIndex - firstClientIndex].id)
    } else if newIndex == totalReplicaCount {
      cursor.select(messageID: cursor.selectedMessageID)
    } else {
      inspectReplica(ReplicaID(newIndex))
    }
  }

  mutating func moveMessageSelection(by distance: Int) throws(InputRefusal) {
    let inFlight = world.inFlight
    guard !inFlight.isEmpty else {
      throw InputRefusal("no message is in flight; \(hint(.request))")
    }
    let currentIndex = inFlight.firstIndex { $0.id == cursor.selectedMessageID }
    let newIndex = cursor.focus == .messages ? (currentIndex ?? 0) + distance : currentIndex ?? 0
    guard inFlight.indices.contains(newIndex) else {
      throw InputRefusal("this is the \(distance < 0 ? "first" : "last") message")
    }
    cursor.select(messageID: inFlight[newIndex].id)
  }

  /// Opens the Message tab on the message with the given ID, or on the selected message if `id` is
  /// nil.
  mutating func showMessage(_ id: Int?) {
    update(MessageTab.self) { [selection] in $0.show(id, from: selection, &$1) }
  }
}
