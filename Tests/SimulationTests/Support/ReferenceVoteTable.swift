import Evidence
import PBFT
import Simulation

/// Works out the status of each PRE-PREPARE, PREPARE and COMMIT from trace events, without reading
/// the replicas' logs.
struct ReferenceVoteTable {
  /// A PRE-PREPARE, PREPARE or COMMIT in one replica's log.
  private struct LoggedVote {
    let kind: Message.Kind
    let sender: Principal
    let n: SequenceNumber
    let digest: Digest
  }

  private struct RecipientState {
    var view = View(0)
    var lowWatermark = SequenceNumber.zero
    var votes: [LoggedVote] = []
    var prePreparedDigests: [SequenceNumber: Digest] = [:]
    var bufferedForLaterViews: [Message] = []
    var hasRestarted = false
  }

  private struct InFlightMessage {
    var message: Message
    let to: Principal
    var arrivalTime: Instant?
  }

  private var recipients: [RecipientState]
  private var inFlightByID: [Int: InFlightMessage] = [:]
  private var failedDeliveries:
    [(message: Message, to: Principal, status: DeliveryStatus, time: Instant)] = []
  private let settings: Settings

  init(_ world: World) {
    settings = world.settings
    recipients = world.replicas.map { _ in RecipientState() }
  }

  /// Returns whether this table knows which votes the replica holds.
  ///
  /// The result is false once the replica has restarted, because the table does not track what is
  /// saved to disk.
  func knowsVotes(at replica: ReplicaID) -> Bool { !recipients[replica.index].hasRestarted }

  mutating func record(_ traceEvents: [TraceEvent]) {
    for traceEvent in traceEvents { record(traceEvent.kind, traceEvent.time) }
  }

  private mutating func record(_ kind: TraceEvent.Kind, _ time: Instant) {
    switch kind {
    case .send(let id, let message, let from, let to, let arrivalTime):
      inFlightByID[id] = InFlightMessage(message: message, to: to, arrivalTime: arrivalTime)
      if case .replica(let replica) = from, message.author == from { logVote(message, at: replica) }
    case .duplicate(let id, _, let message, _, let to, let arrivalTime):
      inFlightByID[id] = InFlightMessage(message: message, to: to, arrivalTime: arrivalTime)
    case .hold(let id, _, _, _): inFlightByID[id]?.arrivalTime = nil
    case .release(let id, _, _, _, let arrivalTime): inFlightByID[id]?.arrivalTime = arrivalTime
    case .alter(let id, let message, _, _, _): inFlightByID[id]?.message = message
    case .drop(let id, let message, _, let to, let loss):
      inFlightByID[id] = nil
      failedDeliveries.append((message, to, .lost(loss), time))
    case .receive(let id, let message, _, let to, let result):
      inFlightByID[id] = nil
      recordResult(message, to, result, time)
    case .observed(.replica(let replica), .judgedLater(let message, let result)):
      recordResult(message, .replica(replica), result, time)
    case .observed(.replica(let replica), .view(let view, true, let newViewDetails)):
      enterView(view, newViewDetails?.selection, replica)
    case .observed(.replica(let replica), .stable(_, let low, _)):
      recipients[replica.index].lowWatermark = low
    case .restart(let replica): recipients[replica.index].hasRestarted = true
    default: break
    }
  }

  private mutating func recordResult(
    _ message: Message, _ to: Principal, _ result: RuleResult, _ time: Instant
  ) {
    if result.verdict == .refused { failedDeliveries.append((message, to, .judged(result), time)) }
    guard case .replica(let replica) = to, [.accepted, .kept].contains(result.verdict) else {
      return
    }
    if result.rule == .higherViewKept {
      recipients[replica.index].bufferedForLaterViews.append(message)
    } else {
      logVote(message, at: replica)
    }
  }

