internal import PBFT
internal import Simulation

extension Parser {
  /// `withhold COMMIT to R1,R2 n 1..3 v 0..2`.
  mutating func misconduct() throws(LanguageError) -> FaultSpecification {
    let words = FaultKind.allCases.map(\.word)
    let expected = "a Byzantine behaviour: \(words.prefix(3).joined(separator: ", ")), …"
    let kind = try word(as: "a Byzantine behaviour", expected, among: words) { text in
      FaultKind.allCases.first { $0.word == text.lowercased() }
    }
    let parameter = try parameter(of: kind)
    return FaultSpecification(kind, parameter, target: try target())
  }

  private mutating func parameter(
    of kind: FaultKind
  ) throws(LanguageError) -> FaultSpecification.Parameter? {
    switch kind.form {
    case .none: return nil
    case .message:
      let expected = "a message type, such as COMMIT"
      let token = try word(expected, among: Message.Kind.allCases.map(\.rawValue))
      return .message(try messageKind(token, expected))
    case .client: return .client(try client())
    case .time: return .time(try duration())
    case .view: return .view(try view())
    case .replica: return .replica(try replica())
    case .count:
      let counts = FaultKind.counts
      let expected = "a number from \(counts.lowerBound) to \(counts.upperBound)"
      return .count(try number(as: "a valid count", expected, in: counts))
    case .words(let words):
      guard let token = next, !nextIs("to"), !nextIs("n"), !nextIs("v") else { return nil }
      guard token.kind == .word, words.contains(token.text.lowercased()) else {
        throw unexpected(words.joined(separator: ", "), among: words)
      }
      skip()
      return .word(token.text.lowercased())
    }
  }

  /// `to R1,R2 n 1..3 v 0..2`, each of them or none, in this order.
  private mutating func target() throws(LanguageError) -> FaultTarget {
    var recipients: [Principal]?
    if take("to") {
      var named = [try principal()]
      while take(sign: ",") {
        let token = next
        let principal = try principal()
        if let token, named.contains(principal) {
          throw mistake("\(principal) is named twice", at: token)
        }
        named.append(principal)
      }
      recipients = named
    }
    let numbers = take("n") ? try range("sequence numbers") : nil
    let views = take("v") ? try range("views") : nil
    if !isAtEnd { throw unexpected("`to`, `n` or `v`, in this order") }
    return FaultTarget(
      to: recipients,
      numbers: numbers.map { SequenceNumber($0.lowerBound)...SequenceNumber($0.upperBound) },
      views: views.map { View($0.lowerBound)...View($0.upperBound) })
  }
}
