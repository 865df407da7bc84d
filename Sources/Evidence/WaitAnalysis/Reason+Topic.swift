internal import PBFT
internal import Simulation

extension Reason {
  /// A kind of reason why the cluster is waiting.
  ///
  /// Each ``Reason/Fact`` has one topic. See ``sentence`` for the meaning of each case.
  public enum Topic: String, Hashable, Sendable, CaseIterable {
    // The progress of a request
    case replies, requestMissing, primaryCrashed, primaryMisbehaves, primaryElsewhere
    /// No backup is waiting for the request, so no backup suspects the primary.
    case nobodySuspects
    // Sequence numbers
    case votes, notYet, votedOtherwise, notProposed, requestsUnknown, waitsForLower
    case windowFull, flowControl, transfer, outdated, decidedByOthers
    // Views
    case viewChanges, notAsked, elsewhere, awaitsNewView, fewActive
    // Missing messages
    case inFlight, held, heldOnLink, cut, lossy, lost, refused
    // Root causes
    case down, recovering, misbehaves, timer, next, nothingRequested, ruleOff, apart, split
    case primaryRunsNoTimer, nothingWaits, nothingProposed, fetchesState, fewViewChanges, unset
    /// A replica does not know that it has missed messages, so it does not ask for them.
    case unaware
    case epochUnknown, epochEnds, hasLeft, election, primaryRecovers, primarySteppedDown,
      earlierRequestMissing
    // The optimisations of section 5.1
    case replyQuorum, mixedViews, otherResult, fullResult, retries, readWaits, readLost
    case tentative, rolledBack, decisions
    // MACs
    case unusableMAC, invalidRequestMACs, unverifiedRequest, newViewWaits, acknowledgements
    /// A backup cannot verify a VIEW-CHANGE inside the NEW-VIEW.
    case unconfirmed

    /// A one-sentence description of the situation that this topic stands for.
    public var sentence: String {
      switch self {
      case .replies: "A client has fewer matching replies than it needs."
      case .requestMissing: "The primary does not have the request."
      case .primaryCrashed: "The primary has crashed."
      case .primaryMisbehaves: "The primary is Byzantine."
      case .primaryElsewhere: "The primary has moved to another view or is changing views."
      case .nobodySuspects:
        "No backup is waiting for the request, so no backup suspects the primary."
      case .votes: "A replica has fewer matching votes than it needs."
      case .notYet: "A sequence number has not reached this phase at a replica."
      case .votedOtherwise:
        "A replica has a different proposal or checkpoint for this sequence number."
      case .notProposed: "The primary has not proposed this sequence number."
      case .requestsUnknown: "A replica has only the digest of the proposed requests."
      case .waitsForLower:
        "A committed request must wait for all lower sequence numbers to execute."
      case .windowFull:
        "The sequence number is above the high watermark (H), so a checkpoint must become stable "
          + "first."
      case .decidedByOthers:
        "The replica is not a member in the epoch that contains this sequence number."
      case .flowControl: "The primary's window (W) of requests in progress is full."
      case .transfer: "A replica is fetching the state of a checkpoint."
      case .outdated:
        "Other replicas have discarded this sequence number, so the replica needs a state transfer."
      case .viewChanges: "A replica has fewer VIEW-CHANGEs than a NEW-VIEW needs."
      case .notAsked: "A replica has not started a view change to this view."
      case .elsewhere: "A replica is in another view or is changing views."
      case .awaitsNewView: "A replica has not accepted the new primary's NEW-VIEW."
      case .fewActive: "Too few replicas are active in the view to form a quorum."
      case .epochUnknown: "A replica or client has no proof of the current epoch."
      case .epochEnds:
        "The next epoch cannot start until the current epoch's last checkpoint is stable."
      case .hasLeft: "A replica has left the cluster and no longer executes requests."
      case .election: "The next leader has too few DO-VIEW-CHANGEs (VR) or PROMISEs (Multi-Paxos)."
      case .primaryRecovers:
        "The VR primary has lost its disk and can recover only in a later view."
      case .primarySteppedDown: "The owner of the highest ballot has stepped down as leader."
      case .earlierRequestMissing:
        "The view-change timer does not start until the client's earlier request arrives."
      case .inFlight: "A message is in flight."
      case .held: "A message is held back."
      case .heldOnLink: "A link is holding back messages."
      case .cut: "A link is cut, either completely or for this kind of message."
      case .lossy: "A lossy link lost the message."
      case .lost: "A message was sent but is no longer in flight."
      case .refused: "A message arrived, but a rule rejected it."
      case .down: "A replica has crashed."
      case .recovering:
        "A VR replica has lost its state and is recovering it from the other replicas."
      case .misbehaves: "A replica is Byzantine."
      case .timer: "A timer has not expired yet."
      case .next: "Another event comes first."
      case .nothingRequested: "No request is waiting to be proposed."
      case .ruleOff: "A rule that is needed for progress is disabled."
      case .apart: "A replica runs as two copies, and the message goes to the second copy."
      case .split: "The link faults prevent any new request from committing."
      case .primaryRunsNoTimer:
        "The primary starts its view-change timer only after f other replicas have sent "
          + "VIEW-CHANGE."
      case .nothingWaits:
        "A replica's view-change timer is not running, because no request is waiting."
      case .nothingProposed:
        "With timer-on-request disabled, the view-change timer starts only after the primary "
          + "proposes a request."
      case .fetchesState: "A replica does not run its view-change timer during a state transfer."
      case .fewViewChanges: "The timer for the NEW-VIEW starts only after a quorum of VIEW-CHANGEs."
      case .unset:
        "A view-change timer expired with no effect, or has not been set since a rule was toggled."
      case .unaware: "A replica does not know that it is missing anything, so it asks for nothing."
      case .replyQuorum: "A client needs a quorum of matching replies rather than f + 1."
      case .mixedViews: "A client has tentative replies from different views."
      case .otherResult: "A replica's reply does not match the others."
      case .fullResult: "A client has enough digest replies, but no full result that matches them."
      case .retries: "A client asks all replicas if it has no result at its timeout."
      case .readWaits: "A replica cannot answer a READ from its present state."
      case .readLost: "A READ or its answer is lost."
      case .tentative: "A replica has executed a sequence number that has not committed there."
      case .rolledBack: "A replica has rolled back a tentative execution."
      case .decisions: "A replica has too few DECIDED messages for what others have executed."
      case .unusableMAC: "A message has an invalid MAC, uses an old key, or was forwarded."
      case .invalidRequestMACs: "A request has an invalid MAC for some replicas."
      case .unverifiedRequest: "Too few replicas vouch for a request that a backup cannot verify."
      case .newViewWaits:
        "With MACs, the new primary lacks acknowledgements, a checkpoint, a choice for a sequence "
          + "number, or a request."
      case .acknowledgements: "The new primary has too few VIEW-CHANGE-ACKs for a VIEW-CHANGE."
      case .unconfirmed: "A backup cannot verify a VIEW-CHANGE in the NEW-VIEW."
      }
    }
  }
}

