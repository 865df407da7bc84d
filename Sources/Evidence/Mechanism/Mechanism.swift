package import PBFT
package import Simulation

/// How the faults that matter have led to an outcome, in the order of time.
package struct Mechanism: Sendable {
  package struct Entry: Sendable {
    package let fact: Fact
    /// False if the outcome can be understood without the fact.
    package let isEssential: Bool
  }

  package indirect enum Fact: Sendable {
    // What the faults do
    case disabledRules([Rule])
    /// The run ends alike, and as soon, with the rules on.
    case ruleIsNotMissed
    case faults([FaultID])
    /// The set-up of the question stops or delays these messages.
    case setUpHinders([MessageGroup<RunFault.Act>])
    case setUpForcesViewChange
    /// The faults act, and the result is as without them.
    case tolerated([FaultID], OutcomeCauses.Defence?)
    /// The faults leave no quorum, but only once the request has its votes.
    case tooLateToStop([FaultID])
    /// This many faults have met no message; unless `isFinal`, later traffic may yet meet them.
    case idleFaults(Int, isFinal: Bool)
    case defence(OutcomeCauses.Defence)

    // Why a request waits
    /// The wait begins at this time, and not at the start of the run.
    case requestSent(by: ClientID, at: Instant)

    case quorumNeed(QuorumNeed)
    case obstacle(Obstacle)
    /// The delayed deliveries in the chain of messages that led to the result.
    case lateMessages([TracedMessage])

    // Timers and views
    case timeout(FailedView)
    /// A regular view change leads to this view, which then fails.
    case regularChange(to: View)
    /// The changes to these views follow no failure.
    case regularChanges([View])
    /// This many replicas have timed out, which is just enough for the others to join (§4.5.2).
    case othersJoin(Int)
    case furtherFailures(FurtherFailures)
    case futileViewChanges(Int)
    /// These replicas have not asked for the view that others wait for.
    case noTimer([ReplicaID])
    /// Of the timers that were stopped, this one came closest to expiring.
    case timerStopped(TimerRun)

    // What ends the wait
    case rescue(Rescue)
    /// A view starts with this many votes, possibly only after a repair.
    case takeover(View, voteCount: Int, after: Command?)
    /// Another client than the waiting one gets its result only in this view.
    case servedInNewView(RequestTimes.Answer, View)
    case fate(RequestFate, RequestFates)
    case newProposal(Digest, SequenceNumber, afterResendBy: ClientID?)
    case executedBefore(Digest, by: [ReplicaID])
    /// A third replica brings a message across a cut link.
    case passedOn(TracedMessage)

    // Why safety fails
    case tooManyByzantine([ReplicaID])
    case tooFewReplicas
    case quorumsTooSmall(Int)
    /// Both sides of a fork have this many votes.
    case twoQuorums(Int)
    case repeatedVotes(at: ReplicaID, of: [ReplicaID])
    case acceptedReplies(RequestTimes.Answer)
    case staleReads([StaleRead])
    /// The violation needs only that these nodes do not count as correct.
    case disregarded([Principal])
    /// Only a step of the safety proof fails, and this is the last result.
    case rightResult(RequestTimes.Answer)
    /// The repairs since a fork, with the nodes that they have repaired.
    case repairsAfterFork([Principal])

    // What else happens
    case finding(RunFinding)
    /// The first event in which a replica installs a fetched state, and all that do so.
    case stateTransfer(TraceEvent, [Principal], isBeforeResult: Bool)
    case catchUp([TraceEvent])
    case leftBehind([ReplicaID], afterShortTimeout: Bool)
    case primaryStaysDown
    case nextRequestStalls(Obstacle)
    case unfinishedViewChange(View)
    case order([RequestName])
    case clusterSize

    // What becomes of later traffic
    case keepLagging([ReplicaID], isThroughout: Bool)
    case laterRequestsSlower(upTo: Duration)
    case laterRequestsFaster(atMost: Duration)
    case laterViewChanges(Int, until: Instant)
    /// The traffic was followed only up to this time, which may be too early for a fault to show.
    case limitedHorizon(Instant)
  }

  /// The views that fail after the first.
  package struct FurtherFailures: Sendable {
    package let views: [View]
    /// The faults without which they would not, if no other fact has stated them.
    package var causes: [FaultID] = []
    /// The primary of the only such view, if it is down, silent or cut off.
    package var absentPrimary: ReplicaID?
    /// What is missing, if only one view fails.
    package var obstacle: Obstacle?
    /// The timeout that back-off leads to, if the earlier ones were too short (§4.5.2).
    package var finalTimeout: Duration?
  }

  package let entries: [Entry]
}
