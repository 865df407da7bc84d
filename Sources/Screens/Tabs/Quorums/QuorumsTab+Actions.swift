internal import Cells
package import Evidence
package import PBFT
package import Simulation

/// The state of the Quorums tab: the selected sequence number and vote, the votes that never
/// counted, and the cost of each request.
package struct QuorumsTabState: Sendable {
  /// The chosen number; nil follows what is being worked on.
  package internal(set) var sequence: SequenceNumber?
  /// The row of the selected vote; its column is that of the focused replica.
  package internal(set) var voteStatus: VoteRow?
  /// What is known of votes that never counted.
  var strays = EventArchive(of: .strayVotes)
  /// What each request has cost.
  var spending = MessageCostTracker()
}

/// A row of the vote table: one sender's votes of one kind, or the replies to one request.
package enum VoteRow: Hashable, Sendable {
  /// The votes of one kind of one sender, by recipient.
  case vote(VoteKind, ReplicaID)
  /// The replies to a request, by sender.
  case reply(RequestName)
}

/// What the keys of the page Quorums do.
enum QuorumsAction: TabAction {
  /// So many numbers up, or down.
  case move(Int)
  /// Selects the next vote of the focused replica.
  case nextVoteStatus
  /// Selects the vote in this row and this replica's column.
  case voteStatus(VoteRow, at: ReplicaID)
  /// The window of reasons, for the number at the focused replica.
  case why

  func perform(on model: inout Model) -> UpdateEffect {
    QuorumsTab.content(for: model.world).perform(&model, self)
    return .none
  }
}

extension Model {
  /// The number that the page shows.
  package var shownNumber: SequenceNumber {
    quorums.sequence ?? QuorumTable.mostInteresting(in: world)
  }

  mutating func performOnQuorums(_ action: QuorumsAction) {
    switch action {
    case .move(let distance): moveNumber(by: distance)
    case .nextVoteStatus: selectNextVote()
    case .voteStatus(let row, let id): selectVote(row, at: id)
    case .why:
      guard world.askedNumbers(at: replica).contains(shownNumber.number) else {
        let low: SequenceNumber = world.summary(of: replica).watermarks?.lowerBound ?? .zero
        let why =
          shownNumber <= low
          ? "\(replica) has executed \(shownNumber.label) and discarded its messages, because its low "
            + "watermark is \(low.number) (section 4.3)"
          : "\(replica) has no messages for \(shownNumber.label) yet"
        notice = Notice(refusal: why)
        return
      }
      overlay = .why(WhyCell(shownNumber, at: replica, in: world))
    }
  }

  private mutating func moveNumber(by distance: Int) {
    let numbers = QuorumTable.numbers(in: world)
    let here = shownNumber
    let next = distance < 0 ? numbers.last { $0 < here } : numbers.first { $0 > here }
    if let next {
      quorums.sequence = next
      quorums.voteStatus = nil
    } else if distance > 0, quorums.sequence != nil {
      quorums.sequence = nil
      quorums.voteStatus = nil
      notice = Notice("following the sequence number in progress, now \(shownNumber.label)")
    } else {
      notice = Notice(
        refusal: distance < 0
          ? "\(here.label) is the lowest sequence number in any log"
          : "\(here.label) is the highest sequence number in any log; \(hint(.request))")
    }
  }

  /// Cycles through the rows of votes from the top, then clears the selection.
  private mutating func selectNextVote() {
    let rows = Scene(self).selectableVoteRows
    let next = quorums.voteStatus.flatMap { rows.firstIndex(of: $0) }.map { $0 + 1 } ?? 0
    quorums.voteStatus = rows.indices.contains(next) ? rows[next] : nil
  }

  /// Handles a click on a vote.
  private mutating func selectVote(_ row: VoteRow, at id: ReplicaID) {
    replica = id
    focus = .replicas
    quorums.voteStatus = row
  }

  /// Looks up what the tab shows; called after every input.
  mutating func refreshQuorumsTab() {
    let showsState = if case .state = overlay { true } else { false }
    if tab == .quorums {
      quorums.strays.follow(history, atMost: Self.partsAtOnce)
      wait(for: quorums.strays.known(of: history))
    }
    // A zoomed replica shows its state too.
    let zooms = tab == .cluster && isZoomed
    if tab == .quorums || showsState || zooms {
      quorums.spending.follow(history, atMost: Self.partsAtOnce)
      wait(for: quorums.spending.known(of: history))
    }
  }
}
