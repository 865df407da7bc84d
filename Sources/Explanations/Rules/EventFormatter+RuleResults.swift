internal import Language
package import PBFT

extension EventFormatter {
  /// A rule's sentence for each of its verdicts; nil selects the generic wording.
  struct VerdictSentences {
    var accepted: String?
    var kept: String?
    /// Why it turns something away, or does not hold yet.
    var refused: String?
    /// Why it does not hold yet, where that differs from a rejection.
    var notYet: String?
  }

  /// A rule result as one sentence, with its values and, if something does not count, the section
  /// of the paper.
  package func sentence(_ finding: RuleResult) -> String {
    let reason: String = reason(finding)
    guard finding.verdict != .accepted, finding.verdict != .nothingNew else { return reason }
    return "\(reason) (\(Self.citation(finding.rule.section(in: `protocol`))))"
  }

  /// The same without the section, for where there is little room.
  package func reason(_ finding: RuleResult) -> String {
    let facts = RuleValueFormatter(values: finding.values, formatter: self)
    let rule = finding.rule
    let forms = forms(of: rule, facts)
    switch finding.verdict {
    case .accepted: return forms.accepted ?? "the rule \(rule.name) is satisfied"
    case .kept: return forms.kept ?? "the rule \(rule.name) buffers the message"
    case .refused: return forms.refused ?? "the rule \(rule.name) is not satisfied"
    case .notYet:
      return forms.notYet ?? forms.refused ?? "the rule \(rule.name) is not satisfied yet"
    case .nothingNew: return redundancyReason(rule, facts)
    }
  }

