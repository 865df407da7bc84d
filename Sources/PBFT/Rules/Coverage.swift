/// How often each rule has let something count, and how often it has held something back.
public struct Coverage: Hashable, Sendable {
  /// Twice as many as there are rules: accepted and held back by raw number.
  private var counts = Array(repeating: Int32(0), count: 2 * Rule.allCases.count)
  /// The rules that have ever given the verdict `not yet`.
  package private(set) var notYet: RuleSet = []
  /// The rules that have ever given the verdict `nothing new`.
  package private(set) var nothingNew: RuleSet = []

  /// Nothing yet but what settings say of themselves, whether a world can be made of them or not.
  public init(of settings: Settings? = nil) {
    if let settings, settings.protocol == .pbft { count(settings.size, without: settings.rulesOff) }
  }

  /// How often this rule has accepted something, and how often not: refused it, kept it, or did not hold yet.
  public subscript(rule: Rule) -> (accepted: Int, heldBack: Int) {
    (Int(counts[2 * Int(rule.rawValue)]), Int(counts[2 * Int(rule.rawValue) + 1]))
  }

  /// Counts what was made of a message of this kind, or a rule that came to hold by itself (nil).
  ///
  /// The rules that a message has passed before the one that decided have accepted it. A rule that is off
  /// lets everything pass and counts as neither.
  public mutating func count(
    _ finding: RuleResult, of kind: Message.Kind? = nil, without off: RuleSet = []
  ) {
    if let kind {
      for rule in finding.passed(Rule.path(for: kind), by: kind) { add(rule, true, off) }
    }
    // What is kept does not count yet: by this rule.
    finding.conclusions(of: kind) { conclusion in
      add(conclusion.rule, conclusion.verdict == .accepted, off)
      if conclusion.verdict == .notYet { notYet.insert(conclusion.rule) }
      if conclusion.verdict == .nothingNew { nothingNew.insert(conclusion.rule) }
    }
  }

  private mutating func add(_ rule: Rule, _ isAccepted: Bool, _ off: RuleSet) {
    guard !off.contains(rule) else { return }
    // Four bytes, so that the copy which every step keeps stays small; a run is never that long.
    counts[2 * Int(rule.rawValue) + (isAccepted ? 0 : 1)] &+= 1
  }

  /// Both counts of all rules together.
  public static func merge(_ one: Coverage, _ other: Coverage) -> Coverage {
    var sum = one
    for index in sum.counts.indices { sum.counts[index] += other.counts[index] }
    sum.notYet.formUnion(other.notYet)
    sum.nothingNew.formUnion(other.nothingNew)
    return sum
  }
}

extension RuleResult {
  /// The rules of its path that a message of this kind had passed when this was decided about it.
  func passed(_ path: [Rule], by kind: Message.Kind) -> ArraySlice<Rule> {
    let end: Int?
    switch rule {
    // A client looks at nothing but replies.
    case .replyCurrent where kind != .reply: end = path.startIndex
    case .recoveringSilent: end = path.startIndex
    // Where members can change, their epoch is looked at first.
    case .sameEpoch, .oldVotesVoid: end = path.startIndex
    // With MACs, the sender's link and key are checked next after the MAC itself.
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
    // A full buffer refuses what would have been kept, and what it holds already is nothing new.
    case .bufferBound: end = path.firstIndex(of: .higherViewKept)
    case .oneVote where values[.n] == nil: end = path.firstIndex(of: .higherViewKept)
    default: end = path.firstIndex(of: rule)
    }
    // What is decided outside the path comes after it: what becomes of a request that is taken in.
    return path[..<(end ?? path.endIndex)]
  }
}

extension Rule {
  /// The rules that every message of this kind passes, in the order in which they are applied.
  ///
  /// A message that one of them refuses was accepted by those before it: a test holds the order against the handlers.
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
    case .viewChangeAck: Paths.start + [.viewChangeAck]
    case .newKey: Paths.start + [.keyCurrent]
    case .decided: Paths.start + [.decisionVouched]
    // What the others say is decided by one rule each.
    default: []
    }
  }

  private enum Paths {
    static let start: [Rule] = [.knownSender, .authentic]
    static let phases = start + [.higherViewKept, .active, .sameView, .withinWatermarks]
    static let request: [Rule] = [
      .authentic, .requestFresh, .requestNewest, .requestDuringViewChange,
    ]
    static let prePrepare =
      phases + [.fromPrimary, .digestMatches, .requestsAuthentic, .onePrePrepare]
    static let prepare =
      phases + [
        .notFromPrimary, .oneVote, .voteBeforeProposal, .voteForOtherDigest, .prepareCounts,
      ]
    static let commit =
      phases + [.oneVote, .voteBeforeProposal, .voteForOtherDigest, .commitCounts]
    static let reply = start + [.replyCurrent, .oneReply, .replyQuorum]
    static let checkpoint =
      start + [.checkpointInterval, .checkpointNew, .oneVote, .checkpointCounts]
    static let viewChange =
      start + [
        .viewChangeCurrent, .viewChangeOnce, .stableProof, .preparedProofs, .viewChangeCounts,
      ]
    static let newView =
      start + [.newViewFromPrimary, .newViewCurrent, .newViewQuorum, .newViewComputed]
    static let status = start + [.statusHelps]
    static let fetch = start + [.dataHeld]
    static let data = start + [.dataWanted, .dataDigest, .requestsAuthentic]
    static let epoch = start + [.epochProof]
    static let read: [Rule] = [
      .authentic, .onlyReads, .noReadsAtChange, .readCommitted, .readAfterRollBack,
    ]
  }
}
