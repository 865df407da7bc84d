/// A set of protocol rules (see ``Rule``), stored as one bit per rule.
public struct RuleSet: Hashable, Sendable, ExpressibleByArrayLiteral {
  private var bits: (first: UInt64, second: UInt64, third: UInt64) = (0, 0, 0)

  public init(arrayLiteral rules: Rule...) {
    for rule in rules { insert(rule) }
  }

  public var isEmpty: Bool { bits == (0, 0, 0) }

  @inline(__always)
  public func contains(_ rule: Rule) -> Bool {
    let bit = UInt64(1) << UInt64(rule.rawValue & 63)
    return switch rule.rawValue >> 6 {
    case 0: bits.first & bit != 0
    case 1: bits.second & bit != 0
    default: bits.third & bit != 0
    }
  }

  public mutating func formUnion(_ other: RuleSet) {
    bits = (
      bits.first | other.bits.first, bits.second | other.bits.second, bits.third | other.bits.third
    )
  }
  public mutating func insert(_ rule: Rule) { updateBit(rule) { $0 | $1 } }
  public mutating func remove(_ rule: Rule) { updateBit(rule) { $0 & ~$1 } }

  private mutating func updateBit(_ rule: Rule, _ combine: (UInt64, UInt64) -> UInt64) {
    let bit = UInt64(1) << UInt64(rule.rawValue & 63)
    switch rule.rawValue >> 6 {
    case 0: bits.first = combine(bits.first, bit)
    case 1: bits.second = combine(bits.second, bit)
    default: bits.third = combine(bits.third, bit)
    }
  }

  /// The rules in the set, in declaration order.
  public var rules: [Rule] { isEmpty ? [] : Rule.allCases.filter(contains) }

  public static func == (lhs: Self, rhs: Self) -> Bool { lhs.bits == rhs.bits }
  public func hash(into hasher: inout Hasher) {
    hasher.combine(bits.first)
    hasher.combine(bits.second)
    hasher.combine(bits.third)
  }
}
