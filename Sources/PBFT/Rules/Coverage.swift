/// Counts how often each protocol rule gave the verdict `accepted`, and how often it gave any other
/// verdict.
public struct Coverage: Hashable, Sendable {
  /// Two counters per rule, ordered by the rule's raw value: accepted, then not accepted.
  private var counts = Array(repeating: Int32(0), count: 2 * Rule.allCases.count)
  /// The rules that have ever reported that their condition is not met yet (the verdict `not yet`).
  package private(set) var rulesThatWaited: RuleSet = []
  /// The rules that have ever ignored a message as a duplicate or obsolete (the verdict `nothing
  /// new`).
  package private(set) var rulesThatIgnoredInput: RuleSet = []

  /// Creates coverage counts that start at zero.
  ///
  /// If `settings` are for PBFT, this also checks the cluster size and counts that result. The
  /// settings need not be valid.
  public init(of settings: Settings? = nil) {
    if let settings, settings.protocol == .pbft {
      count(settings.clusterSizeResult, without: settings.rulesOff)
    }
  }

  /// The number of times that a rule gave the verdict `accepted`, and the number of all its other
  /// verdicts.
  public subscript(rule: Rule) -> (accepted: Int, heldBack: Int) {
    (Int(counts[2 * Int(rule.rawValue)]), Int(counts[2 * Int(rule.rawValue) + 1]))
  }

  /// Counts a rule result; `kind` is the kind of message that was checked, or nil if there was
  /// none.
  ///
  /// Rules are checked in order, so each rule before `result.rule` is counted as having accepted
  /// the message. Disabled rules are not counted.
  public mutating func count(
    _ result: RuleResult, of kind: Message.Kind? = nil, without rulesOff: RuleSet = []
  ) {
    if let kind {
      for rule in result.passedRules(in: Rule.path(for: kind), for: kind) {
        add(rule, true, rulesOff)
      }
    }
    // One result can decide several rules: a COMMIT that leaves a quorum incomplete also leaves the
    // rule `committed` unsatisfied. Count each of these rules. A buffered message counts as "not
    // accepted".
    result.forEachConclusion(of: kind) { conclusion in
      add(conclusion.rule, conclusion.verdict == .accepted, rulesOff)
      if conclusion.verdict == .notYet { rulesThatWaited.insert(conclusion.rule) }
      if conclusion.verdict == .nothingNew { rulesThatIgnoredInput.insert(conclusion.rule) }
    }
  }

  private mutating func add(_ rule: Rule, _ isAccepted: Bool, _ rulesOff: RuleSet) {
    guard !rulesOff.contains(rule) else { return }
    // The counters have only 32 bits, because a copy is saved with each simulation step. No run is
    // long enough to overflow them.
    counts[2 * Int(rule.rawValue) + (isAccepted ? 0 : 1)] &+= 1
  }

  /// Returns the sum of two sets of coverage counts.
  public static func merge(_ lhs: Coverage, _ rhs: Coverage) -> Coverage {
    var sum = lhs
    for index in sum.counts.indices { sum.counts[index] += rhs.counts[index] }
    sum.rulesThatWaited.formUnion(rhs.rulesThatWaited)
    sum.rulesThatIgnoredInput.formUnion(rhs.rulesThatIgnoredInput)
    return sum
  }
}

