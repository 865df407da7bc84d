import Testing

@testable import PBFT

@Suite struct `The replicated service` {
  @Test func `get, put, add, append and delete return the expected results`() {
    var store = KeyValueStore()
    #expect(store.execute(.get(key: "x")) == "nil")
    #expect(store.execute(.put(key: "x", value: "1")) == "nil")
    #expect(store.execute(.put(key: "x", value: "2")) == "1")
    #expect(store.execute(.add(key: "x", amount: 40)) == "42")
    #expect(store.execute(.add(key: "new", amount: -1)) == "-1")
    #expect(store.execute(.append(key: "x", value: "a")) == "42a")
    #expect(store.execute(.add(key: "x", amount: 5)) == "5")
    #expect(store.execute(.get(key: "x")) == "5")
    #expect(store.execute(.delete(key: "x")) == "5")
    #expect(store.execute(.delete(key: "x")) == "nil")
    #expect(store["x"] == nil && store["new"] == "-1")
  }

  @Test func `the result of two appends depends on their execution order`() {
    var first = KeyValueStore()
    var second = KeyValueStore()
    for value in ["a", "b"] { _ = first.execute(.append(key: "x", value: value)) }
    for value in ["b", "a"] { _ = second.execute(.append(key: "x", value: value)) }
    #expect(first["x"] == "ab" && second["x"] == "ba" && first != second)
  }

  @Test
  func `"add" gives 0 on overflow, and "append" keeps the end of a value that grows too long`() {
    var store = KeyValueStore()
    _ = store.execute(.put(key: "n", value: String(Int.max)))
    #expect(store.execute(.add(key: "n", amount: 1)) == "0")
    for _ in 0..<100 { _ = store.execute(.append(key: "t", value: "abcde")) }
    #expect(store["t"]?.utf8.count == KeyValueStore.maxValueLength)
    #expect(store["t"]?.hasSuffix("abcde") == true)
  }

  @Test func `equal states have equal digests, regardless of the operations that built them`() {
    var first = Snapshot()
    var second = Snapshot()
    for key in ["a", "b", "c"] { _ = first.store.execute(.put(key: key, value: key)) }
    for key in ["c", "z", "a", "b"] { _ = second.store.execute(.put(key: key, value: key)) }
    #expect(first.digest != second.digest)
    _ = second.store.execute(.delete(key: "z"))
    #expect(first == second && first.digest == second.digest)
  }

  @Test func `the last reply to each client is part of the replicated state`() {
    var stateWithReply = Snapshot()
    stateWithReply.replies[ClientID(1)] = ReplyTable.Entry(timestamp: Timestamp(1), result: "r")
    #expect(stateWithReply.digest != Snapshot().digest)
    #expect(stateWithReply.replies.entriesByClient.map(\.client) == [ClientID(1)])
  }
}

@Suite struct `Canonical encoding` {
  @Test
  func `integers encode as eight big-endian bytes, and strings have a length prefix`() {
    var encoder = Encoder(tag: "T")
    encoder.append(258)
    encoder.append(-1)
    encoder.append("é")
    let tagBytes: [UInt8] = [0, 0, 0, 0, 0, 0, 0, 1, 84]
    let integerBytes: [UInt8] = [0, 0, 0, 0, 0, 0, 1, 2]
    let stringBytes: [UInt8] = [0, 0, 0, 0, 0, 0, 0, 2, 0xC3, 0xA9]
    #expect(
      encoder.bytes == tagBytes + integerBytes + Array(repeating: 255, count: 8) + stringBytes)
  }

  @Test func `lists of strings encode differently even if they concatenate to the same text`() {
    func bytes(_ parts: [String]) -> [UInt8] {
      var encoder = Encoder(tag: "")
      for part in parts { encoder.append(part) }
      return encoder.bytes
    }
    #expect(bytes(["ab", "c"]) != bytes(["a", "bc"]))
    #expect(bytes(["abc"]) != bytes(["abc", ""]))
  }

  @Test func `the digest of empty input matches the standard SHA-256 value`() {
    #expect(
      Digest(of: []).description
        == "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855")
    #expect(Digest(of: []).bytes.count == 32)
  }

  @Test func `the digest of a batch depends on its requests and their order`() {
    let fixture = ReplicaFixture()
    let (first, second) = (fixture.request(0), fixture.request(1))
    #expect(Batch([first, second]).digest != Batch([second, first]).digest)
    #expect(Batch([first]).digest != Batch([first, second]).digest)
    #expect(Batch([]).digest == Batch.null.digest && Batch.null.isNull)
  }
}
