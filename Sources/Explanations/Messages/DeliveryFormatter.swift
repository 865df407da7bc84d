package import Evidence
package import PBFT
package import Simulation

/// Describes the delivery of a message to one recipient, and whether that recipient accepted it.
package struct DeliveryFormatter: Sendable {
  let formatter: EventFormatter
  let world: World
  let sentMessage: SentMessage
  let messageCopy: SentCopy
  /// The recipient of the message.
  ///
  /// If a Byzantine replica runs as two instances, this value also identifies the instance.
  let recipient: LinkEndpoint

  package init(
    _ messageCopy: SentCopy, of sentMessage: SentMessage, to recipient: LinkEndpoint,
    in world: World,
    _ formatter: EventFormatter
  ) {
    (self.messageCopy, self.sentMessage, self.recipient) = (messageCopy, sentMessage, recipient)
    (self.world, self.formatter) = (world, formatter)
  }

  /// The parts of a sentence that says how the recipient handled the message.
  ///
  /// The sentence has the form `R2 rejects the message under rule <name>: <reason>`.
  package struct VerdictText: Sendable {
    package let ruleResult: RuleResult
    /// The start of the sentence, such as `R2 rejects the message at 0.21 s under rule`.
    package let textBeforeRuleName: String
    /// The end of the sentence, which says why the recipient handled the message that way.
    package let reason: String
  }

  /// A sentence that says why the recipient has not processed the message.
  ///
  /// The message may be in flight, held back in the network, lost, or buffered for a later view. In
  /// other cases the value is nil.
  package var statusSentence: String? {
    switch messageCopy.status {
    case .onItsWay(let due):
      "The message is in flight from \(sentMessage.from) and arrives at \(due.roundedSecondsText) s."
    case .held: "The message from \(sentMessage.from) is held back."
    case .lost(let lossReason):
      "\(recipient) never receives the message, which was lost at \(messageCopy.finalStatusTime?.roundedSecondsText ?? "") s "
        + "(\(formatter.lossExplanation(lossReason, sentMessage.from, messageCopy.to)))."
    case .judged where isHeldAsEarly:
      "\(recipient) keeps a copy, in case it can use it later (not in the paper)."
    case .judged(let result):
      result.rule == .higherViewKept && messageCopy.deferredResult == nil
        ? messageCopy.message.view.map {
          "\(recipient) processes the message if it enters view \($0.name)."
        } : nil
    case .unsent, .own, .gone, .unknown: nil
    }
  }

  private var isHeldAsEarly: Bool {
    guard case .replica(let id) = messageCopy.to, !world.isCrashed(id) else { return false }
    return world.pbftReplica(id)?.holdsEarlyCopy(of: messageCopy.message) == true
  }

  /// Descriptions of how the recipient handled the message.
  ///
  /// There is one for the message's arrival, and a second if the message was buffered and processed
  /// later.
  package var verdicts: [VerdictText] {
    guard case .judged(let result) = messageCopy.status else { return [] }
    let arrivalText = verdictText(
      result, Self.presentTenseVerbPhrase(result.verdict), at: messageCopy.finalStatusTime)
    guard let laterVerdict = messageCopy.deferredResult else { return [arrivalText] }
    let verb = "later \(Self.presentTenseVerbPhrase(laterVerdict.finding.verdict))"
    return [arrivalText, verdictText(laterVerdict.finding, verb, at: laterVerdict.time)]
  }

  /// What would happen if the message were delivered now, found by trying it in a copy of the
  /// simulation.
  package enum Prediction: Sendable {
    case received(VerdictText)
    case lost(String)
  }

  package var prediction: Prediction? {
    guard messageCopy.status.isPending else { return nil }
    switch world.statusIfDeliveredNow(messageCopy.id) {
    case .judged(let result):
      let verb = "would \(Self.infinitiveVerbPhrase(result.verdict)) if it arrived now,"
      return .received(verdictText(result, verb, at: nil))
    case .lost(let loss):
      let explanation = formatter.lossExplanation(loss, sentMessage.from, messageCopy.to)
      return .lost("If it arrived now, it would be lost (\(explanation)).")
    default: return nil
    }
  }

  /// Returns the line above the conditions for accepting a message, up to the name of the rule.
  ///
  /// `result` is the latest result, or the one that a message in flight would get.
  package func headingBeforeRuleName(for result: RuleResult) -> String {
    let action: String
    if messageCopy.status.isPending {
      action = "would \(Self.infinitiveVerbPhrase(result.verdict, "it")) now"
    } else {
      let time = messageCopy.deferredResult.map { " at \($0.time.roundedSecondsText) s" } ?? ""
      action = Self.presentTenseVerbPhrase(result.verdict, "it") + time
    }
    let citation = result.rule.source(in: .pbft).inlineText
    return "\(recipient) \(action) (\(citation), rule "
  }

  private func verdictText(_ result: RuleResult, _ verb: String, at instant: Instant?)
    -> VerdictText
  {
    let timeSuffix = instant.map { " at \($0.roundedSecondsText) s" } ?? ""
    return VerdictText(
      ruleResult: result, textBeforeRuleName: "\(recipient) \(verb)\(timeSuffix) under rule ",
      reason: formatter.verdictExplanation(of: result))
  }

  fileprivate static func presentTenseVerbPhrase(
    _ verdict: Verdict, _ object: String = "the message"
  ) -> String {
    switch verdict {
    case .accepted: "accepts \(object)"
    case .kept: "buffers \(object)"
    case .refused: "rejects \(object)"
    case .notYet: "cannot act on \(object) yet"
    case .nothingNew: "ignores \(object)"
    }
  }

  private static func infinitiveVerbPhrase(_ verdict: Verdict, _ object: String = "the message")
    -> String
  {
    switch verdict {
    case .accepted: "accept \(object)"
    case .kept: "buffer \(object)"
    case .refused: "reject \(object)"
    case .notYet: "not yet act on \(object)"
    case .nothingNew: "ignore \(object)"
    }
  }
}

extension EventFormatter {
  /// Describes a message's delivery status at a recipient in one sentence, without times.
  package func sentence(_ status: DeliveryStatus, from sender: Principal, to recipient: Principal)
    -> String
  {
    switch status {
    case .judged(let result):
      "\(recipient) \(DeliveryFormatter.presentTenseVerbPhrase(result.verdict)) under rule \(result.rule.name): "
        + "\(verdictExplanation(of: result))."
    case .lost(let lossReason):
      "The message is lost: \(lossExplanation(lossReason, sender, recipient))."
    case .held: "The message is held back."
    case .onItsWay, .unsent, .own, .gone, .unknown: "The message is in flight."
    }
  }

  /// Returns the reason for a verdict on a message, without a prefix such as "rejected: ".
  fileprivate func verdictExplanation(of result: RuleResult) -> String {
    var reason: String = sentence(result)
    for word in [result.verdict.keyword, result.verdict.label] where reason.hasPrefix(word + ": ") {
      reason.removeFirst(word.count + 2)
    }
    return reason + (result.isSurplusVote ? " (quorum already reached)" : "")
  }
}