  /// Every rule, in the order of the catalogue.
  private func forms(of rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .authentic, .knownSender, .clusterSize, .quorum: return identity(rule, facts)
    case .requestFresh, .requestNewest, .requestAtPrimary, .relayRequest,
      .requestDuringViewChange, .flowControl, .assignNumber, .logSlack, .idleNull:
      return request(rule, facts)
    case .active, .sameView, .higherViewKept, .bufferBound, .withinWatermarks, .oneVote:
      return admission(rule, facts)
    case .fromPrimary, .digestMatches, .requestsAuthentic, .onePrePrepare, .notFromPrimary,
      .prepareCounts, .commitCounts, .voteBeforeProposal, .voteForOtherDigest, .prePrepared,
      .prepared, .primaryVotes, .committed, .executeInOrder, .exactlyOnce:
      return phase(rule, facts)
    case .replyCurrent, .oneReply, .replyQuorum, .rebroadcast: return client(rule, facts)
    case .checkpointInterval, .checkpointNew, .checkpointCounts, .stableCheckpoint,
      .ownCheckpoint, .garbageCollection:
      return checkpoint(rule, facts)
    case .stateTransfer, .checkpointVouched, .dataWanted, .dataDigest, .dataHeld, .statusHelps,
      .reconnect:
      return catchingUp(rule, facts)
    case .timerOnRequest, .timerStops, .timerCurrent, .timeout, .backOff, .resend:
      return timer(rule, facts)
    case .viewChangeCurrent, .viewChangeOnce, .stableProof, .preparedProofs, .viewChangeCounts,
      .join, .joinWeak:
      return viewChange(rule, facts)
    case .newViewTimer, .newViewFromPrimary, .newViewCurrent, .newViewQuorum, .newViewComputed,
      .proofsInViewChange, .highestView, .nullRequest:
      return newView(rule, facts)
    case .durablePrePrepared, .durablePrepared, .durableView, .durableNewView, .durableCheckpoint,
      .durableExecuted:
      return storage(rule, facts)
    case .administratorAsks, .changeForEpoch, .oneChange, .leastMembers, .changeAtCheckpoint,
      .oldVotesVoid, .fillToCheckpoint, .pendingWaits, .stableHandOver, .sameEpoch, .epochProof,
      .stayUntilTakenOver, .oldKeysErased, .repliesOfEpoch:
      return membership(rule, facts)
    case .clientOrder, .clientWindow, .clockNear, .clockOnce: return addition(rule, facts)
    case .majority, .firstReply, .logInOrder, .prepareOkCounts, .committedByMajority, .commitTold,
      .viewChangingSilent, .oneVoiceCalls, .twoExchanges, .doViewChangeQuorum, .latestNormalView,
      .lastNormalOnNormal, .highestCommit, .startViewOnce, .recoveringSilent, .recoveryNonce,
      .recoveryQuorum, .viewSurvives, .stateFromNormal, .transferKeepsLog:
      return viewstamped(rule, facts)
    case .ballotOwner, .promiseHigher, .promiseKept, .promiseDurable, .promiseTells,
      .majorityPromises, .highestBallotValue, .noOpFills, .oneValuePerBallot, .acceptedByMajority,
      .commitOwnBallot, .stepDown, .nackTells, .duelBackOff:
      return paxos(rule, facts)
    case .ownWords, .keyCurrent, .requestVouched, .viewChangeAck, .decisionVouched:
      return authentication(rule, facts)
    case .prePreparedSet, .claimsInWindow, .checkpointChoice, .noConflict, .vouchedPrepared,
      .bodyHeld, .nullBelow, .preparedNullKept:
      return claims(rule, facts)
    case .tentativePrepared, .tentativeQuorum, .tentativeSameView, .rollBack, .digestReply,
      .writeQuorum:
      return tentativeExecution(rule, facts)
    case .onlyReads, .readCommitted, .readAfterRollBack, .noReadsAtChange, .readQuorum:
      return reading(rule, facts)
    }
  }

  private func identity(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .authentic where settings.usesMACs:
      return VerdictSentences(
        accepted: "the named sender authenticated the message",
        refused: "the receiver finds no valid MAC or signature from the named sender")
    case .authentic:
      return VerdictSentences(
        accepted: "the named sender signed the message",
        refused: "the message is not signed with the named sender's key")
    case .knownSender:
      return VerdictSentences(
        accepted: "\(facts.replica) belongs to this cluster",
        refused: "\(facts.replica) is not a replica or client of this cluster")
    case .clusterSize:
      return VerdictSentences(
        accepted:
          "\(cluster.replicaCount) replicas\(cluster.isOfPaper ? " (3f + 1)" : "") tolerate f = "
          + "\(cluster.faultsTolerated)",
        refused:
          "tolerating f = \(cluster.faultsTolerated) requires 3f + 1 = \(cluster.leastCount) "
          + "replicas, but the cluster has \(facts[.have] ?? cluster.replicaCount)"
      )
    default:
      let tally = facts.tally(.quorum, "votes")
      return VerdictSentences(
        accepted: "\(tally) form a quorum, and any two quorums share a correct replica",
        refused: "\(tally), so there is no quorum yet")
    }
  }

  private func request(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    let t = facts.timestamp
    let last = facts.lastTimestamp
    switch rule {
    case .requestFresh:
      let stale = facts[.lastTimestamp] == nil ? "\(t) is not new" : "\(t) is not above \(last)"
      return VerdictSentences(
        accepted: "the request with \(t) was already executed, so the replica resends its reply",
        refused: stale)
    case .requestNewest:
      let held = facts[.heldTimestamp].map { "a request with timestamp \($0)" } ?? "a request"
      return VerdictSentences(
        accepted: "\(t) is the client's newest",
        refused: "the client already has \(held) waiting, and \(t) is not newer")
    case .requestAtPrimary:
      return VerdictSentences(
        accepted: "the \(terms.primary) proposes the request as \(facts.n)",
        kept: "the \(terms.primary) cannot propose the request now, so the request waits",
        refused: RuleValueFormatter.replica(facts[.replica]).map {
          "only the \(terms.primary) \($0) assigns sequence numbers"
        }
          ?? "only the \(terms.primary) assigns sequence numbers")
    case .logSlack:
      return VerdictSentences(
        accepted:
          "\(facts.n) is past the next checkpoint but not above \(facts.high), so the primary "
          + "need not wait for a stable checkpoint",
        refused: "\(facts.n) is above \(facts.high), so the primary waits for a stable checkpoint")
    case .idleNull:
      return VerdictSentences(
        accepted: "the primary is idle, so it proposes the null request as \(facts.n)",
        refused: "the primary is idle, but no sequence number is free for a null request")
    case .relayRequest:
      let primary =
        RuleValueFormatter.replica(facts[.replica]).map { "the primary \($0)" } ?? "the primary"
      return VerdictSentences(
        accepted: "the backup forwards the request to \(primary)",
        kept: "the backup keeps the request and does not forward it to \(primary)",
        refused: "the receiver is the primary, so it does not forward the request")
    case .requestDuringViewChange:
      return VerdictSentences(
        kept: "a view change is in progress, so the request waits for the new view",
        refused: "a view change is in progress, so the request is dropped")
    case .flowControl:
      let kept =
        "the request waits, as no sequence number is free within \(facts.reach) and \(facts.high)"
      return VerdictSentences(
        accepted:
          "\(facts.n) is within the window of requests in progress and not above \(facts.high)",
        kept: kept, refused: kept)
    default:
      return VerdictSentences(
        accepted: "the primary assigns \(facts.n) and multicasts a PRE-PREPARE",
        refused: "\(facts.n) cannot be assigned yet, so the request waits")
    }
  }

  private func admission(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .active:
      return VerdictSentences(
        refused:
          "the receiver is changing views and accepts no PRE-PREPARE, PREPARE or COMMIT until the "
          + "NEW-VIEW"
      )
    case .sameView:
      return VerdictSentences(
        kept: "the receiver missed the start of \(facts.view), so it asks for the log",
        refused: facts.otherView)
    case .higherViewKept:
      return VerdictSentences(
        kept: "\(facts.otherView), so it buffers the message",
        refused: "\(facts.otherView), so it drops the message")
    case .bufferBound:
      let bound = facts[.need].map { "the limit is \($0)" } ?? "the buffer is full"
      return VerdictSentences(
        accepted: "the buffer has room for another message from a later view",
        refused:
          "the receiver has buffered \(facts.have) of \(facts.replica)'s messages for later "
          + "views, and \(bound)"
      )
    case .withinWatermarks:
      return VerdictSentences(
        accepted: "\(facts.n) is within the watermarks",
        refused: facts.outsideWatermarks)
    default:
      let place = facts[.n].map { " for seq \($0)" } ?? ""
      return VerdictSentences(
        refused: "\(facts.replica) has already voted\(place), and only its first vote counts")
    }
  }

  private func client(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .replyCurrent:
      let what = facts[.timestamp].map { "the request with timestamp \($0)" } ?? "this request"
      return VerdictSentences(refused: "the client is not waiting for \(what)")
    case .oneReply:
      return VerdictSentences(
        refused: "\(facts.replica) has already replied, and only its first reply counts")
    case .replyQuorum:
      let enough = facts.isEnough ? ", \(facts.assurance); the client accepts the result" : ""
      let tally = facts.tally(.replies, "matching replies")
      return VerdictSentences(
        accepted: "\(tally)\(enough)",
        refused: "\(tally), so the result could still be wrong")
    default:
      return VerdictSentences(
        accepted: "the client got no result in time, so it sends the request to all replicas",
        refused: "\(facts.request) has its result, so the client does not resend it")
    }
  }
}

