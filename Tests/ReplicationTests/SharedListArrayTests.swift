import Replication
import Testing

@Suite struct `The SharedList collection` {
  @Test func `a SharedList behaves like an array, and mutating it leaves its copies unchanged`() {
    var random = SplitMix64(1)
    var (list, referenceArray) = (SharedList(0..<1_000), Array(0..<1_000))
    var copies: [(SharedList<Int>, [Int])] = []
    // The list stores its elements in chunks, and its chunks in groups. Grow and shrink the list
    // across both kinds of boundary.
    for value in 0..<1_500 {
      let index = referenceArray.count - Int.random(in: 0...40, using: &random)
      list.insert(value, at: index)
      referenceArray.insert(value, at: index)
      guard value % 50 == 49 else { continue }
      copies.append((list, referenceArray))
      let count = Int.random(in: 985...1_030, using: &random)
      list.truncate(to: count)
      referenceArray = Array(referenceArray.prefix(count))
      copies.append((list, referenceArray))
    }
    #expect(copies.allSatisfy { Array($0) == $1 && $0 == SharedList($1) })
    #expect(
      Fingerprint.bits { $0.combine(list) } == Fingerprint.bits { $0.combine(referenceArray) })
  }
}
