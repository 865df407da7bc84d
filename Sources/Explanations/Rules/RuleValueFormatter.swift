internal import Language
internal import PBFT

/// Formats the numbers recorded when a protocol rule was checked, such as the view or the vote
/// count, as English phrases.
///
/// Most phrases fall back to generic words if their number was not recorded.
struct RuleValueFormatter {
  let values: Values
  let formatter: EventFormatter

  subscript(_ quantity: Quantity) -> Int? { values[quantity] }

  /// The sequence number, as in `seq 14`, or a generic phrase if it is missing.
  var sequenceText: String { values[.n].map { "seq \($0)" } ?? "the sequence number" }
  var lowWatermarkText: String { "the low watermark" + (values[.low].map { " (h = \($0))" } ?? "") }
  var highWatermarkText: String {
    "the high watermark" + (values[.high].map { " (H = \($0))" } ?? "")
  }
  /// The message's view, as in `view 1`, or a generic phrase if the view was not recorded.
  var viewText: String { viewLabel(.view) ?? "that \(formatter.terms.view)" }
  var ownViewText: String { viewLabel(.ownView) ?? "the current \(formatter.terms.view)" }
  var replicaText: String { Self.replicaName(values[.replica]) ?? "the sender" }
  var timestampText: String { values[.timestamp].map { "timestamp \($0)" } ?? "the timestamp" }

  /// A phrase such as `the client's last executed timestamp, 2`.
  var lastTimestampText: String {
    "the client's last executed timestamp" + (values[.lastTimestamp].map { ", \($0)" } ?? "")
  }

  /// Formats a value as a view, as in `view 1` or, in Multi-Paxos, `ballot 1.1`; nil if the value
  /// is missing.
  func viewLabel(_ quantity: Quantity) -> String? {
    values[quantity].map { formatter.label(View($0)) }
  }

  /// The epoch of the message's view, as in `epoch 1`, or a generic phrase if the view is missing.
  var epochText: String { epoch(of: .view).map { "epoch \($0)" } ?? "that epoch" }
  var ownEpochText: String { epoch(of: .ownView).map { "epoch \($0)" } ?? "the current epoch" }

  /// Why a message has the wrong epoch.
  ///
  /// A CHECKPOINT or a DECIDED message may name the receiver's own epoch, and still be wrong for
  /// its sequence number.
  var epochMismatchText: String {
    let conflict: String =
      epoch(of: .view) == epoch(of: .ownView)
      ? "its sequence number belongs to a different epoch" : "the receiver is in \(ownEpochText)"
    return "the message names \(epochText), but \(conflict)"
  }

  private func epoch(of quantity: Quantity) -> Int? { values[quantity].map { View($0).epoch } }

  /// A phrase for the primary's flow-control window: the W sequence numbers after the last executed
  /// one.
  var flowControlWindowText: String {
    guard let lastExecutedSequence = values[.executed], let windowSize = values[.window] else {
      return "the window (W)"
    }
    return "the window (W = \(windowSize) past seq \(lastExecutedSequence))"
  }

  /// The request's client and timestamp, as in `alice/3`.
  var requestText: String {
    guard values[.client] != nil, let requestTimestamp = values[.timestamp] else {
      return "the request"
    }
    return "\(clientText)/\(requestTimestamp)"
  }

  var clientText: String { Self.clientName(values[.client]) ?? "the client" }

  /// The timer's duration, as in `2 s`.
  var durationText: String {
    values[.duration].map { TimeLiteral.text(microseconds: $0) } ?? "a while"
  }

  /// The number of votes or other items that the rule counted, as text; `some` if the number is
  /// missing.
  var countText: String { values[.have].map { "\($0)" } ?? "some" }

  func equationText(_ name: String, _ quantity: Quantity) -> String {
    values[quantity].map { "\(name) = \($0)" } ?? name
  }

  func digestText(_ quantity: Quantity) -> String {
    values[quantity].map { formatter.name(ofDigestWithPrefix: $0) } ?? "another digest"
  }

