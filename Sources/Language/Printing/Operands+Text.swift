package import PBFT
package import Simulation

extension Duration {
  /// The duration in scenario syntax, such as `500ms` or `1.5s`.
  package var text: String { TimeLiteral.text(microseconds: microseconds) }
}

extension Instant {
  /// The instant in scenario syntax, such as `3s`.
  package var text: String { TimeLiteral.text(microseconds: microseconds) }
}

extension Operation {
  /// The operation in scenario syntax, with quotation marks where needed, such as `append x "a b"`.
  package var text: String {
    switch self {
    case .put(let key, let value): "put \(quotedIfNeeded(key)) \(quotedIfNeeded(value))"
    case .add(let key, let amount): "add \(quotedIfNeeded(key)) \(amount)"
    case .append(let key, let value): "append \(quotedIfNeeded(key)) \(quotedIfNeeded(value))"
    case .get(let key): "get \(quotedIfNeeded(key))"
    case .delete(let key): "delete \(quotedIfNeeded(key))"
    case .members(let change): change.description
    }
  }
}

extension DigestName {
  /// The digest's name in scenario syntax: `A`, `alice/1+bob/1`, `null` or `bogus`.
  package var text: String {
    switch self {
    case .letter(let index): DigestShortNames.name(of: index)
    case .requests(let names): names.map(\.description).joined(separator: "+")
    case .null: "null"
    case .bogus: "bogus"
    }
  }
}

extension LinkPattern {
  /// The pattern in scenario syntax, such as `R1>R2`, `R3'<>*` or `COMMIT *>R2 v0 n1..3`.
  package var text: String {
    let endpointsText =
      "\(Self.text(from, fromTwin))\(bothWays ? "<>" : ">")\(Self.text(to, toTwin))"
    return (filter.kind.map { "\($0.rawValue) " } ?? "") + endpointsText
      + filter.viewAndSequenceText
  }

  private static func text(_ end: Principal?, _ isTwin: Bool) -> String {
    (end?.description ?? "*") + (isTwin ? "'" : "")
  }
}

extension MessageFilter {
  /// The filter's views and sequence numbers in scenario syntax, such as ` v0 n1..3`.
  ///
  /// Each part starts with a space, so that it can follow a link such as `R1>R2`. The text is empty
  /// if the filter restricts neither.
  var viewAndSequenceText: String {
    func text(_ low: Int, _ high: Int) -> String { low == high ? "\(low)" : "\(low)..\(high)" }
    func text(_ views: ClosedRange<View>) -> String {
      views.lowerBound.epoch > 0
        ? views.lowerBound.name : text(views.lowerBound.number, views.upperBound.number)
    }
    return (views.map { " v" + text($0) } ?? "")
      + (sequences.map { " n" + text($0.lowerBound.number, $0.upperBound.number) } ?? "")
  }
}

extension MessageReference {
  /// The reference in scenario syntax, such as `#31` or `PREPARE R2>R3 v0 n1`.
  package var text: String {
    switch self {
    case .number(let number): "#\(number)"
    case .described(let pattern): pattern.text
    }
  }
}