extension Reason.Fact {
  public var topic: Reason.Topic {
    switch self {
    case .replies: .replies
    case .requestMissing: .requestMissing
    case .primary(_, _, .crashed): .primaryCrashed
    case .primary(_, _, .misbehaves): .primaryMisbehaves
    case .primary(_, _, .elsewhere): .primaryElsewhere
    case .nobodySuspects: .nobodySuspects
    case .votes: .votes
    case .notYet: .notYet
    case .votedOtherwise, .holdsOtherProposal, .awaitsCheckpoint, .otherCheckpoint: .votedOtherwise
    case .notProposed: .notProposed
    case .requestsUnknown: .requestsUnknown
    case .waitsForLower: .waitsForLower
    case .windowFull: .windowFull
    case .decidedByOthers: .decidedByOthers
    case .flowControl: .flowControl
    case .transfer: .transfer
    case .outdated: .outdated
    case .viewChanges: .viewChanges
    case .notAsked: .notAsked
    case .elsewhere, .laterViewChange: .elsewhere
    case .awaitsNewView: .awaitsNewView
    case .fewActive: .fewActive
    case .election: .election
    case .epochUnknown: .epochUnknown
    case .epochEnds: .epochEnds
    case .hasLeft: .hasLeft
    case .primary(_, _, .recovering): .primaryRecovers
    case .primary(_, _, .steppedDown): .primarySteppedDown
    case .message(_, _, _, let problem): problem.topic
    case .down: .down
    case .recovering: .recovering
    case .misbehaves, .lostDisk: .misbehaves
    case .timer: .timer
    case .noTimer(_, _, let timerIdleReason): timerIdleReason.topic
    case .nothingRequested: .nothingRequested
    case .ruleOff: .ruleOff
    case .apart: .apart
    case .split: .split
    case .next: .next
    case .replyQuorum: .replyQuorum
    case .mixedViews: .mixedViews
    case .otherResult: .otherResult
    case .fullResult: .fullResult
    case .retries: .retries
    case .readWaits: .readWaits
    case .readLost: .readLost
    case .tentative: .tentative
    case .rolledBack: .rolledBack
    case .decisions: .decisions
    case .unusableMAC: .unusableMAC
    case .invalidRequestMACs: .invalidRequestMACs
    case .unverifiedRequest: .unverifiedRequest
    case .newViewWaits: .newViewWaits
    case .acknowledgements: .acknowledgements
    case .unconfirmed: .unconfirmed
    }
  }
}

extension Reason.DeliveryProblem {
  var topic: Reason.Topic {
    switch self {
    case .copy(.onItsWay, _): .inFlight
    case .copy(.held, _): .held
    case .copy(.judged, _): .refused
    case .copy: .lost
    case .heldOnLink: .heldOnLink
    case .cut: .cut
    case .lossy: .lossy
    case .faultyLink(let isCut): isCut ? .cut : .lossy
    }
  }
}

extension Reason.TimerIdleReason {
  var topic: Reason.Topic {
    switch self {
    case .rests(.leads): .primaryRunsNoTimer
    case .rests(.nothingWaits): .nothingWaits
    case .rests(.nothingProposed): .nothingProposed
    case .rests(.earlierRequestMissing): .earlierRequestMissing
    case .rests(.transfers): .fetchesState
    case .rests(.fewViewChanges): .fewViewChanges
    case .rests(.unset): .unset
    case .unaware: .unaware
    }
  }
}
