internal import Evidence
internal import PBFT
internal import Simulation

/// One line of the Quorums tab's vote table.
enum QuorumLine: Hashable {
  /// A section header, with the vote type, the number of votes needed, and each replica's tally.
  case head(VoteKind)
  case voteStatuses(VoteRow)
}

/// The section of the Quorums tab for one kind of vote, shown with or without its rows of votes.
struct QuorumSection {
  let kind: VoteKind
  let rows: [VoteRow]
  /// Whether the selected replica still needs votes of this kind.
  let isLackedHere: Bool
  let isLacked: Bool
}

/// The rows and sections that the Quorums tab shows for one sequence number.
struct QuorumsContent {
  let table: QuorumTable
  let proposals: [VoteRow]
  let parts: [QuorumSection]
  let replies: [VoteRow]

  /// Every row of votes, from the top.
  var rows: [VoteRow] { proposals + parts.flatMap(\.rows) + replies }

  /// Returns at most `count` lines, giving priority to each replica's totals, then the selected or
  /// missing votes, the replies, and the other votes.
  func lines(_ count: Int, selected: VoteRow?) -> [QuorumLine] {
    var room = count - proposals.count - parts.count
    var replies = selected.map(replies.contains) == true ? replies : []
    replies = Array(replies.prefix(max(room, 0)))
    room -= replies.count
    var shown = parts.map { _ in [VoteRow]() }
    let opened = opened(selected)
    if let opened {
      let rows = parts[opened].rows
      let place = selected.flatMap { rows.firstIndex(of: $0) } ?? 0
      let seen = max(min(room, rows.count), 0)
      let first = ListViewport.first(centring: place, of: rows.count, in: seen)
      shown[opened] = Array(rows.dropFirst(first).prefix(seen))
      room -= seen
    }
    if replies.isEmpty {
      replies = Array(self.replies.prefix(max(room, 0)))
      room -= replies.count
    }
    for index in parts.indices where index != opened && parts[index].rows.count <= room {
      shown[index] = parts[index].rows
      room -= parts[index].rows.count
    }
    let middle = parts.indices.flatMap { index in
      [QuorumLine.head(parts[index].kind)] + shown[index].map(QuorumLine.voteStatuses)
    }
    let all = proposals.map(QuorumLine.voteStatuses) + middle + replies.map(QuorumLine.voteStatuses)
    return Array(all.prefix(max(count, 0)))
  }

  /// Returns the index of the section whose votes are shown first when space is short.
  private func opened(_ selected: VoteRow?) -> Int? {
    parts.firstIndex { part in selected.map(part.rows.contains) ?? false }
      ?? parts.firstIndex { $0.isLackedHere && !$0.rows.isEmpty }
      ?? parts.firstIndex { $0.isLacked && !$0.rows.isEmpty }
      ?? parts.lastIndex { $0.kind == .commit } ?? parts.indices.last
  }
}

extension QuorumsDrawing {
  /// The tab's content for the displayed sequence number.
  var quorumsContent: QuorumsContent {
    let number = shownNumber
    let strays = tab.strays
    var table = QuorumTable(number, in: world, recalling: strays)
    if table.isDiscarded {
      // The votes have been garbage-collected, so show the CHECKPOINT messages of the stable
      // checkpoint instead.
      let stable = world.pbftReplicas.map(\.low).min() ?? number
      let replies = table.replies
      table = QuorumTable(max(stable, SequenceNumber(1)), in: world, recalling: strays)
      return QuorumsContent(
        table: table, proposals: [], parts: [part(table.checkpoints, table)],
        replies: replies.map { .reply($0.request) })
    }
    let isTaken = table.checkpoints.rows.contains { row in
      row.statuses.contains {
        if case .absent = $0.state { false } else { $0.state != .discarded }
      }
    }
    return QuorumsContent(
      table: table,
      proposals: table.proposals.rows.map { .vote(.prePrepare, $0.sender) },
      parts: [part(table.prepares, table), part(table.commits, table)]
        + (isTaken ? [part(table.checkpoints, table)] : []),
      replies: table.replies.map { .reply($0.request) })
  }

  private func part(_ block: QuorumBlock, _ table: QuorumTable) -> QuorumSection {
    func isLacked(_ column: QuorumColumn) -> Bool {
      block.voteKind == .checkpoint
        ? !column.isStable : !column.isDiscarded && !column.tally(block.voteKind).isReached
    }
    return QuorumSection(
      kind: block.voteKind, rows: block.rows.map { .vote(block.voteKind, $0.sender) },
      isLackedHere: isLacked(table.columns[scene.replica.index]),
      isLacked: table.columns.contains(where: isLacked))
  }

  /// Every selectable vote of the focused replica, from the top.
  var selectableVoteRows: [VoteRow] { quorumsContent.rows }
}

extension QuorumTable {
  /// The status of a row's vote in a replica's column.
  func voteStatus(_ row: VoteRow, at replica: ReplicaID) -> VoteStatus? {
    voteStatus(row, in: replica.index)
  }

  /// Returns the status of a row's vote by column index; columns for twins (second instances of a
  /// replica) come last.
  func voteStatus(_ row: VoteRow, in column: Int) -> VoteStatus? {
    let lamps =
      switch row {
      case .vote(let kind, let sender): block(kind).rows.first { $0.sender == sender }?.statuses
      case .reply(let request): replies.first { $0.request == request }?.statuses
      }
    guard let lamps, lamps.indices.contains(column) else { return nil }
    return lamps[column]
  }
}
