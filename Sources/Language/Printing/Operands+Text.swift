package import PBFT
package import Simulation

extension Duration {
  /// As the language writes it: `500ms`, `1.5s`.
  package var text: String { TimeLiteral.text(microseconds: microseconds) }
}

extension Instant {
  /// As the language writes it: `3s`.
  package var text: String { TimeLiteral.text(microseconds: microseconds) }
}

extension Operation {
  /// As the language writes it, texts in quotation marks where they need them: `append x "a b"`.
  package var text: String {
    switch self {
    case .put(let key, let value): "put \(written(key)) \(written(value))"
    case .add(let key, let amount): "add \(written(key)) \(amount)"
    case .append(let key, let value): "append \(written(key)) \(written(value))"
    case .get(let key): "get \(written(key))"
    case .delete(let key): "delete \(written(key))"
    case .members(let change): change.description
    }
  }
}

extension DigestName {
  /// As the language writes it: `a`, `alice/1+bob/1`, `null`, `bogus`.
  package var text: String {
    switch self {
    case .letter(let index): DigestLetters.name(of: index)
    case .requests(let names): names.map(\.description).joined(separator: "+")
    case .null: "null"
    case .bogus: "bogus"
    }
  }
}

extension LinkPattern {
  /// As the language writes it: `R1>R2`, `R3'<>*`, `COMMIT *>R2 v0 n1..3`.
  package var text: String {
    let ends = "\(Self.text(from, fromTwin))\(bothWays ? "<>" : ">")\(Self.text(to, toTwin))"
    return (only.kind.map { "\($0.rawValue) " } ?? "") + ends + only.suffix
  }

  private static func text(_ end: Principal?, _ isTwin: Bool) -> String {
    (end?.description ?? "*") + (isTwin ? "'" : "")
  }
}

extension MessageFilter {
  /// What follows the link, with the blank before it: ` v0 n1..3`.
  var suffix: String {
    func text(_ low: Int, _ high: Int) -> String { low == high ? "\(low)" : "\(low)..\(high)" }
    func text(_ views: ClosedRange<View>) -> String {
      views.lowerBound.epoch > 0
        ? views.lowerBound.name : text(views.lowerBound.number, views.upperBound.number)
    }
    return (views.map { " v" + text($0) } ?? "")
      + (numbers.map { " n" + text($0.lowerBound.number, $0.upperBound.number) } ?? "")
  }
}

extension MessageReference {
  /// As the language writes it: `#31`, `PREPARE R2>R3 v0 n1`.
  package var text: String {
    switch self {
    case .number(let number): "#\(number)"
    case .described(let pattern): pattern.text
    }
  }
}
