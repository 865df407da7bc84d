package import PBFT
package import Simulation

/// Queries over the recent events that a history keeps in memory.
extension History {
  /// Returns the index in ``recentEvents`` of the last step that ran a command or took place at
  /// `node`.
  ///
  /// Only indices below `end` are searched.
  package func lastRecentEventIndex(at node: Principal, before end: Int) -> Int? {
    recentEvents[..<end].lastIndex { event in
      guard let triggeringEvent = event.first?.kind else { return false }
      return if case .command = triggeringEvent { true } else {
        triggeringEvent.participant == node
      }
    }
  }

  /// The IDs of the recent messages that were sent in answer to a STATUS (a retransmission
  /// request), excluding other STATUS messages.
  package var idsOfAnswersToStatus: Set<Int> {
    var answerIDs: Set<Int> = []
    for event in recentEvents where event.count > 1 {
      guard case .receive(_, .status, _, _, _) = event[0].kind.unwrappingTwin else { continue }
      for case .send(let id, let message, _, _, _) in event.map(\.kind)
      where message.kind != .status {
        answerIDs.insert(id)
      }
    }
    return answerIDs
  }
}
