internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

extension DiagramDrawing {
  /// Returns the diagram's title, followed by as much of its legend as fits in `width`.
  ///
  /// With `prefersLegend`, the legend is terse, and comes first unless there are other requests.
  func diagramCaption(
    _ diagram: MessageDiagram, _ layout: DiagramLayout, width: Int, prefersLegend: Bool = false
  )
    -> [Span]
  {
    guard scene.shownParts.legend else {
      return Array(omissions(diagram, layout).joined(separator: ["   "]))
    }
    let isTitleLast: Bool =
      prefersLegend && world.lastSequence.number <= max(diagram.digests.count, 1)
    var captionParts: [[Span]] = [[Span(formatter.title(of: diagram), .plain.bold)]]
    if diagram.arrows.isEmpty, let n = scene.cursor.sequence, n <= world.lastSequence {
      captionParts.append([
        Span("no message about it in the last few hundred steps", Style(.notice))
      ])
    }
    if let forged = diagram.digests.first(where: world.forgedDigests.contains) {
      captionParts.append([scene.colouredLetter(forged), Span(" is forged", .fault)])
    } else if let falseVotes = falseVotesCaption(diagram, width: width) {
      captionParts.append(falseVotes)
    } else if diagram.digests.count > 1, prefersLegend {
      captionParts.append([
        Span("dashed = ", .muted), scene.colouredLetter(diagram.digests[1], padded: false),
      ])
    } else if diagram.digests.count > 1 {
      captionParts.append([
        Span("conflict: ", .fault), scene.colouredLetter(diagram.digests[0]), " against ",
        scene.colouredLetter(diagram.digests[1]), " (dashed)",
      ])
    }
    if let late = lateMessagesText(diagram) { captionParts.append([Span(late, Style(.notice))]) }
    if let transfer = stateTransferText(diagram) {
      captionParts.append([Span(transfer, Style(.maintenanceMessage))])
    }
    captionParts += omissions(diagram, layout)
    let replies: [Reply] = diagram.arrows.compactMap {
      if case .reply(let reply) = $0.message { reply } else { nil }
    }
    if replies.contains(where: { $0.kind == .tentative }) {
      captionParts.append([Span("tentative replies", Style(.client))])
    }
    if replies.contains(where: \.isDigest) {
      captionParts.append([
        Span(Scene.digestReplyMark, Style(.client, .bold)), Span(" = digest reply", .muted),
      ])
    }
    for (status, word) in Self.statusesWithSymbols
    where diagram.arrows.contains(where: { $0.status.category == status }) {
      captionParts.append([
        Span(text(scene.glyph(of: status)), scene.style(of: status, .plain)),
        Span(" = \(word)\(prefersLegend ? "" : " message")", .muted),
      ])
    }
    if !diagram.withheld.isEmpty {
      captionParts.append([
        .symbol(scene.glyph(of: .withheld), .fault), Span(" = withheld", .muted),
      ])
    }
    if diagram.arrows.contains(where: \.followsTimeout) {
      captionParts.append([
        Span(Self.timeoutMark, Style(.notice, .bold)), Span(" = timeout", .muted),
      ])
    }
    if diagram.arrows.contains(where: diagram.isFaint) {
      captionParts.append([Span("faint = not used", .muted)])
    }
    if display.diagramAxis == .phases,
      diagram.columns.contains(where: { $0.content.waitingTime != nil })
    {
      captionParts.append([.symbol(waitMark, Style(.notice)), Span(" = wait", .muted)])
    }
    let folded: [String] = formatter.foldedHeadings(of: diagram)
    if !folded.isEmpty {
      let used: Int = captionParts.dropFirst(isTitleLast ? 1 : 0).reduce(4) {
        $0 + $1.columns + 3
      }
      let meaning: String = firstFitting(
        width - used, [folded.joined(separator: ", "), "folded rounds", "folded"])
      captionParts.append([Span(text(foldMark)), Span(" = " + meaning, .muted)])
    }
    if diagram.arrows.contains(where: { $0.status.category == .inFlight }) {
      captionParts.append([
        Span(text(glyphs.delivery.inFlightMarker)), Span(" = in flight", .muted),
      ])
    }
    if display.diagramAxis == .time {
      let kinds: [Message.Kind] =
        diagram.columns.compactMap(\.kind) + (diagram.hasRepliesInCommitColumn ? [.reply] : [])
      captionParts.append(
        kinds.uniqued().map { Span($0.rawValue.lowercased() + " ", Style(Role($0))) })
    }
    if scene.followsScript {
      // On the Cluster tab, the legend of the logs has the label.
      captionParts[0] = scene.tab == .cluster ? [] : scene.legendLabel
    } else if isTitleLast {
      captionParts.append(captionParts.removeFirst())
    }
    let lines: [[Span]] = (1...captionParts.count).reversed().map {
      Array(captionParts.prefix($0).filter { !$0.isEmpty }.joined(separator: ["   "]))
    }
    return firstFitting(width, lines)
  }

