internal import PBFT
package import Simulation

extension Configuration {
  /// Creates a copy of `base` with the settings in `text` applied, such as `n=7 seed=3`.
  package init(parsing text: String, base: Configuration) throws(LanguageError) {
    let parser = try Parser(text, in: Vocabulary(base))
    guard let firstToken = parser.next else {
      throw parser.unexpectedTokenError("a setting such as n=7")
    }
    self = try parser.parseLine { parser throws(LanguageError) in
      try parser.settings(base: base, at: firstToken)
    }
  }

  /// The settings as they are written in a scenario file, such as `n=7 seed=3`.
  package var text: String {
    func assignmentText(_ setting: Setting) -> String? {
      setting.serialisedValue(in: self).map { "\(setting.keyword)=\($0)" }
    }
    let assignments: [String?] = Setting.allCases.filter { $0 != .without }.map(assignmentText)
    let compatSettingText: String? = settings.emulatedRelease.map { "compat=\($0.rawValue)" }
    return (assignments + [compatSettingText, assignmentText(.without)]).compactMap { $0 }.joined(
      separator: " ")
  }
}

extension Parser {
  /// Parses settings such as `n=7 seed=3` and applies them to `base`.
  ///
  /// An error that belongs to no single setting is reported at the token `start`.
  mutating func settings(
    base: Configuration, at start: Token
  ) throws(LanguageError) -> Configuration {
    var configuration = base
    // Apply `protocol=` first, wherever it is in the line, because the other settings depend on it.
    if let newProtocol = try peekProtocolSetting(), newProtocol != base.settings.protocol {
      configuration.settings = Settings(of: newProtocol, like: base.settings)
    }
    var settingTokens: [Token] = []
    while let token = next {
      // `compat=` emulates an earlier release. Only old files need it, so menus and completion do
      // not offer it.
      if consume("compat") {
        try expect(sign: "=", "= after compat")
        configuration.settings.emulatedRelease = try parseEmulatedRelease(
          supporting: configuration.settings.protocol)
        continue
      }
      let settingWords = Setting.all(in: configuration.settings.protocol).map(\.keyword)
      let expectedInputText = "a setting: \(settingWords.joined(separator: ", "))"
      guard token.kind == .word, let setting = Setting(named: token.text) else {
        throw token.kind == .word
          ? parseError(
            "unknown setting \(token.quotedExcerpt)", at: token, expectedInputText,
            among: settingWords)
          : unexpectedTokenError(expectedInputText)
      }
      skip()
      if settingTokens.contains(where: { Setting(named: $0.text) == setting }) {
        // Names ignore case, whereas §4.3 of the paper has a k that is not the checkpoint interval.
        let advice: String =
          setting == .checkpointInterval ? "; the paper's k, the log size, is L here" : ""
        throw parseError("\(setting.keyword) is set twice" + advice, at: token)
      }
      settingTokens.append(token)
      let replicationProtocol = configuration.settings.protocol
      if let reason = setting.inapplicableReason(in: replicationProtocol) {
        throw parseError(
          "\(replicationProtocol.name) has no \(setting.keyword) setting: \(reason)", at: token)
      }
      try expect(sign: "=", "= after \(setting.keyword)")
      try parseSettingValue(setting, into: &configuration)
    }
    // Unless `W=` is given, cap the proposal window (how far the primary may propose ahead of
    // execution) at the log size.
    if !settingTokens.contains(where: { Setting(named: $0.text) == .proposalWindow }) {
      let settings = configuration.settings
      configuration.settings.assignAhead = max(1, min(settings.assignAhead, settings.logSize))
    }
    // Seed the random order of primaries only after the whole line is parsed, because `seed=` may
    // follow `primaries=random`.
    if case .permuted = configuration.settings.primaries {
      configuration.settings.primaries = .permuted(seed: configuration.seed)
    }
    try checkSettingConflicts(in: &configuration.settings, named: settingTokens)
    if let problem = configuration.problem {
      let firstWord = problem.prefix { $0 != " " }
      let settingName = firstWord == "client" ? "client-timeout" : String(firstWord)
      let errorToken =
        settingTokens.first { Setting(named: $0.text)?.keyword == settingName } ?? start
      throw LanguageError(line: line, column: errorToken.column, problem: problem)
    }
    return configuration
  }

  /// Throws if `requests=`, `key-refresh=` or `replies=` is given and conflicts with another
  /// setting.
  ///
  /// If MACs are off, also resets the settings that apply only to MACs.
  private func checkSettingConflicts(
    in settings: inout Settings, named settingTokens: [Token]
  ) throws(LanguageError) {
    for token in settingTokens {
      switch Setting(named: token.text) {
      case .requests where !settings.usesMACs:
        throw parseError(
          "requests applies only to MACs; with auth=signatures every request is signed "
            + "(add auth=macs)", at: token)
      case .keyRefresh where !settings.usesMACs:
        throw parseError(
          "key-refresh applies only to MACs; signing keys are not refreshed (add auth=macs)",
          at: token)
      case .replies where settings.hasFastReads && !settings.waitsForReplyQuorum:
        throw parseError(
          "replies = weak: a fast read could miss a write that only f + 1 replicas confirmed "
            + "(use reads=ordered, or without=write-quorum to see it happen)", at: token)
      default: continue
      }
    }
    guard !settings.usesMACs else { return }
    settings.signsRequests = false
    settings.keyRefresh = Settings.defaultKeyRefresh
  }

