/// Counts how often each protocol rule gave the verdict `accepted`, and how often it gave any other
/// verdict.
public struct Coverage: Hashable, Sendable {
  /// One pair of counters (accepted, not accepted) per rule.
  ///
  /// The pairs are ordered by the rule's raw value.
  private var counts = Array(repeating: Int32(0), count: 2 * Rule.allCases.count)
  /// The rules that have reported an unmet condition (the verdict `not yet`) at least once.
  package private(set) var rulesWithUnmetCondition: RuleSet = []
  /// The rules that have ever ignored a message as a duplicate or obsolete (the verdict `nothing
  /// new`).
  package private(set) var rulesWithRedundantMessages: RuleSet = []

  /// Creates the coverage counts for a new run.
  ///
  /// If `settings` are for PBFT, the result of checking their cluster size is counted immediately.
  /// All other counts start at zero. The settings need not be valid.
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

  /// Adds the result of a rule check to the counts.
  ///
  /// If the result is for a message, supply its `kind`, so that the checks that the message passed
  /// earlier are counted too. The counters of rules in `rulesOff` do not change.
  public mutating func count(
    _ result: RuleResult, of kind: Message.Kind? = nil, without rulesOff: RuleSet = []
  ) {
    if let kind {
      for rule in result.passedRules(in: Rule.orderedChecks(for: kind), for: kind) {
        incrementCount(for: rule, isAccepted: true, rulesOff: rulesOff)
      }
    }
    // Count the result and what it implies for other rules. For example, accepting the second of
    // three required COMMITs implies that the rule `committed` is not satisfied yet. A verdict that
    // buffers a message for later counts as not accepted.
    result.forEachConclusion(of: kind) { conclusion in
      incrementCount(
        for: conclusion.rule, isAccepted: conclusion.verdict == .accepted, rulesOff: rulesOff)
      if conclusion.verdict == .notYet { rulesWithUnmetCondition.insert(conclusion.rule) }
      if conclusion.verdict == .nothingNew { rulesWithRedundantMessages.insert(conclusion.rule) }
    }
  }

  private mutating func incrementCount(for rule: Rule, isAccepted: Bool, rulesOff: RuleSet) {
    guard !rulesOff.contains(rule) else { return }
    // The counters have only 32 bits, because they are part of every saved simulation state. No run
    // is long enough to overflow them.
    counts[2 * Int(rule.rawValue) + (isAccepted ? 0 : 1)] &+= 1
  }

  /// Returns the sum of two sets of coverage counts.
  public static func merge(_ lhs: Coverage, _ rhs: Coverage) -> Coverage {
    var sum = lhs
    for index in sum.counts.indices { sum.counts[index] += rhs.counts[index] }
    sum.rulesWithUnmetCondition.formUnion(rhs.rulesWithUnmetCondition)
    sum.rulesWithRedundantMessages.formUnion(rhs.rulesWithRedundantMessages)
    return sum
  }
}

extension RuleResult {
  /// Returns the rules that a message passed before the check that gave this result.
  ///
  /// `orderedChecks` lists the rules applied to that kind of message.
  func passedRules(in orderedChecks: [Rule], for kind: Message.Kind) -> ArraySlice<Rule> {
    let passedRuleCount: Int?
    switch rule {
    // A client rejects anything other than a REPLY before applying any other rule.
    case .replyCurrent where kind != .reply: passedRuleCount = orderedChecks.startIndex
    case .recoveringSilent: passedRuleCount = orderedChecks.startIndex
    // In a reconfigurable cluster, the epoch is checked first.
    case .sameEpoch, .oldVotesVoid: passedRuleCount = orderedChecks.startIndex
    // The checks for a forwarded message (`ownWords`) and for an outdated key (`keyCurrent`) come
    // directly after the MAC check (`authentic`).
    case .ownWords where verdict == .refused, .keyCurrent where kind != .newKey:
      passedRuleCount = orderedChecks.firstIndex(of: .authentic).map { $0 + 1 }
    case .requestVouched: passedRuleCount = orderedChecks.firstIndex(of: .requestsAuthentic)
    case .claimsInWindow: passedRuleCount = orderedChecks.firstIndex(of: .stableProof)
    case .tentativeQuorum, .writeQuorum:
      passedRuleCount = orderedChecks.firstIndex(of: .replyQuorum)
    case .readQuorum:
      passedRuleCount = orderedChecks.firstIndex(
        of: verdict == .accepted ? .replyQuorum : .oneReply)
    case .requestNewest where kind == .read:
      passedRuleCount = orderedChecks.firstIndex(of: .noReadsAtChange)
    case .stateTransfer where kind == .read:
      passedRuleCount = orderedChecks.firstIndex(of: .readAfterRollBack)
    case .readCommitted where verdict == .accepted:
      return ArraySlice(orderedChecks.filter { $0 != rule })
    case .withinWatermarks where kind == .decided, .requestsAuthentic where kind == .decided:
      passedRuleCount = orderedChecks.firstIndex(of: .decisionVouched)
    case .repliesOfEpoch: passedRuleCount = orderedChecks.firstIndex(of: .replyCurrent)
    // The next two cases arise while buffering a message for a later view: the buffer is full, or
    // the message is a duplicate. The message has passed the checks that precede buffering
    // (`higherViewKept`).
    case .bufferBound: passedRuleCount = orderedChecks.firstIndex(of: .higherViewKept)
    case .oneVote where values[.n] == nil:
      passedRuleCount = orderedChecks.firstIndex(of: .higherViewKept)
    default: passedRuleCount = orderedChecks.firstIndex(of: rule)
    }
    // The count is nil for a rule that runs after all the listed checks, such as a rule for
    // proposing a request. The message has then passed the whole list.
    return orderedChecks[..<(passedRuleCount ?? orderedChecks.endIndex)]
  }
}

extension Rule {
  /// Returns the main rules that check a message of this kind, in the order in which they are
  /// applied.
  ///
  /// A test checks this order against the message handlers. The list is empty for the message kinds
  /// that only VR and Multi-Paxos use.
  public static func orderedChecks(for kind: Message.Kind) -> [Rule] {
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
