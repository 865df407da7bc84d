internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Adds context to an event's description: why a message is resent, or how it conflicts with an
/// earlier message.
extension Narrator {
  /// Explains why a replica resends messages in response to a STATUS or NEW-KEY message.
  func reasonForResending(in stepEvents: [TraceEvent]) -> String? {
    guard let triggeringEvent = stepEvents.first?.kind,
      case .receive(_, let message, let from, _, _) = triggeringEvent.unwrappingTwin
    else { return nil }
    let resentMessages: [Message] = stepEvents.filter { $0.kind.isResend(after: triggeringEvent) }
      .compactMap(
        \.kind.messageWithID?.message)
    guard let firstResentMessage = resentMessages.first else { return nil }
    guard case .status = message else { return "\(from) now rejects MACs under its old key" }
    let viewChangeKinds: [Message.Kind] = [.viewChange, .viewChangeAck, .newView]
    if let view = resentMessages.first(where: { viewChangeKinds.contains($0.kind) })?.view {
      return "\(from) reports that it has not entered view \(view.name)"
    }
    if let n = resentMessages.first(where: { $0.kind != .checkpoint })?.sequence {
      return "\(from) reports that it has not committed seq \(n.number)"
    }
    return firstResentMessage.sequence.map {
      "\(from) reports that checkpoint \($0.number) is not stable there"
    }
  }

  /// Describes how a newly received REPLY or CHECKPOINT conflicts with one that the recipient
  /// already holds.
  ///
  /// Only conflicts in the current step are described. Returns nil if the message was rejected or
  /// ignored, or if enough messages already match.
  func conflictDescription(in cause: TraceEvent) -> String? {
    // The recipient's state is available only for the simulation's current step.
    guard cause.step == world.step,
      case .receive(_, let message, _, let to, let result) = cause.kind,
      result.verdict == .accepted || result.verdict == .notYet || result.verdict == .kept,
      let matchingCount = result.values[.have], let requiredCount = result.values[.need],
      matchingCount < requiredCount
    else { return nil }
    let matchCountText: String =
      matchingCount == 1
      ? "so no two match yet" : "so \(matchingCount) of the \(requiredCount) needed match"
    switch (message, to) {
    case (.reply(let reply), .client(let id)):
      let client: Client? = world.clients[id.index].waiting(for: reply.timestamp)
      let receivedReplies: [Reply] = (client?.replies ?? []).filter {
        $0.timestamp == reply.timestamp
      }
      guard let conflictingReply = receivedReplies.first(where: { !$0.hasSameResult(as: reply) })
      else {
        return nil
      }
      let differsFromMatchingReplies: Bool =
        matchingCount == 1
        && receivedReplies.contains { candidate in
          receivedReplies.count(where: candidate.hasSameResult) > 1
        }
      let consequenceText: String =
        differsFromMatchingReplies ? "so this reply matches no other" : matchCountText
      if reply.isDigest || conflictingReply.isDigest || reply.result == conflictingReply.result {
        return
          "the replies of \(conflictingReply.replica) and \(reply.replica) differ, \(consequenceText)"
      }
      return
        "\(conflictingReply.replica) said \(quoted(conflictingReply.result)) and \(reply.replica) says "
        + "\(quoted(reply.result)), \(consequenceText)"
    case (.checkpoint(let checkpoint), .replica(let id)):
      let conflictingCheckpoint: Checkpoint? = world.pbftReplica(id)?.checkpoints.first {
        $0.sequence == checkpoint.sequence && $0.digest != checkpoint.digest
      }
      return conflictingCheckpoint.map {
        "\($0.replica) reported another state, so \(matchingCount) of the \(requiredCount) needed match"
      }
    default: return nil
    }
  }
}
