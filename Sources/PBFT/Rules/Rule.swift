/// A protocol rule, such as "only the primary may send PRE-PREPAREs".
///
/// `RuleDefinition.of(_:)`, below, states each rule in full. Scenarios, traces and the screen
/// identify a rule by its name, such as `within-watermarks`. The raw values may change between
/// versions of the program.
public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
  // Authentication and the size of the cluster
  case authentic, knownSender, clusterSize, quorum
  // Requests (§4.1)
  case requestFresh, requestNewest, requestAtPrimary, relayRequest, requestDuringViewChange
  // The primary (§4.2)
  case flowControl, assignNumber, logSlack, idleNull
  // Checks shared by PRE-PREPARE, PREPARE and COMMIT (§4.2). A replica is active unless it is
  // changing views.
  case active, sameView, higherViewKept, bufferBound, withinWatermarks, oneVote
  // PRE-PREPARE
  case fromPrimary, digestMatches, requestsAuthentic, onePrePrepare
  // PREPARE and COMMIT
  case notFromPrimary, prepareCounts, commitCounts, voteBeforeProposal, voteForOtherDigest
  // The phase predicates and execution
  case prePrepared, prepareRound, prepared, primaryVotes, committed, executeInOrder, exactlyOnce
  // Clients (§4.1)
  case replyCurrent, oneReply, replyQuorum, rebroadcast
  // Checkpoints (§4.3)
  case checkpointInterval, checkpointNew, checkpointCounts, stableCheckpoint, ownCheckpoint
  case garbageCollection
  // Catching up
  case stateTransfer, checkpointVouched, dataWanted, dataDigest, dataHeld, statusHelps
  // Timers (§4.4, §4.5.2)
  case timerOnRequest, timerStops, timerCurrent, timeout, backOff, resend
  // View change (§4.4)
  case viewChangeCurrent, viewChangeOnce, stableProof, preparedProofs, viewChangeCounts, join
  /// A replica joins a view change only if f + 1 other replicas (a weak quorum) request one.
  case joinWeak
  case newViewTimer, newViewFromPrimary, newViewCurrent, newViewQuorum, newViewComputed
  case proofsInViewChange, highestView, nullRequest, regularViewChange
  // Stable storage
  case durablePrePrepared, durablePrepared, durableView, durableNewView, durableCheckpoint
  case durableExecuted
  // Recovery after a network link is restored
  case reconnect
  // Reconfiguration
  case administratorAsks, changeForEpoch, oneChange, leastMembers, changeAtCheckpoint
  case oldVotesVoid, fillToCheckpoint, pendingWaits, stableHandOver, sameEpoch, epochProof
  case stayUntilTakenOver, oldKeysErased, repliesOfEpoch
  // Clients with several outstanding requests, and checks on the primary's clock
  case clientOrder, clientWindow, clockNear, clockOnce
  // Authentication and view changes with MACs (§5.2; TOCS 2002, §4.3, §4.5, §5.2.2)
  case ownWords, keyCurrent, requestVouched, prePreparedSet, claimsInWindow, viewChangeAck
  case checkpointChoice, noConflict, vouchedPrepared, bodyHeld, nullBelow, preparedNullKept
  /// A replica executes a batch that f + 1 replicas report having executed.
  case decisionVouched
  // Tentative execution, digest replies and read-only requests (§5.1)
  case tentativePrepared, tentativeQuorum, tentativeSameView, rollBack, digestReply
  case onlyReads, readCommitted, readAfterRollBack, readQuorum, writeQuorum, noReadsAtChange
  // Viewstamped Replication and Multi-Paxos
  case majority, firstReply
  // Viewstamped Replication: the normal case, the view change, recovery and state transfer
  case logInOrder, prepareOkCounts, committedByMajority, commitTold, viewChangingSilent
  case oneVoiceCalls, twoExchanges, doViewChangeQuorum, latestNormalView, lastNormalOnNormal
  case highestCommit, startViewOnce
  case recoveringSilent, recoveryNonce, recoveryQuorum, viewSurvives
  case stateFromNormal, transferKeepsLog
  // Multi-Paxos: promises, choosing a value, and leadership
  case ballotOwner, promiseHigher, promiseKept, promiseDurable, promiseTells
  case majorityPromises, highestBallotValue, noOpFills, oneValuePerBallot, acceptedByMajority
  case commitOwnBallot, stepDown, nackTells, duelBackOff
}

