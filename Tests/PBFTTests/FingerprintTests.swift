import PBFT
import Testing

@Suite struct `Fingerprints (64-bit hashes) of values, messages and replicas` {
  private func fingerprintBits<each Part: Fingerprintable>(_ part: repeat each Part) -> UInt64 {
    var fingerprint = Fingerprint()
    repeat fingerprint.combine(each part)
    return fingerprint.bits
  }

  @Test func `fingerprints are the same in every process and on every machine`() {
    #expect(Fingerprint().bits == expectedFingerprints[0])
    #expect(fingerprintBits(0) == expectedFingerprints[1])
    #expect(fingerprintBits(-1, true, "alice", [1, 2], Int?.none) == expectedFingerprints[2])
    #expect(
      fingerprintBits("a longer text than one word", View(3), Digest(of: [1, 2, 3]))
        == expectedFingerprints[3])
  }

  /// The recorded fingerprints of the fixed inputs above.
  ///
  /// Changes to the protocol do not affect these values.
  private let expectedFingerprints: [UInt64] = [
    7_960_286_522_194_355_700, 12_029_595_529_454_348_935, 13_544_717_955_188_535_295,
    8_737_331_026_246_616_903,
  ]

  @Test func `a string is fingerprinted by hashing first its length and then its bytes`() {
    for count in 0...40 {
      let bytes: [UInt8] = (0..<count).map { (index: Int) in UInt8(index * 7 % 96) + 32 }
      let text = String(decoding: bytes, as: UTF8.self)
      var expected = Fingerprint()
      expected.combine(count)
      var word = UInt64(0)
      for (index, byte) in text.utf8.enumerated() {
        word = word << 8 | UInt64(byte)
        if index % 8 == 7 || index == count - 1 { expected.combine(word) }
      }
      #expect(fingerprintBits(text) == expected.bits, "\(count) bytes")
    }
  }

  @Test func `different inputs, such as ("ab", "c") and ("a", "bc"), have different fingerprints`()
  {
    // The fingerprints within each group must all differ. The groups are by type, because values of
    // different types may share a fingerprint.
    let groups = [
      [
        fingerprintBits(), fingerprintBits(0), fingerprintBits(0, 0), fingerprintBits(1),
        fingerprintBits(-1), fingerprintBits(0, 1), fingerprintBits(1, 0), fingerprintBits(Int.max),
      ],
      ["", "\0", "\0\0", "a", "12345678", "12345678\0", "123456789"].map { fingerprintBits($0) },
      [
        fingerprintBits("ab", "c"), fingerprintBits("a", "bc"), fingerprintBits("", "abc"),
        fingerprintBits("abc", ""),
      ],
      [
        fingerprintBits([1], [2, 3]), fingerprintBits([1, 2], [3]),
        fingerprintBits([Int](), [1, 2, 3]), fingerprintBits([0], [Int]()),
      ],
      [
        fingerprintBits(Int?.none, Int?.some(0)), fingerprintBits(Int?.some(0), Int?.none),
        fingerprintBits(Int?.none, Int?.none),
      ],
    ]
    for group in groups { #expect(Set(group).count == group.count, "\(group)") }
    var distinctFingerprints: Set<UInt64> = []
    for first in 0..<300 {
      for second in 0..<300 { distinctFingerprints.insert(fingerprintBits(first, second)) }
    }
    #expect(distinctFingerprints.count == 90_000)
  }

  @Test func `flipping any input bit changes about half of the fingerprint's bits`() {
    let baseline = fingerprintBits(1, 2, 3)
    for index in 0..<3 {
      for bit in 0..<64 {
        var words: [UInt64] = [1, 2, 3]
        words[index] ^= 1 << UInt64(bit)
        let changedBitCount = (fingerprintBits(words[0], words[1], words[2]) ^ baseline)
          .nonzeroBitCount
        #expect(
          (12...52).contains(changedBitCount),
          "bit \(bit) of word \(index) changes \(changedBitCount)")
      }
    }
  }

  // MARK: Fingerprints of messages and replicas

  @Test func `a message fingerprint depends on the signer but not on the signature scheme`() {
    let fixture = ReplicaFixture()
    var ed25519Fixture = ReplicaFixture()
    ed25519Fixture.signatureScheme = .ed25519
    let digest = fixture.batchA.digest
    let prepares = [
      fixture.prepare(0, 1, digest, from: 1), fixture.prepare(0, 1, digest, from: 2),
      fixture.prepare(0, 1, digest, from: 1, by: fixture.signingKey(2)),
      fixture.prepare(0, 1, digest, from: 1, by: .broken), fixture.prepare(0, 2, digest, from: 1),
      fixture.prepare(1, 1, digest, from: 1), fixture.prepare(0, 1, fixture.batchB.digest, from: 1),
    ]
    #expect(Set(prepares.map { fingerprintBits(Message.prepare($0)) }).count == prepares.count)
    #expect(
      fingerprintBits(prepares[0]) == fingerprintBits(ed25519Fixture.prepare(0, 1, digest, from: 1))
    )
    #expect(
      fingerprintBits(ed25519Fixture.prepare(0, 1, digest, from: 1, by: .broken))
        == fingerprintBits(prepares[3]))

    // A batch's fingerprint covers both its requests and the validity of their signatures.
    let forgedBatch = Batch([fixture.request(0, by: fixture.signingKey(ofClient: 1))])
    #expect(
      forgedBatch.digest == fixture.batchA.digest
        && fingerprintBits(forgedBatch) != fingerprintBits(fixture.batchA))
  }

  @Test func `a replica's fingerprint changes with its state and is the same for equal states`() {
    let fixture = ReplicaFixture()
    var (first, second) = (fixture.replica(1), fixture.replica(1))
    var distinctFingerprints: Set<UInt64> = [fingerprintBits(first)]
    #expect(fingerprintBits(fixture.replica(2)) != fingerprintBits(first))
    let digest = fixture.batchA.digest
    let messages: [Message] = [
      .request(fixture.request(0)), .prePrepare(fixture.prePrepare(0, 1, digest), fixture.batchA),
      .prepare(fixture.prepare(0, 1, digest, from: 2)),
      .prepare(fixture.prepare(0, 1, digest, from: 3)),
      .commit(fixture.commit(0, 1, digest, from: 2)),
      .commit(fixture.commit(0, 1, digest, from: 3)),
    ]
    for message in messages {
      _ = first.step(.receive(message, link: message.author))
      #expect(
        first != second && fingerprintBits(first) != fingerprintBits(second), "\(message.kind)")
      _ = second.step(.receive(message, link: message.author))
      #expect(
        first == second && fingerprintBits(first) == fingerprintBits(second), "\(message.kind)")
      #expect(distinctFingerprints.insert(fingerprintBits(first)).inserted, "\(message.kind)")
    }
    #expect(first.lastExecuted == SequenceNumber(1))
    let fingerprintBefore = fingerprintBits(first)
    first.corruptState()
    #expect(fingerprintBits(first) != fingerprintBefore)
  }
}
