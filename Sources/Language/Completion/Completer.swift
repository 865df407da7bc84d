internal import PBFT
internal import Simulation

/// Suggests completions for a partly typed command.
struct Completer {
  let context: CompletionContext
  /// The words before the one that is being typed.
  let words: [String]
  /// The part of the current word that has been typed.
  let partialWord: String

  func candidates() -> [Completion] {
    guard let keyword = words.first?.lowercased() else { return commandCompletions }
    let argumentWords = Array(words.dropFirst())
    if let completions = timeCommandCompletions(keyword, argumentWords)
      ?? fileCommandCompletions(keyword, argumentWords)
    {
      return completions
    }
    switch keyword {
    case "run":
      guard let firstArgument = argumentWords.first else {
        return [Completion("until", "run until a condition becomes true")] + durationCompletions
      }
      return firstArgument.lowercased() == "until"
        ? conditionCompletions(Array(argumentWords.dropFirst()), isRunUntil: true) : []
    case "expect", "control", "needed":
      return conditionCompletions(argumentWords, isRunUntil: false)
    case "search": return search(argumentWords)
    case "deliver", "drop", "release": return messageSelectionCompletions(argumentWords)
    case "duplicate":
      return argumentWords.isEmpty
        ? messageCompletions(argumentWords) + linkCompletions
        : messageCompletions(argumentWords) {
          self.messagePatternCompletions(argumentWords, percentages)
        }
    case "hold":
      if argumentWords.first?.lowercased() == "every" {
        return messagePatternCompletions(Array(argumentWords.dropFirst()))
      }
      let holdAllCompletion = Completion(
        "every", "hold back all future messages: every COMMIT R1>R2")
      return argumentWords.isEmpty
        ? messageSelectionCompletions(argumentWords) + linkCompletions + [holdAllCompletion]
        : messageSelectionCompletions(argumentWords) {
          self.messagePatternCompletions(argumentWords)
        }
    case "alter": return alterationCompletions(argumentWords)
    case "request": return requestCompletions(argumentWords)
    case "load":
      let stopRequestsCompletion = Completion("off", "stop the automatic requests")
      let fileNameCompletion = Completion("\"", "load a session from a file")
      return argumentWords.isEmpty
        ? durationCompletions + [stopRequestsCompletion, fileNameCompletion] : []
    case "crash", "silence", "corrupt": return argumentWords.isEmpty ? replicaCompletions : []
    case "honest": return argumentWords.isEmpty ? replicaAndClientCompletions : []
    case "twin":
      return argumentWords.isEmpty ? replicaCompletions : partitionCompletions(argumentWords)
    case "restart":
      let amnesiaCompletion = Completion(
        "amnesia", "restart with an empty disk; the replica stays faulty")
      return argumentWords.isEmpty
        ? replicaCompletions : argumentWords.count == 1 ? [amnesiaCompletion] : []
    case "fire":
      return argumentWords.isEmpty
        ? replicaAndClientCompletions : argumentWords.count == 1 ? timerNameCompletions : []
    case "timers":
      if argumentWords.isEmpty { return timersCommandCompletions }
      return argumentWords.count == 1 && argumentWords[0].lowercased() == "spread"
        ? durationCompletions : []
    case "cut", "heal": return messagePatternCompletions(argumentWords)
    case "delay", "jitter": return messagePatternCompletions(argumentWords, durationCompletions)
    case "lose": return messagePatternCompletions(argumentWords, percentages)
    case "timeout":
      return argumentWords.isEmpty
        ? replicaCompletions : argumentWords.count == 1 ? durationCompletions : []
    case "partition": return partitionCompletions(argumentWords)
    case "rule":
      if argumentWords.isEmpty { return ruleCompletions }
      return argumentWords.count == 1
        ? [Completion("off", "disable the rule"), Completion("on", "enable the rule again")] : []
    case "equivocate": return equivocationCompletions(argumentWords)
    case "misbehave": return faultCompletions(argumentWords)
    case "forge": return forgeryCompletions(argumentWords)
    case "world": return settingCompletions
    case "why": return whyCompletions(argumentWords)
    default: return []
    }
  }

