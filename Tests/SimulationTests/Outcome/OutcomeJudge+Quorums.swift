import Evidence
import PBFT
import Simulation

/// Checks a picture's members against the messages of the trace, and not against disk writes.
extension OutcomeJudge {
  func checkOverlap(_ overlap: QuorumOverlap) {
    check("Byzantine", overlap.byzantine == world.machines.filter(world.isFaulty))
    check("guarantee", !overlap.isGuaranteed || !overlap.isFailure)
    // The invariants do not cover the log that a Byzantine leader of VR or Multi-Paxos starts with.
    let isUnchecked =
      !world.settings.protocol.hasCertificates && overlap.second.kind == .viewStart
      && world.isFaulty(world.settings.primary(of: overlap.second.view))
    if overlap.isFailure, !isUnchecked { check("failure", !world.violations.isEmpty) }
    for quorum in [overlap.first, overlap.second] {
      let events = trace.prefix { $0.step <= quorum.step }.map(\.kind.unwrappingTwin)
      for id in quorum.members { checkMember(id, of: quorum, at: overlap.sequence, events) }
      if case .execution(let digest, let id) = quorum.kind {
        check(
          "execution",
          trace.contains {
            $0.kind == .observed(.replica(id), .executedBatch(overlap.sequence, digest))
          })
      }
      switch quorum.kind {
      case .votes, .prepared: break
      default: check("complete", !overlap.isGuaranteed || overlap.emptyPlaces(in: quorum) == 0)
      }
    }
  }

  private func checkMember(
    _ id: ReplicaID, of quorum: QuorumOverlap.Quorum, at n: SequenceNumber,
    _ events: [TraceEvent.Kind]
  ) {
    let name = world.settings.protocol
    let primary = world.settings.primary(of: quorum.view)
    func hasMessage(_ kinds: Message.Kind..., receivedBy recipient: ReplicaID? = nil) -> Bool {
      events.contains { event in
        guard let message = event.messageWithID?.message, kinds.contains(message.kind),
          message.author == .replica(id),
          message.view == quorum.view,
          message.isFromClaimedSender != quorum.impersonated.contains(id) || name != .pbft
        else { return false }
        if let recipient {
          guard case .receive(_, _, _, .replica(recipient), _) = event else { return false }
        }
        return message.digest == nil || quorum.digest == nil
          || message.sequence == n && message.digest == quorum.digest
      }
    }
    func hasReached(_ phases: Phase...) -> Bool {
      events.contains {
        guard case .observed(.replica(id), .phase(let phase, let view, n, let digest, _)) = $0
        else { return false }
        return phases.contains(phase) && digest == quorum.digest
          && (view == quorum.view || name == .vr && (id == primary || hasMessage(.prepareOk)))
      }
    }
    switch quorum.kind {
    case .execution where quorum.lacksCommits: check("prepared", hasReached(.prepared))
    case .execution(_, let holder) where name == .pbft:
      check(
        "COMMIT", id == holder && hasReached(.prepared) || hasMessage(.commit, receivedBy: holder))
    case .votes, .execution:
      check(
        "vote", hasMessage(name.proposalKind, .prepare, .newView) || hasReached(.logged, .accepted))
    case .prepared: check("prepared", hasReached(.prepared))
    case .certificate(_, let holder):
      check(
        "certificate",
        id == holder || hasMessage(.prePrepare, .prepare, .newView, receivedBy: holder))
    case .viewStart:
      check("view start", id == primary || hasMessage(name.viewChangeVoteKind, receivedBy: primary))
    }
  }
}