  private mutating func parseSettingValue(
    _ setting: Setting, into configuration: inout Configuration
  ) throws(LanguageError) {
    switch setting {
    case .protocol: _ = try protocolName()
    case .faults:
      configuration.settings.cluster = try parseFaultCount(
        of: configuration.settings.protocol)
    case .replicas:
      configuration.settings.cluster = try parseReplicaCount(
        in: configuration.settings.protocol)
    case .checkpointInterval: configuration.settings.checkpointInterval = try parseCount("K")
    case .logSize: configuration.settings.logSize = try parseCount("L")
    case .proposalWindow: configuration.settings.assignAhead = try parseCount("W")
    case .batch: configuration.settings.batchSize = try parseCount("batch")
    case .timeout: configuration.settings.viewChangeTimeout = try duration()
    case .clientTimeout: configuration.settings.clientTimeout = try duration()
    case .seed: configuration.seed = try parseSeed()
    case .clients: configuration.clientCount = try parseCount("clients")
    case .latency:
      (configuration.leastLatency, configuration.mostLatency) = try parseLatencyRange()
    case .primaries:
      configuration.settings.primaries = try parsePrimaryRotation(seed: configuration.seed)
    case .idle, .heartbeat:
      configuration.settings.idleInterval = consume("off") ? nil : try duration()
    case .rotate: configuration.settings.rotationInterval = consume("off") ? nil : try duration()
    case .spare: configuration.settings.spare = try parseCount("spare")
    case .outstanding: configuration.settings.maxOutstanding = try parseCount("outstanding")
    case .order:
      configuration.settings.executesInTimestampOrder = try consumeEither("kept", or: "any")
    case .maxPrepareDelay: configuration.maxPrepareDelay = try duration()
    case .clock: configuration.settings.maxClockDifference = consume("off") ? nil : try duration()
    case .skew: configuration.skew = try duration()
    case .timerJitter:
      configuration.timerJitterPercent = try parseCount("timer-spread")
      _ = consume(sign: "%")
    case .auth: configuration.settings.usesMACs = try !consumeEither("signatures", or: "macs")
    case .requests: configuration.settings.signsRequests = try !consumeEither("macs", or: "signed")
    case .keyRefresh: configuration.settings.keyRefresh = consume("off") ? nil : try duration()
    case .tentative: configuration.settings.executesTentatively = try consumeEither("on", or: "off")
    case .reads: configuration.settings.hasFastReads = try !consumeEither("ordered", or: "fast")
    case .replies:
      configuration.settings.waitsForReplyQuorum = try !consumeEither("weak", or: "quorum")
    case .digestReplies:
      configuration.settings.usesDigestReplies = try consumeEither("on", or: "off")
    case .without:
      configuration.settings.rulesOff = try parseDisabledRules(in: configuration.settings.protocol)
    case .scheme:
      configuration.scheme = try expectName(
        of: Scheme.allCases, \.rawValue, as: "a signature scheme")
    }
  }

  /// Consumes one of two keywords, and returns true for the first.
  private mutating func consumeEither(_ first: String, or other: String) throws(LanguageError)
    -> Bool
  {
    if consume(first) { return true }
    if consume(other) { return false }
    throw unexpectedTokenError("\(first) or \(other)", among: [first, other])
  }

  /// Parses the value of `compat=`, which names an earlier release to emulate.
  ///
  /// Release 0.1 supported only PBFT, so it is rejected for the other protocols.
  private mutating func parseEmulatedRelease(supporting replicationProtocol: ReplicationProtocol)
    throws(LanguageError) -> Release?
  {
    let releases: [Release] = Release.allCases.filter {
      replicationProtocol == .pbft || $0 > .first
    }
    for release in releases where consume(release.rawValue) || consume(release.commitHash) {
      return release
    }
    if consume("off") { return nil }
    let names: [String] = releases.map(\.rawValue)
    throw unexpectedTokenError(names.joined(separator: ", ") + " or off", among: names + ["off"])
  }

  private mutating func parsePrimaryRotation(seed: UInt64) throws(LanguageError) -> PrimaryRotation
  {
    if consume("in-turn") { return .inTurn }
    if consume("random") { return .permuted(seed: seed) }
    throw unexpectedTokenError("in-turn or random", among: ["in-turn", "random"])
  }

