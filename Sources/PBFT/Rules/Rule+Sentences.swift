extension Rule {
  /// What it says, in one plain sentence.
  public var sentence: String {
    switch self {
    case .authentic: "A message counts only if the sender it names has signed it."
    case .knownSender: "A message counts only if it names a replica or client of this cluster."
    case .clusterSize:
      "There are at least 3f + 1 replicas: f may be silent, f of the others may lie, and f + 1 correct ones are left."
    case .quorum: "A quorum is 2f + 1 replicas, so that any two quorums share a correct replica."
    case .requestFresh:
      "A request is new only if its timestamp is above that of the client's last executed one; for an equal one the stored reply is sent again."
    case .requestNewest:
      "Only the newest request of each client waits; a client has one request outstanding."
    case .requestAtPrimary: "The primary takes a new request in and gives it a sequence number."
    case .relayRequest: "A backup passes a new request on to the primary and starts to wait for it."
    case .requestDuringViewChange:
      "A request that arrives while the view changes waits for the new view."
    case .flowControl:
      "The primary assigns numbers only up to the lesser of H and last executed + W."
    case .assignNumber:
      "The primary gives the waiting requests the next sequence number and multicasts a PRE-PREPARE."
    case .logSlack:
      "H is h + L with L larger than K, so that the primary need not wait until a checkpoint is stable."
    case .idleNull:
      "A primary that has proposed nothing for a while proposes the null request, which brings the next checkpoint nearer."
    case .active:
      "While its view changes a replica takes only CHECKPOINT, VIEW-CHANGE and NEW-VIEW, and messages that help it catch up."
    case .sameView: "A message of the three phases counts only in the view it was sent in."
    case .higherViewKept: "A message of a view not yet entered is kept and judged on entering it."
    case .bufferBound:
      "A replica keeps only a limited number of each sender's messages of higher views."
    case .withinWatermarks: "A message for n counts only if h < n <= H."
    case .oneVote: "Only the first vote of each sender for a view and number counts."
    case .fromPrimary: "Only the primary of a view may send its PRE-PREPAREs."
    case .digestMatches: "The digest in a PRE-PREPARE is the digest of its requests: d = D(m)."
    case .requestsAuthentic: "A backup accepts only requests that their clients have signed."
    case .onePrePrepare:
      "A backup accepts no second PRE-PREPARE for a view and number with another digest."
    case .notFromPrimary: "The primary sends no PREPARE; one in its name does not count."
    case .prepareCounts:
      "A PREPARE counts if it agrees with the accepted PRE-PREPARE in view, number and digest."
    case .commitCounts:
      "A COMMIT counts if it agrees with the accepted PRE-PREPARE in view, number and digest."
    case .voteBeforeProposal: "A vote may arrive before the PRE-PREPARE; it is kept."
    case .voteForOtherDigest:
      "A vote for another digest than the accepted one is kept, and does not count."
    case .prePrepared:
      "A batch is pre-prepared when the PRE-PREPARE and its requests are in the log."
    case .prepared:
      "A batch is prepared when it is pre-prepared and 2f different backups have sent matching PREPAREs."
    case .primaryVotes:
      "The PRE-PREPARE is the primary's vote: with it 2f PREPAREs of backups suffice."
    case .committed:
      "A batch is committed-local when it is prepared and 2f + 1 replicas have sent matching COMMITs."
    case .executeInOrder:
      "A batch is executed when it is committed-local and every lower number has been executed."
    case .exactlyOnce:
      "A request at or below the client's last executed timestamp is not executed again."
    case .replyCurrent: "A client takes only replies to the request it waits for."
    case .oneReply: "Only the first reply of each replica to a request counts."
    case .replyQuorum:
      "A client accepts a result when f + 1 replicas have sent the same: one of them is correct."
    case .rebroadcast: "A client that has waited in vain sends its request to all replicas."
    case .checkpointInterval: "Checkpoints are taken when n is divisible by K."
    case .checkpointNew: "Only a CHECKPOINT above the last stable one is news."
    case .checkpointCounts: "One CHECKPOINT of each sender counts for a number."
    case .stableCheckpoint:
      "A checkpoint is stable with 2f + 1 matching CHECKPOINTs of different replicas, its own among them."
    case .ownCheckpoint: "h does not move to a checkpoint that this replica has not reached itself."
    case .garbageCollection:
      "Below a stable checkpoint the log is discarded, and the watermarks move up."
    case .stateTransfer:
      "A replica that others have left behind fetches the state of a checkpoint that f + 1 of them vouch for."
    case .checkpointVouched:
      "A state is fetched only if f + 1 replicas vouch for its digest: one of them is correct."
    case .dataWanted: "A replica takes only answers that it has asked for."
    case .dataDigest: "A replica takes a fetched item only if its digest is the requested one."
    case .dataHeld: "A replica answers a FETCH with what it still holds."
    case .statusHelps: "A replica that learns that another lacks something sends it again."
    case .timerOnRequest:
      "A backup's timer runs while a request that it has received waits for execution; a primary's only once f others have asked for a higher view."
    case .timerStops:
      "The timer stops when the request that it runs for executes, and starts again if others wait."
    case .timerCurrent: "A timer that was stopped or restarted does nothing when it fires."
    case .timeout: "A backup whose timer expires stops working in its view and asks for the next."
    case .backOff:
      "Each view change in a row waits twice as long, so that the wait finally outgrows any delay."
    case .resend: "While it waits in vain a replica sends its VIEW-CHANGE and its STATUS again."
    case .viewChangeCurrent:
      "A replica ignores a VIEW-CHANGE for a view below its own, or for one that it has entered."
    case .viewChangeOnce:
      "The first VIEW-CHANGE of each sender counts, and a later one only if it is for a higher view."
    case .stableProof:
      "C holds 2f + 1 signed CHECKPOINTs of different replicas for the same n and digest."
    case .preparedProofs:
      "Each P holds a signed PRE-PREPARE of that view's primary and 2f signed, matching PREPAREs of different backups, from an earlier view and within the window."
    case .viewChangeCounts:
      "A valid VIEW-CHANGE counts towards the 2f + 1 that the new primary needs."
    case .join:
      "f + 1 VIEW-CHANGEs of others for higher views move a replica to the smallest of these views."
    case .joinWeak:
      "A replica joins others only if f + 1 of them ask for a higher view: at least one of them is correct."
    case .newViewTimer:
      "The wait for the NEW-VIEW starts only when a replica holds 2f + 1 VIEW-CHANGEs."
    case .newViewFromPrimary: "Only the primary of the new view may send its NEW-VIEW."
    case .newViewCurrent:
      "A replica takes a NEW-VIEW only for a view above its own, or for the one that it is changing to."
    case .newViewQuorum: "V holds valid VIEW-CHANGEs for this view from 2f + 1 different replicas."
    case .newViewComputed:
      "A backup computes O from V itself and takes the NEW-VIEW only if it is the same."
    case .proofsInViewChange:
      "A VIEW-CHANGE holds a proof for everything that prepared at its sender above its stable checkpoint."
    case .highestView: "Among several proofs for one n the proof of the highest view wins."
    case .nullRequest:
      "A number between min-s and max-s without a proof is filled with the null request."
    case .durablePrePrepared:
      "The PRE-PREPARE and its requests are on the disk before the PRE-PREPARE or PREPARE for them leaves."
    case .durablePrepared: "The prepared certificate is on the disk before the COMMIT leaves."
    case .durableView:
      "The number of the view asked for is on the disk before the VIEW-CHANGE leaves, so that no restart leads back."
    case .durableNewView:
      "V and O are on the disk before the NEW-VIEW, or a vote for what is in O, leaves."
    case .durableCheckpoint:
      "The state that a CHECKPOINT promises is on the disk before the CHECKPOINT leaves."
    case .durableExecuted:
      "What is executed is on the disk before a reply leaves, so that a restart repeats it."
    case .reconnect: "When a link works again, both ends send their STATUS over it."
    case .administratorAsks: "Only the administrator may ask for other members."
    case .changeForEpoch: "A change of the members is done only in the epoch that it was made for."
    case .oneChange: "While a change of the members is pending another one is refused."
    case .leastMembers: "There are never fewer than 4 members: 3 tolerate no fault."
    case .changeAtCheckpoint:
      "Other members decide from the next checkpoint on, which is the same number everywhere."
    case .oldVotesVoid:
      "What the old members have voted for above that checkpoint counts for nothing."
    case .fillToCheckpoint:
      "The primary fills the numbers up to that checkpoint with null requests, so that the change waits for no client."
    case .pendingWaits: "A backup's timer runs while a change of the members is pending."
    case .stableHandOver:
      "A replica begins the next epoch only when the checkpoint before it is stable: until then the others may need it."
    case .sameEpoch:
      "A vote counts only in the epoch that it was sent in, and only from its members."
    case .epochProof:
      "New members are believed only with the CHECKPOINTs of a quorum of the members before them."
    case .stayUntilTakenOver:
      "A replica that leaves serves the state until a quorum of the new members holds it."
    case .oldKeysErased: "A replica erases its key of an epoch when the next one begins."
    case .clientOrder:
      "A client that has several requests outstanding gets them executed in the order of its timestamps."
    case .clientWindow:
      "A request far above the last executed one of its client is refused: nobody may have more outstanding than agreed."
    case .clockNear:
      "A backup accepts a PRE-PREPARE only if the primary's clock in it is near its own."
    case .clockOnce:
      "A proposal that a new view carries over, or that has 2f + 1 COMMITs, is not checked against the clock again."
    case .repliesOfEpoch: "A client adds up only replies of one epoch, from its members."
    default: benign.sentence
    }
  }
}
