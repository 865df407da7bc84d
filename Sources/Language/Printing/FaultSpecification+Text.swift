internal import PBFT
package import Simulation

extension FaultSpecification {
  /// The fault in scenario syntax, such as `withhold COMMIT to R1,R2 n 1..3 v 0`.
  package var text: String {
    kind.keyword + (parameter.map { " \($0.text)" } ?? "") + target.text
  }
}

extension FaultSpecification.Parameter {
  /// The parameter in scenario syntax.
  package var text: String {
    switch self {
    case .message(let kind): kind.rawValue
    case .client(let client): client.description
    case .time(let time): time.text
    case .count(let count): "\(count)"
    case .view(let view): view.description
    case .replica(let replica): replica.description
    case .word(let word): word
    }
  }
}

extension FaultTarget {
  /// The clauses that restrict the fault, with a leading space, such as ` to R1,R2 n 1..3 v 0`;
  /// empty if the fault is unrestricted.
  package var text: String {
    var text = ""
    if let recipients {
      text += " to " + recipients.map(\.description).joined(separator: ",")
    }
    if let sequences {
      text += " n " + Self.rangeText(sequences.lowerBound.number, sequences.upperBound.number)
    }
    if let views {
      // Views after a reconfiguration have names such as `1.2`. The syntax cannot express a range
      // of such views, so print only the lower bound.
      let (first, last): (View, View) = (views.lowerBound, views.upperBound)
      text += " v " + (first.epoch > 0 ? first.name : Self.rangeText(first.number, last.number))
    }
    return text
  }

  private static func rangeText(_ low: Int, _ high: Int) -> String {
    low == high ? "\(low)" : "\(low)..\(high)"
  }
}