extension RuleDefinition {
  /// Returns the definition of a rule.
  static func of(_ rule: Rule) -> RuleDefinition {
    switch rule {
    case .authentic:
      RuleDefinition(
        name: "authentic", title: "Valid signature", source: .pbftPaper("4"),
        "A message counts only if it is signed by the sender that it names.",
        protocols: [.pbft, .vr, .paxos], topic: .byzantine, purpose: .safety,
        variants: [
          Variant(
            .macs, title: "Valid MAC or signature",
            "A message counts only if it has a valid MAC for the receiver, or a signature, from the sender that it names."
          )
        ])
    case .knownSender:
      RuleDefinition(
        name: "known-sender", title: "Known sender", source: .pbftPaper("4"),
        "A message counts only if its sender is a replica or client of this cluster.",
        protocols: [.pbft, .vr, .paxos], topic: .byzantine, purpose: .safety,
        disablingPolicy: .forbidden(
          because:
            "votes are recorded per replica, so a vote from an unknown sender cannot be stored"))
    case .clusterSize:
      RuleDefinition(
        name: "cluster-size", title: "Cluster size", source: .pbftPaper("3"),
        "A cluster needs at least 3f + 1 replicas. Even if f replicas do not answer and f of the answers come from faulty replicas, f + 1 correct answers remain.",
        protocols: [.pbft], topic: .quorums, purpose: .safety)
    case .quorum:
      RuleDefinition(
        name: "quorum", title: "Quorum", source: .pbftPaper("4"),
        "A quorum is 2f + 1 replicas, so that any two quorums share a correct replica.",
        protocols: [.pbft], topic: .quorums, purpose: .safety)
    case .requestFresh:
      RuleDefinition(
        name: "request-fresh", title: "Fresh request", source: .pbftPaper("4.1"),
        "A request is new only if its timestamp is higher than that of the client's last executed request. If the timestamps are equal, the replica resends the stored reply.",
        protocols: [.pbft, .vr, .paxos], topic: .normalCase, purpose: .resources,
        disablingPolicy: .onlyInPBFT,
        variants: [Variant(.vr, source: .viewstampedPaper("4.1"))])
    case .requestNewest:
      RuleDefinition(
        name: "request-newest", title: "Newest request", source: .addition,
        "A replica queues only the newest request from each client, because a client sends one request at a time.",
        protocols: [.pbft, .vr, .paxos], topic: .normalCase, purpose: .resources,
        disablingPolicy: .onlyInPBFT)
    case .requestAtPrimary:
      RuleDefinition(
        name: "request-at-primary", title: "Request at the primary", source: .pbftPaper("4.2"),
        "The primary accepts a new request and assigns it a sequence number.",
        protocols: [.pbft, .vr, .paxos], topic: .normalCase, purpose: .liveness,
        disablingPolicy: .onlyInPBFT,
        variants: [
          Variant(.vr, source: .viewstampedPaper("4.1")), Variant(.paxos, source: .paxosPaper("3")),
          Variant(
            .crashTolerant, "The leader accepts a new request and assigns it a sequence number."),
        ])
    case .relayRequest:
      RuleDefinition(
        name: "relay-request", title: "Relay to the primary", source: .pbftPaper("4.1"),
        "A backup relays a new request to the primary and waits for the request to execute.",
        protocols: [.pbft, .vr, .paxos], topic: .normalCase, purpose: .liveness,
        disablingPolicy: .onlyInPBFT,
        variants: [
          Variant(
            .crashTolerant,
            "A follower relays a new request to the leader and waits for the request to execute.")
        ])
    case .requestDuringViewChange:
      RuleDefinition(
        name: "request-during-view-change", title: "Request during a view change",
        source: .addition,
        "A replica buffers a request that arrives during a view change until the new view starts.",
        protocols: [.pbft, .vr, .paxos], topic: .viewChanges, purpose: .liveness,
        disablingPolicy: .onlyInPBFT,
        variants: [
          Variant(
            .crashTolerant,
            "A replica buffers a request that arrives during a leader change until there is a new leader."
          )
        ])
    case .flowControl:
      RuleDefinition(
        name: "flow-control", title: "Flow control", source: .pbftJournalPaper("6.1"),
        "The primary assigns sequence numbers at most W (the window size) beyond the last one it executed, and none above the high watermark (H). Further requests wait. A message above a backup's own H therefore suggests that the backup is behind, so the backup keeps a copy to check again when H moves.",
        protocols: [.pbft], topic: .normalCase, purpose: .liveness)
    case .assignNumber:
      RuleDefinition(
        name: "assign-number", title: "Assign a sequence number", source: .pbftPaper("4.2"),
        "The primary assigns the next sequence number to a batch of waiting requests and multicasts a PRE-PREPARE.",
        protocols: [.pbft], topic: .normalCase, purpose: .liveness,
        disablingPolicy: .forbidden(
          because:
            "every PRE-PREPARE needs a sequence number (disable request-at-primary to stop all proposals)"
        ))
    case .logSlack:
      RuleDefinition(
        name: "log-slack", title: "Spare room in the log", source: .pbftPaper("4.3"),
        "The log size (L) is larger than the checkpoint interval (K), so the primary can keep proposing while a checkpoint becomes stable. The high watermark is H = h + L.",
        protocols: [.pbft], topic: .checkpoints, purpose: .liveness)
    case .idleNull:
      RuleDefinition(
        name: "idle-null", title: "Null request when idle", source: .addition,
        "A primary that has been idle for a set time proposes the null request, so that the cluster reaches the next checkpoint sooner.",
        protocols: [.pbft], topic: .normalCase, purpose: .liveness)
    case .active:
      RuleDefinition(
        name: "active", title: "Active in the view", source: .pbftPaper("4.4"),
        "During a view change, a replica accepts only CHECKPOINT, VIEW-CHANGE and NEW-VIEW messages, and messages that help it catch up.",
        protocols: [.pbft], topic: .viewChanges, purpose: .safety)
    case .sameView:
      RuleDefinition(
        name: "same-view", title: "Same view", source: .pbftPaper("4.2"),
        "A PRE-PREPARE, PREPARE or COMMIT counts only if it is for the replica's current view.",
        protocols: [.pbft, .vr, .paxos], topic: .viewChanges, purpose: .safety,
        disablingPolicy: .onlyInPBFT,
        variants: [
          Variant(
            .vr, source: .viewstampedPaper("4.1"),
            "A message counts only in the view in which it was sent."),
          Variant(
            .paxos, source: .paxosPaper("2.5"),
            "A message counts only in the ballot in which it was sent."
          ),
        ])
    case .higherViewKept:
      RuleDefinition(
        name: "higher-view-kept", title: "Buffer higher views", source: .addition,
        "A replica buffers a message for a view that it has not entered yet, and checks the message when it enters that view.",
        protocols: [.pbft], topic: .viewChanges, purpose: .liveness)
    case .bufferBound:
      RuleDefinition(
        name: "buffer-bound", title: "Bounded buffer", source: .addition,
        "A replica buffers only a limited number of messages for higher views from each sender.",
        protocols: [.pbft], topic: .byzantine, purpose: .resources)
    case .withinWatermarks:
      RuleDefinition(
        name: "within-watermarks", title: "Within the watermarks", source: .pbftPaper("4.2"),
        "A message counts only if its sequence number is above the low watermark (h) and no higher than the high watermark (H).",
        protocols: [.pbft], topic: .checkpoints, purpose: .resources)
    case .oneVote:
      RuleDefinition(
        name: "one-vote", title: "One vote per sender", source: .pbftPaper("4.2"),
        "Only the first vote from each sender counts for a given view and sequence number.",
        protocols: [.pbft], topic: .quorums, purpose: .safety)
    case .fromPrimary:
      RuleDefinition(
        name: "from-primary", title: "From the primary", source: .pbftPaper("4.2"),
        "Only the primary of a view may send PRE-PREPAREs for that view.",
        protocols: [.pbft, .vr], topic: .byzantine, purpose: .safety,
        disablingPolicy: .onlyInPBFT,
        variants: [
          Variant(.vr, source: .viewstampedPaper("4.1")), Variant(.paxos, source: .paxosPaper("3")),
          Variant(.crashTolerant, "Only the primary of a view may send PREPAREs for that view."),
        ])
    case .digestMatches:
      RuleDefinition(
        name: "digest-matches", title: "Digest matches", source: .pbftPaper("4.2"),
        "The digest in a PRE-PREPARE must be the digest of its requests, d = D(m).",
        protocols: [.pbft], topic: .byzantine, purpose: .safety)
    case .requestsAuthentic:
      RuleDefinition(
        name: "requests-authentic", title: "Signed requests", source: .pbftPaper("4.2"),
        "A backup accepts only requests that their clients have signed.",
        protocols: [.pbft], topic: .byzantine, purpose: .safety,
        variants: [
          Variant(
            .requestMACs, title: "Authentic requests",
            "A backup accepts a request only if the client's MAC for it is valid, or if other replicas vouch for the request."
          )
        ])
    case .onePrePrepare:
      RuleDefinition(
        name: "one-pre-prepare", title: "One PRE-PREPARE", source: .pbftPaper("4.2"),
        "A backup rejects a PRE-PREPARE if it has already accepted one with a different digest for the same view and sequence number.",
        protocols: [.pbft], topic: .byzantine, purpose: .safety)
    case .notFromPrimary:
      RuleDefinition(
        name: "not-from-primary", title: "No PREPARE from the primary", source: .pbftPaper("4.2"),
        "The primary does not send PREPAREs, so a PREPARE from the primary does not count.",
        protocols: [.pbft, .vr], topic: .byzantine, purpose: .safety,
        disablingPolicy: .onlyInPBFT,
        variants: [
          Variant(.vr, source: .viewstampedPaper("4.1")), Variant(.paxos, source: .paxosPaper("3")),
          Variant(
            .crashTolerant,
            "The primary does not send PREPARE-OKs, so a PREPARE-OK from the primary does not count."
          ),
        ])
    case .prepareCounts:
      RuleDefinition(
        name: "prepare-counts", title: "Matching PREPARE", source: .pbftPaper("4.2"),
        "A PREPARE counts if it has the same view, sequence number and digest as the accepted PRE-PREPARE.",
        protocols: [.pbft], topic: .normalCase, purpose: .safety,
        disablingPolicy: .forbidden(
          because:
            "its conditions are separate rules (same-view, within-watermarks and vote-for-other-digest)"
        ))
    case .commitCounts:
      RuleDefinition(
        name: "commit-counts", title: "Matching COMMIT", source: .pbftPaper("4.2"),
        "A COMMIT counts if it has the same view, sequence number and digest as the accepted PRE-PREPARE.",
        protocols: [.pbft], topic: .normalCase, purpose: .safety,
        disablingPolicy: .forbidden(
          because:
            "its conditions are separate rules (same-view, within-watermarks and vote-for-other-digest)"
        ))
    case .voteBeforeProposal:
      RuleDefinition(
        name: "vote-before-proposal", title: "Vote before the PRE-PREPARE",
        source: .pbftPaper("4.2"),
        "A replica buffers a PREPARE or COMMIT that arrives before the PRE-PREPARE.",
        protocols: [.pbft], topic: .normalCase, purpose: .liveness)
    case .voteForOtherDigest:
      RuleDefinition(
        name: "vote-for-other-digest", title: "Vote for a different digest",
        source: .pbftPaper("4.2"),
        "A replica stores but does not count a vote whose digest differs from that of the accepted PRE-PREPARE.",
        protocols: [.pbft], topic: .byzantine, purpose: .safety)
    case .prePrepared:
      RuleDefinition(
        name: "pre-prepared", title: "Pre-prepared", source: .pbftPaper("4.2"),
        "A batch is pre-prepared when the PRE-PREPARE and its requests are in the log.",
        protocols: [.pbft], topic: .normalCase, purpose: .safety,
        disablingPolicy: .forbidden(
          because: "a replica cannot execute requests that it does not have"))
    case .prepareRound:
      RuleDefinition(
        name: "prepare-round", title: "PREPARE round", source: .pbftPaper("4.2"),
        "A backup that accepts a PRE-PREPARE multicasts a PREPARE, and every replica waits for PREPAREs before it sends its COMMIT.",
        protocols: [.pbft], topic: .normalCase, purpose: .safety)
    case .prepared:
      RuleDefinition(
        name: "prepared", title: "Prepared", source: .pbftPaper("4.2"),
        "A batch is prepared when it is pre-prepared and 2f different backups have sent matching PREPAREs.",
        protocols: [.pbft], topic: .normalCase, purpose: .safety)
    case .primaryVotes:
      RuleDefinition(
        name: "primary-votes", title: "PRE-PREPARE counts as a vote", source: .pbftPaper("4.2"),
        "The PRE-PREPARE counts as the primary's vote, so 2f PREPAREs from backups complete a quorum.",
        protocols: [.pbft], topic: .normalCase, purpose: .liveness)
    case .committed:
      RuleDefinition(
        name: "committed", title: "Committed locally", source: .pbftPaper("4.2"),
        "A batch is committed-local when it is prepared and 2f + 1 replicas have sent matching COMMITs.",
        protocols: [.pbft], topic: .normalCase, purpose: .safety)
    case .executeInOrder:
      RuleDefinition(
        name: "execute-in-order", title: "Execute in order", source: .pbftPaper("4.2"),
        "A replica executes a batch once the batch is committed-local and all lower sequence numbers have been executed.",
        protocols: [.pbft, .vr, .paxos], topic: .normalCase, purpose: .safety,
        disablingPolicy: .onlyInPBFT,
        variants: [
          Variant(.vr, source: .viewstampedPaper("4.1")), Variant(.paxos, source: .paxosPaper("3")),
          Variant(
            .crashTolerant,
            "A replica executes an operation once the operation is decided and all lower sequence numbers have been executed."
          ),
        ])
    case .exactlyOnce:
      RuleDefinition(
        name: "exactly-once", title: "Exactly once", source: .pbftPaper("4.1"),
        "A replica does not execute a request whose timestamp is at or below that of the client's last executed request.",
        protocols: [.pbft, .vr, .paxos], topic: .normalCase, purpose: .safety,
        disablingPolicy: .onlyInPBFT,
        variants: [Variant(.vr, source: .viewstampedPaper("4.1"))])
    case .replyCurrent:
      RuleDefinition(
        name: "reply-current", title: "Reply to the outstanding request", source: .pbftPaper("4.1"),
        "A client accepts replies only to its outstanding request.",
        protocols: [.pbft, .vr, .paxos], topic: .normalCase, purpose: .safety,
        disablingPolicy: .onlyInPBFT)
    case .oneReply:
      RuleDefinition(
        name: "one-reply", title: "One reply per replica", source: .pbftPaper("4.1"),
        "A client counts only the first reply from each replica to a request.",
        protocols: [.pbft], topic: .normalCase, purpose: .safety)
    case .replyQuorum:
      RuleDefinition(
        name: "reply-quorum", title: "f + 1 replies", source: .pbftPaper("4.1"),
        "A client accepts a result once f + 1 replicas have sent it, because at least one of those replicas is correct.",
        protocols: [.pbft], topic: .normalCase, purpose: .safety)
    case .rebroadcast:
      RuleDefinition(
        name: "rebroadcast", title: "Rebroadcast", source: .pbftPaper("4.1"),
        "A client that times out waiting for replies sends its request to all replicas.",
        protocols: [.pbft, .vr, .paxos], topic: .normalCase, purpose: .liveness,
        variants: [Variant(.vr, source: .viewstampedPaper("4.1"))])
    case .checkpointInterval:
      RuleDefinition(
        name: "checkpoint-interval", title: "Checkpoint interval", source: .pbftPaper("4.3"),
        "A replica takes a checkpoint at every sequence number that is a multiple of the checkpoint interval (K).",
        protocols: [.pbft], topic: .checkpoints, purpose: .resources)
    case .checkpointNew:
      RuleDefinition(
        name: "checkpoint-new", title: "Ignore old CHECKPOINTs", source: .pbftPaper("4.3"),
        "A replica ignores a CHECKPOINT at or below its last stable checkpoint.",
        protocols: [.pbft], topic: .checkpoints,
        purpose: .redundant(
          because: "a checkpoint that is already stable cannot become stable again"))
    case .checkpointCounts:
      RuleDefinition(
        name: "checkpoint-counts", title: "One CHECKPOINT per sender", source: .pbftPaper("4.3"),
        "One CHECKPOINT from each sender counts for a given sequence number.",
        protocols: [.pbft], topic: .checkpoints, purpose: .safety)
    case .stableCheckpoint:
      RuleDefinition(
        name: "stable-checkpoint", title: "Stable checkpoint", source: .pbftPaper("4.3"),
        "A checkpoint becomes stable when a replica has 2f + 1 matching CHECKPOINTs from different replicas.",
        protocols: [.pbft], topic: .checkpoints, purpose: .safety)
    case .ownCheckpoint:
      RuleDefinition(
        name: "own-checkpoint", title: "Own checkpoint first", source: .pbftJournalPaper("4.4"),
        "CHECKPOINTs from others do not advance a replica's low watermark (h) until it has reached that checkpoint itself.",
        protocols: [.pbft], topic: .checkpoints, purpose: .liveness)
    case .garbageCollection:
      RuleDefinition(
        name: "garbage-collection", title: "Garbage collection", source: .pbftPaper("4.3"),
        "When a checkpoint becomes stable, a replica discards its log up to that checkpoint and advances its watermarks.",
        protocols: [.pbft], topic: .checkpoints, purpose: .resources)
    case .stateTransfer:
      RuleDefinition(
        name: "state-transfer", title: "State transfer", source: .pbftJournalPaper("6.2.2"),
        "A replica that has fallen behind fetches the state of a checkpoint that f + 1 other replicas vouch for.",
        protocols: [.pbft], topic: .checkpoints, purpose: .liveness)
    case .checkpointVouched:
      RuleDefinition(
        name: "checkpoint-vouched", title: "f + 1 vouch for a state",
        source: .pbftJournalPaper("4.4"),
        "A replica fetches a state only if f + 1 replicas vouch for its digest, because at least one of those replicas is correct.",
        protocols: [.pbft], topic: .checkpoints, purpose: .safety)
    case .dataWanted:
      RuleDefinition(
        name: "data-wanted", title: "Requested data only", source: .addition,
        "A replica accepts a DATA message only if it asked for that data with a FETCH.",
        protocols: [.pbft], topic: .checkpoints, purpose: .resources,
        disablingPolicy: .forbidden(
          because: "a replica has nowhere to store data that it did not ask for"))
    case .dataDigest:
      RuleDefinition(
        name: "data-digest", title: "Data checked by digest", source: .pbftPaper("4.3"),
        "A replica accepts fetched data only if the data has the digest that the replica asked for.",
        protocols: [.pbft], topic: .checkpoints, purpose: .safety)
    case .dataHeld:
      RuleDefinition(
        name: "data-held", title: "Answer a FETCH", source: .pbftPaper("4.4"),
        "A replica answers a FETCH if it still has the requested data. If it has discarded a state, it sends a later one.",
        protocols: [.pbft], topic: .checkpoints, purpose: .liveness,
        disablingPolicy: .forbidden(because: "a replica cannot send data that it does not have"))
    case .statusHelps:
      RuleDefinition(
        name: "status-helps", title: "Help a lagging replica", source: .pbftPaper("6.1"),
        "When a replica learns that another replica has missed messages, it resends them.",
        protocols: [.pbft, .vr, .paxos], topic: .checkpoints, purpose: .liveness,
        disablingPolicy: .onlyInPBFT)
    case .timerOnRequest:
      RuleDefinition(
        name: "timer-on-request", title: "Start the timer", source: .pbftPaper("4.4"),
        "A backup runs its view-change timer while a request that it received is waiting to execute. The primary does so only after f other replicas have requested a higher view.",
        protocols: [.pbft], topic: .timeouts, purpose: .liveness)
    case .timerStops:
      RuleDefinition(
        name: "timer-stops", title: "Stop the timer", source: .pbftPaper("4.4"),
        "A replica stops its view-change timer when the request being timed executes, and restarts the timer if other requests are waiting.",
        protocols: [.pbft], topic: .timeouts, purpose: .liveness)
    case .timerCurrent:
      RuleDefinition(
        name: "timer-current", title: "Ignore stale timers", source: .addition,
        "A replica ignores the expiry of a timer that it has since stopped or restarted.",
        protocols: [.pbft, .vr, .paxos], topic: .timeouts,
        purpose: .redundant(because: "a stopped timer never expires in this simulator"),
        disablingPolicy: .onlyInPBFT)
    case .timeout:
      RuleDefinition(
        name: "timeout", title: "Timeout", source: .pbftPaper("4.4"),
        "When a backup's view-change timer expires, the backup leaves its view and sends a VIEW-CHANGE for the next view.",
        protocols: [.pbft, .vr, .paxos], topic: .timeouts, purpose: .liveness,
        variants: [
          Variant(
            .vr, source: .viewstampedPaper("4.2"),
            "When a backup's view-change timer expires, the backup leaves its view and starts a view change to the next view."
          ),
          Variant(
            .paxos, source: .paxosPaper("2.4"),
            "When a follower's timer expires, the follower picks a higher ballot of its own and asks for promises."
          ),
        ])
    case .backOff:
      RuleDefinition(
        name: "back-off", title: "Back-off", source: .pbftPaper("4.5.2"),
        "The view-change timeout doubles with each consecutive view change, so that it eventually exceeds the network delay.",
        protocols: [.pbft, .vr, .paxos], topic: .timeouts, purpose: .liveness,
        variants: [
          Variant(
            .crashTolerant,
            "The timeout grows with each consecutive expiry, so that it eventually exceeds the network delay."
          )
        ])
    case .resend:
      RuleDefinition(
        name: "resend", title: "Resend", source: .pbftPaper("6.1"),
        "While a replica waits without progress, it periodically resends its STATUS, a message that lists what it is missing. During a view change, it also resends its VIEW-CHANGE.",
        protocols: [.pbft, .vr, .paxos], topic: .timeouts, purpose: .liveness,
        variants: [
          Variant(
            .crashTolerant, "A replica periodically resends messages that have not been answered.")
        ])
    case .viewChangeCurrent:
      RuleDefinition(
        name: "view-change-current", title: "Ignore old VIEW-CHANGEs", source: .pbftPaper("4.4"),
        "A replica ignores a VIEW-CHANGE for a view that is lower than its own or that it has already entered.",
        protocols: [.pbft], topic: .viewChanges,
        purpose: .redundant(
          because:
            "a replica joins only higher views, and starts only the view that it is changing to"))
    case .viewChangeOnce:
      RuleDefinition(
        name: "view-change-once", title: "One VIEW-CHANGE per sender", source: .addition,
        "A replica counts the first VIEW-CHANGE from each sender. A later one counts only if it is for a higher view.",
        protocols: [.pbft], topic: .viewChanges, purpose: .liveness)
    case .stableProof:
      RuleDefinition(
        name: "stable-proof", title: "Valid checkpoint proof", source: .pbftPaper("4.4"),
        "C, the checkpoint proof in a VIEW-CHANGE, must contain 2f + 1 signed CHECKPOINTs from different replicas with the same sequence number and digest.",
        protocols: [.pbft], topic: .viewChanges, purpose: .safety,
        variants: [
          Variant(
            .macs,
            "With MACs, a VIEW-CHANGE has no checkpoint proof. The rule checkpoint-choice applies instead."
          )
        ])
    case .preparedProofs:
      RuleDefinition(
        name: "prepared-proofs", title: "Valid prepared certificates", source: .pbftPaper("4.4"),
        "Each prepared certificate in a VIEW-CHANGE needs a PRE-PREPARE signed by its view's primary and 2f matching PREPAREs signed by different backups. The certificate must be from an earlier view and within the sender's watermarks.",
        protocols: [.pbft], topic: .viewChanges, purpose: .safety,
        variants: [
          Variant(
            .macs,
            "With MACs, a VIEW-CHANGE has no prepared certificates. The rules no-conflict and vouched-prepared apply instead."
          )
        ])
    case .viewChangeCounts:
      RuleDefinition(
        name: "view-change-counts", title: "Count VIEW-CHANGEs", source: .pbftPaper("4.4"),
        "A valid VIEW-CHANGE counts towards the 2f + 1 VIEW-CHANGEs that the new primary needs.",
        protocols: [.pbft], topic: .viewChanges, purpose: .liveness,
        disablingPolicy: .forbidden(
          because:
            "no view change could ever finish (new-view-quorum sets how many VIEW-CHANGEs are needed)"
        ))
    case .join:
      RuleDefinition(
        name: "join", title: "Join a view change", source: .pbftPaper("4.5.2"),
        "A replica that has VIEW-CHANGEs for higher views from f + 1 other replicas joins the view change to the lowest of those views.",
        protocols: [.pbft], topic: .timeouts, purpose: .liveness)
    case .joinWeak:
      RuleDefinition(
        name: "join-weak", title: "f + 1 needed to join", source: .pbftPaper("4.5.2"),
        "A replica joins a view change only if f + 1 other replicas request a higher view, because at least one of those replicas is correct.",
        protocols: [.pbft], topic: .timeouts, purpose: .liveness)
    case .newViewTimer:
      RuleDefinition(
        name: "new-view-timer", title: "New-view timer", source: .pbftPaper("4.5.2"),
        "A replica starts its timer for the NEW-VIEW only when it has 2f + 1 VIEW-CHANGEs.",
        protocols: [.pbft], topic: .timeouts, purpose: .liveness)
    case .newViewFromPrimary:
      RuleDefinition(
        name: "new-view-from-primary", title: "From the new primary", source: .pbftPaper("4.4"),
        "Only the primary of the new view may send the NEW-VIEW.",
        protocols: [.pbft], topic: .viewChanges, purpose: .safety)
    case .newViewCurrent:
      RuleDefinition(
        name: "new-view-current", title: "Ignore old NEW-VIEWs", source: .pbftPaper("4.4"),
        "A replica accepts a NEW-VIEW only for the view that it is changing to, or for a view higher than its own.",
        protocols: [.pbft], topic: .viewChanges, purpose: .safety)
    case .newViewQuorum:
      RuleDefinition(
        name: "new-view-quorum", title: "Quorum of VIEW-CHANGEs", source: .pbftPaper("4.4"),
        "V, the set of VIEW-CHANGEs in a NEW-VIEW, must contain valid VIEW-CHANGEs for that view from 2f + 1 different replicas.",
        protocols: [.pbft], topic: .viewChanges, purpose: .safety)
    case .newViewComputed:
      RuleDefinition(
        name: "new-view-computed", title: "Recompute the NEW-VIEW", source: .pbftPaper("4.4"),
        "A backup recomputes O, the set of PRE-PREPAREs in a NEW-VIEW, from the VIEW-CHANGEs in V. It accepts the NEW-VIEW only if its result matches.",
        protocols: [.pbft], topic: .viewChanges, purpose: .safety)
    case .proofsInViewChange:
      RuleDefinition(
        name: "proofs-in-view-change", title: "Report prepared requests", source: .pbftPaper("4.4"),
        "A VIEW-CHANGE carries P, a set with a prepared certificate for every batch that the sender has prepared since its last stable checkpoint.",
        protocols: [.pbft], topic: .viewChanges, purpose: .safety,
        variants: [
          Variant(
            .macs,
            "A VIEW-CHANGE lists in P every batch that the sender has prepared since its last stable checkpoint."
          )
        ])
    case .highestView:
      RuleDefinition(
        name: "highest-view", title: "Highest view wins", source: .pbftPaper("4.4"),
        "If several prepared certificates have the same sequence number, the new primary uses the one from the highest view.",
        protocols: [.pbft], topic: .viewChanges, purpose: .safety,
        variants: [
          Variant(
            .macs,
            "With MACs, a VIEW-CHANGE has no prepared certificates. The rules no-conflict and vouched-prepared apply instead."
          )
        ])
    case .nullRequest:
      RuleDefinition(
        name: "null-request", title: "Null request", source: .pbftPaper("4.4"),
        "The new primary fills gaps with the null request. A gap is a sequence number with no prepared certificate, above the latest stable checkpoint (min-s) and below the highest prepared sequence number (max-s).",
        protocols: [.pbft], topic: .viewChanges, purpose: .liveness,
        variants: [
          Variant(
            .macs,
            "The new primary proposes the null request for each gap below the last batch that it re-proposes."
          )
        ])
    case .regularViewChange:
      RuleDefinition(
        name: "regular-view-change", title: "Regular view change", source: .addition,
        "A replica starts a timer when it executes a view's first new request. When the timer expires, the replica sends a VIEW-CHANGE for the next view. This replaces a faulty primary that is always just fast enough to avoid the timeout, but it replaces correct primaries too.",
        protocols: [.pbft], topic: .viewChanges, purpose: .liveness, feature: .regularViewChanges)
    case .durablePrePrepared:
      RuleDefinition(
        name: "durable-pre-prepared", title: "Vote on disk", source: .stableStorage,
        "A replica writes a PRE-PREPARE and its requests to disk before it sends that PRE-PREPARE or the matching PREPARE.",
        protocols: [.pbft], topic: .recovery, purpose: .safety)
    case .durablePrepared:
      RuleDefinition(
        name: "durable-prepared", title: "Certificate on disk", source: .stableStorage,
        "A replica writes the prepared certificate to disk before it sends its COMMIT.",
        protocols: [.pbft], topic: .recovery, purpose: .safety)
    case .durableView:
      RuleDefinition(
        name: "durable-view", title: "View on disk", source: .stableStorage,
        "A replica writes the new view number to disk before it sends its VIEW-CHANGE, so that a restart cannot return it to an earlier view.",
        protocols: [.pbft], topic: .recovery, purpose: .safety)
    case .durableNewView:
      RuleDefinition(
        name: "durable-new-view", title: "New view on disk", source: .stableStorage,
        "A replica writes the VIEW-CHANGEs (V) and PRE-PREPAREs (O) of a NEW-VIEW to disk before it sends that NEW-VIEW or votes for anything in O.",
        protocols: [.pbft], topic: .recovery, purpose: .safety)
    case .durableCheckpoint:
      RuleDefinition(
        name: "durable-checkpoint", title: "State on disk", source: .stableStorage,
        "A replica writes the state of a checkpoint to disk before it sends the CHECKPOINT.",
        protocols: [.pbft], topic: .recovery, purpose: .liveness)
    case .durableExecuted:
      RuleDefinition(
        name: "durable-executed", title: "Execution on disk", source: .stableStorage,
        "A replica records an execution on disk before it replies, so that it can replay the execution after a restart.",
        protocols: [.pbft], topic: .recovery,
        purpose: .redundant(
          because:
            "every quorum has a correct replica with the prepared batch on disk, so the batch commits again"
        ))
    case .reconnect:
      RuleDefinition(
        name: "reconnect", title: "Reconnect", source: .addition,
        "When a link recovers, the replicas at both ends exchange STATUS messages to find out what they missed.",
        protocols: [.pbft], topic: .timeouts, purpose: .liveness)
    case .administratorAsks:
      RuleDefinition(
        name: "administrator-asks", title: "Administrator only", source: .reconfiguration,
        "Only the administrator may request a reconfiguration.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .safety,
        disablingPolicy: .forbidden(
          because:
            "any client could then add more than f faulty members, which no protocol tolerates"))
    case .changeForEpoch:
      RuleDefinition(
        name: "change-for-epoch", title: "Change for the current epoch", source: .reconfiguration,
        "A reconfiguration request is valid only in the epoch that it names. An epoch is the period of one membership.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .safety,
        feature: .reconfiguration,
        disablingPolicy: .forbidden(
          because:
            "a request lists the replicas that join and leave relative to the members of its epoch")
      )
    case .oneChange:
      RuleDefinition(
        name: "one-change", title: "One change at a time", source: .reconfiguration,
        "Replicas reject a reconfiguration while another one is pending.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .safety,
        feature: .reconfiguration,
        disablingPolicy: .forbidden(because: "the new membership is computed from the current one"))
    case .leastMembers:
      RuleDefinition(
        name: "least-members", title: "At least four members", source: .reconfiguration,
        "A reconfiguration must leave at least 4 members, because 3 members cannot tolerate a Byzantine fault.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .safety,
        feature: .reconfiguration)
    case .changeAtCheckpoint:
      RuleDefinition(
        name: "change-at-checkpoint", title: "Change at a checkpoint", source: .reconfiguration,
        "The new members take over after the first checkpoint that covers the reconfiguration request, so all replicas switch at the same point.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .safety,
        feature: .reconfiguration)
    case .oldVotesVoid:
      RuleDefinition(
        name: "old-votes-void", title: "Discard old members' votes", source: .reconfiguration,
        "Votes from the old members do not count for sequence numbers above the checkpoint at which a reconfiguration takes effect.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .safety, feature: .reconfiguration)
    case .fillToCheckpoint:
      RuleDefinition(
        name: "fill-to-checkpoint", title: "Fill up to the checkpoint", source: .reconfiguration,
        "While a reconfiguration is pending, the primary proposes null requests up to the next checkpoint, so that the change does not have to wait for client requests.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .liveness,
        feature: .reconfiguration)
    case .pendingWaits:
      RuleDefinition(
        name: "pending-waits", title: "Timer on a pending change", source: .reconfiguration,
        "A backup runs its view-change timer while a reconfiguration is pending.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .liveness, feature: .reconfiguration)
    case .stableHandOver:
      RuleDefinition(
        name: "stable-hand-over", title: "New epoch once stable", source: .reconfiguration,
        "A replica starts the next epoch only when the last checkpoint of the current epoch is stable. Until then, the other members may still need its votes.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .liveness, feature: .reconfiguration)
    case .sameEpoch:
      RuleDefinition(
        name: "same-epoch", title: "Same epoch", source: .reconfiguration,
        "A vote counts only in the epoch in which it was sent, and only from a member of that epoch. An epoch is the period of one membership.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .safety,
        disablingPolicy: .forbidden(
          because:
            "view numbers restart in each epoch, so the same view number can have different members"
        ))
    case .epochProof:
      RuleDefinition(
        name: "epoch-proof", title: "Proof of a new epoch", source: .reconfiguration,
        "A new membership is accepted only with CHECKPOINTs from a quorum of the previous members as proof.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .safety,
        disablingPolicy: .forbidden(
          because: "any sender could then announce any membership and be believed"))
    case .stayUntilTakenOver:
      RuleDefinition(
        name: "stay-until-taken-over", title: "Serve state before leaving",
        source: .reconfiguration,
        "A replica that leaves the cluster keeps serving its state until a quorum of the new members has that state.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .liveness, feature: .reconfiguration)
    case .oldKeysErased:
      RuleDefinition(
        name: "old-keys-erased", title: "Erase old keys", source: .reconfiguration,
        "A replica erases its signing key for an epoch when the next epoch starts.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .safety,
        feature: .reconfiguration,
        disablingPolicy: .forbidden(because: "an erased key cannot be restored"),
        variants: [
          Variant(.macs, "A replica erases its keys for an epoch when the next epoch starts.")
        ])
    case .repliesOfEpoch:
      RuleDefinition(
        name: "replies-of-epoch", title: "Replies from one epoch", source: .reconfiguration,
        "A client counts replies together only if they come from the same epoch and from members of that epoch.",
        protocols: [.pbft], topic: .reconfiguration, purpose: .safety)
    case .clientOrder:
      RuleDefinition(
        name: "client-order", title: "Client requests in order", source: .addition,
        "If a client has several requests outstanding, replicas execute them in timestamp order.",
        protocols: [.pbft], topic: .normalCase, purpose: .liveness, feature: .clientPipelining)
    case .clientWindow:
      RuleDefinition(
        name: "client-window", title: "Outstanding request limit", source: .addition,
        "If a client may have N requests outstanding, a replica rejects a request whose timestamp is more than N above that of the client's last executed request.",
        protocols: [.pbft], topic: .normalCase, purpose: .resources, feature: .clientPipelining,
        disablingPolicy: .forbidden(
          because: "the table of last replies has a fixed size for each client"))
    case .clockNear:
      RuleDefinition(
        name: "clock-near", title: "Check the primary's clock", source: .addition,
        "A PRE-PREPARE carries the primary's clock reading. A backup accepts the message only if that reading was close to the backup's clock when the message first arrived.",
        protocols: [.pbft], topic: .normalCase, purpose: .liveness, feature: .clockAgreement)
    case .clockOnce:
      RuleDefinition(
        name: "clock-once", title: "Check the clock only once", source: .addition,
        "A replica does not recheck the clock reading of a batch that a new view re-proposes or that has 2f + 1 COMMITs.",
        protocols: [.pbft], topic: .normalCase, purpose: .liveness,
        feature: .clockAgreement)
    case .ownWords:
      RuleDefinition(
        name: "own-words", title: "MACs only from their author", source: .pbftPaper("5.2"),
        "A MAC proves nothing to a third party, so a message with MACs counts only if it comes from its author. Requests may be relayed, and a VIEW-CHANGE inside a NEW-VIEW counts if f + 1 replicas confirm it.",
        protocols: [.pbft], topic: .macs, purpose: .safety, feature: .macs)
    case .keyCurrent:
      RuleDefinition(
        name: "key-current", title: "Current key", source: .pbftJournalPaper("5.2.2"),
        "A replica rejects a MAC that was made with a key from before its last NEW-KEY, because an attacker may have learnt that key.",
        protocols: [.pbft], topic: .macs,
        purpose: .redundant(
          because:
            "old keys help an attacker only after a faulty replica is repaired (proactive recovery), which PBFTScope does not simulate"
        ), feature: .macs)
    case .requestVouched:
      RuleDefinition(
        name: "request-vouched", title: "f + 1 vouch for a request",
        source: .pbftJournalPaper("4.3"),
        "A backup that cannot verify a request's MAC accepts the request once the primary has proposed it and f other backups have sent PREPAREs, because at least one of those replicas is correct.",
        protocols: [.pbft], topic: .macs, purpose: .liveness, feature: .macs)
    case .prePreparedSet:
      RuleDefinition(
        name: "pre-prepared-set", title: "Report pre-prepared requests",
        source: .pbftJournalPaper("4.5"),
        "A VIEW-CHANGE lists in Q, for each sequence number, every digest that the sender has pre-prepared there, with the latest view in which it did so.",
        protocols: [.pbft], topic: .macs, purpose: .liveness,
        feature: .macs)
    case .claimsInWindow:
      RuleDefinition(
        name: "claims-in-window", title: "Well-formed claims", source: .pbftJournalPaper("4.5"),
        "Each claim in a VIEW-CHANGE (a prepared or pre-prepared batch) must be from an earlier view and within the sender's watermarks.",
        protocols: [.pbft], topic: .macs, purpose: .resources,
        feature: .macs,
        disablingPolicy: .forbidden(
          because: "a new view's batches can be chosen only from well-formed claims"))
    case .viewChangeAck:
      RuleDefinition(
        name: "view-change-ack", title: "Acknowledged VIEW-CHANGEs",
        source: .pbftJournalPaper("4.5"),
        "The new primary uses a VIEW-CHANGE only if 2f - 1 other replicas acknowledge that they hold the same one.",
        protocols: [.pbft], topic: .macs, purpose: .liveness, feature: .macs)
    case .checkpointChoice:
      RuleDefinition(
        name: "checkpoint-choice", title: "Choose a checkpoint", source: .pbftJournalPaper("4.5"),
        "A new view starts from the highest checkpoint that f + 1 replicas claim to hold, provided that 2f + 1 replicas have no later stable checkpoint.",
        protocols: [.pbft], topic: .macs, purpose: .safety,
        feature: .macs)
    case .noConflict:
      RuleDefinition(
        name: "no-conflict", title: "No conflicting claim", source: .pbftJournalPaper("4.5"),
        "A batch claimed as prepared in view v is re-proposed only if 2f + 1 replicas report no conflict at its sequence number: their stable checkpoint is below that number, and they prepared nothing there after view v and no other batch in view v (condition A1).",
        protocols: [.pbft], topic: .macs, purpose: .safety,
        feature: .macs)
    case .vouchedPrepared:
      RuleDefinition(
        name: "vouched-prepared", title: "f + 1 vouch for a claim",
        source: .pbftJournalPaper("4.5"),
        "A claim to have prepared a batch is believed only if f + 1 replicas pre-prepared the batch in that view or later, because at least one of those replicas is correct (condition A2).",
        protocols: [.pbft], topic: .macs, purpose: .safety,
        feature: .macs)
    case .bodyHeld:
      RuleDefinition(
        name: "body-held", title: "New primary holds the requests", source: .addition,
        "The new primary re-proposes a batch only once it holds the batch's requests.",
        protocols: [.pbft], topic: .macs,
        purpose: .redundant(
          because: "a correct replica holds the requests, so the primary can fetch them afterwards"),
        feature: .macs)
    case .nullBelow:
      RuleDefinition(
        name: "null-below", title: "Null only if nothing prepared",
        source: .pbftJournalPaper("4.5"),
        "A new view fills a sequence number with the null request only if 2f + 1 replicas report that they prepared nothing at that number and that their stable checkpoint is below that number (condition B).",
        protocols: [.pbft], topic: .macs, purpose: .safety,
        feature: .macs)
    case .preparedNullKept:
      RuleDefinition(
        name: "prepared-null-kept", title: "Keep a prepared null request",
        source: .pbftJournalPaper("4.5"),
        "A null request that has prepared may have committed, so a new view re-proposes it like any other request, even if no client request follows it.",
        protocols: [.pbft], topic: .macs, purpose: .safety, feature: .macs
      )
    case .decisionVouched:
      RuleDefinition(
        name: "decision-vouched", title: "Decision forwarding", source: .addition,
        "A replica executes a batch once f + 1 replicas report, in DECIDED messages, that they executed it at the same sequence number. At least one of those replicas is correct.",
        protocols: [.pbft], topic: .optimisations, purpose: .liveness, feature: .decisionForwarding)
    case .tentativePrepared:
      RuleDefinition(
        name: "tentative-prepared", title: "Tentative once prepared", source: .pbftPaper("5.1"),
        "A replica executes a request tentatively only if the request has prepared and all lower sequence numbers have committed.",
        protocols: [.pbft], topic: .optimisations, purpose: .safety,
        feature: .tentativeExecution)
    case .tentativeQuorum:
      RuleDefinition(
        name: "tentative-quorum", title: "2f + 1 tentative replies", source: .pbftPaper("5.1"),
        "A client needs 2f + 1 matching replies if some of them are tentative. Every quorum then has a correct replica that has prepared the request, so it survives a view change.",
        protocols: [.pbft], topic: .optimisations, purpose: .safety,
        feature: .tentativeExecution)
    case .tentativeSameView:
      RuleDefinition(
        name: "tentative-same-view", title: "Tentative replies from one view", source: .addition,
        "A client counts tentative replies together only if they are from the same view, because two views may have given the request different sequence numbers.",
        protocols: [.pbft], topic: .optimisations, purpose: .safety,
        feature: .tentativeExecution)
    case .rollBack:
      RuleDefinition(
        name: "roll-back", title: "Roll back", source: .pbftPaper("5.1"),
        "A replica undoes a tentative execution when it leaves its view, because the new view may order another request at that sequence number.",
        protocols: [.pbft], topic: .optimisations, purpose: .safety,
        feature: .tentativeExecution)
    case .digestReply:
      RuleDefinition(
        name: "digest-reply", title: "Check the full result", source: .pbftPaper("5.1"),
        "One replica sends the full result, and the others send its digest. The client accepts the result only if it matches the digests, and otherwise asks all replicas for it.",
        protocols: [.pbft], topic: .optimisations, purpose: .safety, feature: .digestReplies)
    case .onlyReads:
      RuleDefinition(
        name: "only-reads", title: "Reads change nothing", source: .pbftPaper("5.1"),
        "A replica rejects a READ whose operation would change the state. The service decides this, not the client.",
        protocols: [.pbft], topic: .optimisations, purpose: .safety, feature: .fastReads)
    case .readCommitted:
      RuleDefinition(
        name: "read-committed", title: "Read committed state", source: .pbftPaper("5.1"),
        "A replica answers a READ only when everything that it has executed has committed.",
        protocols: [.pbft], topic: .optimisations, purpose: .safety,
        feature: .fastReads)
    case .readAfterRollBack:
      RuleDefinition(
        name: "read-after-roll-back", title: "Reads wait after a rollback", source: .addition,
        "A replica answers no READ during a view change. If it undoes the tentative execution of a sequence number, READs wait until it executes that number again.",
        protocols: [.pbft], topic: .optimisations, purpose: .safety, feature: .fastReads)
    case .readQuorum:
      RuleDefinition(
        name: "read-quorum", title: "2f + 1 answers to a read", source: .pbftPaper("5.1"),
        "A client needs 2f + 1 matching answers to a READ. If they do not arrive in time, it resends the request to be ordered.",
        protocols: [.pbft], topic: .optimisations, purpose: .safety, feature: .fastReads)
    case .writeQuorum:
      RuleDefinition(
        name: "write-quorum", title: "2f + 1 replies to every request",
        source: .pbftJournalPaper("6.1"),
        "A client needs 2f + 1 matching replies to every request, so that the quorum of a later read includes a correct replica that executed the request.",
        protocols: [.pbft], topic: .optimisations, purpose: .safety,
        feature: .replyQuorum)
    case .noReadsAtChange:
      RuleDefinition(
        name: "no-reads-at-change", title: "No reads between epochs", source: .reconfiguration,
        "A replica that has executed the last sequence number of its epoch answers no READ until the next epoch starts.",
        protocols: [.pbft], topic: .optimisations, purpose: .safety,
        feature: .fastReads)
    case .majority:
      RuleDefinition(
        name: "majority", title: "Majority", source: .viewstampedPaper("2.2"),
        "A quorum is a majority (n - f of the n replicas), so any two quorums share a replica. One shared replica is enough because replicas are assumed not to lie.",
        protocols: [.vr, .paxos], topic: .otherProtocols, purpose: .safety,
        variants: [Variant(.paxos, source: .paxosPaper("2.2"))])
    case .firstReply:
      RuleDefinition(
        name: "first-reply", title: "First reply", source: .viewstampedPaper("4.1"),
        "A client accepts the first reply that it receives.",
        protocols: [.vr, .paxos], topic: .otherProtocols, purpose: .liveness,
        disablingPolicy: .forbidden(
          because: "only the leader replies, so there is no second reply to wait for"),
        variants: [Variant(.paxos, source: .paxosPaper("3"))])
    case .logInOrder:
      RuleDefinition(
        name: "log-in-order", title: "Log in order", source: .viewstampedPaper("4.1"),
        "A backup appends operations in sequence-number order, so acknowledging one operation also acknowledges all earlier ones.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety)
    case .prepareOkCounts:
      RuleDefinition(
        name: "prepare-ok-counts", title: "Count PREPARE-OKs", source: .viewstampedPaper("4.1"),
        "The primary counts one PREPARE-OK from each backup, and only for its own view.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety)
    case .committedByMajority:
      RuleDefinition(
        name: "committed-by-majority", title: "Committed by a majority",
        source: .viewstampedPaper("4.1"),
        "An operation is committed once a majority of replicas, including the primary, have it in their logs.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety,
        disablingPolicy: .forbidden(
          because: "the number of replicas needed is set by the rule majority")
      )
    case .commitTold:
      RuleDefinition(
        name: "commit-told", title: "The leader announces commits",
        source: .viewstampedPaper("4.1"),
        "A follower executes the operations that the leader reports as decided. It does not count votes itself.",
        protocols: [.vr, .paxos], topic: .otherProtocols, purpose: .safety,
        disablingPolicy: .forbidden(
          because: "followers do not receive votes, so they cannot count them"),
        variants: [Variant(.paxos, source: .paxosPaper("2.3"))])
    case .viewChangingSilent:
      RuleDefinition(
        name: "view-changing-silent", title: "No votes during a view change",
        source: .viewstampedPaper("4.1"),
        "During a view change, a replica does not accept or acknowledge PREPAREs.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety)
    case .oneVoiceCalls:
      RuleDefinition(
        name: "one-voice-calls", title: "One replica starts a view change",
        source: .viewstampedPaper("4.2"),
        "A replica joins a view change as soon as it receives one START-VIEW-CHANGE or DO-VIEW-CHANGE for a higher view.",
        protocols: [.vr], topic: .otherProtocols, purpose: .liveness)
    case .twoExchanges:
      RuleDefinition(
        name: "two-exchanges", title: "Two-round view change", source: .viewstampedPaper("4.2"),
        "A replica sends its DO-VIEW-CHANGE only when a majority, including itself, has joined the view change, so that the new view number survives if the replica crashes.",
        protocols: [.vr], topic: .otherProtocols,
        purpose: .redundant(
          because: "the rule view-survives already stops a replica from forgetting its view"))
    case .doViewChangeQuorum:
      RuleDefinition(
        name: "do-view-change-quorum", title: "Logs from a majority",
        source: .viewstampedPaper("4.2"),
        "The new primary starts its view once it has DO-VIEW-CHANGEs for that view from a majority of replicas, including itself.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety)
    case .latestNormalView:
      RuleDefinition(
        name: "latest-normal-view", title: "Latest normal view", source: .viewstampedPaper("4.2"),
        "The new primary adopts the log of the replica whose status was normal in the highest view. If several replicas tie, it adopts the longest log.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety)
    case .lastNormalOnNormal:
      RuleDefinition(
        name: "last-normal-on-normal", title: "Update the last normal view",
        source: .viewstampedPaper("4.2"),
        "A replica updates its last normal view when its status returns to normal, not when it starts a view change.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety)
    case .highestCommit:
      RuleDefinition(
        name: "highest-commit", title: "Highest commit number", source: .viewstampedPaper("4.2"),
        "The new view starts with the highest commit number in the DO-VIEW-CHANGEs.",
        protocols: [.vr], topic: .otherProtocols,
        purpose: .redundant(
          because:
            "the new view commits the remaining operations again, and no replica executes them twice"
        ))
    case .startViewOnce:
      RuleDefinition(
        name: "start-view-once", title: "START-VIEW once", source: .addition,
        "A replica accepts only one START-VIEW per view, so that a late copy cannot erase operations appended since the first.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety)
    case .recoveringSilent:
      RuleDefinition(
        name: "recovering-silent", title: "Silent during recovery",
        source: .viewstampedPaper("4.3"),
        "A recovering replica does not vote or answer other messages.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety)
    case .recoveryNonce:
      RuleDefinition(
        name: "recovery-nonce", title: "Recovery nonce", source: .viewstampedPaper("4.3"),
        "A RECOVERY-RESPONSE counts only if it carries the nonce of the current recovery.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety)
    case .recoveryQuorum:
      RuleDefinition(
        name: "recovery-quorum", title: "Recovery from a majority",
        source: .viewstampedPaper("4.3"),
        "A recovering replica waits for responses from a majority that is neither changing views nor recovering. It adopts the log of the primary of the highest view in those responses.",
        protocols: [.vr], topic: .otherProtocols,
        purpose: .redundant(
          because:
            "the replica still waits for a primary's log from the replica's last view or later, and that log holds all that the replica acknowledged"
        ))
    case .viewSurvives:
      RuleDefinition(
        name: "view-survives", title: "View survives data loss", source: .addition,
        "A replica remembers the highest view that it has entered, even if it loses all its other state.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety)
    case .stateFromNormal:
      RuleDefinition(
        name: "state-from-normal", title: "State from a normal replica",
        source: .viewstampedPaper("5.2"),
        "A replica answers a GET-STATE with its log only if it is in the requested view and its status is normal.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety,
        disablingPolicy: .forbidden(
          because: "a replica in another view has no log for the requested view"))
    case .transferKeepsLog:
      RuleDefinition(
        name: "transfer-keeps-log", title: "Keep the log during transfer", source: .addition,
        "During state transfer, a replica does not truncate its log until the replacement entries have arrived.",
        protocols: [.vr], topic: .otherProtocols, purpose: .safety)
    case .ballotOwner:
      RuleDefinition(
        name: "ballot-owner", title: "One owner per ballot", source: .paxosPaper("2.5"),
        "Each ballot belongs to one replica, which never reuses the ballot, even after a restart.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .safety,
        disablingPolicy: .forbidden(
          because: "a ballot shared by two replicas would not identify a leader"))
    case .promiseHigher:
      RuleDefinition(
        name: "promise-higher", title: "Promise higher ballots only", source: .paxosPaper("2.2"),
        "An acceptor promises a ballot only if the ballot is higher than every ballot it has already promised.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .safety,
        disablingPolicy: .forbidden(
          because:
            "promising a lower ballot would break an earlier promise (disable promise-kept to see the effect)"
        ))
    case .promiseKept:
      RuleDefinition(
        name: "promise-kept", title: "Keep promises", source: .paxosPaper("2.2"),
        "An acceptor rejects an ACCEPT whose ballot is lower than the one it has promised.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .safety)
    case .promiseDurable:
      RuleDefinition(
        name: "promise-durable", title: "Promise on disk", source: .paxosPaper("2.5"),
        "An acceptor writes each promise and each accepted value to disk before it answers.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .safety)
    case .promiseTells:
      RuleDefinition(
        name: "promise-tells", title: "Report accepted values", source: .paxosPaper("2.2"),
        "A PROMISE lists every value that the acceptor has accepted from the requested sequence number onwards, each with its ballot.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .safety)
    case .majorityPromises:
      RuleDefinition(
        name: "majority-promises", title: "Promises from a majority", source: .paxosPaper("2.2"),
        "A candidate becomes the leader once a majority of replicas have promised its ballot.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .safety)
    case .highestBallotValue:
      RuleDefinition(
        name: "highest-ballot-value", title: "Value of the highest ballot",
        source: .paxosPaper("2.2"),
        "For each sequence number, a new leader re-proposes the value with the highest ballot in the PROMISEs that it received.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .safety)
    case .noOpFills:
      RuleDefinition(
        name: "no-op-fills", title: "No-op fills a gap", source: .paxosPaper("3"),
        "A new leader proposes a no-op for a sequence number if no PROMISE reports a value for it, but a higher sequence number has a value.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .liveness)
    case .oneValuePerBallot:
      RuleDefinition(
        name: "one-value-per-ballot", title: "One value per ballot", source: .paxosPaper("2.2"),
        "The owner of a ballot proposes only one value for each sequence number. Acceptors do not check this.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .safety,
        disablingPolicy: .forbidden(
          because:
            "no replica checks it, and only a Byzantine leader breaks it (try `equivocate R0`)"))
    case .acceptedByMajority:
      RuleDefinition(
        name: "accepted-by-majority", title: "Accepted by a majority", source: .paxosPaper("2.2"),
        "A value is chosen once a majority of replicas have accepted it in the same ballot. Votes from different ballots are not counted together.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .safety)
    case .commitOwnBallot:
      RuleDefinition(
        name: "commit-own-ballot", title: "COMMIT applies to one ballot", source: .addition,
        "On a COMMIT, a replica marks as chosen only the values that it accepted in that COMMIT's ballot. It fetches the other values.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .safety)
    case .stepDown:
      RuleDefinition(
        name: "step-down", title: "Step down", source: .paxosPaper("2.2"),
        "A leader steps down when it learns of a higher ballot.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .liveness,
        disablingPolicy: .forbidden(
          because:
            "a leader that continued with a ballot below its own promise would break promise-kept"))
    case .nackTells:
      RuleDefinition(
        name: "nack-tells", title: "NACK names the higher ballot", source: .paxosPaper("2.2"),
        "An acceptor that rejects a ballot replies with a NACK naming the higher ballot that it has promised.",
        protocols: [.paxos], topic: .otherProtocols,
        purpose: .redundant(
          because:
            "another replica waiting for the same request times out and starts a higher ballot"))
    case .duelBackOff:
      RuleDefinition(
        name: "duel-back-off", title: "Competing proposers back off", source: .addition,
        "A proposer that loses to a higher ballot waits longer before each new attempt. The wait differs for each replica, so that proposers do not retry together.",
        protocols: [.paxos], topic: .otherProtocols, purpose: .liveness)
    }
  }
}
