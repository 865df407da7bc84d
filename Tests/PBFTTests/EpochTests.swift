import Testing

@testable import PBFT

/// A state may name other members than those who began: replicas go by it.
@Suite struct `The members are a part of the state` {
  private static let fixture = ReplicaFixture()
  /// The first view of epoch 1.
  private static let view = View(0, in: 1).number

  /// From n = 5 on there are five members, and R3 leads them first.
  private static var state: Snapshot {
    var state = Snapshot()
    state.epochs = [
      Membership(
        epoch: 1, since: SequenceNumber(4), leading: [3, 2, 1, 0, 4].map { ReplicaID($0) })
    ]
    return state
  }

  /// Signed for the epoch that decides on n, unless another is named.
  private static func checkpoint(
    _ n: Int, _ digest: Digest, from replica: Int, in epoch: Int? = nil
  ) -> Checkpoint {
    Checkpoint(
      sequence: SequenceNumber(n), digest: digest, replica: ReplicaID(replica),
      in: epoch ?? (n > 4 ? 1 : 0), by: fixture.key(replica))
  }

  private static func stable(_ n: Int, from replicas: [Int]) -> StableProof {
    StableProof(
      sequence: SequenceNumber(n), digest: state.digest,
      checkpoints: replicas.map { checkpoint(n, state.digest, from: $0) })
  }

  /// R1, started from a disk that holds the state after n = 4.
  private static func replica() -> Replica {
    var disk = StableStorage()
    disk.write(.checkpoint(fixture.checkpoint(4, state.digest, from: 1), state))
    disk.write(.stable(stable(4, from: [0, 1, 2])))
    return Replica(
      restoring: disk, as: ReplicaID(1), settings: fixture.settings, signer: fixture.key(1))
  }

  @Test func `who is a member is told by the digest, whoever leads`() {
    func digest(_ members: [Int]) -> Digest {
      var state = Snapshot()
      state.epochs = [
        Membership(epoch: 1, since: SequenceNumber(4), leading: members.map { ReplicaID($0) })
      ]
      return state.digest
    }
    // R0 at the end is four zeros more in the order.
    #expect(digest([1, 2, 3, 4]) != digest([1, 2, 3, 4, 0]))
  }

  @Test func `it has another digest, and the founders' is what it was`() {
    #expect(Self.state.digest != Snapshot().digest)
    let founded = Self.fixture.replica(1)
    #expect(founded.members(at: SequenceNumber(9)) == Self.fixture.settings.founders)
  }

  @Test func `who starts from it follows its primary and counts its quorum`() {
    var replica = Self.replica()
    #expect(replica.primary == ReplicaID(3))
    #expect(replica.needs.quorum == 4 && replica.needs.prepares == 3)
    // R4 is a stranger to the founders.
    let vote = Message.prepare(Self.fixture.prepare(Self.view, 5, Self.fixture.a.digest, from: 4))
    #expect(replica.take(vote)?.verdict != .refused)
    var founded = Self.fixture.replica(1)
    #expect(founded.take(vote)?.rule == .knownSender)
    // What the laboratory changes does not bring the founders back.
    var settings = Self.fixture.settings
    settings.rulesOff = [.join]
    replica.use(settings)
    #expect(replica.primary == ReplicaID(3) && replica.needs.quorum == 4)
  }

  @Test func `who has left has a say about the numbers that it decided on, and no other`() {
    var replica = Self.replica()
    func rule(_ message: Message) -> Rule? { replica.take(message)?.rule }
    let digest = Self.fixture.a.digest
    #expect(rule(.checkpoint(Self.checkpoint(6, digest, from: 5))) == .knownSender)
    #expect(rule(.checkpoint(Self.checkpoint(4, digest, from: 4))) == .knownSender)
    #expect(rule(.checkpoint(Self.checkpoint(6, digest, from: 4))) == .checkpointCounts)
  }

  @Test func `a CHECKPOINT counts only under the key of the epoch that decides on its number`() {
    var replica = Self.replica()
    #expect(
      replica.take(.checkpoint(Self.checkpoint(6, Self.state.digest, from: 2, in: 0)))?.rule
        == .sameEpoch)
    for (epoch, signers) in [(0, 3), (1, 0)] {
      let votes = (0...2).map { Self.checkpoint(4, Self.state.digest, from: $0, in: epoch) }
      let proof = EpochProof(
        members: Self.state.epochs[0], service: Self.state.serviceDigest, checkpoints: votes)
      #expect(proof.signers(among: Self.fixture.settings.founders, after: []) == signers)
      let change = Self.fixture.viewChange(1, from: 2, stable: proof.stable(after: []))
      #expect(replica.rejection(of: change)?.rule == (epoch == 0 ? nil : .stableProof))
    }
  }

  @Test func `a certificate is counted by those who decided on its number`() {
    let replica = Self.replica()
    func refusal(_ stable: StableProof) -> Rule? {
      replica.rejection(of: Self.fixture.viewChange(1, from: 2, stable: stable))?.rule
    }
    #expect(refusal(Self.stable(4, from: [0, 1, 2])) == nil)
    #expect(refusal(Self.stable(4, from: [0, 1, 4])) == .stableProof)
    #expect(refusal(Self.stable(6, from: [0, 1, 2])) == .stableProof)
    #expect(refusal(Self.stable(6, from: [0, 1, 2, 4])) == nil)
  }
}