extension RuleResult {
  /// Returns the rules that a message passed before it received this result.
  ///
  /// `path` lists the rules applied to that kind of message, in order.
  func passedRules(in path: [Rule], for kind: Message.Kind) -> ArraySlice<Rule> {
    let passedRuleCount: Int?
    switch rule {
    // A client rejects a message that is not a reply before applying any other rule.
    case .replyCurrent where kind != .reply: passedRuleCount = path.startIndex
    case .recoveringSilent: passedRuleCount = path.startIndex
    // In a reconfigurable cluster, the epoch is checked first.
    case .sameEpoch, .oldVotesVoid: passedRuleCount = path.startIndex
    // These two checks directly follow the MAC check. `ownWords` rejects a forwarded message, and
    // `keyCurrent` rejects a message with an outdated key.
    case .ownWords where verdict == .refused, .keyCurrent where kind != .newKey:
      passedRuleCount = path.firstIndex(of: .authentic).map { $0 + 1 }
    case .requestVouched: passedRuleCount = path.firstIndex(of: .requestsAuthentic)
    case .claimsInWindow: passedRuleCount = path.firstIndex(of: .stableProof)
    case .tentativeQuorum, .writeQuorum: passedRuleCount = path.firstIndex(of: .replyQuorum)
    case .readQuorum:
      passedRuleCount = path.firstIndex(of: verdict == .accepted ? .replyQuorum : .oneReply)
    case .requestNewest where kind == .read: passedRuleCount = path.firstIndex(of: .noReadsAtChange)
    case .stateTransfer where kind == .read:
      passedRuleCount = path.firstIndex(of: .readAfterRollBack)
    case .readCommitted where verdict == .accepted: return ArraySlice(path.filter { $0 != rule })
    case .withinWatermarks where kind == .decided, .requestsAuthentic where kind == .decided:
      passedRuleCount = path.firstIndex(of: .decisionVouched)
    case .repliesOfEpoch: passedRuleCount = path.firstIndex(of: .replyCurrent)
    // In these two cases, a message for a later view was not buffered, because the buffer was full
    // or the message was a duplicate. The message passed the rules before `higherViewKept`.
    case .bufferBound: passedRuleCount = path.firstIndex(of: .higherViewKept)
    case .oneVote where values[.n] == nil: passedRuleCount = path.firstIndex(of: .higherViewKept)
    default: passedRuleCount = path.firstIndex(of: rule)
    }
    // Some rules, such as those for proposing a request, run after all the checks listed in `path`.
    // A message that reaches such a rule has passed the whole list.
    return path[..<(passedRuleCount ?? path.endIndex)]
  }
}

extension Rule {
  /// Returns the main rules that check a message of this kind, in the order in which they are
  /// applied.
  ///
  /// A message that one rule rejects has passed all earlier rules. A test checks this order against
  /// the handlers. The list is empty for the message kinds of VR and Multi-Paxos.
  public static func path(for kind: Message.Kind) -> [Rule] {
    switch kind {
    case .request: CheckOrder.requestChecks
    case .prePrepare: CheckOrder.prePrepareChecks
    case .prepare: CheckOrder.prepareChecks
    case .commit: CheckOrder.commitChecks
    case .reply: CheckOrder.replyChecks
    case .checkpoint: CheckOrder.checkpointChecks
    case .viewChange: CheckOrder.viewChangeChecks
    case .newView: CheckOrder.newViewChecks
    case .status: CheckOrder.statusChecks
    case .fetch: CheckOrder.fetchChecks
    case .data: CheckOrder.dataMessageChecks
    case .epoch: CheckOrder.epochMessageChecks
    case .read: CheckOrder.readRequestChecks
    case .viewChangeAck: CheckOrder.senderChecks + [.viewChangeAck]
    case .newKey: CheckOrder.senderChecks + [.keyCurrent]
    case .decided: CheckOrder.senderChecks + [.decisionVouched]
    // The remaining message kinds belong to VR and Multi-Paxos, for which no order of checks is
    // listed.
    default: []
    }
  }

  private enum CheckOrder {
    static let senderChecks: [Rule] = [.knownSender, .authentic]
    static let threePhaseChecks =
      senderChecks + [.higherViewKept, .active, .sameView, .withinWatermarks]
    static let requestChecks: [Rule] = [
      .authentic, .requestFresh, .requestNewest, .requestDuringViewChange,
    ]
    static let prePrepareChecks =
      threePhaseChecks + [.fromPrimary, .digestMatches, .requestsAuthentic, .onePrePrepare]
    static let prepareChecks =
      threePhaseChecks + [
        .notFromPrimary, .oneVote, .voteBeforeProposal, .voteForOtherDigest, .prepareCounts,
      ]
    static let commitChecks =
      threePhaseChecks + [.oneVote, .voteBeforeProposal, .voteForOtherDigest, .commitCounts]
    static let replyChecks = senderChecks + [.replyCurrent, .oneReply, .replyQuorum]
    static let checkpointChecks =
      senderChecks + [.checkpointInterval, .checkpointNew, .oneVote, .checkpointCounts]
    static let viewChangeChecks =
      senderChecks + [
        .viewChangeCurrent, .viewChangeOnce, .stableProof, .preparedProofs, .viewChangeCounts,
      ]
    static let newViewChecks =
      senderChecks + [.newViewFromPrimary, .newViewCurrent, .newViewQuorum, .newViewComputed]
    static let statusChecks = senderChecks + [.statusHelps]
    static let fetchChecks = senderChecks + [.dataHeld]
    static let dataMessageChecks = senderChecks + [.dataWanted, .dataDigest, .requestsAuthentic]
    static let epochMessageChecks = senderChecks + [.epochProof]
    static let readRequestChecks: [Rule] = [
      .authentic, .onlyReads, .noReadsAtChange, .readCommitted, .readAfterRollBack,
    ]
  }
}
