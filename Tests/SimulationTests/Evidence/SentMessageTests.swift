import Evidence
import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

@Suite struct `Tracing a sent message through the history` {
  /// Runs a simulation with random faults, and returns its history and trace events.
  private func randomHistory(_ seed: UInt64, rounds: Int) -> (
    history: History, traceEvents: [TraceEvent]
  ) {
    var randomRun = RandomWalk(seed: seed)
    randomRun.injectFaults(rounds: rounds)
    var history = History(randomRun.world.configuration)
    var allEvents: [TraceEvent] = []
    for command in randomRun.soakRun.commands {
      if let events = try? history.perform(command) { allEvents += events }
    }
    return (history, allEvents)
  }

  /// Scans the whole trace and returns the events of message `id`.
  ///
  /// Each recipient's copy of a multicast has its own ID.
  private func expectedEvents(_ id: Int, _ allEvents: [TraceEvent]) -> [TraceEvent] {
    var matchingEvents: [TraceEvent] = []
    var bufferedDelivery: (message: Message, to: Principal, isTwin: Bool)?
    for traceEvent in allEvents {
      let isTwin = if case .ofTwin = traceEvent.kind { true } else { false }
      switch traceEvent.kind.unwrappingTwin {
      case .send(id, _, _, _, _), .drop(id, _, _, _, _), .hold(id, _, _, _),
        .release(id, _, _, _, _), .alter(id, _, _, _, _), .duplicate(id, _, _, _, _, _),
        .duplicate(_, id, _, _, _, _):
        matchingEvents.append(traceEvent)
      case .receive(id, let message, _, let to, let result):
        matchingEvents.append(traceEvent)
        if result.rule == .higherViewKept, result.verdict == .kept {
          bufferedDelivery = (message, to, isTwin)
        }
      case .observed(.replica(let replica), .judgedLater(let message, _)):
        if let delivery = bufferedDelivery, delivery.message == message,
          delivery.to == .replica(replica),
          delivery.isTwin == isTwin
        {
          matchingEvents.append(traceEvent)
          bufferedDelivery = nil
        }
      default: break
      }
    }
    return matchingEvents
  }

  @Test(arguments: Seeds.sweep(1...12))
  func `looking up a message by ID finds all trace events about that message`(
    _ seed: UInt64
  ) {
    var (history, allEvents) = randomHistory(seed, rounds: 60)
    let sentCount = history.world.copiesSent
    for id in stride(from: 1 + Int(seed % 3), through: sentCount, by: max(sentCount / 150, 1)) {
      guard let copy = history.sentMessage(of: id)?.copy(id) else {
        fail("#\(id) of \(sentCount) is not found", seed)
        continue
      }
      if copy.traceEvents != expectedEvents(id, allEvents) {
        fail(
          "the journey of #\(id) is \(copy.traceEvents), not \(expectedEvents(id, allEvents))",
          seed)
      }
    }
    // After seeking back, only events up to the current step are reported.
    history.seek(history.end / 2)
    let pastEvents = allEvents.filter { $0.step <= history.step }
    for id in stride(from: 1, through: history.world.copiesSent, by: max(sentCount / 60, 1)) {
      let copy = history.sentMessage(of: id)?.copy(id)
      if copy?.traceEvents != expectedEvents(id, pastEvents) {
        fail("in the past #\(id) differs", seed)
      }
    }
    let nextID = history.world.copiesSent + 1
    if nextID <= sentCount {
      #expect(history.sentMessage(of: nextID) == nil)
      #expect((history.stepOfSending(nextID) ?? 0) > history.step)
    }
    #expect(history.sentMessage(of: 0) == nil && history.sentMessage(of: sentCount + 1) == nil)
  }

  @Test(arguments: Seeds.sweep(1...12))
  func `looking up one recipient's copy of a multicast finds the other recipients' copies too`(
    _ seed: UInt64
  ) {
    let (history, allEvents) = randomHistory(seed, rounds: 50)
    var checkedMessageIDs: Set<Int> = []
    for traceEvent in allEvents {
      guard case .send(let id, let message, let from, _, _) = traceEvent.kind else { continue }
      guard id % 7 == 0, let sentMessage = history.sentMessage(of: id) else { continue }
      checkedMessageIDs.insert(sentMessage.copies.first?.id ?? 0)
      if sentMessage.step != traceEvent.step || sentMessage.from != from {
        fail("#\(id): wrong step", seed)
      }
      let originalCopies = sentMessage.copies.filter { $0.originalID == nil }
      if originalCopies.contains(where: { $0.originalMessage.kind != message.kind }) {
        fail("#\(id): other kinds", seed)
      }
      // The copies of a multicast are sent in the same step and have consecutive IDs.
      var nextID = id + 1
      for other in allEvents where other.step == traceEvent.step {
        guard case .send(nextID, message, from, let to, _) = other.kind,
          !originalCopies.contains(where: { $0.to == to && $0.id < nextID })
        else { continue }
        if sentMessage.copy(nextID) == nil { fail("#\(nextID) belongs to #\(id)", seed) }
        nextID += 1
      }
      for copy in originalCopies where history.sentMessage(of: copy.id) != sentMessage {
        fail("#\(copy.id) and #\(id) are of one message", seed)
      }
    }
    #expect(!checkedMessageIDs.isEmpty)
  }

  @Test func `a message's delivery is found even if it occurs thousands of steps after the send`()
    throws
  {
    var history = History(Configuration(seed: 5, scheme: .ideal))
    var allEvents: [TraceEvent] = []
    func perform(_ command: Command) throws { allEvents += try history.perform(command) }
    try perform(.request(ClientID(0), .append(key: "x", value: "a")))
    try perform(.step)
    let id = history.world.copiesSent
    try perform(.hold(.number(id)))
    try perform(.load(every: .milliseconds(100)))
    while history.step < 9_000 { try perform(.run(.seconds(2))) }
    let heldCopy = try #require(history.sentMessage(of: id)?.copy(id))
    #expect(heldCopy.status == .held && heldCopy.traceEvents == expectedEvents(id, allEvents))
    try perform(.duplicate(.number(id)))
    try perform(.release(.number(id)))
    while history.step < 14_000 { try perform(.run(.seconds(2))) }
    let sentMessage = try #require(history.sentMessage(of: id))
    #expect(
      sentMessage.copies.map(\.traceEvents)
        == sentMessage.copies.map { expectedEvents($0.id, allEvents) })
    #expect(sentMessage.copies.count == 4 && sentMessage.lastTrackedStep == history.step)
    guard case .judged = sentMessage.copy(id)?.status else {
      Issue.record("it arrived long after the rest")
      return
    }
    // Look up a message from the middle of the history, with later steps already recorded.
    history.seek(5_000)
    let midHistoryMessageID = history.world.copiesSent
    #expect(history.stepOfSending(midHistoryMessageID + 1).map { $0 > 5_000 } == true)
    #expect(
      history.sentMessage(of: midHistoryMessageID)?.copy(midHistoryMessageID)?.traceEvents.isEmpty
        == false)
    // On a new branch, the same IDs refer to different messages.
    try history.perform(.crash(ReplicaID(3)))
    while history.step < 9_000 { try history.perform(.run(.seconds(2))) }
    let branchEvents = Array(history.traceEvents(in: 1...history.end).joined())
    for id in stride(from: 2, through: history.world.copiesSent, by: 2_003) {
      let copy = history.sentMessage(of: id)?.copy(id)
      #expect(copy?.traceEvents == expectedEvents(id, branchEvents), "#\(id) on the branch")
    }
  }
}
