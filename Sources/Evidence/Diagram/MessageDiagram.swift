package import PBFT

/// A diagram like Figure 1 of the paper, computed from a run, with a line per node and an arrow per
/// message.
///
/// Time runs to the right. Horizontal positions are fractions of the width, from 0 to 1, so the
/// diagram can be drawn at any size.
package struct MessageDiagram: Hashable, Sendable {
  /// The part of a run that one diagram shows.
  package enum Subject: Hashable, Sendable {
    /// A request that has not been proposed yet, or a read-only request.
    case request(ClientID, Timestamp)
    /// The normal-case messages for one sequence number in one view, including the related
    /// requests, replies and CHECKPOINTs.
    case sequence(SequenceNumber, View)
    case viewChange(View)
    /// Everything that one request passes through, if that is more than the normal case.
    case wholeRequest(ClientID, Timestamp)
    /// The CHECKPOINT messages for one sequence number.
    ///
    /// This case is used if the sequence number has no `sequence` diagram.
    case checkpoint(SequenceNumber)
    /// A request that is sent again after it was proposed.
    ///
    /// This diagram appears in exported files, but not on screen.
    case retransmission(ClientID, Timestamp)
    /// A burst of state-transfer, recovery and fetch messages that starts at the given time.
    ///
    /// This diagram appears in exported files. On screen, a state transfer is part of `wholeRequest`.
    case catchUp(Instant)
    /// A burst of routine messages that starts at the given time: STATUS, NEW-KEY and redundant
    /// retransmissions.
    ///
    /// This diagram appears in exported files, but not on screen.
    case maintenanceTraffic(Instant)

    /// The view of a `sequence` or `viewChange` diagram; nil for the other cases.
    package var view: View? {
      switch self {
      case .sequence(_, let view), .viewChange(let view): view
      default: nil
      }
    }

    /// The sequence number whose agreement the diagram shows; nil for other diagrams.
    package var sequence: SequenceNumber? {
      if case .sequence(let n, _) = self { n } else { nil }
    }

    /// Whether the diagram shows background traffic, such as retransmissions.
    ///
    /// Background traffic appears in exported files, but not on screen.
    package var isBackgroundTraffic: Bool {
      switch self {
      case .request, .sequence, .viewChange, .checkpoint, .wholeRequest: false
      case .retransmission, .catchUp, .maintenanceTraffic: true
      }
    }
  }

  package enum Axis: Hashable, Sendable {
    /// The horizontal axis is divided into columns, one for each phase or wait.
    case phases
    /// The horizontal axis is simulated time, so a slower message has a longer arrow.
    case time
  }

  package struct Arrow: Hashable, Sendable {
    /// The message's ID in the trace; each recipient of a broadcast has a separate ID.
    package let id: Int
    package let message: Message
    package let from: Principal
    package let to: Principal
    package let sendTime: Instant
    /// The actual or scheduled arrival time; nil if the network is holding the message back or has
    /// lost it.
    package let arrivalTime: Instant?
    package let status: DeliveryStatus
    /// Whether the sender's view-change or retry timer has just expired.
    package let followsTimeout: Bool

    /// Whether the message is a vote that does not count because the recipient accepted a different
    /// request.
    package var isVoteForOtherRequest: Bool {
      if case .judged(let result) = status { result.rule == .voteForOtherDigest } else { false }
    }

    /// Returns the fraction of the arrow, from 0 to 1, that is drawn at `instant`.
    ///
    /// The arrow of a message that does not arrive ends short of its recipient.
    package func drawnFraction(at instant: Instant) -> Double {
      guard instant >= sendTime else { return 0 }
      return arrivalTime.map { instant.fraction(from: sendTime, to: $0) } ?? 0.85
    }
  }

  /// A Byzantine replica sends nothing where others send the message with this ID.
  package struct Withheld: Hashable, Sendable {
    package let node: Principal
    package let besideArrow: Int
  }

  /// The part of the run that the diagram shows, such as one view change.
  package let depictedPart: Subject
  /// The nodes from top to bottom: the participating clients, then all replicas.
  package var nodes: [Principal]
  package internal(set) var columns: [Column]
  package internal(set) var arrows: [Arrow]
  /// The digests proposed or voted for, in order of appearance.
  ///
  /// More than one digest indicates a conflict. A digest that all recipients rejected comes last.
  /// The list is empty if the diagram shows background traffic, such as retransmissions.
  package internal(set) var digests: [Digest]
  /// The range of the time axis, which always has a positive length.
  package let timeRange: ClosedRange<Instant>
  /// The latency used to draw a message that has no arrival time, such as a lost one.
  let assumedLatency: Duration
  /// Whether tentative replies are drawn in the COMMIT column.
  ///
  /// Like COMMITs, they are sent right after the prepare phase (§5.1).
  package let hasRepliesInCommitColumn: Bool
  /// Whether the columns follow the events, instead of giving each phase one column.
  package let columnsFollowEvents: Bool
  /// Where arrows start and end within their columns, by message ID; see `ColumnOrder`.
  var startsInColumn: [Int: Double] = [:]
  var endsInColumn: [Int: Double] = [:]
  var lateIDs: Set<Int> = []
  var overtakenIDs: Set<Int> = []
  var unusedViewChangeIDs: Set<Int> = []
  /// The columns in which each arrow starts and ends, by message ID.
  var placements: [Int: ClosedRange<Int>] = [:]
  /// The views in which `digests` conflict; nil for all.
  var disputedViews: Set<View?>?
  package internal(set) var withheld: [Withheld] = []
  /// The sequence number and view of a whole request that has passed through no others.
  package internal(set) var onlySequence: Subject?
  package internal(set) var outages: [Outage] = []

  /// Returns where in its first column an arrow starts, from 0 to 1.
  package func startInColumn(of arrow: Arrow) -> Double { startsInColumn[arrow.id] ?? 0 }

  /// Returns where in its last column an arrow ends, from 0 to 1.
  package func endInColumn(of arrow: Arrow) -> Double { endsInColumn[arrow.id] ?? 1 }

  /// Returns whether a message takes so long that it ends after its own column.
  package func isLate(_ arrow: Arrow) -> Bool { lateIDs.contains(arrow.id) }

  /// Returns whether a punctual message arrived after its recipient had begun a later phase.
  ///
  /// On the axis of phases, its arrow ends just after the start of the recipient's own arrows.
  package func isOvertaken(_ arrow: Arrow) -> Bool { overtakenIDs.contains(arrow.id) }

  /// Returns whether an arrow is a copy of a VIEW-CHANGE that the new primary does not use.
  ///
  /// A rejected copy is not faint, because it shows a fault.
  package func isFaint(_ arrow: Arrow) -> Bool {
    unusedViewChangeIDs.contains(arrow.id) && arrow.status.category != .rejected
  }

  /// Whether the diagram shows a read-only request that the client has not resent as a regular
  /// request.
  package var isReadOnlyRequest: Bool { columns.map(\.kind) == [.read, .reply] }

  /// Returns the index of the column in which an arrow starts.
  package func column(of arrow: Arrow) -> Int? { placements[arrow.id]?.lowerBound }

  /// Returns the index of the column in which an arrow ends, which differs if it is late or overtaken.
  package func endColumn(of arrow: Arrow) -> Int? { placements[arrow.id]?.upperBound }

  /// Returns the horizontal positions at which the arrow starts and ends when drawn at its full
  /// length.
  package func span(of arrow: Arrow, on axis: Axis) -> ClosedRange<Double> {
    guard axis == .time else {
      let start: Double = Double(column(of: arrow) ?? 0) + startInColumn(of: arrow)
      let end: Double = Double(endColumn(of: arrow) ?? 0) + endInColumn(of: arrow)
      return start / Double(columns.count)...end / Double(columns.count)
    }
    return position(
      of: arrow.sendTime)...position(of: arrow.arrivalTime ?? arrow.sendTime + assumedLatency)
  }

  package func span(ofColumn index: Int) -> ClosedRange<Double> {
    Double(index) / Double(columns.count)...Double(index + 1) / Double(columns.count)
  }

  package func position(of instant: Instant) -> Double {
    instant.fraction(from: timeRange.lowerBound, to: timeRange.upperBound)
  }

  /// Returns the digest that an arrow proposes or votes for, if the diagram shows conflicting
  /// digests; otherwise nil.
  package func digestIfDisputed(of arrow: Arrow) -> Digest? {
    digests.count > 1 && disputedViews?.contains(arrow.message.view) != false
      ? digests.first { $0 == arrow.message.digest } : nil
  }

  /// Returns whether an arrow may have the colour of its phase, which beside a conflict could be taken for a request's.
  package func hasPhaseColour(_ arrow: Arrow) -> Bool {
    digests.count < 2 || arrow.message.requestDigest == nil
  }

  /// Returns the digest whose letter an arrow carries if there are several: the one that it proposes.
  package func letteredDigest(of arrow: Arrow, in replicationProtocol: ReplicationProtocol)
    -> Digest?
  {
    guard digests.count > 1 else { return nil }
    if case .newView(let newView) = arrow.message {
      let reproposed: [Digest] = newView.prePrepares.map(\.digest).filter(digests.contains)
      return reproposed.count == 1 ? reproposed[0] : nil
    }
    return arrow.message.kind.role(in: replicationProtocol) == .propose ? arrow.message.digest : nil
  }

  /// Whether the arrow's message proposes or votes for a digest other than `digests[0]`.
  package func isConflicting(_ arrow: Arrow) -> Bool {
    digestIfDisputed(of: arrow).map { $0 != digests[0] } ?? false
  }
}