  private mutating func logVote(_ message: Message, at replica: ReplicaID) {
    guard let n = message.sequence, let digest = message.digest,
      [.prePrepare, .prepare, .commit].contains(message.kind),
      message.view == recipients[replica.index].view
    else { return }
    let isLogged = recipients[replica.index].votes.contains {
      $0.kind == message.kind && $0.sender == message.author && $0.n == n
    }
    if isLogged { return }
    recipients[replica.index].votes.append(
      LoggedVote(kind: message.kind, sender: message.author, n: n, digest: digest))
    if message.kind == .prePrepare { recipients[replica.index].prePreparedDigests[n] = digest }
  }

  private mutating func enterView(_ view: View, _ selection: Selection?, _ replica: ReplicaID) {
    recipients[replica.index].view = view
    recipients[replica.index].votes = []
    recipients[replica.index].prePreparedDigests = [:]
    recipients[replica.index].bufferedForLaterViews.removeAll { $0.view ?? view <= view }
    for row in selection?.rows ?? [] {
      recipients[replica.index].prePreparedDigests[row.sequence] = row.digest
      recipients[replica.index].votes.append(
        LoggedVote(
          kind: .prePrepare, sender: .replica(settings.primary(of: view)), n: row.sequence,
          digest: row.digest))
    }
  }

  /// Describes how `voteStatus` disagrees with the trace, or returns nil if it is correct.
  func discrepancy(with voteStatus: VoteStatus, _ n: SequenceNumber, at replica: ReplicaID)
    -> String?
  {
    let recipient = recipients[replica.index]
    let sender = Principal.replica(voteStatus.sender)
    let primary = settings.primary(of: recipient.view)
    let shouldSenderVote =
      voteStatus.kind == .commit
      || (voteStatus.kind == .prePrepare) == (voteStatus.sender == primary)
    if n <= recipient.lowWatermark {
      return voteStatus.state == (shouldSenderVote ? .discarded : .unexpected)
        ? nil : "below h: \(voteStatus.state)"
    }
    let vote = recipient.votes.first {
      $0.kind == voteStatus.kind && $0.sender == sender && $0.n == n
    }
    if let vote {
      guard voteStatus.digest == vote.digest else { return "holds another digest" }
      switch voteStatus.state {
      case .counts(1):
        return recipient.prePreparedDigests[n] == vote.digest ? nil : "counts, and should not"
      case .withoutRequests: return voteStatus.kind == .prePrepare ? nil : "a vote without requests"
      case .early:
        return recipient.prePreparedDigests[n] == nil ? nil : "early, though there is a proposal"
      case .otherDigest:
        return recipient.prePreparedDigests[n].map { $0 != vote.digest } == true
          ? nil : "counts for the proposal"
      default: return "holds it, and says \(voteStatus.state)"
      }
    }
    if recipient.bufferedForLaterViews.contains(where: {
      $0.kind == voteStatus.kind && $0.author == sender && $0.sequence == n
    }) {
      return voteStatus.state == .later ? nil : "kept for later, and says \(voteStatus.state)"
    }
    func matches(_ message: Message, _ to: Principal) -> Bool {
      message.kind == voteStatus.kind && message.author == sender && to == .replica(replica)
        && message.sequence == n && (message.view ?? recipient.view) >= recipient.view
    }
    let inFlight = inFlightByID.filter { matches($0.value.message, $0.value.to) }
    if !inFlight.isEmpty {
      guard voteStatus.state.deliveryStatus?.isPending == true, let id = voteStatus.messageID else {
        return "on its way, and says \(voteStatus.state)"
      }
      return inFlight[id]?.arrivalTime == voteStatus.state.deliveryStatus?.arrivalTime
        && inFlight[id] != nil
        ? nil : "#\(id) does not travel so"
    }
    if let failedDelivery = failedDeliveries.last(where: { matches($0.message, $0.to) }) {
      return voteStatus.state == .copy(failedDelivery.status)
        && voteStatus.time == failedDelivery.time
        ? nil : "was \(failedDelivery.status), and says \(voteStatus.state)"
    }
    switch voteStatus.state {
    case .absent: return shouldSenderVote ? nil : "nobody expects it"
    case .unexpected: return shouldSenderVote ? "it is expected" : nil
    default: return "nothing has come, and it says \(voteStatus.state)"
    }
  }
}
