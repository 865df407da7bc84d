internal import PBFT
internal import Simulation

/// Parsing of the simulation commands whose arguments are not a fixed list.
extension Parser {
  /// Parses a simulation command; `otherKeywords` can be suggested for a misspelt one.
  mutating func command(suggesting otherKeywords: @autoclosure () -> [String] = [])
    throws(LanguageError) -> Command
  {
    if let command = try parseIfNext(Command.table) { return command }
    let expected: String = "a command: step, run, deliver, …"
    let token: Token = try expectWord(expected, among: Command.table.keywords)
    throw parseError(
      "unknown command \(token.quotedExcerpt)", at: token, expected,
      among: Command.table.keywords + otherKeywords()
    ).withKind(.unknownCommand)
  }

  /// Parses the arguments of `in`, such as `vr,paxos crash R0`.
  mutating func commandInProtocols() throws(LanguageError) -> Command {
    commandNestingDepth += 1
    if commandNestingDepth > TextLimits.maxCommandNestingDepth {
      throw parseError(
        "`in` is nested too deeply", at: previous,
        "at most \(TextLimits.maxCommandNestingDepth) in one command")
    }
    let protocols: [ReplicationProtocol] = try protocols()
    // Time cannot advance for only some protocols.
    excludedCompletions = ["step", "run", "in", "\""]
    return .among(
      protocols,
      try withVocabulary(of: protocols) { parser throws(LanguageError) in try parser.command() })
  }

  mutating func ruleCommand() throws(LanguageError) -> Command {
    let rule: Rule = try rule { $1.reasonCannotBeDisabled(in: $0.world.settings.protocol) == nil }
    let ruleToken: Token = previous
    let isOn: Bool = try onOrOff()
    if !isOn { try checkCanBeDisabled(rule, in: vocabulary.protocol, at: ruleToken) }
    return .rule(rule, isOn: isOn)
  }

  mutating func runCommand() throws(LanguageError) -> Command {
    guard consume("until", "run until a condition becomes true") else {
      if let next, next.kind == .word, next.text.first?.isNumber != true {
        throw unexpectedTokenError(
          "a time such as 500ms, or until and a condition", among: ["until"])
      }
      return .run(try duration())
    }
    let condition = try condition()
    return .runUntil(
      condition, within: consume("within", "set a time limit: within 60s") ? try duration() : nil)
  }

  /// Parses the arguments of `hold`.
  ///
  /// `hold #31` and `hold COMMIT R1>R2` hold back one message. `hold R1>R2` and `hold every COMMIT
  /// R1>R2` hold back all future messages that match.
  mutating func holdCommand() throws(LanguageError) -> Command {
    offerStart { try $0.parseMessageCommand(.hold) }
    offerStart { try $0.parseLinkPattern() }
    if consume("every", "hold back all future messages: every COMMIT R1>R2") {
      return .holdLink(try parseLinkPattern())
    }
    if let next, next.kind == .word, secondToken?.kind != .punctuation || nextIsMessageKind {
      return try parseMessageCommand(.hold)
    }
    return .holdLink(try parseLinkPattern())
  }

  /// Parses the interval of `load`.
  mutating func requestInterval() throws(LanguageError) -> Duration {
    offerStart { try $0.duration() }
    offer("\"", "load a session from a file")
    guard let token = next else { throw unexpectedTokenError("a time such as 300ms, or off") }
    let interval = try duration()
    if interval.microseconds == 0 {
      throw parseError(
        "the interval between requests cannot be 0", at: token, "a time such as 300ms, or off")
    }
    return interval
  }

  /// Parses the name of one of the owner's timers.
  mutating func timer(of owner: Principal, toFire: Bool = false) throws(LanguageError) -> TimerName
  {
    try expectName(of: TimerName.allCases, \.keyword, as: "a timer") {
      $0.allows(.timer(owner, $1))
        || (toFire && $0.world.validationError(for: .fire(owner, $1)) == nil)
        ? $1.summary : nil
    }
  }

