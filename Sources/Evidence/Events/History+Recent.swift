package import PBFT
package import Simulation

/// Queries about the events of recent simulation steps.
extension History {
  /// Searches `recentEvents[..<end]` backwards for a step triggered by a user command or by an
  /// event at `node`, and returns that step's index.
  package func lastRecentEventIndex(at node: Principal, before end: Int) -> Int? {
    // A colluding backup also sends in the steps of its primary.
    let isFaulty: Bool = world.isFaultySender(node)
    return recentEvents[..<end].lastIndex { stepEvents in
      if isFaulty, stepEvents.contains(where: { $0.kind.participant == node }) { return true }
      guard !stepEvents.isEmpty else { return false }
      if let participant = stepEvents[0].kind.participant { return participant == node }
      return if case .command = stepEvents[0].kind { true } else { false }
    }
  }

  /// The IDs of the messages that were recently sent in response to a retransmission request (a
  /// STATUS message).
  ///
  /// A response that is itself a STATUS is left out.
  package var statusResponseIDs: Set<Int> {
    var responseIDs: Set<Int> = []
    for stepEvents in recentEvents where stepEvents.count > 1 {
      guard case .receive(_, .status, _, _, _) = stepEvents[0].kind.unwrappingTwin else { continue }
      for case .send(let id, let message, _, _, _) in stepEvents.map(\.kind)
      where message.kind != .status {
        responseIDs.insert(id)
      }
    }
    return responseIDs
  }
}
