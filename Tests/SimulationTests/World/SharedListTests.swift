import PBFT
import SeedSupport
import Testing

@testable import Simulation

/// Compares collections that share storage between copies with plain arrays.
@Suite struct `Collections with shared storage` {
  private static let runs = 40

  @Test func `a ChunkedList and its copies behave like independent arrays`() {
    for seed in Seeds.part(0, of: 1, outOf: Self.runs) {
      var chance = SplitMix64(seed)
      var pairs = [(list: ChunkedList<Int>(), plain: [Int]())]
      for number in 0..<4_000 {
        let place = Int.random(in: 0..<pairs.count, using: &chance)
        switch Int.random(in: 0..<100, using: &chance) {
        case 0 where pairs.count < 6: pairs.append(pairs[place])
        case 1..<30 where !pairs[place].plain.isEmpty:
          let index = Int.random(in: 0..<pairs[place].plain.count, using: &chance)
          pairs[place].list[index] = number
          pairs[place].plain[index] = number
        default:
          pairs[place].list.append(number)
          pairs[place].plain.append(number)
        }
      }
      for (list, plain) in pairs where Array(list) != plain || list != ChunkedList(plain) {
        fail("a list of \(plain.count) is not what it was", seed)
      }
    }
  }

  @Test func `a DigestList and its copy keep each digest at its first insertion index`() {
    let digests = (0..<3_000).map { Digest(of: [UInt8($0 & 255), UInt8($0 >> 8)]) }
    for seed in Seeds.part(0, of: 1, outOf: 4) {
      var chance = SplitMix64(seed)
      var (list, plain) = (DigestList(), [Digest]())
      var kept = (list, plain)
      for number in 0..<4_000 {
        if number == 1_000 { kept = (list, plain) }
        let digest = digests[Int.random(in: 0..<digests.count, using: &chance)]
        let isNew = !plain.contains(digest)
        if list.insert(digest) != isNew { fail("\(digest) is \(isNew ? "new" : "known")", seed) }
        if isNew { plain.append(digest) }
      }
      for (list, plain) in [kept, (list, plain)] {
        if Array(list) != plain { fail("another order", seed) }
        let isFound = digests.allSatisfy {
          list.firstIndex(of: $0) == plain.firstIndex(of: $0)
            && list.firstIndex(beginning: $0.first) == plain.firstIndex(of: $0)
        }
        if !isFound { fail("a digest stands elsewhere", seed) }
      }
    }
  }

  @Test func `a ClientRequestLog matches a naive linear-search implementation`() {
    let signers = [0, 1].map {
      Signer(owner: $0 == 0 ? .client(alice) : .replica(r0), seed: 1, scheme: .ideal)
    }
    for seed in Seeds.part(0, of: 1, outOf: Self.runs) {
      var chance = SplitMix64(seed)
      func below(_ bound: Int) -> Int { Int.random(in: 0..<bound, using: &chance) }
      var (ledger, plain) = (ClientRequestLog(), ReferenceRequestLog())
      var requests: [Request] = []
      for number in 0..<1_500 {
        if requests.isEmpty || below(4) == 0 {
          // Timestamps mostly increase, but some are out of order or repeated, and some requests
          // are forged by R0.
          let timestamp = [number, number, number, below(number + 1), .max - below(3)][below(5)]
          let request = Request(
            .add(key: "x", amount: below(2)), timestamp: Timestamp(timestamp), client: alice,
            by: signers[below(8) / 7])
          requests.append(request)
          if below(8) > 0 {
            ledger.asked(request)
            plain.asked(request)
          }
        } else {
          let request = requests[max(0, requests.count - 1 - below(below(9) == 0 ? 1_000 : 5))]
          let n = SequenceNumber(number / 8 + 1 + below(2))
          let (result, bit) = (["a", "b"][below(12) / 11], UInt16(1) << UInt16(below(4)))
          let found = ledger.executed(request, n, below(2) / 2, result, bit)
          if found != plain.executed(request, n, 0, result, bit) {
            fail("execution \(number) is found elsewhere", seed)
          }
        }
        if number % 200 == 199, seed % 2 == 0 {
          ledger.forget(upTo: number / 8 - 10)
          plain.forget(upTo: number / 8 - 10)
        }
      }
      if Array(ledger.entries) != plain.entries || ledger.isIrregular != plain.isIrregular {
        fail("the entries differ", seed)
      }
      for request in requests {
        let places = plain.entries.indices.filter {
          plain.entries[$0].request.timestamp == request.timestamp
        }
        if ledger.places(of: request.timestamp) != places { fail("\(request) is elsewhere", seed) }
      }
    }
  }
}

/// A naive `ClientRequestLog`: one array, searched from its end.
private struct ReferenceRequestLog {
  var entries: [ClientRequestLog.Entry] = []
  var isIrregular = false
  var forgotten = Timestamp(0)

  mutating func asked(_ request: Request) {
    entries.append(ClientRequestLog.Entry(request: request, isAsked: true))
  }

  mutating func executed(
    _ request: Request, _ sequence: SequenceNumber, _ index: Int, _ result: String, _ bit: UInt16
  ) -> Int? {
    let same = entries.indices.filter { entries[$0].request == request }
    if let known = same.last(where: {
      entries[$0].sequence == sequence && entries[$0].index == index && entries[$0].result == result
    }) {
      entries[known].replicas |= bit
      return known
    }
    guard request.timestamp > forgotten else { return nil }
    var place = same.first { entries[$0].sequence == .zero }
    if place == nil {
      let isAsked = same.contains { entries[$0].isAsked }
      entries.append(ClientRequestLog.Entry(request: request, isAsked: isAsked))
      isIrregular = true
      place = entries.count - 1
    }
    guard let place else { return nil }
    entries[place].sequence = sequence
    entries[place].index = index
    entries[place].result = result
    entries[place].replicas = bit
    return place
  }

  mutating func forget(upTo n: Int) {
    guard let last = entries.lastIndex(where: { $0.sequence > .zero && $0.sequence.number <= n }),
      last >= 32
    else { return }
    forgotten = max(forgotten, entries[...last].map(\.request.timestamp).max() ?? forgotten)
    entries.removeFirst(last + 1)
  }
}
