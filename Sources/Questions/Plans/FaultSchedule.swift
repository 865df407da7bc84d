internal import PBFT
internal import PromptLanguage
internal import Simulation

/// The faults of a question with several clauses, and when each begins and ends.
package struct FaultSchedule: Hashable, Sendable {
  struct Part: Hashable, Sendable {
    var item: MenuItem
    /// Whether it follows the earlier parts, as after "then".
    var isLater: Bool = false
    /// The time until it begins, from the start of the question or, if `isLater`, from the part before.
    var delay: Duration?
    /// Whether its moment stood before it in the text, and so holds for the next clause too.
    var sharesMoment: Bool = false
  }

  var parts: [Part]

  /// Returns the faults in words, with when they happen.
  func words(in world: World) -> String { joining { "\($0.faultWords(in: world))" }.text }

  /// Returns the same with the fields of each fault.
  func sentence(in world: World) -> QuestionSentence { joining { $0.sentence(in: world) } }

  private func joining(_ sentence: (MenuItem) -> QuestionSentence) -> QuestionSentence {
    let clauses = parts.enumerated().map { index, part -> QuestionSentence in
      let conjunction = index == 0 ? "" : part.isLater ? ", then " : " and "
      let delay = part.delay.map { " after \($0.textInLargestUnit)" } ?? ""
      return "\(conjunction)\(sentence(part.item).asClause(index))\(delay)\(part.item.timingWords)"
    }
    return QuestionSentence(joining: clauses)
  }

  /// Adds the commands to a script.
  ///
  /// - Returns: A sentence for each part that follows others at no given time, which says when it happens.
  /// - Throws: `CommandError` if a moment never comes, or a message that a part is about is never sent.
  func add(to script: inout CommandScript, withSetUps: Bool, in context: QuestionContext)
    throws(CommandError) -> [String]
  {
    let start: Instant = script.world.now
    var remarks: [String] = []
    for (index, group) in simultaneousGroups.enumerated() {
      if index > 0, !group[0].hasOwnTiming {
        let cause: String = letFaultsAct(in: &script)
        let time: Instant = Instant(
          microseconds: script.world.now.microseconds - start.microseconds)
        remarks.append("The next fault comes after \(time.roundedSecondsText) s\(cause).")
      }
      var agenda = FaultAgenda(group, in: script.world, withSetUps: withSetUps, context: context)
      try agenda.add(to: &script)
    }
    return remarks
  }

  private var simultaneousGroups: [[Part]] {
    parts.reduce(into: []) { groups, part in
      if part.isLater || groups.isEmpty {
        groups.append([part])
      } else {
        groups[groups.count - 1].append(part)
      }
    }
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
    return delay != nil || item.moment != nil || isTimedBySetUp
  }
}
