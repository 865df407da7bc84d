/// Per-rule counts of how often each protocol rule gave the verdict `accepted` and how often any
/// other verdict.
public struct Coverage: Hashable, Sendable {
  /// Two counters per rule, ordered by the rule's raw value: accepted, then not accepted.
  private var counts = Array(repeating: Int32(0), count: 2 * Rule.allCases.count)
  /// The rules that have ever reported that their condition is not met yet (the verdict `not yet`).
  package private(set) var notYet: RuleSet = []
  /// The rules that have ever ignored a message as a duplicate or obsolete (the verdict `nothing
  /// new`).
  package private(set) var nothingNew: RuleSet = []

  /// Creates coverage with all counts at zero, except that the cluster-size rule is counted once if
  /// PBFT `settings` are given.
  ///
  /// The settings need not be valid.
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
  /// Every rule that the message passed before it reached `result.rule` counts as accepted.
  /// Disabled rules are not counted.
  public mutating func count(
    _ result: RuleResult, of kind: Message.Kind? = nil, without rulesOff: RuleSet = []
  ) {
    if let kind {
      for rule in result.passedRules(in: Rule.path(for: kind), for: kind) {
        add(rule, true, rulesOff)
      }
    }
    // A buffered message counts as not accepted by the rule that buffered it.
    result.conclusions(of: kind) { conclusion in
      add(conclusion.rule, conclusion.verdict == .accepted, rulesOff)
      if conclusion.verdict == .notYet { notYet.insert(conclusion.rule) }
      if conclusion.verdict == .nothingNew { nothingNew.insert(conclusion.rule) }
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
    sum.notYet.formUnion(rhs.notYet)
    sum.nothingNew.formUnion(rhs.nothingNew)
    return sum
  }
}

extension RuleResult {
  /// Returns the rules that a message passed before it received this result.
  ///
  /// `path` lists the rules applied to that kind of message, in order.
  func passedRules(in path: [Rule], for kind: Message.Kind) -> ArraySlice<Rule> {
    let end: Int?
    switch rule {
    // A client rejects a message that is not a reply before applying any other rule.
    case .replyCurrent where kind != .reply: end = path.startIndex
    case .recoveringSilent: end = path.startIndex
    // In a reconfigurable cluster, the epoch is checked first.
    case .sameEpoch, .oldVotesVoid: end = path.startIndex
    // With MACs, the checks that the message was not forwarded and uses the current key come right
    // after the check of the MAC itself.
    case .ownWords where verdict == .refused, .keyCurrent where kind != .newKey:
      end = path.firstIndex(of: .authentic).map { $0 + 1 }
    case .requestVouched: end = path.firstIndex(of: .requestsAuthentic)
    case .claimsInWindow: end = path.firstIndex(of: .stableProof)
    case .tentativeQuorum, .writeQuorum: end = path.firstIndex(of: .replyQuorum)
    case .readQuorum: end = path.firstIndex(of: verdict == .accepted ? .replyQuorum : .oneReply)
    case .requestNewest where kind == .read: end = path.firstIndex(of: .noReadsAtChange)
    case .stateTransfer where kind == .read: end = path.firstIndex(of: .readAfterRollBack)
    case .readCommitted where verdict == .accepted: return ArraySlice(path.filter { $0 != rule })
    case .withinWatermarks where kind == .decided, .requestsAuthentic where kind == .decided:
      end = path.firstIndex(of: .decisionVouched)
    case .repliesOfEpoch: end = path.firstIndex(of: .replyCurrent)
    // A message rejected because the buffer is full or already holds it has passed only the rules
    // before `higherViewKept`.
    case .bufferBound: end = path.firstIndex(of: .higherViewKept)
    case .oneVote where values[.n] == nil: end = path.firstIndex(of: .higherViewKept)
    default: end = path.firstIndex(of: rule)
    }
    // If the result's rule is not in `path`, as with the rules for proposing a request, the message
    // has passed every rule in `path`.
    return path[..<(end ?? path.endIndex)]
  }
}

extension Rule {
  /// Returns the rules that are applied to every message of this kind, in order.
  ///
  /// A message that one rule rejects has passed all earlier rules. A test checks this order against
  /// the handlers.
  public static func path(for kind: Message.Kind) -> [Rule] {
    switch kind {
    case .request: Paths.request
    case .prePrepare: Paths.prePrepare
    case .prepare: Paths.prepare
    case .commit: Paths.commit
    case .reply: Paths.reply
    case .checkpoint: Paths.checkpoint
    case .viewChange: Paths.viewChange
    case .newView: Paths.newView
    case .status: Paths.status
    case .fetch: Paths.fetch
    case .data: Paths.data
    case .epoch: Paths.epoch
    case .read: Paths.read
    case .viewChangeAck: Paths.senderChecks + [.viewChangeAck]
    case .newKey: Paths.senderChecks + [.keyCurrent]
    case .decided: Paths.senderChecks + [.decisionVouched]
    // Each VR or Multi-Paxos message is decided by a single rule.
    default: []
    }
  }

  private enum Paths {
    static let senderChecks: [Rule] = [.knownSender, .authentic]
    static let threePhaseChecks =
      senderChecks + [.higherViewKept, .active, .sameView, .withinWatermarks]
    static let request: [Rule] = [
      .authentic, .requestFresh, .requestNewest, .requestDuringViewChange,
    ]
    static let prePrepare =
      threePhaseChecks + [.fromPrimary, .digestMatches, .requestsAuthentic, .onePrePrepare]
    static let prepare =
      threePhaseChecks + [
        .notFromPrimary, .oneVote, .voteBeforeProposal, .voteForOtherDigest, .prepareCounts,
      ]
    static let commit =
      threePhaseChecks + [.oneVote, .voteBeforeProposal, .voteForOtherDigest, .commitCounts]
    static let reply = senderChecks + [.replyCurrent, .oneReply, .replyQuorum]
    static let checkpoint =
      senderChecks + [.checkpointInterval, .checkpointNew, .oneVote, .checkpointCounts]
    static let viewChange =
      senderChecks + [
        .viewChangeCurrent, .viewChangeOnce, .stableProof, .preparedProofs, .viewChangeCounts,
      ]
    static let newView =
      senderChecks + [.newViewFromPrimary, .newViewCurrent, .newViewQuorum, .newViewComputed]
    static let status = senderChecks + [.statusHelps]
    static let fetch = senderChecks + [.dataHeld]
    static let data = senderChecks + [.dataWanted, .dataDigest, .requestsAuthentic]
    static let epoch = senderChecks + [.epochProof]
    static let read: [Rule] = [
      .authentic, .onlyReads, .noReadsAtChange, .readCommitted, .readAfterRollBack,
    ]
  }
}
