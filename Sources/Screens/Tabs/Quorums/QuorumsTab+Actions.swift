package import Evidence
package import PBFT
package import Simulation

/// A row of the vote table: one sender's votes of one kind, or the replies to one request.
package enum VoteRow: Hashable, Sendable {
  /// One sender's votes of one kind, with a cell for each recipient.
  case vote(VoteKind, ReplicaID)
  /// The replies to one request, with a cell for each replica.
  case reply(RequestName)
}

/// An action on the Quorums tab.
enum QuorumsAction: TabAction {
  /// Moves to a higher sequence number if the value is positive, or to a lower one if it is
  /// negative.
  case changeSequenceNumber(Int)
  /// Selects the next vote in the selected replica's column.
  case selectNextVote
  /// Selects the vote in this row and this replica's column.
  case selectVote(VoteRow, at: ReplicaID)
  /// Opens a window that explains the selected replica's progress on the displayed sequence number.
  case explainProgress

  func perform(on tab: inout QuorumsTab, _ context: inout ActionContext) {
    tab.perform(self, &context)
  }
}

extension QuorumsTab {
  fileprivate mutating func perform(_ action: QuorumsAction, _ context: inout ActionContext) {
    let (world, replica): (World, ReplicaID) = (context.world, context.cursor.replica)
    guard world.supports(.certificates) else {
      if case .changeSequenceNumber(let distance) = action {
        return changeSequenceNumberInVROrPaxos(by: distance, &context)
      }
      return context.showError(
        "this key inspects PBFT certificates, and \(world.protocolName) has none")
    }
    switch action {
    case .changeSequenceNumber(let distance): changeSequenceNumber(by: distance, &context)
    case .selectNextVote: selectNextVote(&context)
    case .selectVote(let row, let id):
      context.cursor.select(id)
      selectedVoteRow = row
    case .explainProgress:
      let shownSequence: SequenceNumber = drawing(context.scene).shownSequence
      guard world.queryableSequences(at: replica).contains(shownSequence.number) else {
        let lowWatermark: SequenceNumber =
          world.summary(of: replica).watermarks?.lowerBound ?? .zero
        let reason =
          shownSequence <= lowWatermark
          ? "\(replica) has executed \(shownSequence.label) and discarded its messages, because its low "
            + "watermark is \(lowWatermark.number) (section 4.3)"
          : "\(replica) has no messages for \(shownSequence.label) yet"
        return context.showError(reason)
      }
      context.request(.open(WhyWindow(cell: PhaseGridCell(shownSequence, at: replica, in: world))))
    }
  }

  private mutating func changeSequenceNumber(by distance: Int, _ context: inout ActionContext) {
    let sequences = QuorumTable.sequenceNumbers(in: context.world)
    let currentSequence = drawing(context.scene).shownSequence
    let adjacentSequence =
      distance < 0
      ? sequences.last { $0 < currentSequence } : sequences.first { $0 > currentSequence }
    if let adjacentSequence {
      context.cursor.sequence = adjacentSequence
      selectedVoteRow = nil
    } else if distance > 0, context.cursor.sequence != nil {
      context.cursor.sequence = nil
      selectedVoteRow = nil
      context.notice = Notice(
        "following the sequence number in progress, now \(context.scene.messageLog.focus(in: context.world).sequenceToInspect.label)"
      )
    } else {
      context.showError(
        distance < 0
          ? "\(currentSequence.label) is the lowest sequence number in any log"
          : "\(currentSequence.label) is the highest sequence number in any log; \(context.scene.hint(.request))"
      )
    }
  }

  /// Selects the next row of votes, starting from the top; after the last row, clears the
  /// selection.
  private mutating func selectNextVote(_ context: inout ActionContext) {
    let rows = drawing(context.scene).selectableVoteRows
    let nextIndex = selectedVoteRow.flatMap { rows.firstIndex(of: $0) }.map { $0 + 1 } ?? 0
    selectedVoteRow = rows.indices.contains(nextIndex) ? rows[nextIndex] : nil
  }

  /// Changes the displayed sequence number in VR and Multi-Paxos.
  ///
  /// Moving past the highest sequence number clears the selection. The tab then shows whichever
  /// sequence number is in progress.
  private mutating func changeSequenceNumberInVROrPaxos(
    by distance: Int, _ context: inout ActionContext
  ) {
    let n = context.scene.focus.sequenceToInspect.number + distance
    context.cursor.sequence =
      n > context.world.lastSequence.number ? nil : SequenceNumber(max(n, 1))
    if n > context.world.lastSequence.number {
      context.notice = Notice("no higher sequence number is in use; following the one in progress")
    } else if n < 1 {
      context.showError("seq 1 is the first sequence number")
    }
  }
}
