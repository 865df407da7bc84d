internal import Language
internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The bordered box that shows one replica on the Cluster tab: its status, its progress on the
/// focused sequence number, and its events.
struct ReplicaCard {
  let id: ReplicaID
  let region: Region
  let statusRegion, progressRegion, logRegion: Region
  let statusLines: [[Span]]
}

extension ClusterDrawing {
  /// Lays out a card for each replica; none if the replicas are shown as a table.
  func cards(in layout: ClusterLayout) -> [ReplicaCard] {
    guard layout.hasCards else { return [] }
    let regions: [Region] = layout.replicasRegion.boxes(
      scene.totalReplicaCount, rowCount: cardRowCount(layout.replicasRegion))
    let size: Size = regions[regions.count - 1].size
    let width: Int = size.columns - 2
    let spareRows: Int = size.rows - minimumCardHeight(width: width)
    let progressRows: Int = progressRowCount(width: width) + (spareRows > 6 ? 1 : 0)
    return zip(world.machines, regions).map { id, region in
      let lines: [[Span]] = statusLines(
        id, width: width, showsTimer: spareRows > 0 || isTimerPointedAt,
        showsWatermarks: layout.gridRegions.isEmpty && (spareRows > 1 || isPointedAt(.watermarks)))
      let (status, rest): (Region, Region) = region.inset(by: 1).split(top: lines.count)
      let (progress, below): (Region, Region) = rest.split(top: progressRows)
      return ReplicaCard(
        id: id, region: region, statusRegion: status, progressRegion: progress,
        logRegion: below.inset(top: below.rows > 2 ? 1 : 0), statusLines: lines)
    }
  }

  /// Returns the height of a card with only the view, the progress and what a lesson points at.
  func minimumCardHeight(width: Int) -> Int {
    let eventRows: Int = scene.pointedItems.includesEvent ? 2 : 0
    return 3 + [isTimerPointedAt, isPointedAt(.timeout), scene.showsValues].count { $0 }
      + progressRowCount(width: width) + eventRows
  }

  func isPointedAt(_ part: HighlightTarget.ReplicaPart) -> Bool {
    world.machines.contains { scene.pointedItems.includes(part, of: $0) }
  }

  private var isTimerPointedAt: Bool { isPointedAt(.timers) }

  /// Outside lessons the count is fixed, so that the events do not move.
  private func progressRowCount(width: Int) -> Int {
    scene.isInLesson ? world.machines.map { progressLines($0, width: width).count }.max() ?? 1 : 3
  }

  /// Returns the phase and the votes of the focused sequence number, and then any other votes.
  func progressLines(_ id: ReplicaID, width: Int) -> [[Span]] {
    let n: SequenceNumber = scene.focusedSequence
    return sequenceLines(n, at: id, width: width).map {
      $0.highlighted(if: scene.highlights.includes(.sequence(n), of: id))
    } + labelsBelowSequences(id, width: width).map { [$0] }
  }

  func sequencePrefix(_ n: SequenceNumber, width: Int) -> String {
    (width >= 26 ? "seq " : "") + "\(n.number) "
  }

  private func sequenceLines(_ n: SequenceNumber, at id: ReplicaID, width: Int) -> [[Span]] {
    let sequenceLabel: Span = Span(
      sequencePrefix(n, width: width),
      n == scene.cursor.sequence ? Style(.focus) : .plain)
    let conflictingProposals: [(digest: Digest, recipients: [ReplicaID])] =
      scene.equivocatedRequests(
        at: n, by: id)
    let progress: SequenceProgress = world.progress(of: n, at: id)
    if let equivocatorLabel = scene.equivocatorPhaseLabel(n, at: id, width: width) {
      return conflictingProposals.enumerated().map { index, proposal in
        let prefix: [Span] = [
          index == 0 ? sequenceLabel : Span("".leftAligned(sequenceLabel.columns)),
          scene.colouredLetter(proposal.digest),
        ]
        let recipientsText: String = proposal.recipients.map(\.description).joined(separator: " ")
        let recipientCountText: String = " to \(proposal.recipients.count)"
        return prefix + [
          Span(
            firstFitting(
              width - prefix.columns,
              [
                " to \(recipientsText)", recipientCountText + " backups",
                recipientCountText + " nodes", "",
              ]))
        ]
      } + [[equivocatorLabel]]
    }
    let votes: [Digest?] = world.conflictingVotes(of: id, at: n)
    if !votes.isEmpty {
      let recipients: [ReplicaID] = world.machines.filter { $0 != id }
      return recipients.compactMap { votes[$0.index] }.uniqued().map { digest in
        let prefix: [Span] = [sequenceLabel, scene.colouredLetter(digest)]
        let names: [String] = recipients.filter { votes[$0.index] == digest }.map(\.description)
        let texts: [String] = [
          " votes to \(names.joined(separator: " "))", " votes to \(names.count)", " votes",
        ]
        return prefix + [Span(firstFitting(width - prefix.columns, texts))]
      }
    }
    let prefixes: [[Span]] = [true, false].map { padded in
      let requestLabel: Span = scene.colouredLetter(progress, padded: padded)
      return requestLabel.columns > 0 ? [sequenceLabel, requestLabel, " "] : [sequenceLabel]
    }
    // If the phase dates from an earlier view, name that view: below the phase if there is room,
    // and otherwise beside it.
    let earlierViewLabel: Span? =
      progress.votes == nil
      ? progress.earlierView.map { Span(formatter.inViewPhrase($0), .muted) } : nil
    let phaseLabel: Span =
      earlierViewLabel == nil
      ? scene.phaseLabel(progress, width: width - prefixes[1].columns) : scene.phaseLabel(progress)
    let fittingPrefix: [Span]? = prefixes.first { $0.columns + phaseLabel.columns <= width }
    let lines: [[Span]] = fittingPrefix.map { [$0 + [phaseLabel]] } ?? [prefixes[0], [phaseLabel]]
    guard let detail = earlierViewLabel ?? scene.progressDetailLabel(progress, width: width)
    else {
      return lines
    }
    return lines + [
      [Span("".leftAligned(min(fittingPrefix?.columns ?? 0, width - detail.columns))), detail]
    ]
  }

