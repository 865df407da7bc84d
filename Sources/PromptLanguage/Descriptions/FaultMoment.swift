package import PBFT
package import Simulation

/// A point in a run at which a fault begins, such as "R1 has prepared A".
package struct FaultMoment: Hashable, Sendable {
  package enum Replicas: Hashable, Sendable {
    case one(ReplicaID)
    /// This replica and no other, which has to be arranged.
    case only(ReplicaID)
    /// The first of the correct replicas.
    case any
    /// The last of the correct replicas.
    case all
  }

  package enum Event: Hashable, Sendable {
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
  package enum Topic: Hashable, Sendable {
    case sequence(SequenceNumber)
    /// The request with this letter, where 0 is A.
    case letter(Int)
    /// This view or a later one.
    case view(View)
    /// The client's oldest unanswered request, or else its next.
    case client(ClientID)
    case request(RequestName)
  }

  package var event: Event
  /// Nil for the followed request, or the next view or checkpoint.
  package var topic: Topic?

  package init(_ event: Event, about topic: Topic? = nil) {
    self.event = event
    self.topic = topic
  }

  /// The replica that the moment names.
  package var replica: ReplicaID? {
    switch event {
    case .reached(_, let replicas), .enteredView(let replicas), .stableCheckpoint(let replicas):
      replicas.named
    case .sent(_, let sender): sender
    case .backupsAskedForView, .result, .requestResent, .timePassed: nil
    }
  }

  /// The time to wait, if the moment is no event of the protocol.
  package var delay: Duration? { if case .timePassed(let time) = event { time } else { nil } }

  package var isArranged: Bool { if case .reached(_, .only) = event { true } else { false } }
}

extension FaultMoment.Replicas {
  package var named: ReplicaID? {
    switch self {
    case .one(let id), .only(let id): id
    case .any, .all: nil
    }
  }
}