extension EventFormatter {
  /// Why a message or a timeout changes nothing.
  func redundancyReason(_ rule: Rule, _ facts: RuleValueFormatter) -> String {
    switch rule {
    case .requestFresh: "\(facts.timestamp) is not above \(facts.lastTimestamp)"
    case .requestNewest:
      facts[.heldTimestamp] == facts[.timestamp]
        ? "this request is already waiting"
        : "the client already has a newer request waiting, with timestamp "
          + "\(facts[.heldTimestamp] ?? 0)"
    case .onePrePrepare: "the receiver has already accepted this PRE-PREPARE for \(facts.n)"
    case .oneVote, .checkpointCounts: "\(facts.replica) has already sent the same vote"
    case .withinWatermarks, .checkpointNew:
      "\(facts.n) is not above \(facts.low), so a stable checkpoint covers it"
    case .replyCurrent: "the client already has its result"
    case .oneReply: "\(facts.replica) has already sent the same reply"
    case .viewChangeCurrent: "\(facts.view) has already started"
    case .viewChangeOnce:
      facts[.heldView] == facts[.view]
        ? "\(facts.replica) has already sent the same VIEW-CHANGE"
        : "\(facts.replica) has since sent VIEW-CHANGE for "
          + "\(facts.viewLabel(.heldView) ?? "a later view")"
    case .newViewCurrent: "the receiver has already entered \(facts.view)"
    case .dataWanted: "the receiver already has the data"
    case .exactlyOnce:
      "the replica skips \(facts.request), because it has already executed that request or a "
        + "later one from \(facts.client)"
    case .sameEpoch:
      "the epoch of \(facts.view) has ended, and the sequence number is already decided"
    case .epochProof: "the receiver has already reached \(facts.view)"
    case .timerCurrent: "the timer was stopped or restarted, so its expiry has no effect"
    case .keyCurrent: "the receiver already has this key or a later one from \(facts.replica)"
    case .viewChangeAck:
      "the receiver already has this acknowledgement, or no longer waits for \(facts.view)"
    case .decisionVouched: "the receiver has already executed \(facts.n) or counted this sender"
    case .readQuorum: "answers to a READ and replies to an ordered request do not count together"
    default: crashTolerantRedundancyReason(rule, facts)
    }
  }
}
