internal import PBFT

/// The learner role: the leader announces which values are chosen, and a replica fetches any that
/// it lacks (Paxos Made Simple §2.3, §3).
extension PaxosReplica {
  /// Handles COMMIT(b, k): marks the entries up to k accepted in ballot b as chosen, and fetches
  /// the rest.
  ///
  /// A COMMIT carries no values, so an entry accepted in another ballot may not be the chosen value
  /// (not in the paper).
  mutating func learn(
    upTo committed: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let values = Values(
      .n, committed.number, .executed, executed.number, .view, message.view.number)
    if message.view > promised { hear(of: message.view, &effects) }
    guard committed > executed else { return .nothingNew(.commitOwnBallot, values) }
    for place in firstPlace(from: executed.next)..<entries.count
    where entries[place].sequence <= committed && !entries[place].isChosen
      && (entries[place].ballot == message.view || isOff(.commitOwnBallot))
    {
      markChosen(at: place, .accepted(.commitOwnBallot, values), &effects)
    }
    execute(&effects)
    guard executed < committed else { return .accepted(.commitOwnBallot, values) }
    if let question {
      self.question?.end = max(question.end, committed)
    } else {
      let question = CatchUpRequest(end: committed, replica: settings.primary(of: message.view))
      self.question = question
      send(question, &effects)
    }
    return .notYet(.commitOwnBallot, values)
  }

  func send(_ question: CatchUpRequest, _ effects: inout [Effect]) {
    guard question.replica != id else { return }
    send(.catchUp(from: executed.next), to: question.replica, &effects)
  }

  /// Answers a CATCH-UP; any replica that knows the chosen values can.
  func answerCatchUp(
    from start: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let known = entries[firstPlace(from: start)...].filter(\.isChosen)
    if !known.isEmpty { send(.learn(known), to: message.replica, &effects) }
    return .accepted(.statusHelps, Values(.replica, message.replica.index, .have, known.count))
  }

  /// Handles a LEARN, whose chosen entries replace any values that this replica has merely
  /// accepted.
  mutating func learn(
    _ entries: [AcceptedEntry], _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let before = executed
    for entry in entries where entry.sequence > executed && reaches(entry.sequence) {
      adopt(entry, &effects)
    }
    execute(&effects)
    if let question, executed >= question.end { self.question = nil }
    let values = Values(.n, executed.number, .executed, before.number)
    return executed > before
      ? .accepted(.commitTold, values) : .nothingNew(.commitTold, values)
  }

  /// Stores an entry that another replica reports as chosen.
  mutating func adopt(_ entry: AcceptedEntry, _ effects: inout [Effect]) {
    guard self[entry.sequence].map({ !$0.isChosen }) ?? true else { return }
    hold(entry.batch, at: entry.sequence, in: entry.ballot, isChosen: true, &effects)
    tellChosen(
      entry, .accepted(.commitTold, Values(.n, entry.sequence.number, .executed, executed.number)),
      &effects)
  }

  /// Permanently marks the entry at this index as chosen.
  mutating func markChosen(at place: Int, _ finding: RuleResult, _ effects: inout [Effect]) {
    entries[place].isChosen = true
    write(.entry(entries[place]), &effects)
    tellChosen(entries[place], finding, &effects)
  }

  private func tellChosen(_ entry: AcceptedEntry, _ finding: RuleResult, _ effects: inout [Effect])
  {
    executor.report(.chosen, entry.ballot, entry.sequence, entry.batch, finding, &effects)
  }

  /// Executes the chosen entries in order, up to the first gap.
  mutating func execute(_ effects: inout [Effect]) {
    while let entry = self[executed.next], entry.isChosen {
      executor.execute(entry.batch, in: promised, leads: leads, &effects)
      electionsInVain = 0
      reminders = 0
    }
  }
}