  /// Returns the labels shown below a replica's sequence numbers, such as the vote count for a view
  /// change.
  ///
  /// A crashed replica has no labels.
  func labelsBelowSequences(_ id: ReplicaID, width: Int) -> [Span] {
    guard !world.isCrashed(id) else { return [] }
    let viewChangeLabel: Span? = world.viewChangeVotes(at: id).map {
      Span(scene.voteLabel($0, width: width).text, Style(.viewChange)).highlighted(
        if: scene.highlights.includes(.viewChanges, of: id))
    }
    // A Byzantine replica can run as two instances with the same identity.
    let secondInstanceLabel: Span? = world.twin(of: id).map { twin in
      var progress: SequenceProgress = world.progress(of: scene.focusedSequence, at: twin)
      // A twin's progress has no executed digest, so a discarded entry would read as fetched.
      if progress.detail == .discarded { progress.detail = nil }
      let (phaseText, requestText): (String, String) = (
        formatter.shortPhaseName(progress),
        progress.digest.map { scene.requestLabel($0) + " " } ?? ""
      )
      let alternativeLabels: [String] = [
        "view \(twin.view.name), " + formatter.sentence(progress), requestText + phaseText,
        phaseText, requestText,
      ]
      return Span(firstFitting(width, alternativeLabels.map { "\(id)' \($0)" }), .fault)
    }
    return [
      viewChangeLabel, secondInstanceLabel, scene.pendingReadsLabel(id, width: width),
      scene.checkpointLabel(id, width: width),
    ]
    .compactMap { $0 }
  }

  func statusLines(_ id: ReplicaID, width: Int, showsTimer: Bool = true, showsWatermarks: Bool)
    -> [[Span]]
  {
    var lines: [[Span]] = [[scene.viewLabel(id, width: width)]]
    if showsWatermarks, world.supports(.checkpoints) {
      lines.append([scene.watermarkLabel(id, width: width)])
    }
    let timerBar: Span = scene.timerBar(id, width: width - 6)
    let timerLine: [Span] =
      timerBar.text.isEmpty ? [Span("timer off", .muted)] : ["timer ", timerBar]
    if showsTimer {
      lines.append(timerLine.highlighted(if: scene.highlights.includes(.timers, of: id)))
    }
    if let timeout = scene.timeoutLabel(id) {
      lines.append([Span("timeout " + timeout.text, timeout.style)])
    }
    if scene.showsValues { lines.append([scene.valuesLabel(id, width: width)]) }
    return lines
  }

  func draw(_ buffer: inout CellBuffer, _ card: ReplicaCard) {
    let footer: [Span] = scene.linkLabel(card.id, width: card.statusRegion.columns)
    scene.drawReplicaFrame(&buffer, card.region, card.id, footer: footer) { buffer, inside in
      scene.putLines(&buffer, card.statusLines, in: card.statusRegion)
      scene.putLines(
        &buffer, progressLines(card.id, width: inside.columns), in: card.progressRegion)
      drawLog(&buffer, card.logRegion, of: .replica(card.id))
      guard card.logRegion.y > card.progressRegion.endY else { return }
      let start: Position = card.logRegion.origin.moved(down: -1)
      buffer.drawHorizontalLine(
        at: start, length: inside.columns, glyph: glyphs.lightLines.horizontal, style: Style(.frame)
      )
      buffer.put(" events ", at: start, style: Style(.frame), maxWidth: inside.columns)
    }
  }
}
