package import PBFT

extension World {
  /// Returns the deliveries with which a new primary gets the VIEW-CHANGE-ACKs that it lacks for a
  /// VIEW-CHANGE (TOCS 2002, §4.5); nil if too few replicas can send one.
  package func commandsToAcknowledge(viewChangeOf sender: ReplicaID, for view: View) -> [Command]? {
    let (planner, primary): (AdvancePlanner, ReplicaID) = (
      AdvancePlanner(self), settings(of: view).primary(of: view)
    )
    let isCounted: () -> Bool = {
      let replica: Replica = planner[primary]
      return replica.enteredView == view
        || replica.viewChanges.contains {
          $0.replica == sender
            && replica.acknowledgers(of: $0).count >= replica.acknowledgementsNeeded
        }
    }
    let acknowledgements: () -> [Envelope] = {
      planner.messages(.viewChangeAck, to: .replica(primary)).filter {
        guard case .viewChangeAck(let ack) = $0.message else { return false }
        return ack.subject == sender && ack.view == view
      }
    }
    let copies: [Envelope] = machines.filter { $0 != primary && !isCrashed($0) }
      .flatMap { planner.messages(.viewChange, to: .replica($0)) }
      .filter { $0.message.author == .replica(sender) && $0.message.view == view }
    let succeeds: Bool = planner.deliver(copies) {
      planner.deliver(acknowledgements(), until: isCounted)
    }
    return succeeds && !planner.plan.commands.isEmpty ? planner.plan.commands : nil
  }
}
