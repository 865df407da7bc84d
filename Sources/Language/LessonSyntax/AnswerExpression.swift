package import PBFT
package import Simulation

/// An expression that is evaluated on the cluster to give the answer to a question.
package enum AnswerExpression: Hashable, Sendable {
  /// `whether R1 prepared 1`: yes or no.
  case whether(Condition)
  /// `who prepared 1 A`: the replicas of which this is true; the condition speaks of R0.
  case who(Condition)
  /// `R1 view`, `R1 h`, `R1 phase 3`: what could be watched as well.
  case watchExpression(WatchExpression)
  /// `primary 5`: the replica that leads this view.
  case primary(View)
  /// `copies PREPARE R1>*`: how many copies of such messages have left.
  case copies(LinkPattern)
  /// `R1 has COMMIT 1`: how many of these votes it holds that count.
  case votes(ReplicaID, Message.Kind, SequenceNumber)
  /// `R1 lacks COMMIT 1`: how many more it needs.
  case lack(ReplicaID, Message.Kind, SequenceNumber)
  /// `R1 request 2`: what it has accepted at a number, by its letter.
  case digest(ReplicaID, SequenceNumber)
  /// `R1 O`: what the NEW-VIEW proposes by which it entered its view.
  case proposals(ReplicaID)
  /// `n`, `f` or `quorum`.
  case size(ClusterSize)
  /// `36`, `R2`, `yes`, `rule committed if R1 refused committed`: what the page says by itself; the condition, where
  /// there is one, must agree.
  case stated(AnswerValue, given: Condition?)

  /// The sizes that all others follow from.
  package enum ClusterSize: String, Hashable, Sendable, CaseIterable {
    case n, f, quorum
  }
}

extension AnswerExpression {
  /// What kind of value it gives.
  package var kind: AnswerValue.Kind {
    switch self {
    case .whether: .truth
    case .who: .replicas
    case .watchExpression(let watchExpression):
      switch watchExpression.quantity {
      case .view, .low, .high, .executed: .number
      case .status, .phase, .value: .word
      }
    case .primary: .replica
    case .copies, .votes, .lack, .size: .number
    case .digest: .digest
    case .proposals: .proposals
    case .stated(let fact, _): fact.kind
    }
  }
}