  /// Looks ahead for a `protocol=` setting without consuming any tokens.
  private func peekProtocolSetting() throws(LanguageError) -> ReplicationProtocol? {
    var lookahead = self
    while let token = lookahead.next {
      lookahead.skip()
      guard token.kind == .word, Setting(named: token.text) == .protocol,
        lookahead.consume(sign: "=")
      else { continue }
      return try lookahead.protocolName()
    }
    return nil
  }

  /// Parses a list of rules to disable, such as `join,back-off`.
  private mutating func parseDisabledRules(
    in protocol: ReplicationProtocol
  ) throws(LanguageError) -> RuleSet {
    var disabledRules = Settings(of: `protocol`).rulesOff
    repeat {
      let ruleToken = next
      let rule = try rule()
      if let ruleToken { try checkCanBeDisabled(rule, in: `protocol`, at: ruleToken) }
      disabledRules.insert(rule)
    } while consume(sign: ",")
    return disabledRules
  }

  /// Throws an error with the reason if the rule cannot be disabled in this protocol.
  func checkCanBeDisabled(
    _ rule: Rule, in protocol: ReplicationProtocol, at token: Token
  ) throws(LanguageError) {
    if let reason = rule.reasonCannotBeDisabled(in: `protocol`) {
      throw parseError("the rule \(rule.name) cannot be disabled: \(reason)", at: token)
    }
  }

  /// Parses the value of `n=` and returns a cluster with that many replicas.
  private mutating func parseReplicaCount(
    in protocol: ReplicationProtocol
  ) throws(LanguageError) -> Cluster {
    let validRangeText =
      "\(`protocol`.supportedSizes.lowerBound) to \(`protocol`.supportedSizes.upperBound)"
    let token = try expectWord("\(validRangeText) replicas")
    // Do not reject `n=3` here, because a later setting on the line may disable the rule that
    // requires 3f + 1 replicas.
    if naturalNumber(token.text) == 3, Rule.clusterSize.applies(to: `protocol`) { return .three }
    guard let number = naturalNumber(token.text),
      let cluster = Cluster(replicaCount: number, of: `protocol`)
    else {
      let settingDescription =
        `protocol`.terms.protocolLabel.map { "cluster size for \($0)" } ?? "cluster size"
      throw parseError(
        "n = \(token.excerpt) is not a valid \(settingDescription)", at: token, validRangeText)
    }
    return cluster
  }

  /// Parses the value of `f=` and returns the smallest cluster that tolerates that many faults.
  private mutating func parseFaultCount(
    of protocol: ReplicationProtocol
  ) throws(LanguageError) -> Cluster {
    let maxFaults =
      (`protocol`.supportedSizes.upperBound - 1) / (`protocol`.replicas(tolerating: 1) - 1)
    let validRangeText = "1 to \(maxFaults)"
    let token = try expectWord("\(validRangeText) faults")
    guard let faultCount = naturalNumber(token.text), faultCount > 0,
      let cluster = Cluster(
        replicaCount: `protocol`.replicas(tolerating: faultCount), of: `protocol`)
    else {
      throw parseError(
        "f = \(token.excerpt) is not a supported number of faults for \(`protocol`.name)",
        at: token,
        validRangeText)
    }
    return cluster
  }

  private mutating func parseCount(_ name: String) throws(LanguageError) -> Int {
    let token = try expectWord("a number")
    guard let number = naturalNumber(token.text) else {
      throw parseError(
        "\(name) = \(token.excerpt) is not a valid number", at: token, "a number such as 5")
    }
    return number
  }

  private mutating func parseSeed() throws(LanguageError) -> UInt64 {
    try expectWord(as: "a valid seed", "a number from 0 to \(UInt64.max)") { UInt64($0) }
  }

  /// Parses a latency range such as `50ms..100ms`, or a fixed latency such as `50ms`.
  private mutating func parseLatencyRange() throws(LanguageError) -> (Duration, Duration) {
    let expectedInputText = "times such as 50ms..100ms"
    let token = try expectWord(expectedInputText)
    guard let (minimum, maximum) = Self.splitRange(token.text),
      let minimum = TimeLiteral.microseconds(minimum),
      let maximum = TimeLiteral.microseconds(maximum)
    else {
      try rejectIfTooLong(token)
      throw parseError("\(token.quotedExcerpt) is not a time range", at: token, expectedInputText)
    }
    return (Duration(microseconds: minimum), Duration(microseconds: maximum))
  }

  /// Splits the text at `..`, or returns nil if `..` occurs more than once.
  ///
  /// A text without `..` is returned as both bounds.
  private static func splitRange(_ text: String) -> (String, String)? {
    var parts: [String] = []
    var part = ""
    var consecutiveDotCount = 0
    for character in text {
      if character == "." {
        consecutiveDotCount += 1
        if consecutiveDotCount == 2 {
          part.removeLast()
          parts.append(part)
          part = ""
          consecutiveDotCount = 0
          continue
        }
      } else {
        consecutiveDotCount = 0
      }
      part.append(character)
    }
    parts.append(part)
    guard let first = parts.first, let last = parts.last, parts.count <= 2 else { return nil }
    return (first, last)
  }
}
