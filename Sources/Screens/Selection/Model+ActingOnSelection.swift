internal import PBFT
internal import Simulation

/// Applies an action, such as crashing a replica or dropping a message, to the selected item.
///
/// If the action does not apply to that item, an error explains why.
extension Model {
  mutating func actOnSelection(_ action: Action) throws(InputRefusal) {
    if try actOnCell(action) { return }
    guard let offeredAction = offeredActions.first(where: { $0.action == action }) else {
      throw InputRefusal(unavailableActionMessage(action))
    }
    if let links = offeredAction.round { return try deliverRound(links) }
    let (selectedEnvelope, inFlightBefore): (Envelope?, [Envelope]) = (
      selectedInFlightMessage, world.inFlight
    )
    try give(.chosen(offeredAction.commands, explanation: offeredAction.explanation))
    guard let selectedEnvelope else { return }
    // If the action removed the selected message from the network, select the next in-flight
    // message.
    let remainingIDs: [Int] = world.inFlight.map(\.id)
    cursor.selectedMessageID = inFlightBefore.map(\.id).drop { $0 != selectedEnvelope.id }.first(
      where: remainingIDs.contains)
  }

  /// Selects the replica to which the selected message is addressed, unless a window is open.
  ///
  /// Call this before opening a window that describes the selected replica, such as `StateWindow`.
  mutating func selectRecipientOfSelectedMessage() {
    guard tabTakesKeys, case .messageCopy(let copy) = selection, case .replica(let id) = copy.to
    else {
      return
    }
    cursor.replica = id
  }

  private func unavailableActionMessage(_ action: Action) -> String {
    let selection: SelectedItem = selection
    switch selection {
    case .replica where action == .toggleMembership:
      return
        "this cluster cannot be reconfigured; `world spare=2` starts one with two spare replicas"
    case .replica(let id) where world.isCrashed(id) && !action.actsOnMessage:
      let other: ReplicaID? = world.machines.first { !world.isCrashed($0) && $0.index < 10 }
      return "\(id) has crashed; press \(keys.name(of: .crash)) to restart it"
        + (other.map { ", or \($0.index) to select \($0)" } ?? "")
    case .messageCopy(let copy) where action.actsOnMessage: return notInFlightReason(copy)
    case .message where action.actsOnMessage:
      return "no copy of \(selection.name) is in flight; ← steps back"
    case _ where !action.actsOnMessage:
      return "\(selection.name) is selected, not a replica; "
        + (activeFilter == nil
          ? "a digit selects one"
          : "press \(keys.name(of: .showTab(.cluster))) for the Cluster tab")
    case _ where world.inFlight.isEmpty: return "no message is in flight; \(hint(.request))"
    default:
      return
        "\(selection.name) is selected, not a message; \(tab.definition.messageSelectionHint(keys))"
    }
  }
}
