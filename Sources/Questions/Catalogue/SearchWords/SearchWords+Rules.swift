internal import PBFT
internal import PromptLanguage

/// The words for the entries that disable a rule.
extension SearchWords {
  /// The words for the rules that students ask about; every rule is also found by its name and title.
  static let byRule: [Rule: SearchWords] = [
    .authentic: SearchWords(
      keywords: "signatures, unsigned, authentication, cryptography, verify",
      phrasings: """
        why do we need signatures
        messages are not signed
        nobody signs anything
        the attacker can forge signatures
        the cryptography is broken
        anyone can pretend to be anyone because there is no authentication
        replicas do not check who sent a message
        """,
      related: """
        messages carry neither signatures nor MACs
        we drop the crypto and take everyone at their word
        we turn off signature checking
        there are no digital signatures
        """),
    .clusterSize: SearchWords(
      names: "tolerates",
      keywords: "three, only, 2f+1, 3f",
      phrasings: """
        we only have three servers
        why do we need 3f + 1 replicas and not 2f + 1
        would three nodes be enough if one of them lies
        why do we need four replicas for one fault
        """,
      related: """
        we use fewer replicas
        there are just three replicas in total and one is Byzantine
        n is 3f
        why are three replicas not enough
        """),
    .quorum: SearchWords(
      keywords: "disable, f+1, 2f, smaller, size, majority",
      phrasings: """
        the quorum is smaller
        why do we need 2f + 1 votes
        would f + 1 votes be enough
        we only wait for two commits instead of three
        the quorums do not overlap
        """,
      related: """
        a simple majority is enough as in Raft
        the prepare and commit quorums are lowered to f + 1
        two votes are sufficient to decide instead of three
        a replica commits with only two matching commits
        """),
    .majority: SearchWords(
      keywords: "smaller, size",
      phrasings: """
        the quorum is smaller than a majority
        why do we need a majority
        """),
    .requestFresh: SearchWords(
      names: "fresh",
      phrasings: """
        replicas do not check for duplicate requests
        replicas do not remember the last reply to each client
        """),
    .relayRequest: SearchWords(
      keywords: "never",
      phrasings: """
        the backups do not pass client requests on to the primary
        why does a backup relay the request
        """),
    .requestDuringViewChange: SearchWords(
      related: "a client sends a request in the middle of a view change"),
    .flowControl: SearchWords(
      related: "the primary proposes as fast as it can without waiting"),
    .logSlack: SearchWords(
      related: "the watermark window is no bigger than the checkpoint interval"),
    .active: SearchWords(
      phrasings: """
        a replica keeps processing normal messages after it has sent its view-change
        why must a replica stop voting during a view change
        """),
    .sameView: SearchWords(
      phrasings: """
        replicas accept messages from an old view
        why do we need to check the view number
        """,
      related: "messages have no view number"),
    .bufferBound: SearchWords(
      related: """
        a faulty replica fills the memory of the others with messages for future views
        """),
    .withinWatermarks: SearchWords(
      phrasings: """
        why do we need the low and high watermarks
        we remove the watermarks
        nobody checks the watermarks
        there is no limit on sequence numbers
        backups do not check the range of the sequence number
        """,
      related: """
        backups do not check that the sequence number lies between h and H
        we take away the water marks
        the primary can use any number that it likes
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
        """,
      related: "why do we need digests"),
    .requestsAuthentic: SearchWords(
      phrasings: """
        nobody checks the signature of the client
        why do clients have to sign their requests
        """),
    .onePrePrepare: SearchWords(
      phrasings: """
        a backup accepts a second pre-prepare for the same view and sequence number
        a replica says yes to two conflicting proposals
        """),
    .notFromPrimary: SearchWords(
      phrasings: "why does the primary send no prepare",
      related: "the primary also sends a prepare"),
    .voteForOtherDigest: SearchWords(
      phrasings: "replicas count votes without comparing the digests"),
    .prepareRound: SearchWords(
      keywords: "skip, phase",
      phrasings: """
        we skip the prepare phase
        there is no prepare phase
        why do we need the prepare phase
        we go straight from pre-prepare to commit
        we remove the prepare messages from the protocol
        we leave out the second phase
        """,
      related: """
        the backups just trust the order of the primary
        we keep only the first and the third phase
        the protocol goes from pre-prepare directly to commit
        we get rid of prepare
        """),
    .prepared: SearchWords(
      phrasings: """
        we wait for fewer prepares
        one prepare from a backup is enough to be prepared
        why do we need 2f prepares
        """),
    .primaryVotes: SearchWords(
      keywords: "unanimous, every, everyone, 3f+1, larger, quorum",
      phrasings: "the quorum is bigger",
      related: """
        we wait for all four replicas instead of three
        everyone has to agree
        every replica must confirm before we go on
        the quorum is four
        """),
    .committed: SearchWords(
      keywords: "skip, only two phases",
      phrasings: """
        why do we need the commit phase
        we skip the commit phase
        we remove the commit round
        are two phases not enough
        replicas execute as soon as they are prepared
        why do we need three phases
        we leave out the third phase
        we stop after prepare and reply without waiting for commits
        """,
      related: """
        two rounds ought to be enough since everybody has agreed after prepare
        we drop the commit phase to save time
        there is no third round
        we get rid of commit
        """),
    .executeInOrder: SearchWords(
      keywords: "execute",
      phrasings: """
        replicas execute requests out of order
        a replica executes as soon as a request commits, not in sequence number order
        why must we execute in order
        """,
      related: """
        a later request commits before an earlier one
        a replica gets the commits for the second request before the first
        """),
    .exactlyOnce: SearchWords(
      keywords: "timestamps",
      phrasings: """
        why do requests need timestamps
        requests have no timestamps
        """,
      related: """
        the same request is executed twice
        we remove the timestamp from the requests
        """),
    .replyCurrent: SearchWords(
      phrasings: "the client takes an old reply for the answer to its new request"),
    .oneReply: SearchWords(
      phrasings: "the client counts two replies from the same replica"),
    .replyQuorum: SearchWords(
      keywords: "one, first, trusts",
      phrasings: """
        the client believes the first answer that it gets
        why does the client have to wait for f + 1 replies
        the client only waits for one reply
        """,
      related: """
        the client just trusts the answer of the primary
        only the primary replies to the client
        why do all replicas answer the client directly
        the client takes whichever answer arrives first
        the client accepts a result without waiting for f + 1 matching replies
        one reply is enough for the client
        """),
    .rebroadcast: SearchWords(
      keywords: "retransmits, retry",
      phrasings: """
        the client never retries
        the client sends its request only once
        why does the client broadcast to all replicas
        """,
      related: """
        the client has no timeout
        the client asks one time and never repeats even when no answer comes
        the client just waits forever after its first try
        """),
    .stableCheckpoint: SearchWords(
      phrasings: """
        a checkpoint becomes stable with fewer votes
        why does a stable checkpoint need 2f + 1 messages
        a replica discards its log without waiting for the checkpoints of the others
        """,
      related: "one vote makes a checkpoint stable"),
    .garbageCollection: SearchWords(
      keywords: "never, discarded, grows",
      phrasings: """
        we never garbage collect the log
        the log keeps growing forever
        """,
      related: """
        why do we need checkpoints
        there are no checkpoints
        we turn checkpoints off
        no checkpoint is ever taken, so the log is never truncated
        the replicas keep all old messages and never clean up
        nothing is ever deleted from the log
        does the memory run out
        we never take checkpoints
        the replicas do not take any checkpoints
        """),
    .stateTransfer: SearchWords(
      phrasings: """
        a replica that is behind cannot fetch the state
        why do we need state transfer
        """),
    .checkpointVouched: SearchWords(
      phrasings: "a lagging replica believes the checkpoint of a single replica"),
    .dataDigest: SearchWords(
      phrasings: "a replica that is catching up trusts any state without checking the digest"),
    .statusHelps: SearchWords(
      phrasings: "lost messages are never retransmitted"),
    .timeout: SearchWords(
      keywords: "no view change",
      phrasings: """
        why do we need view changes
        there is no view change
        the primary can never be replaced
        we keep the same leader forever
        the backups have no timers and wait forever
        """,
      related: """
        there are no timeouts at all
        the view-change mechanism is disabled and the primary fails
        it is forbidden to change the leader
        we remove view changes
        """),
    .backOff: SearchWords(
      names: "a rule off",
      keywords: "exponential, backoff, fixed",
      phrasings: """
        why does the timeout have to grow exponentially
        the timer stays the same after each failed view change
        we use a constant timeout
        the timeout never increases
        """,
      related: """
        we keep the waiting time the same each time instead of making it twice as long
        the timer never backs off
        """),
    .resend: SearchWords(
      phrasings: "a lost view-change is never sent again"),
    .stableProof: SearchWords(
      phrasings: "nobody verifies the checkpoint in a view-change"),
    .preparedProofs: SearchWords(
      phrasings: """
        nobody verifies the certificates in a view-change
        the new primary believes every claim without proof
        """),
    .join: SearchWords(
      phrasings: """
        why does a replica join a view change when it sees f + 1 others ask for it
        replicas do not join the view change of the others
        """),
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
    .newViewComputed: SearchWords(
      names: "trusts",
      keywords: "verify, unchecked",
      phrasings: """
        why do the backups need to verify the new-view
        the backups accept the new-view without checking it
        """,
      related: "everyone just believes the new primary"),
    .proofsInViewChange: SearchWords(
      phrasings: """
        why does the view-change message have to carry the prepared certificates
        the view change carries nothing over from the previous view
        """,
      related: """
        the new primary starts from scratch and forgets the old requests
        view-change messages omit the set P
        nobody tells the new primary what was prepared in the old view
        the view-change has no proofs
        """),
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
    .durablePrePrepared: SearchWords(
      phrasings: "the power fails before a vote is flushed to disk",
      related: """
        replicas never write to disk
        nothing is saved and the log is only in memory
        why do we need stable storage
        """),
    .durablePrepared: SearchWords(
      related: "a replica does not save what it has prepared"),
    .durableView: SearchWords(
      phrasings: "a replica does not save its view number"),
    .rollBack: SearchWords(
      related: "a tentatively executed request has to be undone after a view change"),
    .tentativeQuorum: SearchWords(
      phrasings: "the client accepts f + 1 matching replies with tentative execution"),
    .digestReply: SearchWords(
      related: "the replica that sends the full reply is the faulty one"),
    .readCommitted: SearchWords(
      related: """
        a client reads while another is writing
        a read-only request races with a write
        """),
    .readQuorum: SearchWords(
      phrasings: "why does a read-only request need 2f + 1 matching replies",
      related: "can a read return stale data"),
  ]
}