  /// Says what the diagram leaves out, which a stop without a legend must say too.
  private func omissions(_ diagram: MessageDiagram, _ layout: DiagramLayout) -> [[Span]] {
    var remarks: [[Span]] = []
    if showsOnlySelectedReplicaVotes, !scene.followsScript || diagram.arrows.count > 1 {
      remarks.append([Span("only votes to or from \(voter)", .muted)])
    }
    let hiddenClientCount: Int = diagram.clients.count { layout.y($0) == nil }
    let hiddenReplicaCount: Int = diagram.nodes.count - layout.nodes.count - hiddenClientCount
    if hiddenClientCount > 0 {
      remarks.append([Span(pluralised(hiddenClientCount, "more client"), .muted)])
    }
    if hiddenReplicaCount > 0 {
      remarks.append([
        Span(
          "\(hiddenReplicaCount) more replicas: \(scene.keyLabel(.nextPane)) selects",
          .muted)
      ])
    }
    return remarks
  }

  /// Says who votes falsely and who does not count that, if the diagram has no other conflict.
  private func falseVotesCaption(_ diagram: MessageDiagram, width: Int) -> [Span]? {
    let conflicting: [MessageDiagram.Arrow] = diagram.arrows.filter(diagram.isConflicting)
    let areAllFalseVotes: Bool = conflicting.allSatisfy { diagram.isFalseVote($0, in: world) }
    guard !conflicting.isEmpty, areAllFalseVotes else { return nil }
    let recipients: [Principal] = conflicting.filter {
      $0.status.hasArrived && $0.status.category != .counted
    }.map(\.to)
    let votes: [Span] = [
      .symbol(glyphs.faulty, Style(.alert)),
      Span(" false votes of \(conflicting.map(\.from).names)", .fault),
    ]
    guard !recipients.isEmpty else { return votes }
    let mark: [Span] = ["   ", .symbol(glyphs.notEqualSign, Style(.alert))]
    let verdicts: [String] = [" not counted by \(recipients.names)", " not counted"]
    return firstFitting(width, verdicts.map { votes + mark + [Span($0, .fault)] } + [votes])
  }

  private func stateTransferText(_ diagram: MessageDiagram) -> String? {
    let recipients: [Principal] = diagram.arrows.filter { $0.message.carriesState }.map(\.to)
    guard !recipients.isEmpty else { return nil }
    return "state transfer to " + recipients.uniqued().map(\.description).joinedAsList()
  }

  /// Says what the late messages have in common, because a long arrow is hard to follow back.
  private func lateMessagesText(_ diagram: MessageDiagram) -> String? {
    let late: [MessageDiagram.Arrow] = diagram.arrows.filter {
      diagram.isLate($0) && $0.status != .lost(.crashed)
    }
    guard let first = late.first else { return nil }
    let kind: Message.Kind = first.message.kind
    let hasOneRecipient: Bool = late.allSatisfy { $0.to == first.to }
    let hasOneSender: Bool = late.allSatisfy { $0.from == first.from }
    let hasOneKind: Bool = late.allSatisfy { $0.message.kind == kind }
    let name: String = late.count == 1 ? kind.rawValue : hasOneKind ? kind.pluralName : "messages"
    let sender: String = hasOneSender ? " from \(first.from)" : ""
    let recipient: String = hasOneRecipient ? " to \(first.to)" : ""
    let nodes: [Principal] = late.flatMap { [$0.from, $0.to] }.uniqued()
    let ends: String =
      !hasOneSender && nodes.count == 2
      ? " between \(nodes[0]) and \(nodes[1])" : sender + recipient
    return ends.isEmpty && !hasOneKind ? nil : "late: \(name)\(ends)"
  }
}

extension DiagramDrawing {
  var legendSection: LegendSection {
    LegendSection(
      title: "Symbols in the diagram",
      lines: [
        (Span.symbol(word: Self.timeoutMark), "a timer expires"),
        (
          Span.symbol(glyphs.faulty, Style(.alert)),
          "a false vote, for a request that nobody proposed"
        ),
        (Span.symbol(waitMark), "time passes; the heading says how much"),
        (Span.symbol(foldMark), "rounds that are folded to save room"),
        (Span.symbol(word: "late"), "messages that arrive after the round in which they were sent"),
        (Span("faint", .muted), "a copy of a VIEW-CHANGE that the new primary does not use"),
      ])
  }
}
