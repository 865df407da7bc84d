import PBFT
import SeedSupport
import Testing

@testable import Simulation

/// Tests the collections whose copies share storage, by comparing their behaviour with that of
/// plain arrays.
@Suite struct `Collections with shared storage` {
  private static let runCount: UInt64 = 40

  @Test func `a ChunkedList and its copies behave like independent arrays`() {
    for seed in Seeds.sweep(1...Self.runCount) {
      var random = SplitMix64(seed)
      var pairs = [(list: ChunkedList<Int>(), reference: [Int]())]
      for iteration in 0..<4_000 {
        let pairIndex = Int.random(in: 0..<pairs.count, using: &random)
        switch Int.random(in: 0..<100, using: &random) {
        case 0 where pairs.count < 6: pairs.append(pairs[pairIndex])
        case 1..<30 where !pairs[pairIndex].reference.isEmpty:
          let index = Int.random(in: 0..<pairs[pairIndex].reference.count, using: &random)
          pairs[pairIndex].list[index] = iteration
          pairs[pairIndex].reference[index] = iteration
        default:
          pairs[pairIndex].list.append(iteration)
          pairs[pairIndex].reference.append(iteration)
        }
      }
      for (list, reference) in pairs
      where Array(list) != reference || list != ChunkedList(reference) {
        fail("a list of \(reference.count) is not what it was", seed)
      }
    }
  }

  @Test func `a DigestList ignores duplicates and keeps insertion order`() {
    let digests = (0..<3_000).map { Digest(of: [UInt8($0 & 255), UInt8($0 >> 8)]) }
    for seed in Seeds.sweep(1...4) {
      var random = SplitMix64(seed)
      var (list, reference) = (DigestList(), [Digest]())
      // A copy taken during the run must not be affected by later insertions.
      var earlierCopy = (list, reference)
      for iteration in 0..<4_000 {
        if iteration == 1_000 { earlierCopy = (list, reference) }
        let digest = digests[Int.random(in: 0..<digests.count, using: &random)]
        let isNew = !reference.contains(digest)
        if list.insert(digest) != isNew { fail("\(digest) is \(isNew ? "new" : "known")", seed) }
        if isNew { reference.append(digest) }
      }
      for (list, reference) in [earlierCopy, (list, reference)] {
        if Array(list) != reference { fail("another order", seed) }
        let allIndicesMatch = digests.allSatisfy {
          list.firstIndex(of: $0) == reference.firstIndex(of: $0)
            && list.firstIndex(beginning: $0.firstWord) == reference.firstIndex(of: $0)
        }
        if !allIndicesMatch { fail("a digest stands elsewhere", seed) }
      }
    }
  }

  @Test func `a ClientRequestLog gives the same results as a simple array-based implementation`() {
    let signers = [0, 1].map {
      Signer(owner: $0 == 0 ? .client(alice) : .replica(r0), seed: 1, scheme: .ideal)
    }
    for seed in Seeds.sweep(1...Self.runCount) {
      var random = SplitMix64(seed)
      func randomInteger(below bound: Int) -> Int { Int.random(in: 0..<bound, using: &random) }
      var (log, reference) = (ClientRequestLog(), ReferenceRequestLog())
      var requests: [Request] = []
      for iteration in 0..<1_500 {
        if requests.isEmpty || randomInteger(below: 4) == 0 {
          // Timestamps mostly increase, but some are out of order or repeated, and some requests
          // are forged by R0.
          let timestamp = [
            iteration, iteration, iteration, randomInteger(below: iteration + 1),
            .max - randomInteger(below: 3),
          ][randomInteger(below: 5)]
          let request = Request(
            .add(key: "x", amount: randomInteger(below: 2)), timestamp: Timestamp(timestamp),
            client: alice,
            by: signers[randomInteger(below: 8) / 7])
          requests.append(request)
          if randomInteger(below: 8) > 0 {
            log.recordRequest(request)
            reference.recordRequest(request)
          }
        } else {
          let request = requests[
            max(
              0, requests.count - 1 - randomInteger(below: randomInteger(below: 9) == 0 ? 1_000 : 5)
            )]
          let n = SequenceNumber(iteration / 8 + 1 + randomInteger(below: 2))
          let (result, replicaBit) = (
            ["a", "b"][randomInteger(below: 12) / 11], UInt16(1) << UInt16(randomInteger(below: 4))
          )
          let indexInBatch = randomInteger(below: 8) == 0 ? 1 : 0
          let entryIndex = log.recordExecution(request, n, indexInBatch, result, replicaBit)
          if entryIndex != reference.recordExecution(request, n, indexInBatch, result, replicaBit) {
            fail("execution \(iteration) is found elsewhere", seed)
          }
        }
        if iteration % 200 == 199, seed % 2 == 0 {
          log.discardEntries(upTo: iteration / 8 - 10)
          reference.discardEntries(upTo: iteration / 8 - 10)
        }
      }
      if Array(log.entries) != reference.entries
        || log.hasInconsistentExecution != reference.hasInconsistentExecution
      {
        fail("the entries differ", seed)
      }
      for request in requests {
        let expectedIndices = reference.entries.indices.filter {
          reference.entries[$0].request.timestamp == request.timestamp
        }
        if log.positions(of: request.timestamp) != expectedIndices {
          fail("\(request) is elsewhere", seed)
        }
      }
    }
  }
}

/// A naive `ClientRequestLog`: one array, searched from its end.
private struct ReferenceRequestLog {
  var entries: [ClientRequestLog.Entry] = []
  var hasInconsistentExecution = false
  var discardedUpTo = Timestamp(0)

  mutating func recordRequest(_ request: Request) {
    entries.append(ClientRequestLog.Entry(request: request, wasSentByClient: true))
  }

  mutating func recordExecution(
    _ request: Request, _ sequence: SequenceNumber, _ index: Int, _ result: String,
    _ replicaBit: UInt16
  ) -> Int? {
    let matchingIndices = entries.indices.filter { entries[$0].request == request }
    if let existingIndex = matchingIndices.last(where: {
      entries[$0].sequence == sequence && entries[$0].indexInBatch == index
        && entries[$0].result == result
    }) {
      entries[existingIndex].executedByMask |= replicaBit
      return existingIndex
    }
    guard request.timestamp > discardedUpTo else { return nil }
    var entryIndex = matchingIndices.first { entries[$0].sequence == .zero }
    if entryIndex == nil {
      let wasRequested = matchingIndices.contains { entries[$0].wasSentByClient }
      entries.append(ClientRequestLog.Entry(request: request, wasSentByClient: wasRequested))
      hasInconsistentExecution = true
      entryIndex = entries.count - 1
    }
    guard let entryIndex else { return nil }
    entries[entryIndex].sequence = sequence
    entries[entryIndex].indexInBatch = index
    entries[entryIndex].result = result
    entries[entryIndex].executedByMask = replicaBit
    return entryIndex
  }

  mutating func discardEntries(upTo n: Int) {
    guard
      let lastDiscardedIndex = entries.lastIndex(where: {
        $0.sequence > .zero && $0.sequence.number <= n
      }),
      lastDiscardedIndex >= 32
    else { return }
    discardedUpTo = max(
      discardedUpTo, entries[...lastDiscardedIndex].map(\.request.timestamp).max() ?? discardedUpTo)
    entries.removeFirst(lastDiscardedIndex + 1)
  }
}