  /// Formats the numbers of received and required votes, as in `2 of 2 PREPAREs (2f needed)`.
  ///
  /// A formula such as `2f` appears only if the standard PBFT threshold applies.
  func voteCountText(_ step: VoteRequirement.Step, _ votes: String) -> String {
    let requirement = voteRequirement(step)
    let formula: String? =
      requirement.compactFormula == nil || formatter.protocol.toleratesOnlyCrashes
      ? nil : step.formula
    let normalThresholdNote: String =
      requirement.isStandard ? "" : " (normally \(requirement.standardCount))"
    guard let actualCount = values[.have] else {
      return "\(requirement.effectiveCount) \(votes)\(normalThresholdNote)"
    }
    if actualCount > requirement.effectiveCount {
      let formulaPrefix: String = formula.map { "\($0) = " } ?? ""
      let normalThresholdSuffix: String =
        requirement.isStandard ? "" : ", normally \(requirement.standardCount)"
      return
        "\(actualCount) \(votes) (\(formulaPrefix)\(requirement.effectiveCount) needed\(normalThresholdSuffix))"
    }
    guard let formula else {
      return
        "\(actualCount) of \(requirement.effectiveCount) required \(votes)\(normalThresholdNote)"
    }
    return "\(actualCount) of \(requirement.effectiveCount) \(votes) (\(formula) needed)"
  }

  /// Returns the number of votes that a protocol step required when the rule was evaluated.
  func voteRequirement(_ step: VoteRequirement.Step) -> VoteRequirement {
    let clusters = [formatter.cluster] + formatter.earlierClusters
    let matchingCluster = clusters.first {
      VoteRequirement(step, in: $0).standardCount == values[.need]
    }
    return VoteRequirement(step, in: matchingCluster ?? formatter.cluster, now: values[.need])
  }

  /// A clause that says whether all of the required votes could come from faulty replicas.
  ///
  /// That is possible if a disabled rule lowers the required count to f or fewer.
  var faultyVotersClause: String {
    let f = formatter.cluster.faultsTolerated
    return (values[.need] ?? f + 1) > f
      ? "and at most f = \(f) of them can be faulty" : "but all of them could be faulty"
  }

  /// Returns the clause that follows a vote count in a sentence.
  ///
  /// With enough votes, an example is "so it commits". With too few, the clause is "but it commits
  /// because the rule … is disabled".
  func conclusionClause(_ conclusion: String, of rule: Rule) -> String {
    guard let actualCount = values[.have], let requiredCount = values[.need],
      actualCount < requiredCount
    else {
      return "so \(conclusion)"
    }
    return "but \(conclusion) because the rule \(rule.name) is disabled"
  }

  /// Whether the counted votes reach the required number.
  var hasEnoughVotes: Bool {
    guard let actualCount = values[.have], let requiredCount = values[.need] else { return false }
    return actualCount >= requiredCount
  }

  static func replicaName(_ number: Int?) -> String? {
    guard let number, (0...255).contains(number) else { return nil }
    return ReplicaID(number).description
  }

  static func clientName(_ number: Int?) -> String? {
    guard let number, (0...255).contains(number) else { return nil }
    return ClientID(number).description
  }

  /// A clause that explains why the sequence number is outside the watermarks.
  var outsideWatermarksReason: String {
    guard let sequence = values[.n] else { return "\(sequenceText) is outside the watermarks" }
    if let lowWatermark = values[.low], sequence <= lowWatermark {
      return "\(sequenceText) is not above \(lowWatermarkText)"
    }
    if let highWatermark = values[.high], sequence > highWatermark {
      return "\(sequenceText) is above \(highWatermarkText)"
    }
    return "\(sequenceText) is outside the watermarks"
  }

  /// A clause that explains how the receiver's view differs from the message's view.
  var viewMismatchReason: String {
    guard let receiverView = values[.ownView] else { return "the receiver is not in \(viewText)" }
    guard let messageView = values[.view] else { return "the receiver is in \(ownViewText)" }
    if messageView == receiverView { return "the receiver has not entered \(viewText) yet" }
    return messageView > receiverView
      ? "the receiver is still in \(ownViewText), not \(viewText)"
      : "the receiver is already in \(ownViewText), not \(viewText)"
  }

  /// Names a MAC key by its number, as in `key 2`, or returns `a key` if the value is missing.
  func macKeyText(_ quantity: Quantity) -> String {
    values[quantity].map { "key \($0)" } ?? "a key"
  }

  /// Formats a count with its threshold, as in `2 acknowledgements of R1's VIEW-CHANGE (3 needed)`.
  func countWithThreshold(_ noun: String, of subject: String) -> String {
    guard let actualCount = values[.have], let requiredCount = values[.need] else {
      return "\(noun)s \(subject)"
    }
    return "\(pluralised(actualCount, noun)) \(subject) (\(requiredCount) needed)"
  }

  /// The message's Multi-Paxos ballot, as in `ballot 1.2`.
  var ballotText: String { values[.view].map { "ballot \(View($0).name)" } ?? "its ballot" }

  var ownBallotText: String {
    values[.ownView].map { "ballot \(View($0).name)" } ?? "its own ballot"
  }
}
