internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The card of one replica on the Cluster tab: its status, its sequence numbers and its log.
struct ReplicaCard {
  /// A line below the heading "sequence".
  struct Line {
    let spans: [Span]
    var sequence: SequenceNumber?
  }

  /// The lines of one sequence number, for each replica.
  struct Block {
    let n: SequenceNumber
    let lines: [[[Span]]]

    var height: Int { lines.map(\.count).max() ?? 0 }
  }

  static let leastSize: Size = Size(columns: 15, rows: 9)

  let id: ReplicaID
  let region: Region
  let status, sequences, log: Region
  let lines: [Line]
  /// How many sequence numbers in use have no room.
  let hidden: Int
}

extension Scene {
  /// A card for each region; all show the same sequence numbers on the same rows, so that they can be compared.
  func cards(in regions: [Region]) -> [ReplicaCard] {
    guard !regions.isEmpty else { return [] }
    let ids: [ReplicaID] = world.machines
    let width: Int = (regions.map(\.columns).min() ?? 0) - 2
    let statusRows: Int = world.supports(.checkpoints) ? 3 : 2
    let room: Int = (regions.map(\.rows).min() ?? 0) - 3 - statusRows
    let extras: [[ReplicaCard.Line]] = ids.map {
      otherQuorums($0, width: width).map { ReplicaCard.Line(spans: [$0]) }
    }
    let extraRows: Int = extras.map(\.count).max() ?? 0
    // Sequence numbers may take rows from the log, but not its heading and its last line.
    let (blocks, hidden): ([ReplicaCard.Block], Int) = blocks(
      width: width, rows: (room < 6 ? room : min(room - 2, max(room / 2, 6))) - extraRows)
    let rows: Int = max(min(max(room * 2 / 5, 3), 10), blocks.reduce(extraRows) { $0 + $1.height })
    return zip(ids, regions).map { id, region in
      let (status, rest): (Region, Region) = region.inset(by: 1).split(top: statusRows)
      let (sequences, below): (Region, Region) = rest.inset(top: 1).split(
        top: room - rows < 2 ? room : rows)
      let lines: [ReplicaCard.Line] = blocks.flatMap { block in
        let own: [[Span]] = block.lines[id.index]
        return (own + Array(repeating: [], count: block.height - own.count)).map {
          ReplicaCard.Line(spans: $0, sequence: block.n)
        }
      }
      return ReplicaCard(
        id: id, region: region, status: status, sequences: sequences, log: below.inset(top: 1),
        lines: (lines.isEmpty ? [ReplicaCard.Line(spans: [Span("no proposal", .quiet)])] : lines)
          + extras[id.index],
        hidden: hidden)
    }
  }

  /// As many sequence numbers as fit, in order; if not all do, only the one under discussion keeps its votes.
  private func blocks(width: Int, rows: Int) -> (blocks: [ReplicaCard.Block], hidden: Int) {
    let (all, inUse): ([SequenceNumber], Int) = sequencesByImportance
    let faulty: [ReplicaID] = world.machines.filter(world.isFaulty)
    // What a faulty primary has logged and sent to nobody would only distract.
    let wanted: [SequenceNumber] = all.filter { n in
      n == all[0] || !faulty.contains { world.progress(of: n, at: $0).remark == .withheld }
    }
    func fill(hasDetails: Bool) -> [ReplicaCard.Block] {
      var (blocks, free): ([ReplicaCard.Block], Int) = ([], rows)
      for n in wanted {
        let block: ReplicaCard.Block = ReplicaCard.Block(
          n: n,
          lines: world.machines.map {
            sequenceLines(n, at: $0, width: width, hasDetail: hasDetails || blocks.isEmpty)
          })
        guard block.height <= free || blocks.isEmpty else { break }
        blocks.append(block)
        free -= block.height
      }
      return blocks
    }
    var blocks: [ReplicaCard.Block] = fill(hasDetails: true)
    if blocks.count < wanted.count { blocks = fill(hasDetails: false) }
    return (
      blocks.sorted { $0.n < $1.n }, max(inUse - (all.count - wanted.count) - blocks.count, 0)
    )
  }

