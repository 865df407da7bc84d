/// The outcome of applying a protocol rule to a message or event.
public enum Verdict: UInt8, Hashable, Sendable {
  /// The rule is satisfied, and the message counts.
  case accepted
  /// The message is not rejected but does not count yet, for example because it is early or is for
  /// another digest.
  case kept
  /// The rule rejects the message.
  case refused
  /// The rule's condition is not met yet, for example because votes are missing.
  case notYet
  /// The message is ignored because it is a duplicate or obsolete.
  case nothingNew

  /// The verdict as written in scenarios and traces.
  public var keyword: String {
    switch self {
    case .accepted: "accepted"
    case .kept: "kept"
    case .refused: "refused"
    case .notYet: "not yet"
    case .nothingNew: "nothing new"
    }
  }

  /// The verdict as shown on screen.
  package var label: String {
    switch self {
    case .accepted: "accepted"
    case .kept: "buffered"
    case .refused: "rejected"
    case .notYet: "not yet"
    case .nothingNew: "ignored"
    }
  }
}

/// The label of a number that is reported with the result of a protocol rule.
public enum Quantity: UInt8, Hashable, Sendable {
  case none
  /// The message's sequence number *n*, and the replica's low and high watermarks *h* and *H*.
  case n, low, high
  /// The view of the message, and the view of the replica that received it.
  case view, ownView
  /// The actual count and the required count, usually of votes.
  case have, need
  /// A replica's or a client's number.
  case replica, client
  /// A request's timestamp, and the client's last executed timestamp.
  case timestamp, lastTimestamp
  /// The first eight bytes of the digest that the replica already has (`held`) and of the digest
  /// just received (`offered`).
  case held, offered
  /// The timestamp of a request that the replica has already stored, and the view of a VIEW-CHANGE
  /// that it has already stored.
  case heldTimestamp, heldView
  /// A time in microseconds.
  case duration
  /// The paper's min-s and max-s: a NEW-VIEW re-proposes the sequence numbers from min-s + 1 to
  /// max-s.
  case minS, maxS
  /// The checkpoint interval *K*, the window size *W*, and the last executed sequence number.
  ///
  /// The primary may assign at most *W* sequence numbers beyond the last one that it executed.
  case interval, window, executed
  /// The primary's clock reading in a PRE-PREPARE, and the receiver's own clock reading, both in
  /// milliseconds.
  case clock, ownClock
}

/// Up to four labelled numbers, such as a sequence number or a vote count, that explain the result
/// of a protocol rule.
public struct Values: Hashable, Sendable {
  private var numbers: (Int, Int, Int, Int) = (0, 0, 0, 0)
  private var names: (Quantity, Quantity, Quantity, Quantity) = (.none, .none, .none, .none)

  public static let none = Values()

  public init() {}

  public init(_ name1: Quantity, _ value1: Int) { self.init(name1, value1, .none, 0) }

  public init(_ name1: Quantity, _ value1: Int, _ name2: Quantity, _ value2: Int) {
    self.init(name1, value1, name2, value2, .none, 0)
  }

  public init(
    _ name1: Quantity, _ value1: Int, _ name2: Quantity, _ value2: Int, _ name3: Quantity,
    _ value3: Int
  ) {
    self.init(name1, value1, name2, value2, name3, value3, .none, 0)
  }

  public init(
    _ name1: Quantity, _ value1: Int, _ name2: Quantity, _ value2: Int, _ name3: Quantity,
    _ value3: Int,
    _ name4: Quantity, _ value4: Int
  ) {
    names = (name1, name2, name3, name4)
    numbers = (value1, value2, value3, value4)
  }

  /// The number with this name, or nil.
  public subscript(name: Quantity) -> Int? {
    if names.0 == name { return numbers.0 }
    if names.1 == name { return numbers.1 }
    if names.2 == name { return numbers.2 }
    if names.3 == name { return numbers.3 }
    return nil
  }

  /// The name and number pairs, in the order in which they were passed to the initialiser.
  public var namedNumbers: [(name: Quantity, number: Int)] {
    [(names.0, numbers.0), (names.1, numbers.1), (names.2, numbers.2), (names.3, numbers.3)]
      .filter { $0.name != .none }
  }

  public static func == (lhs: Self, rhs: Self) -> Bool {
    lhs.names == rhs.names && lhs.numbers == rhs.numbers
  }

  public func hash(into hasher: inout Hasher) {
    for (name, number) in namedNumbers {
      hasher.combine(name)
      hasher.combine(number)
    }
  }
}

extension Values: CustomStringConvertible {
  public var description: String {
    namedNumbers.map { "\($0.name) \($0.number)" }.joined(separator: ", ")
  }
}

/// The result of applying a protocol rule: the rule, its verdict, and the values behind the
/// verdict.
public struct RuleResult: Hashable, Sendable {
  public let values: Values
  public let rule: Rule
  public let verdict: Verdict

  public init(_ rule: Rule, _ verdict: Verdict, _ values: Values = .none) {
    self.rule = rule
    self.verdict = verdict
    self.values = values
  }

  public static func accepted(_ rule: Rule, _ values: Values = .none) -> RuleResult {
    RuleResult(rule, .accepted, values)
  }
  public static func kept(_ rule: Rule, _ values: Values = .none) -> RuleResult {
    RuleResult(rule, .kept, values)
  }
  public static func refused(_ rule: Rule, _ values: Values = .none) -> RuleResult {
    RuleResult(rule, .refused, values)
  }
  public static func notYet(_ rule: Rule, _ values: Values = .none) -> RuleResult {
    RuleResult(rule, .notYet, values)
  }
  public static func nothingNew(_ rule: Rule, _ values: Values = .none) -> RuleResult {
    RuleResult(rule, .nothingNew, values)
  }
}

extension Digest {
  /// The first eight bytes as an integer, for use in a rule result.
  public var integerPrefix: Int { Int(Int64(bitPattern: firstWord)) }
}
