internal import PBFT

/// The words for the entries that disable a rule.
extension SearchWords {
  /// The words for the rules that students ask about; every rule is also found by its name and title.
  static let byRule: [Rule: SearchWords] = [
    .authentic: SearchWords(
      keywords: """
        signatures, unsigned, authentication, cryptography, verify, break safety, violation
        """,
      phrasings: """
        why do we need signatures
        messages are not signed
        nobody signs anything
        the attacker can forge signatures
        the cryptography is broken
        replicas do not check who sent a message
        turn off signature verification
        """),
    .clusterSize: SearchWords(
      keywords: "three, only, 2f+1, 3f, break safety, violation",
      phrasings: "we only have three servers"),
    .quorum: SearchWords(
      keywords: "disable, f+1, 2f, smaller, size, majority, break safety, violation",
      phrasings: """
        the quorum is smaller
        why do we need 2f + 1 votes
        would f + 1 votes be enough
        the quorums do not overlap
        the quorum is two
        the quorum is f + 1
        """),
    .majority: SearchWords(
      keywords: "smaller, size",
      phrasings: """
        the quorum is smaller than a majority
        why do we need a majority
        """),
    .requestFresh: SearchWords(
      phrasings: """
        replicas do not check for duplicate requests
        replicas do not remember the last reply to each client
        """),
    .relayRequest: SearchWords(
      keywords: "never",
      phrasings: "the backups do not pass client requests on to the primary"),
    .active: SearchWords(phrasings: "why must a replica stop voting during a view change"),
    .sameView: SearchWords(
      phrasings: """
        replicas accept messages from an old view
        why do we need to check the view number
        """),
    .withinWatermarks: SearchWords(
      phrasings: """
        why do we need the low and high watermarks
        nobody checks the watermarks
        there is no limit on sequence numbers
        backups do not check the range of the sequence number
        """),
    .oneVote: SearchWords(
      phrasings: """
        duplicate votes from the same replica are counted
        we do not check that the votes come from different replicas
        """),
    .fromPrimary: SearchWords(
      phrasings: """
        we do not check that the pre-prepare came from the primary
        any replica may propose
        """),
    .digestMatches: SearchWords(
      phrasings: """
        the backups do not check the digest in the pre-prepare
        two different requests have the same hash
        there is a hash collision
        """),
    .requestsAuthentic: SearchWords(
      phrasings: """
        nobody checks the signature of the client
        why do clients have to sign their requests
        """),
    .notFromPrimary: SearchWords(phrasings: "why does the primary send no prepare"),
    .voteForOtherDigest: SearchWords(
      phrasings: "replicas count votes without comparing the digests"),
    .prepareRound: SearchWords(
      keywords: "skip, phase, break safety, violation",
      phrasings: """
        why do we need the prepare phase
        we go straight from pre-prepare to commit
        we remove the prepare messages from the protocol
        we leave out the second phase
        """),
    .prepared: SearchWords(
      phrasings: """
        we wait for fewer prepares
        why do we need 2f prepares
        """),
    .primaryVotes: SearchWords(
      keywords: "unanimous, every, everyone, 3f+1, larger, quorum",
      phrasings: "the quorum is bigger"),
    .committed: SearchWords(
      keywords: "skip, only two phases, break safety, violation",
      phrasings: """
        why do we need the commit phase
        are two phases not enough
        replicas execute as soon as they are prepared
        why do we need three phases
        we leave out the third phase
        we stop after prepare and reply without waiting for commits
        """),
    .executeInOrder: SearchWords(
      keywords: "execute",
      phrasings: """
        replicas execute requests out of order
        why must we execute in order
        """),
    .exactlyOnce: SearchWords(
      keywords: "timestamps",
      phrasings: """
        why do requests need timestamps
        requests have no timestamps
        """),
    .oneReply: SearchWords(phrasings: "the client counts two replies from the same replica"),
    .replyQuorum: SearchWords(
      keywords: "one, first, trusts, break safety, violation",
      phrasings: """
        the client believes the first answer that it gets
        the client only waits for one reply
        """),
    .rebroadcast: SearchWords(
      keywords: "retransmits, retry",
      phrasings: """
        the client never retries
        the client sends its request only once
        why does the client broadcast to all replicas
        """),
    .stableCheckpoint: SearchWords(phrasings: "why does a stable checkpoint need 2f + 1 messages"),
    .garbageCollection: SearchWords(
      keywords: "never, discarded, grows",
      phrasings: """
        we never garbage collect the log
        the log keeps growing forever
        there are no checkpoints
        """,
      related: """
        nothing is ever deleted from the log
        we never take checkpoints
        """),
    .stateTransfer: SearchWords(
      phrasings: """
        a replica that is behind cannot fetch the state
        why do we need state transfer
        """),
    .checkpointVouched: SearchWords(
      phrasings: "a lagging replica believes the checkpoint of a single replica"),
    .statusHelps: SearchWords(phrasings: "lost messages are never retransmitted"),
    .timeout: SearchWords(
      keywords: "no view change",
      phrasings: """
        why do we need view changes
        there is no view change
        the primary can never be replaced
        we keep the same leader forever
        the backups have no timers and wait forever
        """),
    .backOff: SearchWords(
      keywords: "exponential, backoff, fixed",
      phrasings: """
        why does the timeout have to grow exponentially
        the timer stays the same after each failed view change
        we use a constant timeout
        the timeout never increases
        there is no exponential backoff
        """),
    .resend: SearchWords(phrasings: "a lost view-change is never sent again"),
    .preparedProofs: SearchWords(phrasings: "the new primary believes every claim without proof"),
    .join: SearchWords(phrasings: "replicas do not join the view change of the others"),
    .joinWeak: SearchWords(
      phrasings: """
        a single view-change message is enough to change the view
        one complaint is enough to replace the primary
        """),
    .newViewQuorum: SearchWords(
      phrasings: """
        the view change needs only f + 1 votes
        the new primary does not wait for 2f + 1 view-changes
        """),
    .newViewComputed: SearchWords(keywords: "verify, unchecked"),
    .highestView: SearchWords(
      phrasings: """
        two certificates from different views conflict
        different requests were prepared for one sequence number in two views
        the new primary picks the prepared certificate from the lowest view
        why does the highest view win
        """),
    .nullRequest: SearchWords(
      phrasings: """
        why do we need null requests
        the new primary does not fill the gaps with no-ops
        """),
    .durablePrePrepared: SearchWords(phrasings: "the power fails before a vote is flushed to disk"),
    .durableView: SearchWords(phrasings: "a replica does not save its view number"),
    .tentativeQuorum: SearchWords(
      phrasings: "the client accepts f + 1 matching replies with tentative execution"),
    .readQuorum: SearchWords(
      phrasings: "why does a read-only request need 2f + 1 matching replies"),
  ]
}
