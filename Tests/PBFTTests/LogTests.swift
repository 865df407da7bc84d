import SeedSupport
import Testing

@testable import PBFT

@Suite struct `The log` {
  /// Returns a random sequence number: usually near the watermarks, and sometimes an extreme value
  /// that only a Byzantine replica would send.
  private func number(near low: Int, _ chance: inout SplitMix64) -> SequenceNumber {
    let far = [Int.min, -1, 0, 1, Int.max - 1, Int.max]
    return SequenceNumber(
      Int.random(in: 0..<10, using: &chance) == 0
        ? far[Int.random(in: 0..<far.count, using: &chance)]
        : low + Int.random(in: -2...12, using: &chance))
  }

  @Test(arguments: 1...50 as ClosedRange<UInt64>)
  func `the log finds exactly the slots that were added, in any insertion order`(_ seed: UInt64) {
    var chance = SplitMix64(seed)
    var log = Log(window: 10)
    var known: Set<SequenceNumber> = []
    var most = 0
    for _ in 0..<300 {
      let n = number(near: log.low.number, &chance)
      if Int.random(in: 0..<20, using: &chance) == 0, n.number < 1_000 {
        if n > log.low { known = known.filter { $0 > n } }
        log.advance(to: n)
      } else if Bool.random(using: &chance) {
        log.addSlotIfMissing(n)
        #expect(log[at: n].sequence == n, "seed \(seed)")
        known.insert(n)
      }
      most = max(most, log.slots.count)
      let asked = number(near: log.low.number, &chance)
      #expect(log[asked]?.sequence == (known.contains(asked) ? asked : nil), "seed \(seed)")
      #expect(log.numbers == known.sorted(), "seed \(seed)")
    }
    #expect(log.low > .zero && most > 3, "seed \(seed)")
  }
}
