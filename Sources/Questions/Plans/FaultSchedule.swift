internal import PBFT
internal import Simulation

/// The faults of a question with several clauses, and when each begins and ends.
package struct FaultSchedule: Hashable, Sendable {
  struct Part: Hashable, Sendable {
    var item: MenuItem
    /// Whether it follows the earlier parts, as after "then".
    var isLater: Bool = false
  }

  var parts: [Part]

  /// Returns the faults in words, with when they happen.
  func words(in world: World) -> String {
    parts.enumerated().map { index, part in
      (index == 0 ? "" : part.isLater ? ", then " : " and ") + part.item.words(in: world)
    }.joined()
  }

  /// Returns a row with its fields for each fault.
  func rows(in world: World) -> [QuestionSentence] {
    parts.enumerated().map { index, part in
      let conjunction = index == 0 ? "" : part.isLater ? "then " : "and "
      let sentence = part.item.sentence(in: world).asClause(index)
      return "\(conjunction)\(sentence)\(part.item.timingWords)"
    }
  }

  /// Returns the schedule with each row as it is when it begins, as far as a trial run gets.
  func settled(in context: QuestionContext) -> FaultSchedule {
    var schedule = self
    var script = CommandScript(context.world)
    _ = try? schedule.add(to: &script, withSetUps: !context.countsCommands, in: context)
    return schedule
  }

  /// Adds the commands to a script, and builds each row again in the state in which it begins.
  ///
  /// - Returns: A sentence for each part that follows others at no given time, which says when it happens.
  /// - Throws: `CommandError` if a moment never comes, or a message that a part is about is never sent.
  mutating func add(to script: inout CommandScript, withSetUps: Bool, in context: QuestionContext)
    throws(CommandError) -> [String]
  {
    let start: Instant = script.world.now
    var remarks: [String] = []
    for (index, group) in simultaneousGroups.enumerated() {
      if index > 0, !parts[group.lowerBound].hasOwnTiming {
        let cause: String = letFaultsAct(in: &script)
        let time: Instant = Instant(
          microseconds: script.world.now.microseconds - start.microseconds)
        remarks.append("The next fault comes after \(time.roundedSecondsText) s\(cause).")
      }
      var agenda = FaultAgenda(
        parts[group].map(\.item), in: script.world, withSetUps: withSetUps, context: context)
      defer { for (place, item) in zip(group, agenda.items) { parts[place].item = item } }
      try agenda.add(to: &script)
    }
    return remarks
  }

  private var simultaneousGroups: [Range<Int>] {
    let starts = parts.indices.filter { $0 == 0 || parts[$0].isLater }
    return zip(starts, starts.dropFirst() + [parts.count]).map { $0..<$1 }
  }

  /// Lets a request meet the faults so far, and returns a clause that says how the wait has ended.
  private func letFaultsAct(in script: inout CommandScript) -> String {
    if !script.world.hasWaitingRequest(of: nil) { script.ensureRequest() }
    script.finishRequests()
    guard script.world.hasWaitingRequest(of: nil) else { return ", once a request has its result" }
    script.add([.run(script.world.outageTime)])
    return ", while a request still waits"
  }
}

extension FaultSchedule.Part {
  fileprivate var hasOwnTiming: Bool {
    let isTimedBySetUp = item.situation?.isMoment ?? false
    return item.moment != nil || isTimedBySetUp
  }
}
