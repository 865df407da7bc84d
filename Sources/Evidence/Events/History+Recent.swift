package import PBFT
package import Simulation

/// Searches of the cached events of the most recent simulation steps.
extension History {
  /// Finds the most recent step that was either a user command or an event at `node`.
  ///
  /// The result is an index into ``recentEvents`` that is less than `end`.
  package func lastRecentEventIndex(at node: Principal, before end: Int) -> Int? {
    recentEvents[..<end].lastIndex { stepEvents in
      guard let triggeringEvent = stepEvents.first?.kind else { return false }
      return if case .command = triggeringEvent { true } else {
        triggeringEvent.participant == node
      }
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
