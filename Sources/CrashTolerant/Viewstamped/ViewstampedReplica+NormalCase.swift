public import PBFT

/// The normal case: the primary orders, backups acknowledge, and it tells them what is committed (VRR 4.1).
extension ViewstampedReplica {
  /// A recovering replica answers nobody (VRR 4.3).
  var requestRejection: RuleResult? {
    status == .recovering ? .refused(.recoveringSilent, Values(.replica, id.index)) : nil
  }

  var knownLeader: ReplicaID? { status == .normal ? primary : nil }

  /// Whether the log holds it, or a later one of its client, above what is executed.
  ///
  /// It is looked up in the log itself: whatever replaces the log can never leave a request blocked.
  func isOrdered(_ request: Request) -> Bool {
    entries.dropFirst(executed.number).contains { $0.orders(request) }
  }

  /// The primary appends a request and sends it to all, with what has been executed so far (VRR 4.1).
  mutating func propose(_ request: Request, _ effects: inout [Effect]) -> SequenceNumber {
    let batch = Batch([request])
    append(batch, &effects)
    broadcast(batch, at: end, &effects)
    // Without the rule `majority` it may be enough already.
    if needed == 0 { commit(&effects) }
    return end
  }

  /// With each PREPARE all hear how far it has executed.
  mutating func broadcast(_ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]) {
    announced = executed
    effects.append(.broadcast(makeMessage(.prepare(batch, n, committed: executed))))
  }

  mutating func append(_ batch: Batch, _ effects: inout [Effect]) {
    entries.append(batch)
    // The entry is on the disk before anybody hears that it is in the log.
    effects.append(
      .write(.benign(.entry(AcceptedEntry(end, view, batch, isChosen: false)))))
    executor.report(
      .logged, view, end, batch, .accepted(.logInOrder, Values(.n, end.number)), &effects)
  }

  // MARK: Backups

  /// A PREPARE.
  mutating func process(
    _ batch: Batch, at n: SequenceNumber, _ committed: SequenceNumber,
    _ message: CrashTolerantMessage,
    _ effects: inout [Effect]
  ) -> RuleResult {
    // Who has left a view says nothing in it any more (VRR 4.1, 8.1).
    let isLate =
      status == .viewChange && message.view == lastNormal && isOff(.viewChangingSilent)
    guard isLate || isOfThisView(message) else { return miss(message, committed, &effects) }
    guard !leads || isLate else { return .refused(.notFromPrimary, values(message)) }
    let values = Values(.n, n.number, .executed, executed.number, .have, end.number)
    if n > end.next {
      // One number acknowledges all below: it appends n only after n - 1 (VRR 4.1).
      if !early.contains(where: { $0.sequence == n }), early.count < Self.most {
        early.append(BufferedPrepare(sequence: n, batch: batch))
      }
      if isOff(.logInOrder) {
        effects.append(.send(answer(.prepareOk(n), to: message), to: .replica(message.replica)))
      }
      ask(view, after: end, &effects)
      return .kept(.logInOrder, values)
    }
    let isNew = n == end.next
    if isNew {
      append(batch, &effects)
      while let place = early.firstIndex(where: { $0.sequence == end.next }) {
        append(early.remove(at: place).batch, &effects)
      }
      dropEarly()
    }
    effects.append(.send(answer(.prepareOk(end), to: message), to: .replica(message.replica)))
    executeCommitted(committed, &effects)
    return isNew ? .accepted(.logInOrder, values) : .nothingNew(.logInOrder, values)
  }

  /// What its log holds waits for its turn no more.
  mutating func dropEarly() {
    let end = end
    early.removeAll { $0.sequence <= end }
  }

  /// How many PREPAREs wait for their turn at most.
  private static var most: Int { 64 }

  /// In the view that it is answered for: that of the message.
  private func answer(_ content: CrashTolerantMessage.Content, to message: CrashTolerantMessage)
    -> Message
  {
    executor.message(content, in: message.view)
  }

  /// A COMMIT: a backup counts nothing itself (VRR 4.1).
  mutating func process(
    _ committed: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard isOfThisView(message), !leads else { return miss(message, committed, &effects) }
    let values = Values(.n, committed.number, .executed, executed.number)
    if committed > end { ask(view, after: end, &effects) }
    guard committed > executed else { return .nothingNew(.commitTold, values) }
    executeCommitted(committed, &effects)
    return .accepted(.commitTold, values)
  }

  func isOfThisView(_ message: CrashTolerantMessage) -> Bool {
    message.view == view && status == .normal
  }

  /// A PREPARE or COMMIT of another view, or of this one before it has begun here: somebody is ahead.
  private mutating func miss(
    _ message: CrashTolerantMessage, _ committed: SequenceNumber, _ effects: inout [Effect]
  ) -> RuleResult {
    if message.view < view {
      return .refused(
        status == .viewChange ? .viewChangingSilent : .sameView, values(message))
    }
    guard message.view > view || status == .viewChange else {
      return .refused(.sameView, values(message))
    }
    // It has missed the START-VIEW: it asks for the log instead (VRR 5.2).
    ask(message.view, after: executed, &effects)
    return .kept(.sameView, values(message))
  }

  /// Executes what the primary says is committed, as far as the log goes.
  mutating func executeCommitted(_ committed: SequenceNumber, _ effects: inout [Effect]) {
    while executed < min(committed, end) {
      let n = executed.next
      execute(n, .accepted(.commitTold, Values(.n, n.number, .executed, executed.number)), &effects)
    }
  }

  private mutating func execute(
    _ n: SequenceNumber, _ finding: RuleResult, _ effects: inout [Effect]
  ) {
    let batch = entries[n.number - 1]
    executor.report(.committed, view, n, batch, finding, &effects)
    executor.execute(batch, in: view, leads: leads, &effects)
    viewsInVain = 0
    reminders = 0
  }

  // MARK: The primary counts

  /// A PREPARE-OK says that its sender holds everything up to n.
  mutating func count(
    _ n: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard leads, message.view == view || isOff(.prepareOkCounts) else {
      return .refused(
        .prepareOkCounts,
        Values(
          .view, message.view.number, .ownView, view.number, .replica, message.replica.index))
    }
    let before = acknowledged[message.replica.index]
    acknowledged[message.replica.index] = max(before, n)
    let have = holders(of: n)
    let values = Values(.have, have, .need, needed, .n, n.number)
    guard n > executed else {
      // Who says it again has not heard that it is committed.
      if n <= before { send(.commit(executed), to: message.replica, &effects) }
      return .nothingNew(.prepareOkCounts, values)
    }
    commit(&effects)
    return .accepted(.prepareOkCounts, values)
  }

  /// How many backups have all up to n.
  public func holders(of n: SequenceNumber) -> Int {
    acknowledged.indices.count { $0 != id.index && acknowledged[$0] >= n }
  }

  /// q - 1: with its own that makes a majority.
  var needed: Int { settings.needs.prepares }

  /// Executes what enough backups hold (VRR 4.1).
  mutating func commit(_ effects: inout [Effect]) {
    while executed < end {
      let n = executed.next
      let have = holders(of: n)
      guard have >= needed else { return }
      execute(
        n, .accepted(.committedByMajority, Values(.have, have, .need, needed, .n, n.number)),
        &effects)
    }
  }
}
