import SeedSupport
import Testing

@testable import PBFT

@Suite struct `A replica's message log` {
  /// Returns a random sequence number: usually near the watermarks, and sometimes a boundary value
  /// such as -1 or `Int.max`.
  private func randomSequenceNumber(near low: Int, _ random: inout SplitMix64) -> SequenceNumber {
    let extremes = [Int.min, -1, 0, 1, Int.max - 1, Int.max]
    return SequenceNumber(
      Int.random(in: 0..<10, using: &random) == 0
        ? extremes[Int.random(in: 0..<extremes.count, using: &random)]
        : low + Int.random(in: -2...12, using: &random))
  }

  @Test(arguments: Seeds.sweep(1...50))
  func `the log holds exactly the sequence numbers that were added and not garbage-collected`(
    _ seed: UInt64
  ) {
    var random = SplitMix64(seed)
    var log = Log(windowSize: 10)
    var expectedSequences: Set<SequenceNumber> = []
    var maxSlotCount = 0
    for _ in 0..<300 {
      let n = randomSequenceNumber(near: log.lowWatermark.number, &random)
      if Int.random(in: 0..<20, using: &random) == 0, n.number < 1_000 {
        if n > log.lowWatermark { expectedSequences = expectedSequences.filter { $0 > n } }
        log.advanceWatermarks(to: n)
      } else if Bool.random(using: &random) {
        log.addSlotIfMissing(n)
        #expect(log[at: n].sequence == n, "seed \(seed)")
        expectedSequences.insert(n)
      }
      maxSlotCount = max(maxSlotCount, log.slots.count)
      let queriedSequence = randomSequenceNumber(near: log.lowWatermark.number, &random)
      #expect(
        log[queriedSequence]?.sequence
          == (expectedSequences.contains(queriedSequence) ? queriedSequence : nil),
        "seed \(seed)")
      #expect(log.sequenceNumbers == expectedSequences.sorted(), "seed \(seed)")
    }
    #expect(log.lowWatermark > .zero && maxSlotCount > 3, "seed \(seed)")
  }
}
