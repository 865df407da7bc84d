package import PBFT
package import Simulation

/// An expression that is evaluated on the cluster to give the answer to a question.
package enum AnswerExpression: Hashable, Sendable {
  /// Whether a condition holds, written as in `whether R1 prepared 1`.
  case conditionHolds(Condition)
  /// The replicas that satisfy a condition, written as in `who prepared 1 A`.
  ///
  /// The stored condition uses R0 as a placeholder. Evaluation replaces R0 with each member in
  /// turn.
  case replicasSatisfying(Condition)
  /// A value from a replica's state, such as `R1 view`, in the syntax of the `watch` command.
  case watchExpression(WatchExpression)
  /// The primary of a view; `primary 5` asks about view 5.
  case primary(View)
  /// The number of matching messages sent, counting one per recipient.
  ///
  /// For example, `copies PREPARE R1>*` counts the PREPAREs that R1 has sent to anyone.
  case sentMessageCount(LinkPattern)
  /// The number of votes that a replica has counted for a sequence number, written as in `R1 has
  /// COMMIT 1`.
  case votes(ReplicaID, Message.Kind, SequenceNumber)
  /// The number of further votes that a replica needs for a sequence number, written as in `R1
  /// lacks COMMIT 1`.
  case missingVotes(ReplicaID, Message.Kind, SequenceNumber)
  /// The request batch that a replica has at a sequence number.
  ///
  /// For example, `R1 request 2` asks about sequence number 2, and the answer is a label such as
  /// `A`.
  case digest(ReplicaID, SequenceNumber)
  /// The PRE-PREPAREs in a replica's NEW-VIEW.
  ///
  /// The paper calls this set *O*, so the syntax is `R1 O`.
  case proposals(ReplicaID)
  /// A size parameter of the cluster, written as `n`, `f` or `quorum`.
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
