package import Evidence
internal import PBFT
package import Simulation

/// Describes in words which votes each replica has for one sequence number, and which it still
/// needs.
package struct QuorumFormatter: Sendable {
  let formatter: EventFormatter
  let world: World
  package let table: QuorumTable

  package init(_ table: QuorumTable, in world: World, _ formatter: EventFormatter) {
    self.formatter = formatter
    self.world = world
    self.table = table
  }

  func requestLabel(_ digest: Digest) -> String { formatter.name(of: digest) }

  // MARK: A vote

  /// Returns a sentence about one vote as `column.replica` sees it: counted, buffered, lost and so
  /// on.
  package func describeVote(_ voteStatus: VoteStatus, at column: QuorumColumn) -> String {
    let n = voteStatus.kind == .checkpoint ? table.checkpoint : table.sequence
    let viewText: String =
      voteStatus.kind == .checkpoint ? "" : " \(voteStatus.view ?? column.view)"
    let digestText =
      voteStatus.digest.map {
        formatter.isUnproposedBogusDigest($0)
          ? " for \(formatter.phrase(for: $0))" : " \(requestLabel($0))"
      } ?? ""
    let ownerPhrase = voteStatus.isOwn ? "its own" : "\(voteStatus.sender)'s"
    let voteText = "\(ownerPhrase) \(voteStatus.kind.rawValue)\(viewText) \(n.label)\(digestText)"
    let id = column.replica
    let secondVoteSuffix =
      voteStatus.conflictingVote.map {
        ". A second vote, for \(formatter.phrase(for: $0.digest)), was rejected by rule "
          + $0.result.rule.name
      } ?? ""
    switch voteStatus.state {
    case .counts(let count):
      let quorumReachedSuffix =
        voteStatus.arrivedAfterQuorum ? ", but the quorum was already reached" : ""
      return
        "\(id) counts \(voteText)\(count > 1 ? " \(count) times" : "")\(quorumReachedSuffix)\(secondVoteSuffix)"
    case .otherDigest:
      let reason =
        voteStatus.kind == .checkpoint
        ? "its own state differs"
        : "it accepted " + (column.acceptedDigest.map(requestLabel) ?? "nothing")
      return "\(id) stores \(voteText) but does not count it, because \(reason)\(secondVoteSuffix)"
    case .early where voteStatus.kind == .prePrepare:
      return
        "\(id) buffers \(voteText) until other backups vouch for a request whose MAC is invalid here"
    case .early:
      let reason =
        voteStatus.kind == .checkpoint
        ? "it has executed \(n.label) itself (2002 paper, section 4.4)"
        : world.replicaState(of: column)?.unverifiedProposal(at: n) == nil
          ? "the PRE-PREPARE arrives" : "it accepts the PRE-PREPARE"
      return "\(id) buffers \(voteText) until \(reason)\(secondVoteSuffix)"
    case .later:
      return
        "\(id) buffers \(voteText) until it enters view \((voteStatus.view ?? column.view).name)"
    case .withoutRequests:
      return "\(id) has \(voteText) but knows only the digest, so it is fetching the request"
    case .copy(let deliveryStatus):
      return describeDelivery(deliveryStatus, of: voteText, voteStatus, to: id)
    case .absent:
      let reason: String = absenceLabel(of: voteStatus, in: column)
      return
        "\(id) has no \(voteStatus.kind.rawValue) for \(n.label) from \(voteStatus.sender) (\(reason))"
    case .discarded:
      return
        "\(id) has discarded its messages for \(n.label), because its low watermark is \(world.summary(of: id).watermarks?.lowerBound.number ?? 0) (section 4.3)"
    case .unexpected:
      let members = world.settings(at: n).members
      guard members.contains(voteStatus.sender) else {
        return
          "\(voteStatus.sender) is not a member of epoch \(members.epoch), so it cannot vote on \(n.label)"
      }
      let primary = world.settings(of: column.view).primary(of: column.view)
      return voteStatus.kind == .prePrepare
        ? "\(id) is in view \(column.view.name), where only the primary \(primary) sends PRE-PREPAREs (section 4.2)"
        : "\(primary) is the primary of view \(column.view.name), so it sends a PRE-PREPARE instead of a PREPARE (section 4.2)"
    }
  }

  private func describeDelivery(
    _ deliveryStatus: DeliveryStatus, of vote: String, _ voteStatus: VoteStatus, to id: ReplicaID
  ) -> String {
    let messageLabel = voteStatus.messageID.map { "#\($0)" } ?? "the message"
    let time = voteStatus.time?.roundedSecondsText ?? "?"
    switch deliveryStatus {
    case .onItsWay(let arrival):
      return
        "\(vote) is in flight to \(id) (\(messageLabel) arrives at \(arrival.roundedSecondsText) s)"
    case .held: return "\(vote) to \(id) is held back (\(messageLabel))"
    case .judged(let ruleResult):
      return ruleResult.verdict == .refused
        ? "\(id) rejected \(vote) at \(time) s under rule \(ruleResult.rule.name): "
          + formatter.sentence(ruleResult)
        : "\(id) received \(vote) too late, at \(time) s: " + formatter.sentence(ruleResult)
    case .lost(.withheld): return "\(vote) was withheld from \(id) at \(time) s"
    case .lost(let loss):
      return "\(vote) to \(id) was lost at \(time) s: \(formatter.briefLossReason(loss))"
    case .unsent, .own, .gone, .unknown: return "\(id) does not have \(vote)"
    }
  }

  // MARK: A reply

  /// Describes the status of a replica's reply to a request.
  package func describeReply(_ voteStatus: VoteStatus, replyTo request: RequestName) -> String {
    let row = table.replies.first { $0.request == request }
    let resultText = row?.results[voteStatus.sender.index].map { " \"\($0)\"" } ?? ""
    let senderReply: Reply? = row?.replies[voteStatus.sender.index]
    let kindPrefix: String =
      (senderReply?.kind == .tentative ? "tentative " : "")
      + (senderReply?.isDigest == true ? "digest " : "")
    let replyText = "\(kindPrefix)REPLY\(resultText) from \(voteStatus.sender) for \(request)"
    if let row, let sentence = replyExplanation(voteStatus, in: row, named: replyText) {
      return sentence
    }
    switch voteStatus.state {
    case .counts:
      let requiredCount = world.settings.voteThresholds.replies
      return
        "\(request.client) counts the \(replyText) as one of the \(requiredCount) matching replies it needs (section 4.1)"
    case .otherDigest:
      return "\(request.client) has the \(replyText), but other replies contradict it"
    case .copy(.onItsWay(let arrival)):
      return
        "the \(replyText) is in flight (#\(voteStatus.messageID ?? 0) arrives at \(arrival.roundedSecondsText) s)"
    case .copy(.held): return "the \(replyText) is held back (#\(voteStatus.messageID ?? 0))"
    case .copy(.judged(let ruleResult)):
      let verdict = ruleResult.verdict == .refused ? "was rejected" : "arrived too late"
      return "the \(replyText) \(verdict): \(formatter.sentence(ruleResult))"
    case .copy(.lost(.withheld)): return "the \(replyText) was withheld by \(voteStatus.sender)"
    case .copy(.lost(let loss)):
      return "the \(replyText) was lost: \(formatter.briefLossReason(loss))"
    default:
      return "\(request.client) has no \(replyText): "
        + (table.columns[voteStatus.sender.index].isExecuted
          ? "\(voteStatus.sender) executed the request, but its reply is no longer on record"
          : "\(voteStatus.sender) has not executed the request")
    }
  }
}
