internal import PBFT
internal import Simulation

/// The random number generator of one randomised run; its choices depend only on the seed.
package struct RandomSource: Hashable, Sendable {
  private var source: SplitMix64

  package init(_ seed: UInt64) { source = SplitMix64(seed &* 0x2545_F491_4F6C_DD1D) }

  /// Returns a random number from 0 to `bound` − 1.
  package mutating func below(_ bound: Int) -> Int { Int(source.next() >> 33) % bound }

  /// Returns a random seed for another generator.
  mutating func seed() -> UInt64 { source.next() }

  /// Returns up to `count` randomly chosen elements, in their original order.
  mutating func some<Element>(_ count: Int, of choices: [Element]) -> [Element] {
    var chosen: [Element] = choices
    while chosen.count > max(count, 0) { chosen.remove(at: below(chosen.count)) }
    return chosen
  }

  package mutating func one<Element>(of choices: some RandomAccessCollection<Element>) -> Element {
    choices[choices.index(choices.startIndex, offsetBy: below(choices.count))]
  }

  package mutating func chance(_ percent: Int) -> Bool { below(100) < percent }

  package mutating func number(_ range: ClosedRange<Int>) -> Int {
    range.lowerBound + below(range.upperBound - range.lowerBound + 1)
  }

  /// Returns a partition command that randomly assigns each principal to one of two groups.
  mutating func partition(of all: [Principal]) -> Command {
    var sides: [[Principal]] = [[], []]
    for end in all { sides[chance(50) ? 0 : 1].append(end) }
    return .partition(sides)
  }

  /// A value to choose at random, with its weight relative to the other choices.
  struct WeightedChoice<Act: Sendable>: Sendable {
    let weight: Int
    let act: Act

    init(_ weight: Int, _ act: Act) {
      self.weight = weight
      self.act = act
    }
  }

  /// Returns a random value from `table`, with a probability proportional to its weight.
  mutating func draw<Act>(from table: [WeightedChoice<Act>]) -> Act {
    var left = below(table.reduce(0) { $0 + $1.weight })
    for choice in table.dropLast() {
      if left < choice.weight { return choice.act }
      left -= choice.weight
    }
    return table[table.count - 1].act
  }
}
