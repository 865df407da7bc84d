internal import PBFT
internal import PromptLanguage
internal import Simulation

/// The faults of a question with several clauses, and when each begins and ends.
struct FaultSchedule: Hashable, Sendable {
  struct Part: Hashable, Sendable {
    var item: MenuItem
    /// Whether it follows the earlier parts, as after "then".
    var isLater: Bool = false
    /// The time until it begins, from the start of the question or, if `isLater`, from the part before.
    var delay: Duration?
    var period: FaultDescription.Period?
  }

  var parts: [Part]

  /// Returns the faults in words, with when they happen.
  func words(in world: World) -> String {
    parts.enumerated().map { index, part in
      let conjunction: String = index == 0 ? "" : part.isLater ? ", then " : " and "
      return conjunction + part.item.words(in: world) + part.timingWords(in: world)
    }.joined()
  }

  /// Adds the commands to a script.
  ///
  /// - Returns: A sentence for each part that follows others, which says when it happens.
  /// - Throws: `CommandError` if a message that a part is about is never sent.
  func add(to script: inout CommandScript, withSetUps: Bool) throws(CommandError) -> [String] {
    let start: Instant = script.world.now
    var remarks: [String] = []
    for (index, group) in simultaneousGroups.enumerated() {
      let hasOwnTiming: Bool = group[0].delay != nil || group[0].item.situation?.isMoment == true
      if index > 0, !hasOwnTiming {
        let cause: String = letFaultsAct(in: &script)
        let time: Instant = Instant(
          microseconds: script.world.now.microseconds - start.microseconds)
        remarks.append("The next fault comes after \(time.roundedSecondsText) s\(cause).")
      }
      try add(group, to: &script, withSetUps: withSetUps)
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

  private func add(_ group: [Part], to script: inout CommandScript, withSetUps: Bool)
    throws(CommandError)
  {
    let start: Instant = script.world.now
    var repairs: [(due: Instant, commands: [Command])] = []
    func wait(until time: Instant) {
      for repair in repairs.filter({ $0.due <= time }).sorted(by: { $0.due < $1.due }) {
        script.run(to: repair.due)
        script.add(repair.commands)
      }
      repairs.removeAll { $0.due <= time }
      script.run(to: time)
    }
    for part in Self.inOrderOfStart(group) {
      wait(until: start + (part.delay ?? .seconds(0)))
      let situation: Situation? = withSetUps ? part.item.neededSituation(in: script.world) : nil
      try part.item.add(to: &script, with: situation, countsCommands: !withSetUps)
      guard let length = part.length(in: script.world) else { continue }
      let client: ClientID? = part.item.commands.compactMap(\.affectedClient).first
      if withSetUps, !script.world.hasWaitingRequest(of: client) {
        script.add(script.world.newRequests(of: [client ?? script.world.clients[0].id]))
      }
      repairs.append((script.world.now + length, part.item.commands.compactMap(\.repair).uniqued()))
    }
    if let end = repairs.map(\.due).max() { wait(until: end) }
  }

  /// A set-up may let time pass, or be needless after another fault, so it comes after the others.
  private static func inOrderOfStart(_ group: [Part]) -> [Part] {
    let plain: [Part] = group.filter { $0.item.needsNoSetUp }
    let withSetUp: [Part] = group.filter { !$0.item.needsNoSetUp }
    return (plain + withSetUp).sorted { $0.delay ?? .seconds(0) < $1.delay ?? .seconds(0) }
  }
}

extension FaultSchedule.Part {
  fileprivate func length(in world: World) -> Duration? {
    switch period {
    case .time(let time): time
    case .aWhile: world.outageTime
    case nil: nil
    }
  }

  fileprivate func timingWords(in world: World) -> String {
    (delay.map { " after \($0.textInLargestUnit)" } ?? "")
      + (length(in: world).map { " for \($0.textInLargestUnit)" } ?? "")
  }
}

extension MenuItem {
  fileprivate var needsNoSetUp: Bool { situation == nil && !commands.isEmpty }
}