extension MessageDiagram.Subject {
  /// Determines which diagram a message belongs to.
  ///
  /// The result is nil for messages without a diagram of their own, such as STATUS,
  /// state-transfer and recovery messages.
  init?(_ message: Message, in replicationProtocol: ReplicationProtocol) {
    switch (message, message.kind.role(in: replicationProtocol), message.view, message.sequence) {
    case (.request(let request), _, _, _): self = .request(request.client, request.timestamp)
    case (.reply(let reply), _, _, _): self = .request(reply.client, reply.timestamp)
    case (.read(let read), _, _, _): self = .request(read.request.client, read.request.timestamp)
    // A DECIDED message forwards a committed batch. Like a CHECKPOINT, it names no view, so it
    // joins the most recent diagram for its sequence number.
    case (.decided(let decided), _, _, _): self = .checkpoint(decided.sequence)
    case (.checkpoint, _, _, let n?): self = .checkpoint(n)
    case (_, .move, _, _): return nil
    case (_, .elect, let view?, _): self = .viewChange(view)
    case (_, _, let view?, let n?) where n > .zero: self = .sequence(n, view)
    default: return nil
    }
  }

  /// Returns the diagram's columns, as message kinds from left to right.
  ///
  /// A diagram of the normal case or of a view change also has columns for phases not yet reached.
  func columns(for messages: [Message], under settings: Settings) -> [Message.Kind] {
    switch self {
    case .checkpoint: return [.checkpoint]
    case .wholeRequest, .retransmission, .catchUp, .maintenanceTraffic:
      return messages.map(\.kind).uniqued()
    case .viewChange:
      return settings.usesMACs
        ? [.viewChange, .viewChangeAck, .newView] : settings.protocol.viewChangeKinds
    case .request, .sequence:
      var normalCaseColumns: [Message.Kind] = settings.protocol.normalCaseKinds
      if settings.executesTentatively, !messages.contains(where: { $0.replyKind == .committed }) {
        normalCaseColumns.removeLast()
      }
      let readMessageCount: Int = messages.count { $0.kind == .read || $0.replyKind == .read }
      return readMessageCount == 0
        ? normalCaseColumns
        : [.read, .reply] + (readMessageCount == messages.count ? [] : normalCaseColumns)
    }
  }
}

extension Instant {
  /// Returns the fraction, from 0 to 1, of the interval that has elapsed at this instant.
  package func fraction(from start: Instant, to end: Instant) -> Double {
    guard self < end else { return 1 }
    guard self > start else { return 0 }
    return Double(microseconds - start.microseconds) / Double(end.microseconds - start.microseconds)
  }
}
