package import Evidence
internal import Language
internal import PBFT

/// Words the paper's predicates prepared, committed-local and committed (§4.2).
package struct PredicateFormatter: Sendable {
  package struct Statement: Sendable {
    package let shortName: String
    let parameters: String
    package let truth: LogPredicates.Truth
    /// What the predicate requires.
    package let definition: String

    package var name: String { "\(shortName)(\(parameters))" }

    package var value: String {
      switch truth {
      case .holds: "true"
      case .fails: "false"
      case .unknown: "unknown"
      }
    }
  }

  private let predicates: LogPredicates
  private let formatter: EventFormatter

  package init(_ predicates: LogPredicates, _ formatter: EventFormatter) {
    self.predicates = predicates
    self.formatter = formatter
  }

  package var prepared: Statement {
    let votes = pluralised(predicates.cluster.prepareQuorum, "matching PREPARE")
    return statement(
      "prepared", "m, v, n, i", predicates.prepared, needs: "m, its PRE-PREPARE and \(votes) at i")
  }

  package var committedLocal: Statement {
    let votes = pluralised(predicates.cluster.quorum, "matching COMMIT")
    return statement(
      "committed-local", "m, v, n, i", predicates.committedLocal,
      needs: "prepared(m, v, n, i) and \(votes) at i")
  }

  package var committed: Statement {
    let cluster = predicates.cluster
    let needed = pluralised(cluster.blockingSetSize, "correct replica")
    let formula = cluster.blockingSetSize == cluster.weakQuorum ? "f + 1" : "one in every quorum"
    return statement(
      "committed", "m, v, n", predicates.committed,
      needs: "\(needed) (\(formula)) to be prepared; \(whoIsPrepared)")
  }

  private var whoIsPrepared: String {
    let replicas = predicates.preparedReplicas
    return switch replicas.count {
    case 0: "none is"
    case 1: "\(replicas[0]) is"
    case 2...4: "\(replicas.joinedAsList()) are"
    default: "\(replicas.count) are"
    }
  }

  package var all: [Statement] { [prepared, committedLocal, committed] }

  /// The values of the letters, as in `for m=A, v=0, n=1, i=R0`.
  package var arguments: String {
    let proposal = predicates.proposal.map {
      "m=\(formatter.name(of: $0.digest)), v=\($0.view.name)"
    }
    return
      "for \(proposal ?? "any m and v"), n=\(predicates.sequence.number), i=\(predicates.replica)"
  }

  private func statement(
    _ name: String, _ parameters: String, _ truth: LogPredicates.Truth, needs requirement: String
  ) -> Statement {
    let definition =
      truth == .unknown
      ? "the votes that would show it have been discarded" : "needs \(requirement)"
    return Statement(shortName: name, parameters: parameters, truth: truth, definition: definition)
  }
}
