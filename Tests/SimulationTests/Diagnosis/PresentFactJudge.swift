import Evidence
import PBFT
import Simulation

/// Checks each fact in a chain of reasons against the trace that led to the state.
struct PresentFactJudge {
  let trace: [TraceEvent.Kind]
  /// A faulty replica can send what its state does not show.
  let faulty: [ReplicaID]

  func falseFacts(in reason: Reason, under parent: Reason.Fact? = nil) -> [Reason.Fact] {
    (holds(reason.fact, under: parent) ? [] : [reason.fact])
      + reason.causes.flatMap { falseFacts(in: $0, under: reason.fact) }
  }

  private func holds(_ fact: Reason.Fact, under parent: Reason.Fact?) -> Bool {
    switch fact {
    case .message(let kind, let from, let to, let problem):
      return shows(problem, from, to) { $0.kind == kind && Self.concerns($0, parent) }
    case .votes(_, _, _, let have, let need), .replies(_, let have, let need),
      .viewChanges(_, _, _, let have, let need), .election(_, _, _, let have, let need),
      .fewActive(_, let have, let need), .decisions(_, _, let have, let need):
      return have < need
    case .down(let id), .primary(let id, _, .crashed):
      return sinceStart(of: id).contains(.crash(id))
    case .timer(let owner, let name, let due): return expiry(of: name, at: owner) == due
    case .noTimer(let owner, let name, _): return expiry(of: name, at: owner) == nil
    case .nobodySuspects(let ids):
      return ids.allSatisfy { expiry(of: .viewChange, at: .replica($0)) == nil }
    case .requestMissing(let name, let id, let view):
      return !hasSent(id) {
        guard case .prePrepare(let proposal, let batch?) = $0 else { return false }
        return proposal.view == view && batch.requests.map(RequestName.init).contains(name)
      }
    case .notProposed(let id, let view, let n):
      return !hasSent(id) {
        [.prePrepare, .accept].contains($0.kind) && $0.view == view && $0.sequence == n
      }
    case .notAsked(let id, let view):
      return !hasSent(id) { $0.kind == .viewChange && $0.view == view }
    case .notYet(let id, let phase, let n):
      return !observations(at: id).contains {
        switch $0 {
        case .executedBatch(n, _): phase == .executed
        case .phase(let reached, let view, n, _, _):
          "\(reached)" == "\(phase)" && view == status(of: id)?.view ?? View(0)
        default: false
        }
      }
    case .waitsForLower(_, let n, let lower): return lower < n
    case .elsewhere(let id, let view, let isActive),
      .primary(let id, _, .elsewhere(let view, let isActive)):
      return status(of: id).map { $0 == (view, isActive) } ?? true
    case .awaitsNewView(let id, let view, _):
      return status(of: id).map { $0 != (view, true) } ?? true
    default: return true
    }
  }

  /// Returns whether a message is about the sequence number or request that the parent fact names.
  private static func concerns(_ message: Message, _ parent: Reason.Fact?) -> Bool {
    switch (parent, message) {
    case (.votes(message.kind, let n, _, _, _), _):
      message.kind == .prepareOk || message.sequence == n
    case (.notYet(_, .prePrepared, let n), .prePrepare): message.sequence == n
    case (.awaitsNewView(_, let view, _), .newView): message.view == view
    case (.requestMissing(let name, _, _), .request(let request)): RequestName(request) == name
    default: true
    }
  }

  private func shows(
    _ problem: Reason.DeliveryProblem, _ from: Principal, _ to: Principal,
    matches: (Message) -> Bool
  ) -> Bool {
    trace.contains { event in
      switch (problem, event) {
      case (.faultyLink, _), (.copy(.unknown, _), _): true
      case (.cut, .drop(_, let message, from, to, .cut)),
        (.lossy, .drop(_, let message, from, to, .lossy)),
        (.copy(.lost(.withheld), _), .drop(_, let message, from, to, .withheld)):
        matches(message)
      case (.copy(.gone, _), .drop(_, let message, from, to, let loss)):
        matches(message) && loss != .withheld
      case (.copy(.judged(let claimed), _), .receive(_, let message, from, to, let result)),
        (.copy(.judged(let claimed), _), .observed(to, .judgedLater(let message, let result))):
        matches(message) && result == claimed
      case (.copy(.onItsWay(let due), let claimedID), .send(let id, let message, _, to, let time?)),
        (
          .copy(.onItsWay(let due), let claimedID),
          .duplicate(let id, _, let message, _, to, let time)
        ),
        (.copy(.onItsWay(let due), let claimedID), .release(let id, let message, _, to, let time)):
        id == claimedID && time == due && matches(message)
      case (.copy(.held, let claimedID?), .hold(let id, let message, _, to)),
        (.heldOnLink(let claimedID), .hold(let id, let message, from, to)):
        id == claimedID && matches(message)
      default: false
      }
    }
  }

  private func sinceStart(of id: ReplicaID) -> ArraySlice<TraceEvent.Kind> {
    trace[(trace.lastIndex { $0 == .restart(id) || $0 == .fault(.restartEmpty(id)) } ?? 0)...]
  }

  private func hasSent(_ id: ReplicaID, _ matches: (Message) -> Bool) -> Bool {
    !faulty.contains(id)
      && sinceStart(of: id).contains {
        guard case .send(_, let message, .replica(id), _, _) = $0 else { return false }
        return message.author == .replica(id) && matches(message)
      }
  }

  private func observations(at id: ReplicaID) -> [PBFT.Observation] {
    sinceStart(of: id).compactMap {
      if case .observed(.replica(id), let observation) = $0 { observation } else { nil }
    }
  }

  /// Returns the last view that the replica has reported since it started.
  private func status(of id: ReplicaID) -> (view: View, isActive: Bool)? {
    observations(at: id).reduce(nil) { status, observation in
      switch observation {
      case .view(let view, let isActive, _): (view, isActive)
      // A Paxos candidate that steps down stays in the ballot that it has promised.
      case .held(let result) where result.rule == .stepDown && result.verdict == .accepted:
        status.map { ($0.view, true) }
      default: status
      }
    }
  }

  private func expiry(of name: TimerName, at owner: Principal) -> Instant? {
    for event in trace.reversed() {
      switch event {
      case .timerSet(owner, name, let due): return due
      case .timerFired(owner, name), .timerStopped(owner, name): return nil
      case .crash(let id) where owner == .replica(id): return nil
      default: break
      }
    }
    return nil
  }
}
