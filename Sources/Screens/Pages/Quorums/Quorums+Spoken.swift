internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// What the page Quorums shows, in lines that can be read aloud: one fact each.
extension Scene {
  /// The number, what its digests stand for, then what each replica has of it and lacks.
  var plainQuorumLines: [String] {
    let content = quorumsContent
    let title = titleLines(content, width: .max, atMost: 1).flatMap { $0 }
      .map(\.text).joined().split(separator: "   ")
    return title.map { $0.split(separator: " ").joined(separator: " ") }
      + world.pbftReplicas.flatMap { spoken($0, content) }
      + ["message cost: \(spent(content)[0])"]
  }

  private func spoken(_ replica: Replica, _ content: QuorumsContent) -> [String] {
    let id: ReplicaID = replica.id
    let table = content.table
    let formatter = quorumFormatter(content)
    let lacks: String = formatter.lacks(id, of: model.shownNumber)
    guard !table.isDiscarded, table.sequence == model.shownNumber else { return [lacks] }
    let column = table.columns[id.index]
    let phase = replica.phase(of: table.sequence)
    let accepted = column.accepted.map { ", accepted \(letter($0))" } ?? ""
    let lamps = [table.proposals, table.prepares, table.commits].flatMap { block in
      block.rows.map { $0.statuses[id.index] }
    }
    if column.isDiscarded {
      return [
        "\(id) in view \(column.view.name) has discarded its messages for \(table.sequence.label)",
        lacks,
      ]
    }
    let reached = phase == .empty ? "not pre-prepared" : phase.word
    return ["\(id) in view \(column.view.name): \(reached)\(accepted)"]
      + [(table.prepares, column.prepares), (table.commits, column.commits)].map { block, tally in
        let voters = block.rows.filter { $0.statuses[id.index].state.isCounted }.map {
          "\($0.sender)"
        }
        return "\(id) has \(tally.have) of \(tally.need) \(block.voteKind.message.rawValue)s"
          + (voters.isEmpty ? "" : ", from \(voters.joined(separator: ", "))")
      }
      + lamps.filter(\.isRemarkable).map { formatter.sentence($0, at: column) } + [lacks]
  }
}

extension VoteStatus {
  /// It neither counts nor is merely awaited.
  fileprivate var isRemarkable: Bool {
    switch state {
    case .counts: second != nil
    case .otherDigest, .early, .later, .withoutRequests: true
    case .copy(let fate): ![.onItsWay, .late].contains(fate.mark)
    case .absent, .discarded, .unexpected: false
    }
  }
}
