package import PBFT
internal import Simulation

/// The delivery status of a VIEW-CHANGE or NEW-VIEW at one replica, and when it last changed.
package struct DeliveryRecord: Hashable, Sendable {
  package internal(set) var status = DeliveryStatus.unsent
  /// The time of the last status change.
  package internal(set) var time = Instant.start
  /// The simulation step of the last status change.
  package internal(set) var step = 0
  /// The ID of the transmission that the status refers to; a message may be sent several times.
  package internal(set) var id: Int?

  /// Whether the replica has accepted or rejected the message.
  ///
  /// An identical retransmission would then change nothing.
  var isFinal: Bool { status.category == .counted || status.category == .rejected }

  /// Whether the message arrived from another replica and was accepted.
  package var isReceivedAndAccepted: Bool { status.hasArrived && status.category == .counted }
}

/// A message with its delivery status at every replica.
package struct TrackedMessage<Content: Hashable & Sendable>: Sendable {
  package let content: Content
  /// The replica that the message names as its sender.
  package let sender: ReplicaID
  /// A number that distinguishes conflicting messages from one sender in one view: 0 for the first,
  /// 1 for the second, and so on.
  package internal(set) var variantIndex: Int
  package let time: Instant
  package let step: Int
  /// The delivery outcome at each replica, indexed by replica.
  ///
  /// A retransmission does not overwrite a final acceptance or rejection.
  package private(set) var deliveryOutcomes: [DeliveryRecord]
  /// The ID and recipient of each recorded transmission of the message.
  package private(set) var transmissions: [(id: Int, to: ReplicaID)] = []
  /// The transmissions in flight, indexed by recipient; `arrives` is nil while the network holds a
  /// transmission back.
  private var inFlightTransmissions: [[(id: Int, arrives: Instant?)]]

  /// Whether the message can be resent with fresh MACs.
  ///
  /// If so, a replica that failed to authenticate one copy may still accept a later copy.
  private let canResendWithNewMACs: Bool

  init(
    _ content: Content, from sender: ReplicaID, variantIndex: Int, _ time: Instant, _ step: Int,
    _ replicaCount: Int,
    canResendWithNewMACs: Bool
  ) {
    self.canResendWithNewMACs = canResendWithNewMACs
    (self.content, self.sender, self.variantIndex) = (content, sender, variantIndex)
    (self.time, self.step) = (time, step)
    deliveryOutcomes = Array(repeating: DeliveryRecord(), count: replicaCount)
    inFlightTransmissions = Array(repeating: [], count: replicaCount)
  }

  /// Returns the message's delivery status at a replica.
  ///
  /// The message may have been sent several times, so the result is the first of these that exists:
  /// - The replica's final acceptance or rejection.
  /// - The in-flight transmission that will arrive next.
  /// - A transmission that the network is holding back.
  /// - The last recorded outcome.
  package func deliveryRecord(at replica: ReplicaID) -> DeliveryRecord {
    var outcome = deliveryOutcomes[replica.index]
    if isFinal(outcome) { return outcome }
    let pendingTransmissions = inFlightTransmissions[replica.index]
    guard let firstTransmission = pendingTransmissions.first else { return outcome }
    let scheduledTransmissions = pendingTransmissions.compactMap { copy in
      copy.arrives.map { (copy.id, $0) }
    }
    if let (id, arrivalTime) = scheduledTransmissions.min(by: { $0.1 < $1.1 }) {
      (outcome.id, outcome.status) = (id, .onItsWay(arrives: arrivalTime))
    } else {
      (outcome.id, outcome.status) = (firstTransmission.id, .held)
    }
    return outcome
  }

  private func isFinal(_ outcome: DeliveryRecord) -> Bool {
    outcome.isFinal
      && !(canResendWithNewMACs && outcome.status.rejection?.isAuthenticationFailure == true)
  }

  /// Whether a faulty sender created the message but sent it to no replica.
  package var isWithheld: Bool {
    deliveryOutcomes.indices.allSatisfy { index in
      let status = deliveryRecord(at: ReplicaID(index)).status
      return status == .unsent || status == .lost(.withheld)
    }
  }

  /// Whether every transmission was turned into another message before it arrived.
  var isOnlyAltered: Bool {
    !transmissions.isEmpty && inFlightTransmissions.allSatisfy(\.isEmpty)
      && deliveryOutcomes.allSatisfy { $0.status == .unsent }
  }

  /// Whether the sender has logged the message but sent it to no other replica.
  var isOnlyAtSender: Bool {
    deliveryOutcomes.indices.allSatisfy { index in
      let status: DeliveryStatus = deliveryRecord(at: ReplicaID(index)).status
      return index == sender.index
        ? status == .own : status == .unsent || status == .lost(.withheld)
    }
  }

  /// Records the new delivery status of one transmission.
  ///
  /// Pass `.gone` to stop tracking a transmission that was altered in flight and is now a different
  /// message.
  mutating func record(_ status: DeliveryStatus, from event: DeliveryEvent, at to: ReplicaID) {
    if let id = event.idAndSender?.id {
      inFlightTransmissions[to.index].removeAll { $0.id == id }
      // A faulty replica can run as two instances (twins). Only deliveries to the original instance
      // are recorded.
      if status == .gone || event.isAtTwin { return }
      if !transmissions.contains(where: { $0.id == id }) { transmissions.append((id, to)) }
      if status.isPending { inFlightTransmissions[to.index].append((id, status.arrivalTime)) }
    }
    guard !isFinal(deliveryOutcomes[to.index]) else { return }
    (deliveryOutcomes[to.index].time, deliveryOutcomes[to.index].step) = (event.time, event.step)
    guard !status.isPending else { return }
    deliveryOutcomes[to.index].status = status
    deliveryOutcomes[to.index].id = event.idAndSender?.id ?? deliveryOutcomes[to.index].id
  }

  /// Records that the sender has logged its own message, which needs no delivery.
  mutating func markLoggedBySender(_ time: Instant, _ step: Int) {
    deliveryOutcomes[sender.index] = DeliveryRecord(status: .own, time: time, step: step)
  }

  /// Records that a restarted replica has lost this message, if it had accepted the message from
  /// another replica.
  ///
  /// A replica writes only its own messages to disk.
  mutating func recordRestart(_ replica: ReplicaID, _ time: Instant, _ step: Int) {
    guard deliveryOutcomes[replica.index].isReceivedAndAccepted else { return }
    deliveryOutcomes[replica.index] = DeliveryRecord(status: .gone, time: time, step: step)
  }
}
