import PBFT
import Simulation

/// Generates random commands and conditions of every form.
struct SyntaxGenerator {
  var random: SplitMix64
  /// The size of the cluster that the generated commands will run on.
  ///
  /// If set, the generator favours values that suit a short run: existing replicas, short durations
  /// and low sequence numbers.
  var replicaCount: Int?

  init(seed: UInt64) { random = SplitMix64(seed) }

  mutating func integer(below bound: Int) -> Int { Int.random(in: 0..<bound, using: &random) }
  mutating func coinFlip() -> Bool { integer(below: 2) == 0 }

  mutating func pick<Value>(_ values: [Value]) -> Value { values[integer(below: values.count)] }

  mutating func list<Value>(upTo maxCount: Int, _ make: (inout Self) -> Value) -> [Value] {
    (0..<integer(below: maxCount + 1)).map { _ in make(&self) }
  }

  /// Returns a generated value half of the time, and nil otherwise.
  mutating func valueOrNil<Value>(_ make: (inout Self) -> Value) -> Value? {
    coinFlip() ? make(&self) : nil
  }

  mutating func replica() -> ReplicaID { ReplicaID(integer(below: replicaCount ?? 13)) }
  mutating func client() -> ClientID { ClientID(integer(below: replicaCount == nil ? 12 : 2)) }
  mutating func principal() -> Principal { coinFlip() ? .replica(replica()) : .client(client()) }
  mutating func view() -> View { View(integer(below: 5)) }
  mutating func sequence() -> SequenceNumber {
    if replicaCount != nil, integer(below: 8) > 0 { return SequenceNumber(integer(below: 4)) }
    return SequenceNumber(coinFlip() ? integer(below: 20) : 1_000_000_000 - integer(below: 5))
  }
  mutating func duration() -> Duration {
    if replicaCount != nil { return .milliseconds(integer(below: 300)) }
    return Duration(
      microseconds: pick([1, 999, 1_000, 1_001, 250_000, 1_500_000, 60_000_000])
        * integer(below: 99))
  }
  mutating func request() -> RequestName {
    RequestName(client(), Timestamp(integer(below: replicaCount == nil ? 100 : 3)))
  }

  mutating func text() -> String {
    if integer(below: 4) == 0 {
      return pick([
        "", "and", "or", "within", "at", "a b", "\"", "\\", "\u{301}x", "é\n", "#", "\u{7}",
      ])
    }
    let alphabet: [Unicode.Scalar] = [
      "a", "B", "7", "_", ".", "-", " ", "\"", "\\", "\t", "é", "\u{301}", "∅",
    ]
    var text = String.UnicodeScalarView()
    for _ in 0..<integer(below: 7) { text.append(pick(alphabet)) }
    return String(text)
  }

  mutating func digest() -> DigestName {
    switch integer(below: 4) {
    case 0: .null
    case 1: .bogus
    case 2: .letter(integer(below: coinFlip() ? 30 : 20_000))
    default: .requests([request()] + list(upTo: 2) { $0.request() })
    }
  }

  /// Returns a random selection of network links, such as `R0>R1`.
  ///
  /// The selection may be limited to certain messages. Either end may be a twin: the second copy of
  /// a replica that runs twice.
  mutating func link() -> LinkPattern { link(of: valueOrNil { $0.pick(Message.Kind.allCases) }) }

  mutating func link(of kind: Message.Kind?) -> LinkPattern {
    let (from, to) = (valueOrNil { $0.principal() }, valueOrNil { $0.principal() })
    return LinkPattern(
      from: from, to: to, bothWays: coinFlip(), only: filter(of: kind),
      fromTwin: randomTwinFlag(from),
      toTwin: randomTwinFlag(to))
  }

  private mutating func randomTwinFlag(_ endpoint: Principal?) -> Bool {
    guard case .replica? = endpoint else { return false }
    return integer(below: 4) == 0
  }

  mutating func filter(of kind: Message.Kind?) -> MessageFilter {
    let (view, n) = (view(), sequence())
    return MessageFilter(
      kind, views: valueOrNil { view...View(view.number + $0.integer(below: 3)) },
      numbers: valueOrNil { n...min(n + $0.integer(below: 3), SequenceNumber(1_000_000_000)) })
  }

  mutating func message() -> MessageReference {
    coinFlip()
      ? .number(integer(below: replicaCount == nil ? 1_000 : 40))
      : .described(link(of: pick(Message.Kind.allCases)))
  }

  mutating func operation() -> Operation {
    switch integer(below: 6) {
    case 0: .put(key: text(), value: text())
    case 1: .add(key: text(), amount: pick([0, -3, 7, .max, .min]))
    case 2: .append(key: text(), value: text())
    case 3: .get(key: text())
    case 4: .delete(key: text())
    default:
      .members(
        MembershipChange(
          for: integer(below: 9), joining: [ReplicaID(integer(below: 2))],
          leaving: [ReplicaID(2 + integer(below: 2))]))
    }
  }
}
