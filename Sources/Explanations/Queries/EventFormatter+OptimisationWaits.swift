internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Describes delays that are caused by MACs or by the optimisations in §5 of the paper.
extension EventFormatter {
  /// Describes a reason for waiting that arises from MACs or an optimisation; nil for any other
  /// reason.
  func describeOptimisationDelay(_ fact: Reason.Fact) -> String? {
    describeReplyDelay(fact) ?? describeExecutionDelay(fact) ?? describeMACDelay(fact)
  }

  private func describeReplyDelay(_ fact: Reason.Fact) -> String? {
    switch fact {
    case .replyQuorum(let cause):
      let causeText: String =
        switch cause {
        case .tentative: "a tentative execution can be rolled back, so its result needs"
        case .read: "a read is not ordered, so its result needs"
        case .fastReads: "a fast read must see every accepted write, so each result needs"
        case .setting: "with replies=quorum, each result needs"
        }
      return cluster.replacingFormulas(in: "\(causeText) 2f + 1 matching replies")
    case .mixedViews(let client, let views):
      return
        "\(client) has tentative replies from views \(views.map(\.name).joinedAsList()), and only "
        + "those of one view count together"
    case .otherResult(let replica, let isVersionMismatch):
      return isVersionMismatch
        ? "\(replica) has read the same value from another version of the key, which does not match"
        : "\(replica) has replied with a different result"
    case .fullResult(let client, let replier, let isFullResultWrong):
      return "\(client) has enough matching digests, but "
        + (isFullResultWrong
          ? "the full result from \(replier) does not match them"
          : "not the full result from \(replier)")
    case .retries(let client, .orderedRead):
      return "after a timeout, \(client) sends the read again as an ordered request"
    case .retries(let client, .fullResult):
      return "after a timeout, \(client) asks all replicas for the full result"
    case .retries(let client, .committedReplies(let requiredCount)):
      return "after a timeout, \(client) asks again, and then needs only "
        + pluralised(requiredCount, "committed reply")
    case .readLost(let replica): return "the READ to \(replica) or its answer is lost"
    case .readWaits(let replica, let obstacle):
      return "\(replica) holds back its answer until \(awaitedEventText(for: obstacle))"
    default: return nil
    }
  }

  private func awaitedEventText(for obstacle: Reason.ReadObstacle) -> String {
    switch obstacle {
    case .uncommitted(let n): "its tentative execution of \(n.label) commits"
    case .rolledBack(let n): "it has executed \(n.label), for which it may have replied before"
    case .changingView(let view): "it has entered view \(view.name)"
    case .missingState(let n): "it has the state at \(n.label)"
    case .endOfEpoch(let n): "the next epoch starts, because its own ends at \(n.label)"
    }
  }

  private func describeExecutionDelay(_ fact: Reason.Fact) -> String? {
    switch fact {
    case .tentative(let replica, let n):
      "\(replica) has executed \(n.label) only tentatively, and must still commit it"
    case .rolledBack(let replica, let n, let view):
      "\(replica) has rolled back its tentative execution of \(n.label) from view \(view.name)"
    case .decisions(let replica, let n, let currentCount, let requiredCount):
      "others have executed \(n.label), and \(replica) has \(currentCount) of the \(requiredCount) DECIDED messages "
        + "that would let it follow"
    default: nil
    }
  }