  private var commandCompletions: [Completion] {
    commandWords.map { Completion($0, Self.explanation(ofCommand: $0)) }
      + timelineKeywords.map { Completion($0, Self.explanation(ofTimeWord: $0)) }
      + [
        Completion("search", "search for faults that make a condition true"),
        Completion("outcome", "run until the result is known, and state it"),
        Completion("needed", "find the faults on this branch that a condition needs"),
        Completion("retract", "take a fault back, and replay the other commands on a new branch"),
        Completion("save", "save the session to a file"),
        Completion("export", "write the run as a figure, a web page or a recording"),
        Completion("open", "open another demo, scenario or session"),
        Completion("world", "start a new cluster with these settings: world n=7 seed=3"),
      ] + ClassroomCommand.keywords
  }

  private static func explanation(ofCommand word: String) -> String {
    switch word {
    case "step": "run the next event, or several: step 12"
    case "run": "run for a time, or until a condition holds"
    case "deliver": "deliver a message now"
    case "drop": "drop a message"
    case "duplicate": "send a second copy of a message"
    case "hold": "hold back a message, or all messages on a link"
    case "release": "release a held message"
    case "alter": "change a faulty sender's message in flight"
    case "request": "send a request from a client"
    case "load": "send requests at regular intervals, or load a session"
    case "crash": "crash a replica"
    case "restart": "restart a replica from its disk, or with an empty disk"
    case "fire": "make a timer expire now"
    case "timers": "make the view-change timers expire together or in turn"
    case "delay": "add latency to a link"
    case "jitter": "add a random delay to each message on a link"
    case "timeout": "set the view-change timeout of one replica"
    case "cut": "drop all messages sent on a link"
    case "lose": "drop a percentage of the messages sent on a link"
    case "heal": "restore one link, or all links"
    case "partition": "cut all links between groups"
    case "rule": "disable or enable a protocol rule"
    case "silence": "stop a replica from sending; it still receives"
    case "equivocate": "make a replica send conflicting messages to two groups"
    case "misbehave": "give a replica or client a Byzantine behaviour"
    case "honest": "end a replica's or client's Byzantine behaviour"
    case "corrupt": "corrupt a value in a replica's memory"
    case "twin": "run two honest copies of a replica that share one key"
    case "in": "limit a command to some protocols: in vr,paxos crash R0"
    default: "make a faulty replica forge one message"
    }
  }

  private func requestCompletions(_ rest: [String]) -> [Completion] {
    switch rest.count {
    case 0: return clientCompletions
    case 1:
      return [
        Completion("append", "append to a key's value: append x a"),
        Completion("put", "set a key: put x 1"),
        Completion("add", "add to a number: add x 1"),
        Completion("get", "read a key: get x"),
        Completion("delete", "remove a key: delete x"),
      ]
    case 2: return ["x", "y"].map { Completion($0, "a key") }
    default: return []
    }
  }

  private func partitionCompletions(_ argumentWords: [String]) -> [Completion] {
    let listedNames = Set(argumentWords.map { $0.lowercased() })
    let unlistedNodes = replicaAndClientCompletions.filter {
      !listedNames.contains($0.text.lowercased())
    }
    return argumentWords.isEmpty || argumentWords.last == "|"
      ? unlistedNodes : unlistedNodes + [Completion("|", "start the next group")]
  }

  private func equivocationCompletions(_ argumentWords: [String]) -> [Completion] {
    if argumentWords.isEmpty { return replicaCompletions }
    if argumentWords.last?.lowercased() == "votes" { return [] }
    if argumentWords.dropFirst().first?.lowercased() == "with" {
      return argumentWords.count == 2 ? replicaCompletions : []
    }
    if let separatorIndex = partialWord.lastIndex(where: { $0 == ">" || $0 == "," }) {
      let typedPrefix = String(partialWord[...separatorIndex])
      return replicaCompletions.map { Completion(typedPrefix + $0.text, $0.explanation) }
    }
    return context.requests.map { Completion("\($0)>", "propose \($0) to these replicas") }
      + [Completion("votes", "also vote for the proposal that each group received")]
      + (argumentWords.count == 1
        ? [Completion("with", "collude with an equivocating primary")] : [])
  }

  private var settingCompletions: [Completion] {
    if let equalsIndex = partialWord.firstIndex(of: "="),
      let setting = Setting(named: String(partialWord[..<equalsIndex]))
    {
      let typedPrefix = partialWord[...equalsIndex]
      return setting.suggestedValues.map { Completion(typedPrefix + $0.text, $0.explanation) }
    }
    return Setting.allCases.map { Completion("\($0.keyword)=", $0.explanation) }
  }
}