  /// Parses the arguments of the `timers` command, and returns the gap between view-change timer
  /// expiries.
  ///
  /// `timers spread 250ms` gives 250 ms, `timers spread` gives the default gap, and `timers tie`
  /// gives zero.
  mutating func gapBetweenTimers() throws(LanguageError) -> Duration {
    if consume("tie", "the timers all expire at the same instant") { return .seconds(0) }
    try expect("spread", "the timers expire one after another", expected: "tie or spread")
    return isAtEnd ? World.defaultTimerGap : try duration()
  }

  mutating func onOrOff() throws(LanguageError) -> Bool {
    try expectName(of: [false, true], { $0 ? "on" : "off" }, as: "a valid choice") {
      $1 ? "enable it" : "disable it"
    }
  }

  /// Parses groups of nodes, as in `R0 R1 alice | R2 R3`.
  ///
  /// In a partition, a client may appear in several groups. The groups around a `twin` must differ.
  mutating func groups(around twin: ReplicaID? = nil) throws(LanguageError) -> [[Principal]] {
    var groups: [[Principal]] = []
    repeat {
      var group: [Principal] = []
      repeat {
        let listed: [Principal] =
          groups.joined().filter { twin != nil || $0.replicaID != nil } + group
        let unavailable: [Principal] = listed + (twin.map { [.replica($0)] } ?? [])
        let unlistedCount: Int =
          vocabulary.replicaCount + vocabulary.clientCount - unavailable.count
        if !group.isEmpty, unlistedCount > 0 { offer("|", "start the next group") }
        // The last node is needed for a second group.
        if isAtCursor, groups.isEmpty, unlistedCount == 1 { completions = nil }
        let principal: Principal = try principal(after: unavailable)
        if listed.contains(principal) {
          throw parseError(
            "\(principal) appears twice in \(twin == nil ? "the partition" : "the groups")",
            at: previous)
        }
        group.append(principal)
      } while !isAtEnd && !nextIs(sign: "|")
      groups.append(group)
    } while consume(sign: "|")
    if groups.count < 2 { throw unexpectedTokenError("| and another group") }
    return groups
  }

  /// Parses the arguments of the `equivocate` command.
  ///
  /// - `alice/1>R1,R2` proposes alice's first request to R1 and R2. Several proposals may be
  ///   listed.
  /// - The keyword `votes` at the end makes the replica also vote for each proposal.
  /// - `with R0`, used alone, makes a backup collude with the primary R0.
  /// - `against R2`, used alone, makes a backup send its false votes to R2.
  mutating func equivocation(of sender: ReplicaID) throws(LanguageError) -> Equivocation {
    if consume("with", "collude with an equivocating primary", needs: .capability(.certificates)) {
      return Equivocation(with: try replica(after: [sender]))
    }
    if consume("against", "send false votes to one replica", needs: .capability(.certificates)) {
      return Equivocation(against: try replica(after: [sender]))
    }
    var groupProposals: [Equivocation.GroupProposal] = []
    while let token = next, !nextIs("votes") {
      offer { $0.requests.map { Completion("\($0)>", "propose \($0) to these replicas") } }
      offer("votes", "also vote for the proposal that each group received")
      guard token.kind == .word, token.text.contains("/") else {
        throw unexpectedTokenError(
          "a request and its recipients, such as alice/1>R1,R2, or votes", among: ["votes"])
      }
      let request = try requestName()
      try expect(sign: ">", "> and replicas, as in alice/1>R1,R2")
      var replicas = [try replica(after: [sender])]
      while consume(sign: ",") { replicas.append(try replica(after: replicas + [sender])) }
      groupProposals.append(Equivocation.GroupProposal(request, replicas))
    }
    return Equivocation(shares: groupProposals, votes: consume("votes"))
  }
}

extension TimerName {
  fileprivate var summary: String {
    switch self {
    case .viewChange: "on expiry, the replica starts a view change"
    case .resend: "on expiry, the replica asks again for missing messages"
    case .retry: "on expiry, the client sends its request to all replicas"
    case .idle: "on expiry, the primary proposes the null request"
    case .rotate: "on expiry, the replica starts a regular view change"
    case .keyRefresh: "on expiry, the replica sends a NEW-KEY"
    }
  }
}
