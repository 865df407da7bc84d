internal import PBFT

/// The random number generator of one randomised run; its choices depend only on the seed.
package struct RandomSource: Hashable, Sendable {
  private var source: SplitMix64

  package init(_ seed: UInt64) { source = SplitMix64(seed &* 0x2545_F491_4F6C_DD1D) }

  /// Returns a random number from 0 to `bound` − 1.
  package mutating func integerBelow(_ bound: Int) -> Int { Int(source.next() >> 33) % bound }

  /// Returns a random seed for another generator.
  package mutating func nextSeed() -> UInt64 { source.next() }

  /// Returns up to `count` randomly chosen elements, in their original order.
  package mutating func sample<Element>(_ count: Int, of choices: [Element]) -> [Element] {
    var chosen: [Element] = choices
    while chosen.count > max(count, 0) { chosen.remove(at: integerBelow(chosen.count)) }
    return chosen
  }

  package mutating func randomElement<Element>(of choices: some RandomAccessCollection<Element>)
    -> Element
  {
    choices[choices.index(choices.startIndex, offsetBy: integerBelow(choices.count))]
  }

  /// Returns true with a probability of `percent` in 100.
  package mutating func chance(percent: Int) -> Bool { integerBelow(100) < percent }

  package mutating func integer(in range: ClosedRange<Int>) -> Int {
    range.lowerBound + integerBelow(range.upperBound - range.lowerBound + 1)
  }

  /// A value to choose at random, with its weight relative to the other choices.
  package struct WeightedChoice<Value: Sendable>: Sendable {
    package let weight: Int
    package let value: Value

    package init(_ weight: Int, _ value: Value) {
      self.weight = weight
      self.value = value
    }
  }

  /// Returns a random value from `table`, with a probability proportional to its weight.
  package mutating func weightedElement<Value>(from table: [WeightedChoice<Value>]) -> Value {
    var remainingWeight = integerBelow(table.reduce(0) { $0 + $1.weight })
    for choice in table.dropLast() {
      if remainingWeight < choice.weight { return choice.value }
      remainingWeight -= choice.weight
    }
    return table[table.count - 1].value
  }
}
