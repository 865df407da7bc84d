internal import PBFT
internal import Simulation

extension Reason {
  /// What a link of a chain is about, without its values.
  public enum Topic: String, Hashable, Sendable, CaseIterable {
    // Where a request has got to
    case replies, requestMissing, primaryCrashed, primaryMisbehaves, primaryElsewhere
    case nobodySuspects
    // Numbers
    case votes, notYet, votedOtherwise, notProposed, requestsUnknown, waitsForLower
    case windowFull, flowControl, transfer, outdated, decidedByOthers
    // Views
    case viewChanges, notAsked, elsewhere, awaitsNewView, fewActive
    // Messages that are missed
    case inFlight, held, heldOnLink, cut, lossy, lost, refused
    // What lies at the end
    case down, recovering, misbehaves, timer, next, nothingRequested, ruleOff, apart, split
    case primaryRunsNoTimer, nothingWaits, nothingProposed, fetchesState, fewViewChanges, unset
    case unaware
    case epochUnknown, epochEnds, hasLeft, election, primaryRecovers, primarySteppedDown,
      earlierRequestMissing

    /// When a chain has a link of this kind, in one plain sentence.
    public var sentence: String {
      switch self {
      case .replies: "A client has fewer matching replies than it needs."
      case .requestMissing: "The primary has not received the request."
      case .primaryCrashed: "The primary of the view is crashed."
      case .primaryMisbehaves: "The primary of the view misbehaves."
      case .primaryElsewhere: "The primary of the view is in another view, or on its way to one."
      case .nobodySuspects: "No backup waits for the request, so nobody suspects the primary."
      case .votes: "A replica holds fewer matching votes than it needs."
      case .notYet: "A number has not reached this phase at a replica."
      case .votedOtherwise: "A replica has accepted another proposal at this number."
      case .notProposed: "The primary has proposed nothing at this number."
      case .requestsUnknown: "A replica knows only the digest of what is proposed."
      case .waitsForLower: "A committed number waits until all lower ones are executed."
      case .windowFull: "The number is above H: a checkpoint must become stable first."
      case .decidedByOthers: "The replica is no member of the epoch that decides on the number."
      case .flowControl: "The primary assigns no number more than W above its last executed one."
      case .transfer: "A replica fetches the state of a checkpoint."
      case .outdated:
        "Others have discarded the number; it comes with the state of a checkpoint."
      case .viewChanges: "A replica holds fewer VIEW-CHANGEs than a NEW-VIEW needs."
      case .notAsked: "A replica has not asked for the view."
      case .elsewhere: "A replica is in another view, or on its way to one."
      case .awaitsNewView: "A replica waits for the NEW-VIEW of the new primary."
      case .fewActive: "Fewer replicas work in the view than a quorum needs."
      case .epochUnknown: "A replica or a client lacks the proof of the current epoch."
      case .epochEnds: "The next epoch waits until the last checkpoint of this one is stable."
      case .hasLeft: "A replica has left the cluster and executes nothing more."
      case .election: "A future leader holds too few DO-VIEW-CHANGEs or PROMISEs."
      case .primaryRecovers:
        "The primary of VR has lost its disk and can recover only in a later view."
      case .primarySteppedDown: "The owner of the highest ballot no longer leads."
      case .earlierRequestMissing:
        "No view-change timer runs on a request whose predecessor has not arrived."
      case .inFlight: "A message is on its way."
      case .held: "A message is held."
      case .heldOnLink: "A link holds every message."
      case .cut: "A link is cut, or lets no such message through."
      case .lossy: "A link loses some of its messages, and this one was lost."
      case .lost: "A message was sent, but is no longer on its way."
      case .refused: "A message has arrived, and a rule has refused it."
      case .down: "A replica is crashed."
      case .recovering: "A replica of VR has lost its memory, and asks the others for it."
      case .misbehaves: "A replica misbehaves."
      case .timer: "A timer will fire."
      case .next: "Something else happens next."
      case .nothingRequested: "No request waits to be proposed."
      case .ruleOff: "The rule that would bring it about is off."
      case .apart: "A message goes to the second of two copies of a replica."
      case .split: "With the links as they are nothing new can be committed."
      case .primaryRunsNoTimer:
        "A primary runs no view-change timer until f others have asked for a higher view."
      case .nothingWaits: "A replica runs no view-change timer, since no request waits there."
      case .nothingProposed:
        "Without timer-on-request no view-change timer runs before the primary proposes something."
      case .fetchesState: "A replica that fetches a state runs no view-change timer."
      case .fewViewChanges: "The wait for the NEW-VIEW has not begun: it takes 2f + 1 VIEW-CHANGEs."
      case .unset:
        "A view-change timer ran out without effect, or nothing has set it since a rule was switched."
      case .unaware: "A replica does not know that it lacks anything, and asks for nothing."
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
    case .votedOtherwise: .votedOtherwise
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
    case .elsewhere: .elsewhere
    case .awaitsNewView: .awaitsNewView
    case .fewActive: .fewActive
    case .election: .election
    case .epochUnknown: .epochUnknown
    case .epochEnds: .epochEnds
    case .hasLeft: .hasLeft
    case .primary(_, _, .recovering): .primaryRecovers
    case .primary(_, _, .steppedDown): .primarySteppedDown
    case .message(_, _, _, let trace): trace.topic
    case .down: .down
    case .recovering: .recovering
    case .misbehaves: .misbehaves
    case .timer: .timer
    case .noTimer(_, _, let idleness): idleness.topic
    case .nothingRequested: .nothingRequested
    case .ruleOff: .ruleOff
    case .apart: .apart
    case .split: .split
    case .next: .next
    }
  }
}

extension Reason.Trace {
  var topic: Reason.Topic {
    switch self {
    case .copy(.onItsWay, _): .inFlight
    case .copy(.held, _): .held
    case .copy(.judged, _): .refused
    case .copy: .lost
    case .heldOnLink: .heldOnLink
    case .cut: .cut
    case .lossy: .lossy
    }
  }
}

extension Reason.Idleness {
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
