import Evidence
import PBFT
import Simulation

extension TraceFacts {
  /// Returns whether an obstacle is there at the end of the trace, which has led to `world`.
  func shows(_ obstacle: Obstacle, in world: World) -> Bool {
    let running = world.machines.filter { !crashed.contains($0) }
    let quorum = world.settings.voteThresholds.quorum
    func hasLeft(_ id: ReplicaID, _ view: View) -> Bool {
      viewRequests.contains { $0.replica == id && $0.view > view }
    }
    switch obstacle {
    case .tooFewRunning(let ids, let needed):
      return ids == running && ids.count < needed && needed == quorum
    case .tooFewVoters(let ids, let needed):
      let hasCut = !world.networkFaults.isEmpty
      return ids.count < needed && needed == quorum
        && running.filter { !ids.contains($0) }.allSatisfy {
          byzantine.contains(.replica($0)) || hasCut || hasLeft($0, view)
        }
    case .tooFewInView(let ids, let view, let needed):
      return ids.count < needed && running.allSatisfy { ids.contains($0) || hasLeft($0, view) }
    case .primaryHasLeft(let id, let view):
      return id == settings.primary(of: view) && hasLeft(id, view)
    case .noSideHasQuorum, .clientSideLacksQuorum:
      return commands.contains { if case .partition = $0 { true } else { false } }
    case .fullLog(let ids, let high):
      return ids.allSatisfy {
        lastExecuted(by: $0) == high && world.summary(of: $0).watermarks?.upperBound == high
      }
    case .tooFewReplies, .otherTimestamp:
      return waiting.contains { name in
        events.contains {
          guard case .observed(_, .executed(_, _, let request, _, _)) = $0.kind else {
            return false
          }
          return request.client == name.client
        }
      }
    case .shortTimeout(let timeout):
      return world.machines.map(world.currentTimeout).contains(timeout)
    case .viewsTooShort: return viewStarts.count > 1 && world.rulesOff.contains(.backOff)
    case .missing(let fact, let digest): return shows(fact, for: digest)
    case .nobodyCountsVotes: return crashed.contains(settings.primary(of: view))
    case .tooFewHaveProposal(let ids, let needed):
      let n = running.map(lastExecuted).min()?.next
      return ids.count < needed
        && running.filter { !ids.contains($0) }.allSatisfy { id in
          (world.lastExecuted(of: id).next.number...(world.lastSequence.number + 1)).contains {
            SequenceNumber($0) >= n ?? .zero && world.digest(at: SequenceNumber($0), of: id) == nil
          }
        }
    case .gap(let n):
      return running.allSatisfy { lastExecuted(by: $0) < n || byzantine.contains(.replica($0)) }
    case .lateMessage(let late):
      let isSent = events.contains {
        guard
          case .send(_, let message, late.sender, .replica(late.recipient), late.arrival) = $0.kind
        else { return false }
        return message.kind == late.kind
      }
      return isSent && lastStart(of: .viewChange, at: .replica(late.recipient))?.due == late.expiry
    case .outdatedClient(_, let id): return id != settings.primary(of: view)
    }
  }

  /// Counts the votes that a fact gives a number for; other facts are the diagnosis tests' to check.
  private func shows(_ fact: Reason.Fact, for digest: Digest?) -> Bool {
    func tallies(_ kind: Message.Kind, at id: ReplicaID, where matches: (Message) -> Bool) -> [Int]
    {
      [0]
        + held(by: id).filter { $0.kind == kind && matches($0) }
        .grouped { [$0.view.map(AnyHashable.init), $0.digest.map(AnyHashable.init)] }
        .map { Set($0.map(\.author)).count }
    }
    switch fact {
    case .votes(let kind, let n, let id, let count, let needed) where settings.protocol == .pbft:
      let counts = tallies(kind, at: id) { $0.sequence == n && $0.digest == digest ?? $0.digest }
      // A restart loses the votes of others.
      let hasRestarted = commands.contains(.restart(id)) || commands.contains(.restartEmpty(id))
      return count < needed && (counts.contains(count) || hasRestarted)
    case .viewChanges(let id, let view, _, let count, let needed):
      return count < needed
        && count <= tallies(.viewChange, at: id) { $0.view ?? view >= view }.reduce(0, +)
    default: return true
    }
  }
}
