import Testing

@testable import PBFT

/// Tests that replicas use the membership that is stored in the replicated state, even if it
/// differs from the initial membership.
@Suite struct `Membership as part of the replicated state` {
  private static let fixture = ReplicaFixture()
  /// The first view of epoch 1, the period after the first membership change.
  private static let firstViewOfEpoch1 = View(0, in: 1).number

  /// A replicated state in which R4 joins the cluster after sequence number 4, and R3 becomes the
  /// primary.
  private static var state: Snapshot {
    var state = Snapshot()
    state.memberships = [
      Membership(
        epoch: 1, since: SequenceNumber(4), leading: [3, 2, 1, 0, 4].map { ReplicaID($0) })
    ]
    return state
  }

  /// Returns a signed CHECKPOINT for sequence number `n`.
  ///
  /// `epoch` is the membership epoch that the message names. It defaults to the epoch that contains
  /// `n`.
  private static func checkpoint(
    _ n: Int, _ digest: Digest, from replica: Int, in epoch: Int? = nil
  ) -> Checkpoint {
    Checkpoint(
      sequence: SequenceNumber(n), digest: digest, replica: ReplicaID(replica),
      in: epoch ?? (n > 4 ? 1 : 0), by: fixture.signingKey(replica))
  }

  private static func checkpointCertificate(_ n: Int, from replicas: [Int]) -> StableProof {
    StableProof(
      sequence: SequenceNumber(n), digest: state.digest,
      checkpoints: replicas.map { checkpoint(n, state.digest, from: $0) })
  }

  /// Returns R1, restored from a disk that holds the state after sequence number 4.
  private static func restoredReplica() -> Replica {
    var disk = StableStorage()
    disk.write(.checkpoint(fixture.checkpoint(4, state.digest, from: 1), state))
    disk.write(.stable(checkpointCertificate(4, from: [0, 1, 2])))
    return Replica(
      restoring: disk, as: ReplicaID(1), settings: fixture.settings, signer: fixture.signingKey(1))
  }

  @Test
  func `member lists that differ only by a trailing replica ID 0 give different state digests`() {
    func digest(_ members: [Int]) -> Digest {
      var state = Snapshot()
      state.memberships = [
        Membership(epoch: 1, since: SequenceNumber(4), leading: members.map { ReplicaID($0) })
      ]
      return state.digest
    }
    // The member list is encoded with four bits per replica ID. R0 is encoded as 0000, so a
    // trailing R0 could be mistaken for unused bits.
    #expect(digest([1, 2, 3, 4]) != digest([1, 2, 3, 4, 0]))
  }

  @Test func `a membership change alters the state digest`() {
    #expect(Self.state.digest != Snapshot().digest)
    let initialEpochReplica = Self.fixture.replica(1)
    #expect(
      initialEpochReplica.members(at: SequenceNumber(9)) == Self.fixture.settings.initialMembers)
  }

  @Test func `a replica restarted after a membership change uses the new primary and quorum size`()
  {
    var replica = Self.restoredReplica()
    #expect(replica.primary == ReplicaID(3))
    #expect(replica.voteThresholds.quorum == 4 && replica.voteThresholds.prepares == 3)
    // R4 is a new member, so only a replica that knows of the membership change accepts its vote.
    let vote = Message.prepare(
      Self.fixture.prepare(Self.firstViewOfEpoch1, 5, Self.fixture.batchA.digest, from: 4))
    #expect(replica.deliver(vote)?.verdict != .refused)
    var initialEpochReplica = Self.fixture.replica(1)
    #expect(initialEpochReplica.deliver(vote)?.rule == .knownSender)
    // Changing the settings during a run does not restore the initial membership.
    var settings = Self.fixture.settings
    settings.rulesOff = [.join]
    replica.use(settings)
    #expect(replica.primary == ReplicaID(3) && replica.voteThresholds.quorum == 4)
  }

  @Test
  func `a CHECKPOINT is rejected if its sender was not a member at that sequence number`() {
    var replica = Self.restoredReplica()
    func ruleAppliedTo(_ message: Message) -> Rule? { replica.deliver(message)?.rule }
    let digest = Self.fixture.batchA.digest
    #expect(ruleAppliedTo(.checkpoint(Self.checkpoint(6, digest, from: 5))) == .knownSender)
    #expect(ruleAppliedTo(.checkpoint(Self.checkpoint(4, digest, from: 4))) == .knownSender)
    #expect(ruleAppliedTo(.checkpoint(Self.checkpoint(6, digest, from: 4))) == .checkpointCounts)
  }

  @Test func `a CHECKPOINT that names the wrong membership epoch is not counted as a vote`() {
    var replica = Self.restoredReplica()
    #expect(
      replica.deliver(.checkpoint(Self.checkpoint(6, Self.state.digest, from: 2, in: 0)))?.rule
        == .sameEpoch)
    for (epoch, expectedSignerCount) in [(0, 3), (1, 0)] {
      let votes = (0...2).map { Self.checkpoint(4, Self.state.digest, from: $0, in: epoch) }
      let proof = EpochProof(
        members: Self.state.memberships[0], service: Self.state.serviceDigest, checkpoints: votes)
      #expect(
        proof.signerCount(among: Self.fixture.settings.initialMembers, after: [])
          == expectedSignerCount)
      let viewChange = Self.fixture.viewChange(
        1, from: 2, stable: proof.startingCheckpoint(after: []))
      #expect(replica.rejection(of: viewChange)?.rule == (epoch == 0 ? nil : .stableProof))
    }
  }

  @Test
  func `a checkpoint certificate needs a quorum of the members as of its sequence number`() {
    let replica = Self.restoredReplica()
    func rejectingRule(_ stable: StableProof) -> Rule? {
      replica.rejection(of: Self.fixture.viewChange(1, from: 2, stable: stable))?.rule
    }
    #expect(rejectingRule(Self.checkpointCertificate(4, from: [0, 1, 2])) == nil)
    #expect(rejectingRule(Self.checkpointCertificate(4, from: [0, 1, 4])) == .stableProof)
    #expect(rejectingRule(Self.checkpointCertificate(6, from: [0, 1, 2])) == .stableProof)
    #expect(rejectingRule(Self.checkpointCertificate(6, from: [0, 1, 2, 4])) == nil)
  }
}
