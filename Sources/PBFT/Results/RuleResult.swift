/// What a replica or client made of a message.
public enum Verdict: UInt8, Hashable, Sendable {
  /// It counts.
  case accepted
  /// It is stored for later, or for another digest.
  case kept
  /// A rule turns it away.
  case refused
  /// A rule does not hold yet: something is still missing.
  case notYet
  /// It says what is known already, or what no longer matters.
  case nothingNew

  /// As scenarios and traces spell it.
  public var word: String {
    switch self {
    case .accepted: "accepted"
    case .kept: "kept"
    case .refused: "refused"
    case .notYet: "not yet"
    case .nothingNew: "nothing new"
    }
  }

  /// As the screen shows it.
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

/// The name of a value in a rule result.
public enum Quantity: UInt8, Hashable, Sendable {
  case none
  /// *n* of the message, *h* and *H* of the replica.
  case n, low, high
  /// The view of the message, and the replica's own.
  case view, ownView
  /// How many there are, and how many it takes.
  case have, need
  /// A replica's or a client's number.
  case replica, client
  /// A timestamp, and the last executed one.
  case timestamp, lastTimestamp
  /// The first eight bytes of two digests: what is held, and what was offered.
  case held, offered
  /// What is held already where that is no digest: the timestamp of a request, the view of a VIEW-CHANGE.
  case heldTimestamp, heldView
  /// A time in microseconds.
  case duration
  /// min-s and max-s.
  case minS, maxS
  /// *K*, *W*, and the last executed sequence number.
  case interval, window, executed
  /// What a clock showed, in milliseconds: the primary's in its proposal, and the replica's own.
  case clock, ownClock
}

/// Up to four named values on which a rule result is based.
public struct Values: Hashable, Sendable {
  private var numbers: (Int, Int, Int, Int) = (0, 0, 0, 0)
  private var names: (Quantity, Quantity, Quantity, Quantity) = (.none, .none, .none, .none)

  public static let none = Values()

  public init() {}

  public init(_ one: Quantity, _ a: Int) { self.init(one, a, .none, 0) }

  public init(_ one: Quantity, _ a: Int, _ two: Quantity, _ b: Int) {
    self.init(one, a, two, b, .none, 0)
  }

  public init(_ one: Quantity, _ a: Int, _ two: Quantity, _ b: Int, _ three: Quantity, _ c: Int) {
    self.init(one, a, two, b, three, c, .none, 0)
  }

  public init(
    _ one: Quantity, _ a: Int, _ two: Quantity, _ b: Int, _ three: Quantity, _ c: Int,
    _ four: Quantity, _ d: Int
  ) {
    names = (one, two, three, four)
    numbers = (a, b, c, d)
  }

  /// The number with this name, or nil.
  public subscript(name: Quantity) -> Int? {
    if names.0 == name { return numbers.0 }
    if names.1 == name { return numbers.1 }
    if names.2 == name { return numbers.2 }
    if names.3 == name { return numbers.3 }
    return nil
  }

  /// Every name with its number, in the order in which they were given.
  public var all: [(name: Quantity, number: Int)] {
    [(names.0, numbers.0), (names.1, numbers.1), (names.2, numbers.2), (names.3, numbers.3)]
      .filter { $0.name != .none }
  }

  public static func == (one: Self, other: Self) -> Bool {
    one.names == other.names && one.numbers == other.numbers
  }

  public func hash(into hasher: inout Hasher) {
    for (name, number) in all {
      hasher.combine(name)
      hasher.combine(number)
    }
  }
}

extension Values: CustomStringConvertible {
  public var description: String {
    all.map { "\($0.name) \($0.number)" }.joined(separator: ", ")
  }
}

/// The result of applying a protocol rule: the rule, its verdict, and the values that it was
/// decided on.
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
  public var number: Int { Int(Int64(bitPattern: first)) }
}