  private func describeMACDelay(_ fact: Reason.Fact) -> String? {
    switch fact {
    case .unusableMAC(let kind, let author, let receiver, let problem):
      let causeText: String =
        switch problem {
        case .invalid: "its MAC is invalid"
        case .oldKey: "its MAC uses a key that \(receiver) has replaced"
        case .forwarded(let sender): "\(sender) forwards it, and a MAC counts only from its author"
        }
      return "\(author)'s \(kind.rawValue) cannot count at \(receiver), because \(causeText)"
    case .invalidRequestMACs(let request, let replicas):
      return "\(request) has an invalid MAC for \(replicas.joinedAsList())"
    case .unverifiedRequest(let replica, let n, let currentCount, let requiredCount):
      return "\(replica) cannot verify the request in the PRE-PREPARE for \(n.label), and "
        + describeMissingPrepares(
          backupCount: currentCount - 1, missingCount: max(requiredCount - currentCount, 1))
    case .newViewWaits(let primary, let view, let obstacle):
      return "\(primary), the primary of view \(view.name), \(describeObstacle(obstacle))"
        + voteCountDetails(obstacle)
    case .acknowledgements(let author, let primary, let currentCount, let requiredCount):
      return
        "\(primary) has \(currentCount) of \(requiredCount) required \(noun("VIEW-CHANGE-ACK", for: requiredCount)) "
        + "for \(author)'s VIEW-CHANGE"
    case .unconfirmed(let replica, let view, let author, let currentCount, let requiredCount):
      return "\(replica) cannot verify \(author)'s VIEW-CHANGE in the NEW-VIEW for view "
        + "\(view.name), and has \(currentCount) of \(requiredCount) required \(noun("VIEW-CHANGE-ACK", for: requiredCount)) "
        + "for it"
    default: return nil
    }
  }

  /// Describes how many replicas vouch for a request that a backup cannot authenticate, and how
  /// many more PREPAREs are needed.
  ///
  /// The counts match those on the Quorums tab.
  private func describeMissingPrepares(backupCount: Int, missingCount: Int) -> String {
    let vouchingReplicasText: String =
      backupCount == 0
      ? "the primary vouches"
      : "the primary and \(backupCount) \(noun("backup", for: backupCount)) vouch"
    let missingVotesText: String =
      missingCount == 1 ? "PREPARE from another backup is" : "PREPAREs from other backups are"
    return
      "only \(vouchingReplicasText) for it; \(missingCount) \(backupCount == 0 ? "" : "more ")\(missingVotesText) needed"
  }

  /// Describes why a new primary cannot send NEW-VIEW yet, as a verb phrase to follow the primary's
  /// name.
  func describeObstacle(_ obstacle: NewViewObstacle) -> String {
    switch obstacle {
    case .acknowledgements(let currentCount, let requiredCount):
      "has \(currentCount) of \(requiredCount) required acknowledged VIEW-CHANGEs"
    case .checkpoint: "cannot choose a checkpoint yet"
    case .undecided(let sequenceVotes, _, _): "cannot decide \(sequenceVotes.sequence.label) yet"
    case .missingBody(let n, let digest):
      "must fetch \(name(of: digest)) before it can re-propose it at \(n.label)"
    }
  }

  /// Describes the votes that a new primary lacks to choose a checkpoint or a request to
  /// re-propose.
  ///
  /// The text starts with a colon, so that it can follow the result of `describeObstacle`. It is
  /// empty for other obstacles.
  func voteCountDetails(_ obstacle: NewViewObstacle) -> String {
    switch obstacle {
    case .checkpoint(let requiredReplicaCount, let quorum):
      return
        ": none is both held by \(requiredReplicaCount) replicas and not yet passed by \(quorum)"
    case .undecided(let sequenceVotes, let requiredSupporterCount, let quorum):
      var unmetThresholdTexts: [String] = []
      for candidate in sequenceVotes.candidates {
        let candidateText: String =
          "\(name(of: candidate.entry.digest)) (view \(candidate.entry.view.name))"
        if candidate.prePreparedReplicas.count < requiredSupporterCount {
          unmetThresholdTexts.append(
            "\(candidate.prePreparedReplicas.count) of \(requiredSupporterCount) required replicas vouch for \(candidateText)"
          )
        }
        if candidate.nonConflictingReplicas.count < quorum {
          unmetThresholdTexts.append(
            "\(candidate.nonConflictingReplicas.count) of \(quorum) required replicas have no conflict with \(candidateText)"
          )
        }
      }
      unmetThresholdTexts.append(
        "\(sequenceVotes.unpreparedReplicas.count) of \(quorum) required replicas allow null")
      return ": " + unmetThresholdTexts.joined(separator: "; ")
    case .acknowledgements, .missingBody: return ""
    }
  }
}
