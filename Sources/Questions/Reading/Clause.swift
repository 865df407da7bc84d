internal import PBFT

/// The tokens for one entry: those of the fault, and those for the fields "When" and "Lasts".
struct Clause: Hashable, Sendable {
  enum End: Hashable, Sendable {
    case after(Duration)
    /// A reading of the simulation's clock.
    case at(Duration)
    /// Long enough for the timers to expire.
    case afterAWhile
  }

  var fault: [QuestionToken]
  var moment: [QuestionToken] = []
  private(set) var startsWithMoment: Bool = false
  var end: End?
  var endTokens: [QuestionToken] = []
  /// Whether the text has further clauses.
  let isPart: Bool

  /// The words that begin a moment.
  static let joiners: Set<String> = Terms.set("before after when once during while upon")

  /// Creates a clause in which every token is to match the entry.
  init(whole tokens: [QuestionToken], isPart: Bool = false) {
    fault = tokens
    self.isPart = isPart
  }

  /// Creates a clause without its moment and its end, as far as the tokens have them.
  init(timed tokens: [QuestionToken], isPart: Bool) {
    self.init(whole: tokens, isPart: isPart)
    takeRepair()
    takePeriod()
    takeTimeOfStart()
    if moment.isEmpty { takeEvent() }
    startsWithMoment = !moment.isEmpty && moment.first == tokens.first
  }

  /// Whether the words state a fault, and so must say what its entry says, or only search for one.
  var isSentence: Bool {
    let startsWithSubject = fault.dropLast().prefix(2).contains { token in
      // In "faulty backup lies", an adjective comes first, but "lose r2 commit" has no subject.
      let isFirst = token == fault[0] || !fault[0].leadIn.isEmpty
      return isFirst && [.plain, .owner].contains(token.phrase?.role)
    }
    let isComplete = fault.allSatisfy { $0.isKnown || $0.completions.isEmpty }
    let wordCount = fault.count {
      !$0.messageNames.isEmpty || $0.value == nil && !$0.means("once always")
    }
    let isLong = isComplete && wordCount > 2
    let hasGrammar = fault.contains { token in
      token.isConjunction || token.leadIn.contains { $0 != token.preposition }
    }
    return startsWithSubject || isLong || hasGrammar || isPart || !moment.isEmpty
  }

  /// Whether the moment is a reading of the clock, as "at 2 s" is.
  var startsByClock: Bool { moment.contains { $0.time != nil } && moment[0].preposition == "at" }

  private mutating func remove(_ range: some RangeExpression<Int>) -> [QuestionToken] {
    defer { fault.removeSubrange(range) }
    return Array(fault[range])
  }

  /// Takes an ending such as "and comes back after 5 s".
  private mutating func takeRepair() {
    guard let start = fault.lastIndex(where: \.isConjunction) else { return }
    let subject = fault.first?.phrase?.nodes
    let tail = fault[(start + 1)...].filter {
      !$0.isPronoun && ($0.phrase == nil || $0.phrase?.nodes != subject)
        && !$0.means("after later again partition link network")
    }
    let hasVerb = tail.first?.means("restart resume heal") ?? false
    guard hasVerb, tail.count == 1 || tail.count == 2 && tail[1].time != nil else { return }
    let time = tail.last?.time
    end = time.map(tail.last?.preposition == "at" ? End.at : End.after) ?? .afterAWhile
    endTokens = remove(start...)
  }

  /// Takes "for 5 s", "for the first 5 s", "until 5 s" or "for a while".
  private mutating func takePeriod() {
    guard end == nil || end == .afterAWhile else { return }
    if let index = fault.firstIndex(where: { $0.word == "temporarily" }) {
      end = .afterAWhile
      endTokens += remove(index...index)
      return
    }
    let times = fault.indices.filter { fault[$0].time != nil }
    // In "delay commits for 2 s", the time is more likely that of the delay.
    if times.count == 1, fault.contains(where: { $0.word.hasPrefix("delay") }) { return }
    for index in times {
      let before = index > 0 ? fault[index - 1] : nil
      let isEndOfRange = fault[index].preposition == "to" && before?.time != nil
      let isFirstPeriod = before?.preposition == "for" && ["first", "next"].contains(before?.word)
      let hasWordBefore = before?.word == "until" || isFirstPeriod
      guard fault[index].preposition == "for" || isEndOfRange || hasWordBefore else { continue }
      end = fault[index].time.map(isEndOfRange || before?.word == "until" ? End.at : End.after)
      endTokens += remove((hasWordBefore ? index - 1 : index)...index)
      return
    }
  }

  /// Takes "after 2 s", "at 2 s" or "2 s later".
  private mutating func takeTimeOfStart() {
    for index in fault.indices where fault[index].time != nil {
      let next = fault.dropFirst(index + 1).first
      let hasWordBefore =
        index > 0 && ["after", "time", "starting"].contains(fault[index - 1].word)
      if hasWordBefore {
        moment = remove(index - 1...index)
      } else if next?.means("later onwards") ?? false {
        moment = remove(index...index + 1)
      } else if ["at", "in", "from"].contains(fault[index].preposition) {
        moment = remove(index...index)
      } else {
        continue
      }
      // The comma of "after 2 s, R1 crashes" belongs to the moment.
      fault = Array(fault.drop(while: \.isConjunction))
      return
    }
  }

  private mutating func takeEvent() {
    guard var start = fault.indices.first(where: beginsMoment) else { return }
    if start > 0, fault[start - 1].word == "just" { start -= 1 }
    guard start == 0 else {
      moment = remove(start...)
      if let last = fault.last, last.isConjunction { fault.removeLast() }
      return
    }
    // In "after R1 commits the primary crashes", the second subject ends the moment.
    let subjects = fault.indices.filter { fault[$0].phrase?.role == .plain }
    let messages = fault.indices.dropFirst(2).last { !fault[$0].messageNames.isEmpty }
    guard let end = fault.firstIndex(where: \.isConjunction) ?? subjects.last ?? messages else {
      return
    }
    moment = remove(..<end)
    fault = Array(fault.drop(while: \.isConjunction))
  }

  private func beginsMoment(at index: Int) -> Bool {
    let token = fault[index]
    guard let next = fault.dropFirst(index + 1).first else { return token.isPointOfRun }
    // In "lose replies once", the word says how often.
    if token.word == "once" {
      return next.phrase.map { $0.role == .plain }
        ?? !(Self.joiners.contains(next.word) || next.isConjunction)
    }
    let isPhase = ["in", "at"].contains(token.preposition) && next.means("phase")
    return Self.joiners.contains(token.word) || ["between", "until"].contains(token.word) || isPhase
      || token.isPointOfRun
  }
}

extension QuestionToken {
  /// Whether the token is "in view 1", "at seq 5" or "in the view change".
  fileprivate var isPointOfRun: Bool {
    switch value {
    case .view, .sequence, .messages([.kind(.viewChange)], _): ["in", "at"].contains(preposition)
    default: false
    }
  }
}
