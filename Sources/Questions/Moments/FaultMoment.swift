internal import PBFT
internal import Simulation

/// A point in a run at which a fault begins, such as "R1 has prepared A".
struct FaultMoment: Hashable, Sendable {
  enum Replicas: Hashable, Sendable {
    case one(ReplicaID)
    /// This replica and no other, which has to be arranged.
    case only(ReplicaID)
    /// The first of the correct replicas.
    case any
    /// The last of the correct replicas.
    case all
  }

  enum Event: Hashable, Sendable {
    case reached(Milestone, by: Replicas)
    /// The sender is nil if any replica counts.
    case sent(Message.Kind, by: ReplicaID?)
    /// Every correct backup has asked for a new view.
    case backupsAskedForView
    case enteredView(Replicas)
    case stableCheckpoint(at: Replicas)
    case result
    /// The client has timed out, and has sent its request again.
    case requestResent
    case timePassed(Duration)
  }

  /// What an event is about.
  enum Topic: Hashable, Sendable {
    case sequence(SequenceNumber)
    /// The request with this letter, where 0 is A.
    case letter(Int)
    /// This view or a later one.
    case view(View)
    /// The client's oldest unanswered request, or else its next.
    case client(ClientID)
    case request(RequestName)
  }

  var event: Event
  /// Nil for the followed request, or the next view or checkpoint.
  var topic: Topic?
  /// Whether the fault begins just before the event, and not just after it.
  var isBefore: Bool
  /// Whether the primary is replaced first, if the moment needs a view change and none would come.
  var maySupposeViewChange: Bool = false

  init(_ event: Event, about topic: Topic? = nil, isBefore: Bool = false) {
    self.event = event
    self.topic = topic
    self.isBefore = isBefore
  }

  func with(_ event: Event) -> FaultMoment {
    var moment = self
    moment.event = event
    return moment
  }

  func with(topic: Topic?) -> FaultMoment {
    var moment = self
    moment.topic = topic
    return moment
  }

  /// The replica that the moment names.
  var replica: ReplicaID? {
    switch event {
    case .reached(_, let replicas), .enteredView(let replicas), .stableCheckpoint(let replicas):
      replicas.named
    case .sent(_, let sender): sender
    case .backupsAskedForView, .result, .requestResent, .timePassed: nil
    }
  }

  /// The time to wait, if the moment is no event of the protocol.
  var delay: Duration? { if case .timePassed(let time) = event { time } else { nil } }

  var isArranged: Bool { if case .reached(_, .only) = event { true } else { false } }
}

extension FaultMoment.Replicas {
  var isOnly: Bool { if case .only = self { true } else { false } }

  var named: ReplicaID? {
    switch self {
    case .one(let id), .only(let id): id
    case .any, .all: nil
    }
  }
}
