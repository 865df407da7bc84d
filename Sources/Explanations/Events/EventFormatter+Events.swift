internal import Language
package import PBFT
package import Simulation

extension EventFormatter {
  /// Describes a trace event in a sentence, such as `R1 receives PREPARE v0 seq 1 A from R2: 2 of 2
  /// …`.
  package func sentence(_ traceEvent: TraceEvent) -> String {
    switch traceEvent.kind {
    case .command(let command): return "command: \(command.text)"
    case .send(_, let message, let from, let to, _):
      return "\(from) sends \(messageLabel(message, sentBy: from)) to \(to)"
    case .receive(_, let message, let from, let to, let result):
      return
        "\(to) \(Self.verbForReceipt(result)) \(messageLabel(message, sentBy: from)) from \(from): "
        + "\(sentence(result))"
    case .drop(_, let message, let from, let to, let loss):
      return
        "\(messageLabel(message, sentBy: from)) from \(from) to \(to) is lost: \(lossExplanation(loss, from, to))"
    case .duplicate(_, let originalID, let message, let from, let to, _):
      return
        "\(messageLabel(message, sentBy: from)) from \(from) to \(to) is duplicated (a copy of #\(originalID))"
    case .hold(_, let message, let from, let to):
      return "\(messageLabel(message, sentBy: from)) from \(from) to \(to) is held back"
    case .release(_, let message, let from, let to, _):
      return "\(messageLabel(message, sentBy: from)) from \(from) to \(to) is released"
    case .alter(let id, let message, let from, let to, let alteration):
      return "#\(id) from \(from) to \(to) is altered (\(alteration.text)) and now reads "
        + messageLabel(message, sentBy: from)
    case .observed(let node, let observation): return sentence(observation, of: node)
    case .write(let replica, let record):
      return "\(replica) writes \(recordDescription(of: record, at: replica)) to disk"
    case .ofTwin(let kind):
      let innerEvent = TraceEvent(step: traceEvent.step, time: traceEvent.time, kind: kind)
      return "(second copy) " + sentence(innerEvent)
    case .timerSet, .timerFired, .timerStopped, .crash, .restart, .fault, .violation:
      return timerOrFaultSentence(traceEvent.kind)
    }
  }

  /// Describes a timer event, crash, restart, fault or violation; returns an empty string for other
  /// events.
  private func timerOrFaultSentence(_ kind: TraceEvent.Kind) -> String {
    switch kind {
    case .timerSet(let principal, let timer, let due):
      return "\(principal) sets its \(timer.keyword) timer to expire at \(secondsText(due))"
    case .timerFired(let principal, let timer):
      return "\(principal)'s \(timer.keyword) timer expires"
    case .timerStopped(let principal, let timer):
      return "\(principal) stops its \(timer.keyword) timer"
    case .crash(let replica): return "\(replica) crashes"
    case .restart(let replica): return "\(replica) restarts from stable storage"
    case .fault(.forge(let forgery)):
      let impersonationNote = forgery.claim.map { " in the name of \($0)" } ?? ""
      return
        "\(forgery.from) forges \(label(forgery.content)) for \(forgery.to)\(impersonationNote)"
    case .fault(.restartEmpty(let replica)) where `protocol`.hasRecovery:
      return "\(replica) restarts with an empty disk and must recover from the other replicas"
    case .fault(.restartEmpty(let replica)):
      return
        "\(replica) restarts with an empty disk and counts as faulty, because it has forgotten "
        + "the messages it sent"
    case .fault(.corruptState(let replica)):
      return "a value in \(replica)'s memory is corrupted, so \(replica) counts as faulty"
    case .fault(.misbehave(let replica, let fault)):
      return faultAnnouncement(replica, fault)
    case .fault(.twin(let replica, let peerGroups)):
      return duplicatedReplicaSentence(replica, peerGroups)
    case .fault(.partition(let groups)):
      let firstGroupText = (groups.first?.map(\.description) ?? []).joinedAsList()
      return
        "the network splits (\(Command.partition(groups).text)); unlisted replicas are grouped "
        + "with \(firstGroupText), and unlisted clients can reach every replica"
    case .fault(.spreadTimers(by: .seconds(0))):
      return "all running view-change timers now expire together, at the latest of their deadlines"
    case .fault(.spreadTimers(let interval)):
      return
        "the running view-change timers now expire \(interval.text) apart, in order of replica "
        + "number"
    case .fault(.misbehaveClient(let client, let clientFault)): return clientFault.sentence(client)
    case .fault(let command): return "now in effect: \(command.text)"
    case .violation(let violation): return sentence(violation)
    case .command, .send, .receive, .drop, .duplicate, .hold, .release, .alter, .observed, .write,
      .ofTwin:
      return ""
    }
  }

  private func duplicatedReplicaSentence(_ replica: ReplicaID, _ groups: [[Principal]]) -> String {
    let mainClause =
      "from now on \(replica) runs as two copies that share one key and follow the protocol"
    guard groups.count == 2 else { return "\(mainClause); both talk to every node" }
    let names = groups.map { $0.joinedAsList() }
    return
      "\(mainClause); the first talks to \(names[0]), the second to \(names[1]), and all other nodes "
      + "talk to both"
  }

  /// Returns a message's short label, prefixed with the name of its stated author if that is not
  /// `sender`.
  private func messageLabel(_ message: Message, sentBy sender: Principal) -> String {
    message.author == sender ? shortLabel(message) : "\(message.author)'s \(shortLabel(message))"
  }

  /// The verb for what a node does with a message that arrives.
  private static func verbForReceipt(_ result: RuleResult) -> String {
    switch result.verdict {
    case .refused: "rejects"
    case .nothingNew: "ignores"
    case .accepted, .kept, .notYet: "receives"
    }
  }

  /// Returns the outcome of a rule check in parentheses, such as ` (rejected)`.
  ///
  /// The string is empty if the check passed or if the rule is `rollBack`.
  func verdictNote(_ result: RuleResult) -> String {
    // For the `rollBack` rule, the verdict "not yet" means that no rollback was needed. Showing
    // that verdict would wrongly suggest that the replica is waiting.
    result.verdict == .accepted || result.rule == .rollBack ? "" : " (\(result.verdict.label))"
  }

  /// Returns a clause that explains why a message was lost.
  package func lossExplanation(
    _ loss: TraceEvent.Loss, _ from: Principal, _ to: Principal
  ) -> String {
    switch loss {
    case .dropped: "a command dropped it"
    case .cut: "the link is cut"
    case .lossy: "the link is lossy"
    case .crashed: "\(to) is down"
    case .withheld: "\(from) withholds it"
    case .stopped: "the second copy of \(to) has stopped"
    }
  }

  /// Returns the cause of a message loss in a word or two, without naming the sender or recipient.
  package func briefLossReason(_ loss: TraceEvent.Loss) -> String {
    switch loss {
    case .dropped: "dropped"
    case .cut: "link cut"
    case .lossy: "lossy link"
    case .crashed: "recipient down"
    case .withheld: "withheld"
    case .stopped: "copy stopped"
    }
  }
}

extension EventFormatter {
  /// Describes a forged message as the `forge` command writes it, except that a sequence number
  /// reads `seq 1` instead of `n1`.
  fileprivate func label(_ content: Forgery.Content) -> String {
    // A forged reply contains the user's own text, which must not be rewritten.
    if case .reply = content { return content.text }
    return content.text.split(separator: " ").map { word in
      word.first == "n" && Int(word.dropFirst()) != nil ? "seq \(word.dropFirst())" : String(word)
    }.joined(separator: " ")
  }
}
