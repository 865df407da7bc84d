internal import PBFT
internal import Simulation

/// The keywords that start a simulation command.
package let commandWords = [
  "step", "run", "deliver", "drop", "duplicate", "hold", "release", "alter", "request", "load",
  "crash", "restart", "fire", "delay", "jitter", "cut", "lose", "heal", "partition", "rule",
  "silence",
  "equivocate", "misbehave", "honest", "twin", "forge", "corrupt", "timers", "timeout",
  "in",
]

extension Parser {
  mutating func command() throws(LanguageError) -> Command {
    let expectedText = "a command: step, run, deliver, …"
    let token = try expectWord(expectedText, among: commandWords)
    switch token.text.lowercased() {
    case "step": return .step
    case "run": return try run()
    case "deliver": return try parseMessageCommand(.deliver)
    case "drop": return try parseMessageCommand(.drop)
    case "duplicate": return try parseDuplicateCommand()
    case "hold": return try hold()
    case "release": return try parseMessageCommand(.release)
    case "alter": return try parseIfAnyClause(after: try alterCommand())
    case "request": return .request(try client(), try operation())
    case "load": return .load(every: consume("off") ? nil : try positiveDuration())
    case "crash": return .crash(try replica())
    case "restart":
      let replica = try replica()
      return consume("amnesia") ? .restartEmpty(replica) : .restart(replica)
    case "corrupt": return .corruptState(try replica())
    case "fire": return .fire(try principal(), try timer())
    case "timers": return .spreadTimers(by: try gapBetweenTimers())
    case "delay": return .delay(try parseLinkPattern(), by: try duration())
    case "jitter": return .jitter(try parseLinkPattern(), upTo: try duration())
    case "cut": return .cut(try parseLinkPattern())
    case "lose": return try parseLoseCommand()
    case "heal": return .heal(isAtEnd ? nil : try parseLinkPattern())
    case "timeout": return .timeout(try replica(), try duration())
    case "partition": return try partition()
    case "rule":
      let ruleToken = next
      let rule = try rule()
      let isOn = try onOrOff()
      if let ruleToken, !isOn {
        try checkCanBeDisabled(rule, in: vocabulary.protocol, at: ruleToken)
      }
      return .rule(rule, isOn: isOn)
    case "silence": return .silence(try replica())
    case "equivocate": return .equivocate(try replica(), try equivocation())
    case "misbehave":
      if nextIsClient { return try clientFault() }
      return .misbehave(try replica(), try faultSpecification())
    case "honest": return nextIsClient ? .honestClient(try client()) : .honest(try replica())
    case "twin": return .twin(try replica(), isAtEnd ? [] : try groups("the groups"))
    case "forge": return .forge(try forgery())
    case "in":
      commandNestingDepth += 1
      if commandNestingDepth > TextLimits.maxCommandNestingDepth {
        throw parseError(
          "`in` is nested too deeply", at: token,
          "at most \(TextLimits.maxCommandNestingDepth) in one command")
      }
      let protocols = try protocols()
      return .among(
        protocols,
        try withVocabulary(of: protocols) { parser throws(LanguageError) in try parser.command() })
    default:
      throw parseError(
        "unknown command \(token.quotedExcerpt)", at: token, expectedText, among: commandWords
      )
      .withKind(.unknownCommand)
    }
  }

  private mutating func run() throws(LanguageError) -> Command {
    guard consume("until") else {
      if let next, next.kind == .word, next.text.first?.isNumber != true {
        throw unexpectedTokenError(
          "a time such as 500ms, or until and a condition", among: ["until"])
      }
      return .run(try duration())
    }
    let condition = try condition()
    return .runUntil(condition, within: consume("within") ? try duration() : nil)
  }

  /// Parses the arguments of `hold`.
  ///
  /// `hold #31` and `hold COMMIT R1>R2` hold back one message. `hold R1>R2` and `hold every COMMIT
  /// R1>R2` hold back all future messages that match.
  private mutating func hold() throws(LanguageError) -> Command {
    if consume("every") { return .holdLink(try parseLinkPattern()) }
    if let next, next.kind == .word, secondToken?.kind != .punctuation || nextIsMessageKind {
      return try parseMessageCommand(.hold)
    }
    return .holdLink(try parseLinkPattern())
  }

  private mutating func positiveDuration() throws(LanguageError) -> Duration {
    guard let token = next else { throw unexpectedTokenError("a time such as 300ms, or off") }
    let interval = try duration()
    if interval.microseconds == 0 {
      throw parseError(
        "the interval between requests cannot be 0", at: token, "a time such as 300ms, or off")
    }
    return interval
  }

  mutating func timer() throws(LanguageError) -> TimerName {
    let timerNames = TimerName.allCases.map(\.keyword)
    let expectedText = "a timer: \(timerNames.joined(separator: ", "))"
    return try expectWord(as: "a timer", expectedText, among: timerNames) { text in
      TimerName.allCases.first { $0.keyword == text.lowercased() }
    }
  }

  /// Parses the arguments of the `timers` command, and returns the gap between view-change timer
  /// expiries.
  ///
  /// `timers spread 250ms` gives 250 ms, `timers spread` gives the default gap, and `timers tie`
  /// gives zero.
  private mutating func gapBetweenTimers() throws(LanguageError) -> Duration {
    if consume("tie") { return .seconds(0) }
    guard consume("spread") else {
      throw unexpectedTokenError("tie or spread", among: ["tie", "spread"])
    }
    return isAtEnd ? World.defaultTimerGap : try duration()
  }

  package mutating func onOrOff() throws(LanguageError) -> Bool {
    if consume("on") { return true }
    if consume("off") { return false }
    throw unexpectedTokenError("off or on", among: ["off", "on"])
  }

  private mutating func partition() throws(LanguageError) -> Command {
    .partition(try groups("the partition", sharingClients: true))
  }

  /// Parses groups of nodes, as in `R0 R1 alice | R2 R3`.
  ///
  /// If `allowsSharedClients` is true, a client may appear in several groups.
  private mutating func groups(
    _ name: String, sharingClients allowsSharedClients: Bool = false
  ) throws(LanguageError) -> [[Principal]] {
    var groups: [[Principal]] = []
    var listedNodes: Set<Principal> = []
    repeat {
      var group: [Principal] = []
      repeat {
        let token = next
        let principal = try principal(after: listedNodes)
        let isClient = if case .client = principal { true } else { false }
        let mayRepeat = allowsSharedClients && isClient && !group.contains(principal)
        if let token, !listedNodes.insert(principal).inserted, !mayRepeat {
          throw parseError("\(principal) appears twice in \(name)", at: token)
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
  private mutating func equivocation() throws(LanguageError) -> Equivocation {
    if consume("with") { return Equivocation(with: try replica()) }
    var groupProposals: [Equivocation.GroupProposal] = []
    while let token = next, !nextIs("votes") {
      guard token.kind == .word, token.text.contains("/") else {
        throw unexpectedTokenError(
          "a request and its recipients, such as alice/1>R1,R2, or votes", among: ["votes"])
      }
      let request = try requestName()
      try expect(sign: ">", "> and replicas, as in alice/1>R1,R2")
      var replicas = [try replica()]
      while consume(sign: ",") { replicas.append(try replica()) }
      groupProposals.append(Equivocation.GroupProposal(request, replicas))
    }
    return Equivocation(shares: groupProposals, votes: consume("votes"))
  }
}
