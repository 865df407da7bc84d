internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The window between h and H, and in the lower edge of a pane what is the matter beside the phases.
extension Scene {
  /// A tick for each number above h, up to H, that is executed, a dot for each that is not.
  ///
  /// When a checkpoint becomes stable h and H move on, and the ticks with them (§4.3). Where the window has more
  /// numbers than there are cells, a cell stands for several.
  func window(_ replica: Replica, cells: Int) -> [Span] {
    let numbers = replica.high.number - replica.low.number
    guard cells > 0, numbers > 0 else { return [] }
    let each = (numbers + cells - 1) / cells
    let count = (numbers + each - 1) / each
    let done = min(max(replica.lastExecuted.number - replica.low.number, 0), numbers)
    let ticks = done == numbers ? count : done / each
    return [
      Span(String(repeating: text(glyphs.tick), count: ticks), .done),
      Span(String(repeating: text(glyphs.empty), count: count - ticks), .quiet),
    ]
  }

  /// Draws what stands in the lower edge; `kept` columns at its right end are for something else.
  func drawFoot(
    _ buffer: inout CellBuffer, _ region: Region, _ replica: Replica, keeping kept: Int
  ) {
    let room = region.columns - 2 - kept
    buffer.put(
      foot(replica, room), at: Position(x: region.x + 1, y: region.endY - 1), maxWidth: room,
      ellipsis: glyphs.ellipsis)
  }

  /// The faults of its links, a timeout of its own, and the CHECKPOINTs for the next checkpoint; empty where there are
  /// none.
  func foot(_ replica: Replica, _ room: Int) -> [Span] {
    let (links, checkpoint) = (net.told(of: replica.id), checkpointWords(replica, world))
    let was = before.pbft(replica.id) ?? replica
    let areNew = links != netBefore.told(of: replica.id)
    let isNew = checkpoint != checkpointWords(was, before)
    func spans(_ link: String?, _ votes: String?, _ gap: String) -> [Span] {
      [
        link.map { [Span($0, Style(.notice, .bold).changed(if: areNew))] },
        votes.map { [Span($0, Style(.upkeep, .bold).changed(if: isNew))] },
      ].compactMap { $0 }.reduce([Span(gap)]) { $0 + $1 + [Span(gap.isEmpty ? " " : gap)] }
    }
    let choices = links.isEmpty ? [nil] : links.map(Optional.some)
    let votes = checkpoint.isEmpty ? [nil] : checkpoint.map(Optional.some)
    guard !(links.isEmpty && checkpoint.isEmpty) else { return [] }
    let all = [" ", ""].flatMap { gap in
      choices.flatMap { link in votes.map { spans(link, $0, gap) } }
    }
    return fitting(room, all)
  }

  /// How many CHECKPOINTs it holds of how many that make the next one stable, the longest way to say it first.
  private func checkpointWords(_ replica: Replica, _ world: World) -> [String] {
    guard let next = world.nextCheckpoint(at: replica) else { return [] }
    let count = "\(next.tally.have)/\(next.tally.need)"
    let digest = next.digest.map { " \(letter($0))" } ?? ""
    let others = next.others > 0 ? " \(text(glyphs.differs))\(next.others)" : ""
    let early = next.isReached ? "" : " early"
    return [
      "CHECKPOINTs \(next.sequence)\(digest) \(count)\(others)\(early)",
      "CK \(next.sequence)\(digest) \(count)\(others)\(early)",
      "CK \(next.sequence) \(count)\(others)\(early)", "CK \(next.sequence) \(count)\(others)",
      "CK\(next.sequence.number) \(count)\(others)",
    ]
  }
}
