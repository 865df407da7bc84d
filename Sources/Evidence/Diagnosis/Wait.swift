package import PBFT
package import Simulation

/// What a client or replica waits for, what prevents it, and what happens next.
package struct Wait: Hashable, Sendable {
  package let goal: WaitGoal
  /// The whole chain of present facts.
  package let reason: Reason
  /// The part of ``reason`` that says what is missing, such as a number of votes.
  package let missing: Reason
  /// Whether messages in flight supply what is missing, so that nothing needs explaining.
  package internal(set) var isUnderWay: Bool
  /// The faults and losses that have stopped something that is needed.
  package internal(set) var causes: [Reason]
  /// The commands of faults that decide the wait, although no fact in ``reason`` shows them yet.
  package internal(set) var furtherFaults: [Command] = []
  /// Nil if the look-ahead was not needed, is unfinished or ended undecided.
  package internal(set) var forecast: Forecast?
  /// The replicas that supplied a missing vote in a trial run.
  package internal(set) var suppliers: [Supplier] = []

  init(_ goal: WaitGoal, _ reason: Reason, in world: World, _ clusterView: ClusterView) {
    var finder: CauseFinder = CauseFinder(reason, in: world)
    (self.goal, self.reason, missing) = (goal, reason, Self.missingPart(of: reason))
    if case .view(let view, _) = goal, view > clusterView.view {
      let askers: [Reason] = clusterView.replicasAhead.filter { world.summary(of: $0).view == view }
        .map {
          Reason(.elsewhere($0, view, isActive: false))
        }
      // In PBFT no fault is needed to keep the others from joining so few (§4.5.2).
      causes =
        (askers + (world.supports(.certificates) ? [] : finder.causes(in: reason, awaiting: view)))
        .uniqued()
    } else {
      causes = finder.causes(in: reason, awaiting: clusterView.view).uniqued().filter {
        // The chain may pass through both sides of an equivocation. Only the other side is a cause.
        guard case .votedOtherwise(let id, let n) = $0.fact else { return true }
        return !goal.agrees(with: id, on: n, in: world)
      }
    }
    if case .result(let name) = goal, let fault = world.fault(of: name.client),
      fault.changesTimestamps, reason.causes.isEmpty
    {
      furtherFaults = [.misbehaveClient(name.client, fault)]
    }
    isUnderWay = causes.isEmpty && finder.isUnderWay(reason)
  }

  /// The commands that end the wait; empty if none are needed or known.
  package var remedy: [Command] {
    if case .stalls(_, let remedy) = forecast { remedy } else { [] }
  }

  /// The sequence number whose votes or execution are missing; nil if something else is.
  package var awaitedSequence: SequenceNumber? {
    switch missing.fact {
    case .votes(.checkpoint, _, _, _, _): nil
    case .votes(_, let n, _, _, _), .decisions(_, let n, _, _), .notProposed(_, _, let n),
      .notYet(_, _, let n), .waitsForLower(_, _, let n), .windowFull(_, let n, _),
      .unverifiedRequest(_, let n, _, _):
      n
    case .flowControl(_, _, let executed, _): executed.next
    default: nil
    }
  }

  /// Returns the wait without the causes that are conflicting proposals at other sequence numbers.
  package func withoutConflicts(otherThanAt kept: SequenceNumber) -> Wait {
    var copy = self
    copy.causes.removeAll {
      switch $0.fact {
      case .votedOtherwise(_, let n), .holdsOtherProposal(_, let n, _, _): n != kept
      default: false
      }
    }
    return copy
  }

  private static func missingPart(of reason: Reason) -> Reason {
    let next: Reason? = reason.causes.first { $0.fact != .split }
    switch reason.fact {
    case .tentative, .rolledBack: return next.map(missingPart) ?? reason
    case .notYet, .waitsForLower, .primary:
      return next.map(missingPart).flatMap { $0.fact.missingCount == nil ? nil : $0 } ?? reason
    default: return reason
    }
  }
}

/// What becomes of a wait if the user gives no command.
package enum Forecast: Hashable, Sendable {
  case ends(Ending)
  /// The wait lasts at least until the given time, or for good if there is none.
  ///
  /// Unless `remedy` is empty, its commands end the wait, and none of them can be left out.
  case stalls(until: Instant?, remedy: [Command])

  package struct Ending: Hashable, Sendable {
    package let time: Instant
    /// The first time at which the waiting client sends its request again.
    package let retryTime: Instant?
    /// The timeout that ends the awaited view, if the wait ends only in a later one.
    package let timeout: Timeout?
    /// The cluster's view at the end.
    package let view: View
  }

  /// A view-change timer expires, and its replica leaves `view` for `nextView`.
  package struct Timeout: Hashable, Sendable {
    package let replica: ReplicaID
    package let view: View
    let nextView: View
    package let time: Instant
  }
}

/// A replica that can still supply a missing vote.
package struct Supplier: Hashable, Sendable {
  package enum Precondition: Hashable, Sendable, CaseIterable {
    case none
    /// The crashed replicas are restarted.
    case restarts
    /// Every fault is repaired.
    case repairs
    /// Every fault is repaired, and every rule enabled.
    case repairsAndRules
  }

  package let replica: ReplicaID
  package let precondition: Precondition
}
