internal import Language
internal import PBFT
internal import Simulation

extension EventFormatter {
  /// Returns the sentences that explain the outcomes of `rule`, such as acceptance or rejection,
  /// filled in with the values in `facts`.
  func sentences(of rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .authentic where settings.usesMACs:
      return VerdictSentences(
        accepted: "the named sender authenticated the message",
        refused: "the receiver finds no valid MAC or signature from the named sender",
        shortRejectionReasons: ["bad MAC"])
    case .authentic:
      return VerdictSentences(
        accepted: "the named sender signed the message",
        refused: "the message is not signed with the named sender's key",
        shortRejectionReasons: ["bad signature", "not signed"])
    case .knownSender:
      return VerdictSentences(
        accepted: "\(facts.replicaText) belongs to this cluster",
        refused: "\(facts.replicaText) is not a replica or client of this cluster",
        shortRejectionReasons: ["unknown sender", "not a member"])
    case .clusterSize:
      return VerdictSentences(
        accepted:
          "\(cluster.replicaCount) replicas\(cluster.hasMinimumSize ? " (3f + 1)" : "") tolerate f = "
          + "\(cluster.faultsTolerated)",
        refused:
          "tolerating f = \(cluster.faultsTolerated) requires 3f + 1 = \(cluster.minimumReplicaCount) "
          + "replicas, but the cluster has \(facts[.have] ?? cluster.replicaCount)"
      )
    case .quorum:
      let tallyText = facts.voteCountText(.quorum, "votes")
      return VerdictSentences(
        accepted: "\(tallyText) form a quorum, and any two quorums share a correct replica",
        refused: "\(tallyText), so there is no quorum yet")
    case .requestFresh:
      let lastTimestampText = facts.lastTimestampText
      let timestampText = facts.timestampText
      let oldTimestampReason =
        facts[.lastTimestamp] == nil
        ? "\(timestampText) is not new" : "\(timestampText) is not above \(lastTimestampText)"
      return VerdictSentences(
        accepted:
          "the request with \(timestampText) was already executed, so the replica resends its reply",
        refused: oldTimestampReason,
        ignored: "\(facts.timestampText) is not above \(facts.lastTimestampText)",
        shortRejectionReasons: ["old request"])
    case .requestNewest:
      let timestampText = facts.timestampText
      let pendingRequestText =
        facts[.heldTimestamp].map { "a request with timestamp \($0)" } ?? "a request"
      return VerdictSentences(
        accepted: "\(timestampText) is the client's newest",
        refused:
          "the client already has \(pendingRequestText) waiting, and \(timestampText) is not newer",
        ignored: facts[.heldTimestamp] == facts[.timestamp]
          ? "this request is already waiting"
          : "the client already has a newer request waiting, with timestamp "
            + "\(facts[.heldTimestamp] ?? 0)", shortRejectionReasons: ["old request"])
    case .requestAtPrimary:
      return VerdictSentences(
        accepted: "the \(terms.primary) proposes the request as \(facts.sequenceText)",
        buffered: "the \(terms.primary) cannot propose the request now, so the request waits",
        refused: RuleValueFormatter.replicaName(facts[.replica]).map {
          "only the \(terms.primary) \($0) assigns sequence numbers"
        }
          ?? "only the \(terms.primary) assigns sequence numbers")
    case .relayRequest:
      let primaryName =
        RuleValueFormatter.replicaName(facts[.replica]).map { "the primary \($0)" } ?? "the primary"
      return VerdictSentences(
        accepted: "the backup forwards the request to \(primaryName)",
        buffered: "the backup keeps the request and does not forward it to \(primaryName)",
        refused: "the receiver is the primary, so it does not forward the request")
    case .requestDuringViewChange:
      return VerdictSentences(
        buffered: "a view change is in progress, so the request waits for the new view",
        refused: "a view change is in progress, so the request is dropped",
        shortRejectionReasons: ["changing \(terms.view)"])
    case .flowControl:
      let waitReason =
        "the request waits, as no sequence number is free within \(facts.flowControlWindowText) and \(facts.highWatermarkText)"
      return VerdictSentences(
        accepted:
          "\(facts.sequenceText) is within the window of requests in progress and not above \(facts.highWatermarkText)",
        buffered: waitReason, refused: waitReason)
    case .assignNumber:
      return VerdictSentences(
        accepted: "the primary assigns \(facts.sequenceText) and multicasts a PRE-PREPARE",
        refused: "\(facts.sequenceText) cannot be assigned yet, so the request waits")
    case .logSlack:
      return VerdictSentences(
        accepted:
          "\(facts.sequenceText) is past the next checkpoint but not above \(facts.highWatermarkText), so the primary "
          + "need not wait for a stable checkpoint",
        refused:
          "\(facts.sequenceText) is above \(facts.highWatermarkText), so the primary waits for a stable checkpoint"
      )
    case .idleNull:
      return VerdictSentences(
        accepted: "the primary is idle, so it proposes the null request as \(facts.sequenceText)",
        refused: "the primary is idle, but no sequence number is free for a null request")
    case .active:
      return VerdictSentences(
        refused:
          "the receiver is changing views and accepts no PRE-PREPARE, PREPARE or COMMIT until the "
          + "NEW-VIEW", shortRejectionReasons: ["changing \(terms.view)"])
    case .sameView:
      return VerdictSentences(
        buffered: "the receiver missed the start of \(facts.viewText), so it asks for the log",
        refused: facts.viewMismatchReason, shortRejectionReasons: ["wrong \(terms.view)"])
    case .higherViewKept:
      return VerdictSentences(
        buffered: "\(facts.viewMismatchReason), so it buffers the message",
        refused: "\(facts.viewMismatchReason), so it drops the message",
        shortRejectionReasons: ["later view"])
    case .bufferBound:
      let limitText = facts[.need].map { "the limit is \($0)" } ?? "the buffer is full"
      return VerdictSentences(
        accepted: "the buffer has room for another message from a later view",
        refused:
          "the receiver has buffered \(facts.countText) of \(facts.replicaText)'s messages for later "
          + "views, and \(limitText)", shortRejectionReasons: ["buffer full"])
    case .withinWatermarks:
      return VerdictSentences(
        accepted: "\(facts.sequenceText) is within the watermarks",
        refused: facts.outsideWatermarksReason,
        ignored:
          "\(facts.sequenceText) is not above \(facts.lowWatermarkText), so a stable checkpoint covers it",
        shortRejectionReasons: ["outside the watermarks", "out of range"])
    case .oneVote:
      let sequenceNumberClause = facts[.n].map { " for seq \($0)" } ?? ""
      return VerdictSentences(
        refused:
          "\(facts.replicaText) has already voted\(sequenceNumberClause), and only its first vote counts",
        ignored: facts[.n] == nil
          ? "the receiver has already buffered this message from \(facts.replicaText)"
          : "\(facts.replicaText) has already sent the same vote",
        shortRejectionReasons: ["second vote"]
      )
    case .fromPrimary:
      let actualPrimaryClause =
        RuleValueFormatter.replicaName(facts[.need]).map { "\($0) is" } ?? "another replica is"
      return VerdictSentences(
        refused:
          "\(actualPrimaryClause) the primary of \(facts.viewText), not \(facts.replicaText)",
        shortRejectionReasons: ["not from the primary", "wrong sender"])
    case .digestMatches:
      return VerdictSentences(
        refused:
          "the PRE-PREPARE gives digest \(facts.digestText(.offered)), but its requests have digest "
          + "\(facts.digestText(.held))", shortRejectionReasons: ["wrong digest"])
    case .requestsAuthentic where settings.requestsUseMACs:
      return VerdictSentences(
        refused:
          "a request in the message has no valid MAC from \(facts.clientText) for the receiver",
        shortRejectionReasons: ["request not authentic", "bad request"])
    case .requestsAuthentic:
      return VerdictSentences(
        refused: "a request in the message is not signed by \(facts.clientText)",
        shortRejectionReasons: ["request not authentic", "bad request"])
    case .onePrePrepare:
      let acceptedRequestText: String =
        facts[.held] == nil ? "a different request" : facts.digestText(.held)
      return VerdictSentences(
        accepted:
          "this is the first PRE-PREPARE for \(facts.sequenceText)\(watermarksSuffix(facts))",
        refused:
          "the receiver has already accepted \(acceptedRequestText) for \(facts.sequenceText) in this view",
        ignored: "the receiver has already accepted this PRE-PREPARE for \(facts.sequenceText)",
        shortRejectionReasons: ["second proposal", "conflicting"])
    case .notFromPrimary:
      return VerdictSentences(
        refused:
          "\(facts.replicaText) is the primary of \(facts.viewText), and only backups send PREPAREs",
        shortRejectionReasons: ["from the primary", "wrong sender"])
    case .prepareCounts:
      return VerdictSentences(
        accepted: facts.voteCountText(.prepares, "matching PREPAREs"),
        refused: digestMismatchSentence("PREPARE", facts))
    case .commitCounts:
      return VerdictSentences(
        accepted: facts.voteCountText(.quorum, "matching COMMITs"),
        refused: digestMismatchSentence("COMMIT", facts))
    case .voteBeforeProposal:
      return VerdictSentences(
        buffered:
          "the PRE-PREPARE for \(facts.sequenceText) has not arrived, so the vote is buffered",
        refused:
          "the PRE-PREPARE for \(facts.sequenceText) has not arrived, so the vote is dropped",
        shortRejectionReasons: ["before the PRE-PREPARE", "too early"])
    case .voteForOtherDigest:
      return VerdictSentences(
        buffered:
          "the vote for \(facts.digestText(.offered)) is stored but not counted, because the accepted "
          + "PRE-PREPARE is for \(facts.digestText(.held))"
      )
    case .prePrepared:
      return VerdictSentences(
        accepted: "the PRE-PREPARE and its requests are in the log",
        refused:
          "the replica has only the digest for \(facts.sequenceText) and must fetch the requests before it "
          + "can pre-prepare"
      )
    case .prepareRound:
      return VerdictSentences(
        accepted: "the replica needs no more PREPAREs, so it can send its COMMIT",
        refused: "the replica must wait for more PREPAREs before it sends its COMMIT"
      )
    case .prepared:
      return VerdictSentences(
        accepted: "\(facts.voteCountText(.prepares, "matching PREPAREs")), "
          + facts.conclusionClause("the request is prepared", of: rule),
        refused:
          "\(facts.voteCountText(.prepares, "matching PREPAREs")), so the request is not prepared yet"
      )
    case .primaryVotes:
      return VerdictSentences(
        accepted: "\(facts.voteCountText(.prepares, "PREPAREs")) plus the PRE-PREPARE are enough",
        refused: "\(facts.voteCountText(.prepares, "PREPAREs")) plus the PRE-PREPARE are not enough"
      )
    case .committed:
      return VerdictSentences(
        accepted: "a prepared certificate and \(facts.voteCountText(.quorum, "matching COMMITs")), "
          + facts.conclusionClause("the request is committed", of: rule),
        refused:
          "\(facts.voteCountText(.quorum, "matching COMMITs")), so the request is not committed yet"
      )
    case .executeInOrder:
      let nextSequenceNote: String =
        facts[.executed].map { ", starting with \(SequenceNumber($0).next.label)" } ?? ""
      let waitReason =
        "\(facts.sequenceText) must wait for all lower sequence numbers to execute\(nextSequenceNote)"
      return VerdictSentences(
        accepted:
          "\(facts.sequenceText) is committed and all lower sequence numbers have been executed",
        buffered: waitReason,
        refused: waitReason)
    case .exactlyOnce:
      return VerdictSentences(
        accepted: "\(facts.requestText) is executed for the first time",
        ignored:
          "the replica skips \(facts.requestText), because it has already executed that request or a "
          + "later one from \(facts.clientText)")
    case .replyCurrent:
      let request = facts[.timestamp].map { "the request with timestamp \($0)" } ?? "this request"
      return VerdictSentences(
        refused: "the client is not waiting for \(request)",
        ignored: "the client already has its result", shortRejectionReasons: ["not awaited"])
    case .oneReply:
      return VerdictSentences(
        refused: "\(facts.replicaText) has already replied, and only its first reply counts",
        ignored: "\(facts.replicaText) has already sent the same reply",
        shortRejectionReasons: ["second reply"])
    case .replyQuorum:
      let quorumNote =
        facts.hasEnoughVotes ? ", \(facts.faultyVotersClause); the client accepts the result" : ""
      let tallyText = facts.voteCountText(.replies, "matching replies")
      return VerdictSentences(
        accepted: "\(tallyText)\(quorumNote)",
        refused: "\(tallyText), so the result could still be wrong")
    case .rebroadcast:
      return VerdictSentences(
        accepted: "the client got no result in time, so it sends the request to all replicas",
        refused: "\(facts.requestText) has its result, so the client does not resend it")
    case .checkpointInterval:
      let intervalText: String = "the checkpoint interval (\(facts.equationText("K", .interval)))"
      return VerdictSentences(
        accepted: "\(facts.sequenceText) is a multiple of \(intervalText)",
        refused: "\(facts.sequenceText) is not a multiple of \(intervalText)",
        shortRejectionReasons: ["not at a checkpoint", "wrong seq"])
    case .checkpointNew:
      return VerdictSentences(
        ignored:
          "\(facts.sequenceText) is not above \(facts.lowWatermarkText), so a stable checkpoint covers it",
        shortRejectionReasons: ["old checkpoint", "too old"])
    case .checkpointCounts:
      return VerdictSentences(
        accepted: facts.voteCountText(.stable, "matching CHECKPOINTs for \(facts.sequenceText)"),
        refused:
          "a second CHECKPOINT from \(facts.replicaText) for \(facts.sequenceText) does not count",
        ignored: "\(facts.replicaText) has already sent the same vote")
    case .stableCheckpoint:
      return VerdictSentences(
        accepted:
          "\(facts.voteCountText(.stable, "matching CHECKPOINTs for \(facts.sequenceText)")), "
          + facts.conclusionClause("the checkpoint is stable", of: rule),
        refused:
          "\(facts.voteCountText(.stable, "matching CHECKPOINTs for \(facts.sequenceText)")), so the checkpoint is "
          + "not stable yet"
      )
    case .ownCheckpoint:
      let waitReason =
        "the replica has a checkpoint proof for \(facts.sequenceText) but has not executed that far"
      return VerdictSentences(
        accepted: "the replica has executed up to \(facts.sequenceText) itself",
        buffered: waitReason,
        refused: waitReason)
    case .garbageCollection:
      let lowWatermarkLabel: String = facts[.low].map { "seq \($0)" } ?? facts.sequenceText
      let highWatermarkNote: String = facts[.high].map { " (H = \($0))" } ?? ""
      return VerdictSentences(
        accepted:
          "the replica discards its log up to \(lowWatermarkLabel) and advances its watermarks\(highWatermarkNote)",
        refused:
          "\(facts.voteCountText(.stable, "matching CHECKPOINTs")), so the replica keeps its log")
    case .stateTransfer:
      let lagNote = facts[.executed].map { ", having executed only up to seq \($0)" } ?? ""
      // Only the results for a skipped checkpoint and for an abandoned transfer lack H.
      let lacksWatermark: Bool = facts[.n] != nil && facts[.high] == nil
      return VerdictSentences(
        accepted:
          "\(facts.voteCountText(.vouching, "replicas")) report the checkpoint at \(facts.sequenceText), so the "
          + "replica fetches that state\(lacksWatermark ? ", which it had skipped, to vote for it" : lagNote)",
        buffered:
          "the replica lacks the state at \(facts.sequenceText), so the READ waits until it is fetched",
        refused:
          "\(facts.sequenceText) is not above \(facts.highWatermarkText), so the replica can catch up without a state "
          + "transfer",
        notYetSatisfied: lacksWatermark
          ? "the state at \(facts.sequenceText) has not arrived, so the replica stops waiting for it"
          : nil
      )
    case .checkpointVouched:
      let tallyText = facts.voteCountText(.vouching, "replicas")
      return VerdictSentences(
        accepted:
          "\(tallyText) report the checkpoint at \(facts.sequenceText), \(facts.faultyVotersClause)",
        refused:
          "\(tallyText) report the checkpoint at \(facts.sequenceText), and all of them could be faulty"
      )
    case .dataWanted:
      return VerdictSentences(
        refused: "the receiver did not ask for this data",
        ignored: "the receiver already has the data", shortRejectionReasons: ["not awaited"])
    case .dataDigest:
      return VerdictSentences(
        accepted: "the data has the requested digest, \(facts.digestText(.held))",
        refused:
          "the data has digest \(facts.digestText(.offered)), not the requested \(facts.digestText(.held))",
        shortRejectionReasons: ["wrong digest"])
    case .dataHeld:
      return VerdictSentences(
        accepted: "the receiver has the requested data for \(facts.sequenceText) and sends it",
        refused: "the receiver does not have the requested data for \(facts.sequenceText)",
        shortRejectionReasons: ["not stored here", "not stored"])
    case .statusHelps:
      let ruleDisabledText =
        "the receiver resends nothing, because the rule \(rule.name) is disabled"
      let nothingMissingText: String =
        "the receiver has nothing that \(facts.replicaText) is missing"
      let resendText: String = "the receiver resends what \(facts.replicaText) is missing"
      guard let count = facts[.have] else {
        return VerdictSentences(accepted: resendText, buffered: ruleDisabledText)
      }
      if `protocol`.toleratesOnlyCrashes {
        return VerdictSentences(accepted: count == 0 ? nothingMissingText : resendText)
      }
      let messageCountText: String = pluralised(count, "message")
      return VerdictSentences(
        accepted: count == 0
          ? nothingMissingText
          : "the receiver resends \(messageCountText) that \(facts.replicaText) is missing",
        buffered: ruleDisabledText, refused: nothingMissingText)
    case .timerOnRequest:
      let cause: String =
        facts[.client] == nil && facts[.n] != nil
        ? "the checkpoint at \(facts.sequenceText) is still not stable and another replica has left the view"
        : "\(facts.requestText) is waiting to execute"
      return VerdictSentences(
        accepted: "\(cause), so the timer runs for \(facts.durationText)",
        refused:
          "the primary starts its own timer only after VIEW-CHANGEs from f = "
          + "\(cluster.faultsTolerated) of the other replicas"
      )
    case .timerStops:
      let request = facts.requestText
      return VerdictSentences(
        accepted: "\(request) has been executed, so the timer stops",
        refused: "\(request) has not been executed, so the timer keeps running")
    case .timerCurrent:
      return VerdictSentences(
        accepted: "the expired timer is the one that was set most recently",
        ignored: "the timer was stopped or restarted, so its expiry has no effect")
    case .timeout:
      let request = facts.requestText
      let nextViewLabel = facts.viewLabel(.view) ?? "the next \(terms.view)"
      return VerdictSentences(
        accepted:
          "the timer expired in \(facts.ownViewText), so the replica \(terms.startViewChangePhrase) \(nextViewLabel)",
        refused: "\(request) was executed in time, so no view change is needed")
    case .regularViewChange:
      return VerdictSentences(
        accepted: "a regular view change is due, so the replica asks for \(facts.viewText)",
        refused:
          "\(facts.ownViewText) has executed a new request, so a regular view change is due in \(facts.durationText)"
      )
    case .backOff:
      return VerdictSentences(
        accepted:
          "the timeout doubles with each consecutive view change and is \(facts.durationText) for "
          + "\(facts.viewText)",
        refused: "the first view change uses the normal timeout of \(facts.durationText)")
    case .resend:
      return VerdictSentences(
        accepted: "the replica is still waiting, so it resends \(terms.resentMessagesPhrase)",
        refused: "the replica is missing nothing, so it resends nothing")
    case .viewChangeCurrent:
      return VerdictSentences(
        refused:
          "the message is for \(facts.viewText), but the receiver is already in \(facts.ownViewText)",
        ignored: "\(facts.viewText) has already started", shortRejectionReasons: ["old view"])
    case .viewChangeOnce:
      return VerdictSentences(
        refused:
          "\(facts.replicaText) has already sent a VIEW-CHANGE, and another one counts only if it is "
          + "for a higher view",
        ignored: facts[.heldView] == facts[.view]
          ? "\(facts.replicaText) has already sent the same VIEW-CHANGE"
          : "\(facts.replicaText) has since sent VIEW-CHANGE for "
            + "\(facts.viewLabel(.heldView) ?? "a later view")",
        shortRejectionReasons: ["second VIEW-CHANGE", "conflicting"])
    case .stableProof:
      let requiredProofText = "\(facts.voteRequirement(.stable)) matching signed CHECKPOINTs"
      return VerdictSentences(
        accepted: "the checkpoint proof for \(facts.sequenceText) is valid",
        refused: facts[.have].map {
          "the checkpoint proof for \(facts.sequenceText) needs \(requiredProofText) but has \($0)"
        }
          ?? "the checkpoint proof for \(facts.sequenceText) lacks the required \(requiredProofText)",
        shortRejectionReasons: ["invalid proof", "bad proof"])
    case .preparedProofs:
      let requiredProofText =
        "a signed PRE-PREPARE and \(facts.voteRequirement(.prepares)) matching signed PREPAREs"
      return VerdictSentences(
        accepted: "all prepared certificates are valid",
        // A certificate with enough signatures can still be for the wrong view, outside the
        // watermarks, or a duplicate.
        refused: facts.hasEnoughVotes
          ? "the prepared certificate for \(facts.sequenceText) is invalid; certificates must be in order, "
            + "one per sequence number, within the watermarks, from an earlier view and proposed "
            + "by that view's primary"
          : "the prepared certificate for \(facts.sequenceText) is invalid, because it needs \(requiredProofText)",
        shortRejectionReasons: ["invalid certificate", "bad proof"])
    case .viewChangeCounts:
      let quorumNote = facts.hasEnoughVotes ? ", which is a quorum" : ""
      return VerdictSentences(
        accepted:
          "\(facts.voteCountText(.quorum, "VIEW-CHANGEs for \(facts.viewText)"))\(quorumNote)",
        refused: "a VIEW-CHANGE with an invalid proof or certificate does not count")
    case .join:
      let tallyText = facts.voteCountText(
        .join, "VIEW-CHANGEs from other replicas for higher views")
      return VerdictSentences(
        accepted: "\(tallyText), so the replica joins the view change to \(facts.viewText)",
        refused: "\(tallyText), so the replica stays in \(facts.ownViewText)")
    case .joinWeak:
      let tallyText = facts.voteCountText(.join, "other replicas")
      return VerdictSentences(
        accepted: "\(tallyText) request a higher view, \(facts.faultyVotersClause)",
        refused: "\(tallyText) request a higher view, and all of them could be faulty")
    case .newViewTimer:
      let tallyText: String = facts.voteCountText(
        .quorum, "VIEW-CHANGEs for \(facts.viewText) or later")
      return VerdictSentences(
        accepted: "\(tallyText), so the replica waits up to \(facts.durationText) for the NEW-VIEW",
        refused: "\(tallyText), so the timer for the NEW-VIEW has not started")
    case .newViewFromPrimary:
      return VerdictSentences(
        refused: "\(facts.replicaText) is not the primary of \(facts.viewText)",
        shortRejectionReasons: ["not from the primary", "wrong sender"])
    case .newViewCurrent:
      return VerdictSentences(
        refused:
          "the message is for \(facts.viewText), but the receiver is already in \(facts.ownViewText)",
        ignored: "the receiver has already entered \(facts.viewText)",
        shortRejectionReasons: ["old view"]
      )
    case .newViewQuorum:
      return VerdictSentences(
        accepted: "\(facts.voteCountText(.newView, "VIEW-CHANGEs")), so \(facts.viewText) starts",
        // Besides a valid quorum, V may contain an invalid VIEW-CHANGE or a second one from the
        // same sender.
        refused: facts.hasEnoughVotes
          ? "the NEW-VIEW includes an invalid or duplicate VIEW-CHANGE besides the \(facts.countText) "
            + "valid ones"
          : "\(facts.voteCountText(.newView, "valid VIEW-CHANGEs from different replicas")), too few for "
            + "a NEW-VIEW", shortRejectionReasons: ["no valid quorum in V", "invalid V"])
    case .newViewComputed where settings.usesMACs:
      return VerdictSentences(
        accepted: "the NEW-VIEW's checkpoint and requests (X) follow from its VIEW-CHANGEs (V)",
        refused: "the NEW-VIEW's requests (X) do not follow from its VIEW-CHANGEs (V)",
        shortRejectionReasons: ["X does not follow from V", "wrong X"])
    case .newViewComputed:
      return VerdictSentences(
        accepted:
          "the NEW-VIEW's PRE-PREPAREs (O) follow from its VIEW-CHANGEs (V)\(sequenceRangeSuffix(facts))",
        refused:
          "the NEW-VIEW's PRE-PREPAREs (O) do not follow from its VIEW-CHANGEs (V)\(sequenceRangeSuffix(facts))",
        shortRejectionReasons: ["O does not follow from V", "wrong O"])
    case .proofsInViewChange where settings.usesMACs:
      let countText: String = pluralised(facts[.have] ?? 1, "prepared digest")
      return VerdictSentences(
        accepted: "the VIEW-CHANGE reports \(countText) in P",
        refused: "P is empty, because nothing has prepared above the stable checkpoint")
    case .proofsInViewChange:
      let certificateCount: Int = facts[.have] ?? 1
      let certificatesText: String =
        certificateCount == 1
        ? "the prepared certificate" : "the \(certificateCount) prepared certificates"
      return VerdictSentences(
        accepted: "the VIEW-CHANGE carries \(certificatesText) above the stable checkpoint",
        refused:
          "the VIEW-CHANGE carries no prepared certificates, because nothing has prepared above "
          + "the stable checkpoint"
      )
    case .highestView:
      let higherViewLabel: String = facts.viewLabel(.need) ?? "a higher view"
      return VerdictSentences(
        accepted:
          "\(facts.sequenceText) is re-proposed from \(facts.viewText), the highest view with a prepared "
          + "certificate for it",
        refused:
          "the prepared certificate for \(facts.sequenceText) from \(facts.viewText) is superseded by one from "
          + "\(higherViewLabel)"
      )
    case .nullRequest:
      return VerdictSentences(
        accepted: "\(facts.sequenceText) has no prepared certificate, so the null request fills it",
        refused: "\(facts.sequenceText) has a prepared certificate and needs no null request")
    case .durablePrePrepared:
      return VerdictSentences(
        accepted: "the replica's vote for \(facts.sequenceText) is on disk",
        refused:
          "the replica lost its vote for \(facts.sequenceText) in \(facts.viewText), which was not on disk"
      )
    case .durablePrepared:
      return VerdictSentences(
        accepted: "the prepared certificate for \(facts.sequenceText) is on disk",
        refused:
          "the replica lost its prepared certificate for \(facts.sequenceText) in \(facts.viewText), which was "
          + "not on disk"
      )
    case .durableView:
      return VerdictSentences(
        accepted: "the view change to \(facts.viewText) is recorded on disk",
        refused:
          "the view change to \(facts.viewText) was not on disk, so the replica is back in "
          + "\(facts.ownViewText)"
      )
    case .durableNewView:
      let restartOutcomeText: String =
        facts[.view] == facts[.ownView] ? "waiting for it again" : "back in \(facts.ownViewText)"
      return VerdictSentences(
        accepted: "the NEW-VIEW for \(facts.viewText) is on disk",
        refused:
          "the NEW-VIEW for \(facts.viewText) was not on disk, so the replica is \(restartOutcomeText)"
      )
    case .durableCheckpoint:
      return VerdictSentences(
        accepted: "the state of the checkpoint at \(facts.sequenceText) is on disk",
        refused:
          "the replica lost the state of its checkpoint at \(facts.sequenceText), which was not on disk"
      )
    case .durableExecuted:
      let executedRangeText = facts[.executed].map { "up to seq \($0)" } ?? "further"
      return VerdictSentences(
        accepted: "the execution of \(facts.sequenceText) is recorded on disk",
        refused:
          "the disk records execution only up to \(facts.sequenceText), but the replica had executed "
          + "\(executedRangeText)"
      )
    case .reconnect:
      return VerdictSentences(
        accepted: "the link to \(facts.replicaText) works again, so the replica sends its STATUS",
        refused: "the link to \(facts.replicaText) works in one direction only")
    case .administratorAsks:
      return VerdictSentences(
        accepted: "the administrator requested the reconfiguration",
        refused: "\(facts.clientText) is not the administrator")
    case .changeForEpoch:
      let isForCurrentEpoch = facts[.have] == facts[.need]
      return VerdictSentences(
        accepted: "the reconfiguration is for the current epoch",
        refused: isForCurrentEpoch
          ? "a joining replica is unknown or already a member, or a leaving replica is not a member"
          : "the reconfiguration is for epoch \(facts.countText), which is not the current epoch")
    case .oneChange:
      return VerdictSentences(
        accepted: "no other reconfiguration is pending",
        refused: "another reconfiguration is pending until \(facts.sequenceText) is executed")
    case .leastMembers:
      return VerdictSentences(
        accepted: "at least 4 members remain",
        refused: "\(facts.countText) members could not tolerate any fault")
    case .changeAtCheckpoint:
      return VerdictSentences(
        accepted: "the new members take over after the checkpoint at \(facts.sequenceText)",
        buffered:
          "the new members take over after \(facts.sequenceText), so the request waits for them",
        refused: "the current members order requests up to \(facts.sequenceText)")
    case .oldVotesVoid:
      let count = facts[.have] ?? 0
      return VerdictSentences(
        accepted: count == 0
          ? "there are no votes above \(facts.sequenceText) to discard"
          : "the replica discards the votes for \(pluralised(count, "sequence number")) "
            + "above \(facts.sequenceText)",
        refused:
          "\(facts.sequenceText) is past the end of the current "
          + "epoch\(facts[.high].map { " at seq \($0)" } ?? "")",
        shortRejectionReasons: ["wrong epoch"])
    case .fillToCheckpoint:
      return VerdictSentences(
        accepted:
          "the primary fills \(facts.sequenceText) with the null request, so the reconfiguration need not "
          + "wait for client requests",
        refused: "\(facts.sequenceText) is already a checkpoint, so no null requests are needed")
    case .pendingWaits:
      return VerdictSentences(
        accepted:
          "a reconfiguration after \(facts.sequenceText) is pending, so the timer runs for \(facts.durationText)",
        refused: "the replica is the primary and fills the log up to \(facts.sequenceText) itself")
    case .stableHandOver:
      return VerdictSentences(
        accepted: "the checkpoint at \(facts.sequenceText) is stable, so the next epoch starts",
        refused:
          "the checkpoint at \(facts.sequenceText) is not stable yet, so the other members may still need "
          + "this replica"
      )
    case .sameEpoch:
      let epochMismatchReason =
        RuleValueFormatter.replicaName(facts[.replica]).map {
          "\($0) is not a member in this epoch"
        } ?? facts.epochMismatchText
      return VerdictSentences(
        accepted: "from now on, only votes from members of \(facts.epochText) count",
        buffered: "\(epochMismatchReason), so the receiver asks for proof of the new membership",
        refused: epochMismatchReason,
        ignored:
          "\(facts.epochText) has ended, and the sequence number is already decided",
        shortRejectionReasons: ["wrong epoch"])
    case .epochProof:
      let tallyText = facts.voteCountText(.stable, "CHECKPOINTs from the previous members")
      return VerdictSentences(
        accepted: "the new membership is proven, so the receiver moves to \(facts.epochText)",
        buffered:
          "\(tallyText), but the receiver first tries to finish its epoch by executing up to "
          + facts.sequenceText,
        refused: "\(tallyText), so the membership of \(facts.epochText) is not proven",
        ignored: "the receiver has already reached \(facts.epochText)",
        shortRejectionReasons: ["invalid proof", "bad proof"])
    case .stayUntilTakenOver:
      let tallyText = facts.voteCountText(.quorum, "new members")
      return VerdictSentences(
        accepted: "\(tallyText) have the state, so the departing replica can stop",
        refused: "\(tallyText) have the state, so the departing replica keeps serving it")
    case .oldKeysErased:
      return VerdictSentences(
        accepted: "\(facts.epochText) has started, so the replica erases its old key",
        refused: "the replica needs its key until the next epoch starts",
        shortRejectionReasons: ["old key"])
    case .repliesOfEpoch:
      return VerdictSentences(
        accepted: "the client now counts only replies from \(facts.epochText)",
        refused:
          "the reply is not from a member of the client's epoch (the reply is for \(facts.epochText), "
          + "and the client is in \(facts.ownEpochText))", shortRejectionReasons: ["wrong epoch"])
    case .clientOrder:
      return VerdictSentences(
        accepted: "\(facts.requestText) is the client's next request",
        refused:
          "\(facts.requestText) is skipped as out of order, because the client's last executed "
          + "timestamp is \(facts[.lastTimestamp] ?? 0)"
      )
    case .clientWindow:
      return VerdictSentences(
        accepted: "the client is within its limit of outstanding requests",
        refused:
          "\(facts.timestampText) is more than \(facts[.need] ?? 1) above \(facts.lastTimestampText)",
        shortRejectionReasons: ["too far ahead"])
    case .clockNear:
      let (clock, receiverClock) = (facts[.clock] ?? 0, facts[.ownClock] ?? 0)
      return VerdictSentences(
        accepted: "the primary's clock is close to the receiver's clock",
        refused:
          "the primary's clock shows \(clock) ms, but the receiver's clock showed \(receiverClock) ms",
        shortRejectionReasons: ["clock too far off", "wrong clock"])
    case .clockOnce:
      return VerdictSentences(
        accepted:
          "the clock value of \(facts.sequenceText) was checked when it was first proposed and is not "
          + "checked again",
        refused:
          "the clock value of \(facts.sequenceText) is still close to the receiver's clock, so a second "
          + "check would also pass"
      )
    case .ownWords:
      let forwarderName: String = facts[.replica] == nil ? "a client" : facts.replicaText
      return VerdictSentences(
        accepted: "each VIEW-CHANGE in the NEW-VIEW is confirmed to come from its author",
        buffered:
          "the receiver cannot verify \(facts.replicaText)'s VIEW-CHANGE in the NEW-VIEW, so it waits "
          + "for other replicas to acknowledge it",
        refused:
          "\(forwarderName) forwarded the message, but a message with MACs counts only if it comes "
          + "from its author", shortRejectionReasons: ["forwarded"])
    case .keyCurrent:
      let (usedKeyLabel, currentKeyLabel): (String, String) = (
        facts.macKeyText(.have), facts.macKeyText(.need)
      )
      return VerdictSentences(
        accepted: facts[.replica] == nil
          ? "the replica changes to \(currentKeyLabel) and announces it in a signed NEW-KEY"
          : "the receiver now uses \(usedKeyLabel) for its messages to \(facts.replicaText)",
        refused:
          "\(facts.replicaText) used \(usedKeyLabel), but the receiver has changed to \(currentKeyLabel), so it "
          + "resends its NEW-KEY",
        ignored: "the receiver already has this key or a later one from \(facts.replicaText)",
        shortRejectionReasons: ["old key"])
    case .requestVouched:
      let tallyText: String = facts.voteCountText(.vouching, "replicas")
      let problem: String = "\(facts.clientText)'s MAC is invalid here"
      return VerdictSentences(
        accepted: "\(problem), but \(tallyText) vouch for the request at \(facts.sequenceText)",
        buffered:
          "\(problem), and only \(tallyText) vouch for the request, so the PRE-PREPARE waits")
    case .prePreparedSet:
      let countText: String =
        facts[.have].map { pluralised($0, "pre-prepared digest") } ?? "its digests"
      return VerdictSentences(
        accepted: "the VIEW-CHANGE reports \(countText) in Q",
        notYetSatisfied: "Q is empty, because nothing is pre-prepared above the stable checkpoint")
    case .claimsInWindow:
      return VerdictSentences(
        accepted: "the claims in the VIEW-CHANGE are well formed",
        refused: malformedClaimSentence(facts),
        shortRejectionReasons: ["outside the watermarks", "out of range"])
    case .viewChangeAck:
      let tallyText: String = facts.countWithThreshold(
        "acknowledgement", of: "of \(facts.replicaText)'s VIEW-CHANGE")
      let acknowledgedViewChangesText: String = facts.voteCountText(
        .newView, "acknowledged VIEW-CHANGEs")
      return VerdictSentences(
        accepted: facts[.have] == 0
          ? "the sender confirms \(facts.replicaText)'s VIEW-CHANGE, but no other backup has yet"
          : tallyText,
        refused:
          "the receiver expects no acknowledgement of a VIEW-CHANGE from \(facts.replicaText)",
        notYetSatisfied: facts[.replica] == nil
          ? "\(acknowledgedViewChangesText), so the new primary waits for more"
          : "\(tallyText), so the receiver cannot rely on it yet",
        ignored:
          "the receiver already has this acknowledgement, or no longer waits for \(facts.viewText)")
    case .checkpointChoice: return checkpointChoiceSentences(facts)
    case .noConflict:
      let batchText: String = "the batch claimed for \(facts.sequenceText) in \(facts.viewText)"
      let tallyText: String = facts.voteCountText(.newView, "VIEW-CHANGEs")
      return VerdictSentences(
        accepted: "\(tallyText) report nothing that conflicts with \(batchText)",
        notYetSatisfied:
          "only \(tallyText) report nothing that conflicts with \(batchText), so it is not chosen")
    case .vouchedPrepared:
      let batchText: String = "the batch claimed for \(facts.sequenceText) in \(facts.viewText)"
      let tallyText: String = facts.voteCountText(.vouching, "replicas")
      return VerdictSentences(
        accepted: "\(tallyText) have pre-prepared \(batchText), so the claim is not invented",
        notYetSatisfied:
          "only \(tallyText) have pre-prepared \(batchText), so the claim could be invented")
    case .bodyHeld:
      return VerdictSentences(
        accepted: "the new primary holds the requests that it re-proposes at \(facts.sequenceText)",
        notYetSatisfied:
          "the new primary has only the digest for \(facts.sequenceText), so it fetches the requests"
      )
    case .nullBelow:
      let tallyText: String = facts.voteCountText(.newView, "VIEW-CHANGEs")
      return VerdictSentences(
        accepted:
          "\(tallyText) show that nothing prepared at \(facts.sequenceText), so no batch committed there",
        notYetSatisfied:
          "only \(tallyText) show that nothing prepared at \(facts.sequenceText), so the new primary waits for more"
      )
    case .preparedNullKept:
      return VerdictSentences(
        accepted:
          "the null request at \(facts.sequenceText) may have committed, so it is re-proposed",
        notYetSatisfied:
          "no batch is chosen at \(facts.sequenceText) or above, so the NEW-VIEW leaves those sequence numbers free"
      )
    case .decisionVouched:
      let tallyText: String = facts.voteCountText(
        .vouching, "matching DECIDED messages for \(facts.sequenceText)")
      return VerdictSentences(
        accepted: "\(tallyText), so the batch has committed",
        buffered: "\(tallyText), and all of them could be from faulty replicas",
        refused: "decision forwarding is off, so the receiver does not use DECIDED messages",
        ignored: "the receiver has already executed \(facts.sequenceText) or counted this sender")
    case .tentativePrepared:
      let uncommittedSequenceLabel: String =
        facts[.executed].map { SequenceNumber($0).next.label } ?? "a lower one"
      return VerdictSentences(
        accepted:
          "everything below \(facts.sequenceText) has committed, so it is executed tentatively",
        notYetSatisfied:
          "\(facts.sequenceText) cannot be executed tentatively, because \(uncommittedSequenceLabel) has not committed"
      )
    case .tentativeQuorum:
      let tallyText: String = facts.voteCountText(.quorum, "matching replies")
      let tooFewRepliesText: String =
        "\(tallyText), so the tentative result could still be rolled back"
      return VerdictSentences(
        accepted: facts.hasEnoughVotes
          ? "\(tallyText), which is enough for a tentative result" : tooFewRepliesText,
        notYetSatisfied: tooFewRepliesText)
    case .tentativeSameView:
      return VerdictSentences(
        accepted: "the tentative replies that count are all from one view",
        notYetSatisfied:
          "the tentative reply from \(facts.viewText) does not count together with those from other "
          + "views")
    case .rollBack:
      return VerdictSentences(
        accepted:
          "\(facts.sequenceText) has not committed here, so its tentative execution is undone",
        notYetSatisfied: "\(facts.sequenceText) has committed, so its tentative execution is final")
    case .digestReply:
      let replierName: String =
        facts[.replica] == nil ? "the designated replica" : facts.replicaText
      return VerdictSentences(
        accepted: "the full result matches the digests from the other replicas",
        refused:
          "\(replierName) did not send the result that the digests agree on, so the client asks all "
          + "replicas for it",
        notYetSatisfied:
          "enough digests match, but the full result from \(replierName) has not arrived",
        shortRejectionReasons: ["wrong digest"])
    case .onlyReads:
      return VerdictSentences(
        accepted: "\(facts.requestText) does not change the state",
        refused:
          "\(facts.requestText) must be ordered, so the replica does not answer it as a READ",
        shortRejectionReasons: ["not read-only", "not a read"])
    case .readCommitted:
      return VerdictSentences(
        accepted: "the replica answers the READ without ordering it",
        buffered:
          "\(facts.sequenceText) is executed only tentatively, so the READ waits until it commits")
    case .readAfterRollBack:
      return VerdictSentences(
        buffered: facts[.n] == nil
          ? "the replica is changing to \(facts.ownViewText), so the READ waits for the NEW-VIEW"
          : "a client may have accepted a tentative result for \(facts.sequenceText), so the READ waits until "
            + "the replica has executed that far again")
    case .readQuorum:
      let tallyText: String = facts.voteCountText(.quorum, "matching answers to the READ")
      let problem: String =
        facts.hasEnoughVotes
        ? "the full result did not arrive in time" : "only \(tallyText) arrived in time"
      return VerdictSentences(
        accepted: tallyText, refused: "\(problem), so the client resends it as an ordered request",
        notYetSatisfied: "\(tallyText), so the result could still be stale",
        ignored: "answers to a READ and replies to an ordered request do not count together")
    case .writeQuorum:
      let tallyText: String = facts.voteCountText(.quorum, "matching replies")
      return VerdictSentences(
        accepted: tallyText,
        notYetSatisfied: "\(tallyText), so a later read could still miss this request")
    case .noReadsAtChange:
      return VerdictSentences(
        buffered:
          "the replica's epoch ends at \(facts.sequenceText) and the new members may have executed more, so "
          + "the READ waits")
    case .majority:
      let tallyText = facts.voteCountText(.quorum, "votes")
      return VerdictSentences(
        accepted: "\(tallyText), and any two majorities share a replica",
        refused: "\(tallyText), which is not a majority yet")
    case .firstReply:
      return VerdictSentences(
        accepted: "the client accepts the result in the first reply",
        ignored: "the client already has its result")
    case .logInOrder:
      return VerdictSentences(
        accepted: "the log is complete up to \(facts.sequenceText)",
        buffered:
          "\(facts.sequenceText) arrived out of order, so the replica buffers it and requests the missing entries",
        ignored: "the log already contains \(facts.sequenceText)")
    case .prepareOkCounts:
      return VerdictSentences(
        accepted: facts.voteCountText(.prepares, "PREPARE-OKs"),
        refused: facts[.view] == facts[.ownView]
          ? "only the primary counts PREPARE-OKs" : facts.viewMismatchReason,
        ignored: "\(facts.sequenceText) is already decided")
    case .committedByMajority:
      let tallyText = facts.voteCountText(.prepares, "PREPARE-OKs")
      return VerdictSentences(
        accepted: "\(tallyText), so the request is committed",
        refused: "\(tallyText), so the request is not committed yet")
    case .commitTold:
      return VerdictSentences(
        accepted:
          "the \(terms.primary) reports that everything up to \(facts.sequenceText) is decided",
        ignored: "the replica has already executed up to "
          + (facts[.executed].map { "seq \($0)" } ?? "that point"))
    case .viewChangingSilent:
      return VerdictSentences(
        accepted: "the replica is active in its view",
        refused:
          "the replica has left \(facts.viewText) and no longer accepts messages from that view",
        shortRejectionReasons: ["changing \(terms.view)"])
    case .oneVoiceCalls:
      return VerdictSentences(
        accepted: "another replica is changing to \(facts.viewText), so this replica joins",
        refused:
          "with one-voice-calls disabled, one message is not enough to move the replica to \(facts.viewText)",
        ignored: "the replica has already entered \(facts.viewText)")
    case .twoExchanges:
      let tallyText = facts.voteCountText(.prepares, "other replicas in \(facts.viewText)")
      return VerdictSentences(
        accepted: tallyText, refused: "\(tallyText), so the replica does not send its log yet")
    case .doViewChangeQuorum:
      let tallyText = facts.voteCountText(.newView, "DO-VIEW-CHANGEs")
      return VerdictSentences(
        accepted: tallyText, refused: "\(tallyText), so \(facts.viewText) cannot start yet")
    case .latestNormalView:
      let logText =
        "the log of \(facts.replicaText) (last normal in \(facts.viewText), ending at \(facts.sequenceText))"
      return VerdictSentences(
        accepted: "\(logText) is the most recent", refused: "\(logText) is not selected")
    case .lastNormalOnNormal:
      return VerdictSentences(
        accepted:
          "the replica has normal status in \(facts.viewText), which becomes its last normal view",
        refused:
          "the replica is changing to \(facts.viewText), so its last normal view is still \(facts.ownViewText)"
      )
    case .highestCommit:
      return VerdictSentences(
        accepted:
          "\(facts.replicaText) has executed up to \(facts.sequenceText), the highest reported",
        refused: "\(facts.replicaText) has executed only up to \(facts.sequenceText)")
    case .startViewOnce:
      return VerdictSentences(
        accepted: "\(facts.viewText) starts at this replica",
        ignored: "the replica has already entered \(facts.viewText)")
    case .recoveringSilent:
      return VerdictSentences(
        accepted: "the replica has recovered, so it votes and replies again",
        refused:
          "the replica lost its state and does not vote or reply until it has recovered",
        shortRejectionReasons: ["recovering"])
    case .recoveryNonce:
      return VerdictSentences(
        accepted: "the response belongs to the current recovery",
        refused: "the response is for recovery \(facts[.have] ?? 0), but the current recovery is "
          + "\(facts[.need] ?? 0)",
        ignored: "the replica is no longer waiting for this response",
        shortRejectionReasons: ["not awaited"])
    case .recoveryQuorum:
      let tallyText = facts.voteCountText(.quorum, "responses")
      return VerdictSentences(
        accepted: "\(tallyText), including one from the primary of \(facts.viewText)",
        refused: facts.hasEnoughVotes
          ? "\(tallyText), but none from the primary of \(facts.viewText)" : "\(tallyText)")
    case .viewSurvives:
      return VerdictSentences(
        accepted:
          "\(facts.viewText) is not below \(facts.ownViewText), the highest view the replica entered before",
        buffered:
          "the recovering sender had reached \(facts.viewText) and was ahead of this replica, so this replica "
          + "starts a view change to \(facts.ownViewText)",
        refused:
          "\(facts.viewText) is below \(facts.ownViewText), which the replica entered before, so the other "
          + "replicas must reach that view first")
    case .stateFromNormal:
      return VerdictSentences(
        accepted: "the replica has normal status in \(facts.viewText), so it sends its log",
        refused: facts[.view] == facts[.ownView]
          ? "the replica does not have normal status, so it has no log for \(facts.viewText) to send"
          : facts.viewMismatchReason)
    case .transferKeepsLog:
      return VerdictSentences(
        accepted: "the missing log entries have arrived, up to \(facts.sequenceText)",
        refused: "the received entries would leave a gap in the replica's log",
        ignored: "the replica is no longer waiting for this response")
    case .ballotOwner:
      let owner = RuleValueFormatter.replicaName(facts[.need]) ?? "another replica"
      return VerdictSentences(
        accepted: "\(facts.ballotText) is new and belongs to the candidate",
        refused: "\(facts.ballotText) belongs to \(owner), not to \(facts.replicaText)",
        shortRejectionReasons: ["not the ballot's owner", "wrong sender"])
    case .promiseHigher:
      return VerdictSentences(
        accepted: "\(facts.ballotText) is the highest so far, so the acceptor promises it",
        refused:
          "the acceptor has promised \(facts.ownBallotText), which is higher than \(facts.ballotText)",
        ignored: "the acceptor has already promised \(facts.ballotText)",
        shortRejectionReasons: ["higher ballot promised", "old ballot"])
    case .promiseKept:
      return VerdictSentences(
        accepted: "the acceptor has promised no ballot higher than \(facts.ballotText)",
        refused:
          "the acceptor has promised \(facts.ownBallotText), so it rejects proposals in \(facts.ballotText)",
        shortRejectionReasons: ["higher ballot promised", "old ballot"])
    case .promiseDurable:
      let diskRecordText =
        facts[.n].map { "the value accepted for seq \($0) in \(facts.ballotText)" }
        ?? "the promise for \(facts.ballotText)"
      return VerdictSentences(
        accepted: "\(diskRecordText) is saved to disk",
        refused: "\(diskRecordText) is not saved to disk, so a restart loses it")
    case .promiseTells:
      return VerdictSentences(
        accepted:
          "the acceptor reports the values it accepted from \(facts.sequenceText) onwards (\(facts.countText) in all)",
        refused: "the acceptor has accepted nothing from \(facts.sequenceText) onwards")
    case .majorityPromises:
      let tallyText = facts.voteCountText(.newView, "PROMISEs")
      return VerdictSentences(
        accepted: "\(tallyText) for \(facts.ballotText)",
        refused: facts[.need] == nil
          ? "the replica is not a candidate for \(facts.ballotText)"
          : "\(tallyText), so the candidate is not the leader yet",
        ignored: "the replica is already the leader of \(facts.ballotText)")
    case .highestBallotValue:
      return VerdictSentences(
        accepted:
          "\(facts.sequenceText) keeps the value from \(facts.ballotText), the highest ballot reported in the promises",
        refused: "no promise reports a value for \(facts.sequenceText)")
    case .noOpFills:
      return VerdictSentences(
        accepted:
          "no promise reports a value for \(facts.sequenceText), so the leader proposes a no-op",
        refused: facts[.executed] == nil
          ? "a promise reports a value for \(facts.sequenceText), so a no-op is not needed"
          : "\(facts.sequenceText) is so far ahead of the log that no leader could fill the gap")
    case .oneValuePerBallot:
      return VerdictSentences(
        accepted: "the acceptor accepts the value for \(facts.sequenceText) in \(facts.ballotText)",
        ignored: "the acceptor has already accepted this value for \(facts.sequenceText)",
        shortRejectionReasons: ["second proposal", "conflicting"])
    case .acceptedByMajority:
      let tallyText = facts.voteCountText(.quorum, "ACCEPTEDs")
      return VerdictSentences(
        accepted: "\(tallyText), so the value is chosen",
        refused: facts[.need] != nil
          ? "\(tallyText), so the value is not chosen yet"
          : facts[.executed] == nil
            ? "the vote is for \(facts.ballotText), in which this replica is not the leader"
            : "the leader has proposed nothing for \(facts.sequenceText) in this ballot",
        ignored: "\(facts.sequenceText) is already decided")
    case .commitOwnBallot:
      return VerdictSentences(
        accepted:
          "the values accepted in \(facts.ballotText) up to \(facts.sequenceText) are chosen",
        refused:
          "the replica is missing values from \(facts.ballotText) up to \(facts.sequenceText) and requests them",
        ignored: "the replica has already executed up to "
          + (facts[.executed].map { "seq \($0)" } ?? "that point"))
    case .stepDown:
      return VerdictSentences(
        accepted:
          "\(facts.ballotText) is higher than \(facts.ownBallotText), so the replica steps down",
        ignored: "the replica is not the leader")
    case .nackTells:
      return VerdictSentences(
        accepted: "\(facts.ballotText) supersedes \(facts.ownBallotText)",
        ignored: "\(facts.ballotText) is not higher than the ballot already promised")
    case .duelBackOff:
      return VerdictSentences(
        accepted:
          "the replica waits longer after failed elections (\(facts.countText) in a row)",
        refused: "the last election did not fail, so the replica uses the normal timeout")
    }
  }

  /// Returns the sentences that explain whether a new view can start from a checkpoint.
  ///
  /// There are two conditions: f + 1 replicas hold the checkpoint, and a quorum has no later stable
  /// checkpoint. If a condition fails, `facts` gives the number of replicas that satisfy it.
  private func checkpointChoiceSentences(_ facts: RuleValueFormatter) -> VerdictSentences {
    let checkpointPhrase: String = "the checkpoint at \(facts.sequenceText)"
    let checkpointTallyText: String =
      "\(facts.voteCountText(.vouching, "replicas")) hold \(checkpointPhrase)"
    let countsCheckpointHolders: Bool = (facts[.need] ?? 0) <= cluster.weakQuorum
    return VerdictSentences(
      accepted: "\(checkpointTallyText), so the new view starts from it",
      notYetSatisfied: countsCheckpointHolders
        ? "only \(checkpointTallyText), so it could be invented"
        : "only \(facts.voteCountText(.newView, "replicas")) still have their log above \(checkpointPhrase), so "
          + "the new view cannot start from it")
  }

  private func malformedClaimSentence(_ facts: RuleValueFormatter) -> String {
    guard let n = facts[.n], let low = facts[.low], let high = facts[.high] else {
      return "the claims in the VIEW-CHANGE are malformed"
    }
    if n == low {
      return "the claims do not agree with the sender's stable checkpoint (h = \(low))"
    }
    return n < low || n > high
      ? "the claim for \(facts.sequenceText) is outside the sender's watermarks (h = \(low), H = \(high))"
      : "the claim for \(facts.sequenceText) is repeated or is not from an earlier view"
  }

  /// Explains that a vote is not counted because its digest differs from the accepted PRE-PREPARE.
  private func digestMismatchSentence(_ kind: String, _ facts: RuleValueFormatter) -> String {
    guard facts[.held] != nil else {
      return "the \(kind) does not count, because its digest does not match the PRE-PREPARE"
    }
    return
      "the \(kind) for \(facts.digestText(.offered)) does not count, because the accepted PRE-PREPARE "
      + "is for \(facts.digestText(.held))"
  }

  /// Returns a suffix such as `, within the watermarks (h = 0, H = 4)`.
  ///
  /// The suffix is empty unless `facts` shows that the sequence number is within the watermarks.
  private func watermarksSuffix(_ facts: RuleValueFormatter) -> String {
    guard let low = facts[.low], let high = facts[.high], let n = facts[.n], low < n, n <= high
    else { return "" }
    return ", within the watermarks (h = \(low), H = \(high))"
  }

  /// Returns a suffix that gives a NEW-VIEW's min-s and max-s; empty if they are unknown.
  private func sequenceRangeSuffix(_ facts: RuleValueFormatter) -> String {
    guard let minS = facts[.minS], let maxS = facts[.maxS] else { return "" }
    return ", with min-s = \(minS) and max-s = \(maxS)"
  }
}
