package import Evidence
package import PBFT
package import Simulation

/// A row of the vote table: one sender's votes of one kind, or the replies to one request.
package enum VoteRow: Hashable, Sendable {
  /// The votes of one kind of one sender, by recipient.
  case vote(VoteKind, ReplicaID)
  /// The replies to a request, by sender.
  case reply(RequestName)
}

/// An action on the Quorums tab.
enum QuorumsAction: TabAction {
  /// Moves to a higher sequence number if the value is positive, or to a lower one if it is
  /// negative.
  case move(Int)
  /// Selects the next vote of the focused replica.
  case nextVoteStatus
  /// Selects the vote in this row and this replica's column.
  case voteStatus(VoteRow, at: ReplicaID)
  /// Opens the Why window for the displayed sequence number at the selected replica.
  case why

  func perform(on tab: inout QuorumsTab, _ context: inout ActionContext) {
    tab.perform(self, &context)
  }
}

extension QuorumsTab {
  fileprivate mutating func perform(_ action: QuorumsAction, _ context: inout ActionContext) {
    let (world, replica): (World, ReplicaID) = (context.world, context.cursor.replica)
    guard world.supports(.certificates) else {
      if case .move(let distance) = action { return moveTallies(by: distance, &context) }
      return context.refuse(
        "this key inspects PBFT certificates, and \(world.protocolName) has none")
    }
    switch action {
    case .move(let distance): moveNumber(by: distance, &context)
    case .nextVoteStatus: selectNextVote(&context)
    case .voteStatus(let row, let id):
      context.cursor.select(id)
      voteStatus = row
    case .why:
      let shownNumber: SequenceNumber = drawing(context.scene).shownNumber
      guard world.askedNumbers(at: replica).contains(shownNumber.number) else {
        let low: SequenceNumber = world.summary(of: replica).watermarks?.lowerBound ?? .zero
        let why =
          shownNumber <= low
          ? "\(replica) has executed \(shownNumber.label) and discarded its messages, because its low "
            + "watermark is \(low.number) (section 4.3)"
          : "\(replica) has no messages for \(shownNumber.label) yet"
        return context.refuse(why)
      }
      context.request(.open(WhyWindow(cell: WhyCell(shownNumber, at: replica, in: world))))
    }
  }

  private mutating func moveNumber(by distance: Int, _ context: inout ActionContext) {
    let numbers = QuorumTable.numbers(in: context.world)
    let here = drawing(context.scene).shownNumber
    let next = distance < 0 ? numbers.last { $0 < here } : numbers.first { $0 > here }
    if let next {
      context.cursor.sequence = next
      voteStatus = nil
    } else if distance > 0, context.cursor.sequence != nil {
      context.cursor.sequence = nil
      voteStatus = nil
      context.notice = Notice(
        "following the sequence number in progress, now \(QuorumTable.mostInteresting(in: context.world).label)"
      )
    } else {
      context.refuse(
        distance < 0
          ? "\(here.label) is the lowest sequence number in any log"
          : "\(here.label) is the highest sequence number in any log; \(context.scene.hint(.request))"
      )
    }
  }

  /// Cycles through the rows of votes from the top, then clears the selection.
  private mutating func selectNextVote(_ context: inout ActionContext) {
    let rows = drawing(context.scene).selectableVoteRows
    let next = voteStatus.flatMap { rows.firstIndex(of: $0) }.map { $0 + 1 } ?? 0
    voteStatus = rows.indices.contains(next) ? rows[next] : nil
  }

  /// Changes the displayed sequence number in VR and Multi-Paxos; moving past the last one follows
  /// the sequence number in progress.
  private mutating func moveTallies(by distance: Int, _ context: inout ActionContext) {
    let n = (context.cursor.sequence ?? context.world.sequenceInProgress).number + distance
    context.cursor.sequence =
      n > context.world.lastSequence.number ? nil : SequenceNumber(max(n, 1))
    if n > context.world.lastSequence.number {
      context.notice = Notice("no higher sequence number is in use; following the one in progress")
    } else if n < 1 {
      context.refuse("seq 1 is the first sequence number")
    }
  }
}
