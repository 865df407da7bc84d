@testable import PBFT
@testable import Simulation

/// A reference implementation for testing `SearchKey`, the hash that identifies equivalent
/// simulation states.
///
/// It lists the state of the replicas, the clients and the messages in flight as text, sorted
/// wherever order does not matter. It shares no code with `SearchKey` except the fingerprints of
/// individual values.
struct ReferenceSearchKey: Hashable {
  private(set) var lines: [String] = []

  init(_ world: World) {
    for replica in world.replicas { lines += Self.lines(of: replica, in: world) }
    for client in world.clients {
      lines.append(
        "\(client.id) \(Self.text(client.outstandingRequest)) \(client.queue) \(client.lastTimestamp) "
          + "\(client.view) \(client.replies.map { Self.text($0) }.sorted())")
    }
    lines += world.inFlight.map {
      "\(Self.text($0.message)) \($0.from)>\($0.to) \($0.isHeld) \($0.toTwin) \($0.fromTwin)"
    }.sorted()
    lines.append("\(world.violations.count) \(world.networkFaults.count)")
  }

  private static func lines(of replica: Replica, in world: World) -> [String] {
    let timerNames = world.pendingTimers.filter { $0.owner == .replica(replica.id) }.map(
      \.name.keyword
    )
    .sorted()
    var lines = [
      "\(replica.id) \(replica.view) \(replica.isActive) \(replica.enteredView) \(timerNames)",
      "\(replica.lastExecuted) \(replica.lastAssigned) \(replica.lowWatermark) \(replica.highWatermark)",
      "\(text(replica.state)) \(replica.waitingRequests.map { text($0) }) \(replica.epochState.votersAboveHighWatermark)",
      "\(replica.isBehind) \(replica.hasProgressed ? 0 : replica.resendTimeoutsWithoutProgress)",
      "\(text(replica.stableProof)) \(text(replica.transfer)) \(world.isCrashed(replica.id))",
      "\(replica.settings.rulesOff.rules) \(replica.settings.viewChangeTimeout.microseconds)",
    ]
    if case .request(let request)? = replica.viewChangeTimer?.purpose {
      lines.append(text(request))
    }
    if world.isCrashed(replica.id) { lines.append(text(world.disk(of: replica.id))) }
    if let newView = replica.newView { lines.append(text(.newView(newView))) }
    for slot in replica.log.slots {
      lines.append(
        "\(slot.sequence) \(text(slot.prePrepare)) \(slot.handledPhase) \(slot.hasBatch) "
          + "\(slot.batches.map { text($0) }.sorted()) \(text(slot.certificate))")
      lines.append("\(slot.prepares.map { text($0) }.sorted())")
      lines.append("\(slot.commits.map { text($0) }.sorted())")
    }
    lines.append("\(replica.ownCheckpoints.map { "\($0.sequence) \($0.digest)" }.sorted())")
    lines.append("\(replica.checkpoints.map { text($0) }.sorted())")
    lines.append("\(replica.viewChanges.map { text(.viewChange($0)) }.sorted())")
    lines.append("\(replica.bufferedMessages.map { text($0) }.sorted())")
    return lines
  }

  /// Returns a message as text for comparison.
  ///
  /// For the certificates in a VIEW-CHANGE or NEW-VIEW, the text gives the number of votes but not
  /// the voters.
  private static func text(_ message: Message) -> String {
    switch message {
    case .viewChange(let message):
      "\(message.replica) \(message.view) \(text(message.stableProof)) "
        + "\(message.stableProof.checkpoints.count) \(message.prepared.map { text($0) })"
    case .newView(let message):
      "\(message.replica) \(message.view) "
        + "\(message.viewChanges.map { text(.viewChange($0)) }.sorted()) \(text(message.prePrepares))"
    default: fingerprintText(message)
    }
  }

  private static func text(_ proof: StableProof) -> String {
    "\(proof.sequence) \(proof.digest.map(\.description) ?? "-")"
  }

  private static func text(_ proof: PreparedProof?) -> String {
    proof.map { "\(text($0.prePrepare)) \($0.prepares.count)" } ?? "-"
  }

  private static func text(_ part: some Fingerprintable) -> String { fingerprintText(part) }

  /// Returns the hash of a value as text.
  private static func fingerprintText(_ part: some Fingerprintable) -> String {
    StateHash(bits: Fingerprint.bits { $0.combine(part) }).description
  }
}