  /// The sequence numbers that cards should show, the most important first, and how many are in use.
  private var sequencesByImportance: (wanted: [SequenceNumber], count: Int) {
    let last: Int = world.lastSequence.number
    guard last > 0 else { return ([], 0) }
    let low: Int =
      world.correct.compactMap { world.summary(of: $0).watermarks?.lowerBound.number }.min() ?? 0
    let current: Int = world.sequenceInProgress.number
    let near: [Int] = Array(current..<current + 10) + (1..<10).map { current - $0 }
    let first: [SequenceNumber] = [discussedSequence, world.sequenceInConflict].compactMap { $0 }
    let others: [SequenceNumber] = near.filter { $0 > low && $0 <= last }.map(SequenceNumber.init)
    return ((first + others).uniqued(), last - low)
  }

  private func sequenceLines(_ n: SequenceNumber, at id: ReplicaID, width: Int, hasDetail: Bool)
    -> [[Span]]
  {
    let number: Span = Span("\(n.number) ", n == model.quorums.sequence ? Style(.focus) : .plain)
    let sides: [(digest: Digest, recipients: [ReplicaID])] = equivocation(at: n, by: id)
    let progress: SequenceProgress = world.progress(of: n, at: id)
    if let own = equivocatorPhase(n, at: id, width: width) {
      return sides.enumerated().map { index, side in
        let start: [Span] = [
          index == 0 ? number : Span("".left(number.columns)), badge(side.digest),
        ]
        let names: String = side.recipients.map(\.description).joined(separator: " ")
        let count: String = " to \(side.recipients.count)"
        return start + [
          Span(
            fitting(
              width - start.columns,
              [" to \(names)", count + " backups", count + " nodes", ""]))
        ]
      } + [[own]]
    }
    let word: Span = phaseLabel(progress)
    let starts: [[Span]] = [true, false].map { padded in
      let badge: Span = badge(progress, padded: padded)
      return badge.columns > 0 ? [number, badge, " "] : [number]
    }
    let start: [Span]? = starts.first { $0.columns + word.columns <= width }
    let lines: [[Span]] = start.map { [$0 + [word]] } ?? [starts[0], [word]]
    guard hasDetail, let detail = detailLabel(progress, width: width) else { return lines }
    return lines + [[Span("".left(min(start?.columns ?? 0, width - detail.columns))), detail]]
  }

  /// A view change, waiting reads, a checkpoint, and the progress of a second copy.
  func otherQuorums(_ id: ReplicaID, width: Int) -> [Span] {
    guard !world.isCrashed(id) else { return [] }
    let viewChange: Span? = world.viewChangeVotes(at: id).map {
      Span(voteLabel($0, width: width).text, Style(.viewChange))
    }
    let twin: Span? = world.twin(of: id).map { twin in
      let progress: SequenceProgress = world.progress(of: discussedSequence, at: twin)
      let (word, request): (String, String) = (
        formatter.phaseWord(progress), progress.digest.map { letter($0) + " " } ?? ""
      )
      let texts: [String] = [
        "view \(twin.view.name), " + formatter.sentence(progress), request + word, word, request,
      ]
      return Span(fitting(width, texts.map { "\(id)' \($0)" }), .fault)
    }
    return [viewChange, readLabel(id, width: width), checkpointLabel(id, width: width), twin]
      .compactMap { $0 }
  }

  func statusLines(_ id: ReplicaID, width: Int) -> [[Span]] {
    let timer: Span = timerBar(id, width: width - 6)
    return [[viewLabel(id, width: width)]]
      + (world.supports(.checkpoints) ? [watermarkLine(id, width: width)] : [])
      + [timer.text.isEmpty ? [Span("timer off", .quiet)] : ["timer ", timer]]
  }

  func draw(_ buffer: inout CellBuffer, _ card: ReplicaCard) {
    let foot: [Span] = linkLabel(card.id, width: card.status.columns)
    drawReplicaFrame(&buffer, card.region, card.id, foot: foot) { buffer, inside in
      put(&buffer, statusLines(card.id, width: inside.columns), in: card.status)
      let more: [String] =
        card.hidden > 0 ? ["sequence (\(card.hidden) hidden)", "seq (\(card.hidden) hidden)"] : []
      for (title, section) in [
        (fitting(inside.columns - 2, more + ["sequence"]), card.sequences), ("log", card.log),
      ]
      where section.rows > 0 {
        let start: Position = section.origin.moved(down: -1)
        buffer.horizontalLine(
          at: start, length: inside.columns, glyph: glyphs.light.horizontal, style: Style(.frame))
        buffer.put(" \(title) ", at: start, style: Style(.frame), maxWidth: inside.columns)
      }
      put(&buffer, card.lines.map(\.spans), in: card.sequences)
      drawLog(&buffer, card.log, of: .replica(card.id))
    }
  }
}
