internal import Language
internal import PBFT

/// Formats the numbers recorded when a protocol rule was checked, such as the view or the vote
/// count, as English phrases.
///
/// If a number was not recorded, its phrase uses generic words instead.
struct RuleValueFormatter {
  let values: Values
  let formatter: EventFormatter

  subscript(_ quantity: Quantity) -> Int? { values[quantity] }

  /// The sequence number, as in `seq 14`, or a generic phrase if it is missing.
  var n: String { values[.n].map { "seq \($0)" } ?? "the sequence number" }
  var low: String { "the low watermark" + (values[.low].map { " (h = \($0))" } ?? "") }
  var high: String { "the high watermark" + (values[.high].map { " (H = \($0))" } ?? "") }
  /// The view of the message: `view 1`, or `that view`.
  var view: String { viewLabel(.view) ?? "that \(formatter.terms.view)" }
  var ownView: String { viewLabel(.ownView) ?? "the current \(formatter.terms.view)" }
  var replica: String { Self.replica(values[.replica]) ?? "the sender" }
  var timestamp: String { values[.timestamp].map { "timestamp \($0)" } ?? "the timestamp" }

  /// A phrase such as `the client's last executed timestamp, 2`.
  var lastTimestamp: String {
    "the client's last executed timestamp" + (values[.lastTimestamp].map { ", \($0)" } ?? "")
  }

  /// Formats a value as a view, as in `view 1` or, in Multi-Paxos, `ballot 1.1`; nil if the value
  /// is missing.
  func viewLabel(_ quantity: Quantity) -> String? {
    values[quantity].map { formatter.label(View($0)) }
  }

  /// The primary's flow-control window, as in `the window (W = 5 past seq 4)`.
  var flowControlWindow: String {
    guard let executed = values[.executed], let window = values[.window] else {
      return "the window (W)"
    }
    return "the window (W = \(window) past seq \(executed))"
  }

  /// The request's client and timestamp, as in `alice/3`.
  var request: String {
    guard values[.client] != nil, let number = values[.timestamp] else { return "the request" }
    return "\(client)/\(number)"
  }

  var client: String { Self.client(values[.client]) ?? "the client" }

  /// The timer's duration, as in `2 s`.
  var duration: String { values[.duration].map { TimeLiteral.text(microseconds: $0) } ?? "a while" }

  /// The number of votes or other items that the rule counted, as text; `some` if the number is
  /// missing.
  var have: String { values[.have].map { "\($0)" } ?? "some" }

  func named(_ name: String, _ quantity: Quantity) -> String {
    values[quantity].map { "\(name) = \($0)" } ?? name
  }

  func digest(_ quantity: Quantity) -> String {
    values[quantity].map { formatter.name(ofDigestWithPrefix: $0) } ?? "another digest"
  }

  /// Formats a vote count, as in `2 of 2 PREPAREs (2f needed)`, or `3 of 4 required COMMITs` if the
  /// paper's formula does not apply.
  func tally(_ step: VoteRequirement.Step, _ votes: String) -> String {
    let need = need(step)
    let formula: String? =
      need.compactFormula == nil || formatter.protocol.toleratesOnlyCrashes ? nil : step.formula
    let normalThresholdNote: String = need.isStandard ? "" : " (normally \(need.standardCount))"
    guard let have = values[.have] else {
      return "\(need.effectiveCount) \(votes)\(normalThresholdNote)"
    }
    if have > need.effectiveCount {
      let equation: String = formula.map { "\($0) = " } ?? ""
      let note: String = need.isStandard ? "" : ", normally \(need.standardCount)"
      return "\(have) \(votes) (\(equation)\(need.effectiveCount) needed\(note))"
    }
    guard let formula else {
      return "\(have) of \(need.effectiveCount) required \(votes)\(normalThresholdNote)"
    }
    return "\(have) of \(need.effectiveCount) \(votes) (\(formula) needed)"
  }

  /// Returns the number of votes that a protocol step required when the rule was evaluated.
  func need(_ step: VoteRequirement.Step) -> VoteRequirement {
    let clusters = [formatter.cluster] + formatter.earlierClusters
    let matchingCluster = clusters.first {
      VoteRequirement(step, in: $0).standardCount == values[.need]
    }
    return VoteRequirement(step, in: matchingCluster ?? formatter.cluster, now: values[.need])
  }

  /// A clause that says whether the required count exceeds the f replicas that may be faulty.
  ///
  /// A disabled rule can lower the count to f or fewer.
  var faultBoundClause: String {
    let f = formatter.cluster.faultsTolerated
    return (values[.need] ?? f + 1) > f
      ? "and at most f = \(f) of them can be faulty" : "but all of them could be faulty"
  }

  /// Returns the clause that draws `conclusion` from a vote count.
  ///
  /// If the count is too small, the clause attributes the conclusion to the disabled rule.
  func conclusionClause(_ conclusion: String, of rule: Rule) -> String {
    guard let have = values[.have], let need = values[.need], have < need else {
      return "so \(conclusion)"
    }
    return "but \(conclusion) because the rule \(rule.name) is disabled"
  }

  /// Whether the counted votes reach the required number.
  var isEnough: Bool {
    guard let have = values[.have], let need = values[.need] else { return false }
    return have >= need
  }

  static func replica(_ number: Int?) -> String? {
    guard let number, (0...255).contains(number) else { return nil }
    return ReplicaID(number).description
  }

  static func client(_ number: Int?) -> String? {
    guard let number, (0...255).contains(number) else { return nil }
    return ClientID(number).description
  }

  /// A clause that explains why the sequence number is outside the watermarks.
  var outsideWatermarks: String {
    guard let number = values[.n] else { return "\(n) is outside the watermarks" }
    if let bound = values[.low], number <= bound { return "\(n) is not above \(low)" }
    if let bound = values[.high], number > bound { return "\(n) is above \(high)" }
    return "\(n) is outside the watermarks"
  }

  /// A clause that explains how the receiver's view differs from the message's view.
  var otherView: String {
    guard let receiverView = values[.ownView] else { return "the receiver is not in \(view)" }
    guard let messageView = values[.view] else { return "the receiver is in \(ownView)" }
    if messageView == receiverView { return "the receiver has not entered \(view) yet" }
    return messageView > receiverView
      ? "the receiver is still in \(ownView), not \(view)"
      : "the receiver is already in \(ownView), not \(view)"
  }

  /// Names a MAC key by its number, as in `key 2`, or returns `a key` if the value is missing.
  func key(_ quantity: Quantity) -> String {
    values[quantity].map { "key \($0)" } ?? "a key"
  }

  /// Formats a count with its threshold, as in `2 acknowledgements of R1's VIEW-CHANGE (3 needed)`.
  func count(_ noun: String, of subject: String) -> String {
    guard let have = values[.have], let need = values[.need] else { return "\(noun)s \(subject)" }
    return "\(pluralised(have, noun)) \(subject) (\(need) needed)"
  }

  /// The message's Multi-Paxos ballot, as in `ballot 1.2`.
  var ballot: String { values[.view].map { "ballot \(View($0).name)" } ?? "its ballot" }

  var ownBallot: String {
    values[.ownView].map { "ballot \(View($0).name)" } ?? "its own ballot"
  }
}
