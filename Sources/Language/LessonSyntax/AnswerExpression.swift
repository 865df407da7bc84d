package import PBFT
package import Simulation

/// An expression that is evaluated on the cluster to give the answer to a question.
package enum AnswerExpression: Hashable, Sendable {
  /// `whether R1 prepared 1`: whether the condition holds.
  case conditionHolds(Condition)
  /// `who prepared 1 A`: the replicas that satisfy the condition.
  ///
  /// The stored condition uses R0 as a placeholder. Evaluation replaces R0 with each member in
  /// turn.
  case replicasSatisfying(Condition)
  /// `R1 view`, `R1 h` or `R1 phase 3`: any value of a replica that the `watch` command accepts.
  case watchExpression(WatchExpression)
  /// `primary 5`: the replica that leads this view.
  case primary(View)
  /// `copies PREPARE R1>*`: the number of matching messages sent, counting one per recipient.
  case sentMessageCount(LinkPattern)
  /// `R1 has COMMIT 1`: the number of votes of this kind that the replica has counted for the
  /// sequence number.
  case votes(ReplicaID, Message.Kind, SequenceNumber)
  /// `R1 lacks COMMIT 1`: the number of further votes that the replica needs for the sequence
  /// number.
  case missingVotes(ReplicaID, Message.Kind, SequenceNumber)
  /// `R1 request 2`: the short display name of the request batch that the replica accepted at the
  /// sequence number.
  case digest(ReplicaID, SequenceNumber)
  /// `R1 O`: the proposals in the NEW-VIEW with which the replica entered its view.
  case proposals(ReplicaID)
  /// `n`, `f` or `quorum`: a size parameter of the cluster.
  case size(ClusterSize)
  /// A literal answer, such as `36` or `yes`.
  ///
  /// The author may add a condition as a check, as in `yes if R1 prepared 1`. Evaluation throws an
  /// error if that condition is false.
  case literal(AnswerValue, given: Condition?)

  /// The number of replicas, the number of tolerated faults, or the quorum size.
  package enum ClusterSize: String, Hashable, Sendable, CaseIterable {
    case n, f, quorum
  }
}

extension AnswerExpression {
  /// The kind of value that the expression evaluates to.
  package var kind: AnswerValue.Kind {
    switch self {
    case .conditionHolds: .boolean
    case .replicasSatisfying: .replicas
    case .watchExpression(let watchExpression):
      switch watchExpression.quantity {
      case .view, .low, .high, .executed: .number
      case .status, .phase, .value: .word
      }
    case .primary: .replica
    case .sentMessageCount, .votes, .missingVotes, .size: .number
    case .digest: .digest
    case .proposals: .proposals
    case .literal(let value, _): value.kind
    }
  }
}
