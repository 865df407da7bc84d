internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the log of a replica's latest events; time runs downwards, as in the sequence diagram.
extension ClusterDrawing {
  func drawLog(_ buffer: inout CellBuffer, _ region: Region, of node: Principal) {
    guard region.rows > 0 else { return }
    let (scrollOffset, lines, lineCount) = visibleLog(of: node, region)
    for (row, line) in lines.enumerated() {
      let y = region.y + row
      buffer.put(
        line.spans, at: Position(x: region.x, y: y),
        maxWidth: region.columns - (line.verdictMark == nil ? 0 : 2), ellipsis: glyphs.ellipsis)
      if let verdictMark = line.verdictMark {
        buffer.put([verdictMark], endingAt: region.endX, y: y)
      }
    }
    // Show the scroll arrows only after the user has scrolled. An unscrolled log needs no hint that
    // it has older lines.
    if scrollOffset > 0 {
      scene.drawScrollArrows(
        &buffer, region, from: max(lineCount - scrollOffset - region.rows, 0), of: lineCount)
    }
  }

  /// One formatted line of a replica's log.
  struct LogLine {
    let spans: [Span]
    /// The symbol at the right edge that shows whether a received message was accepted.
    var verdictMark: Span?
    /// The ID of the message that the line describes, if any.
    let messageID: Int?
  }

  /// Returns the lines of a node's log that are visible in `region`, from top to bottom.
  ///
  /// `first` is the scroll offset: the number of lines hidden below the region. `count` is `first +
  /// lines.count`, plus 1 if any lines are hidden above the region.
  func visibleLog(
    of node: Principal, _ region: Region
  ) -> (first: Int, lines: [LogLine], count: Int) {
    let requestedOffset = logScroll.map { .replica($0.replica) == node ? $0.offset : 0 } ?? 0
    let recentLines = logLines(
      of: node, width: region.columns, atMost: requestedOffset + region.rows + 1)
    let scrollOffset = min(requestedOffset, max(recentLines.count - region.rows, 0))
    return (
      scrollOffset, recentLines.dropFirst(scrollOffset).prefix(region.rows).reversed(),
      recentLines.count
    )
  }

  /// Returns the latest lines of a node's log, newest first.
  func logLines(of node: Principal, width: Int, atMost count: Int) -> [LogLine] {
    let highlightsNewest: Bool =
      if case .replica(let id) = node { scene.highlights.includes(.event, of: id) } else { false }
    let lines = logEntries(of: node, atMost: count).enumerated().flatMap {
      index, entry -> [LogLine] in
      let isHighlighted: Bool =
        highlightsNewest && index == 0
        || entry.ruleResult.map {
          $0.verdict == .refused && scene.highlights.includes(.rule($0.rule))
        } == true
      let eventLine = LogLine(
        spans: styledSpans(for: entry, width: width).highlighted(if: isHighlighted),
        verdictMark: display.isZoomed ? entry.ruleResult.map(scene.resultSymbol) : nil,
        messageID: entry.messageID)
      // A rejected message gets a second line with the reason. A zoomed pane also explains other
      // messages that were not accepted.
      guard let result = entry.ruleResult,
        result.verdict == .refused || display.isZoomed && result.verdict != .accepted
      else { return [eventLine] }
      let style: Style = result.verdict == .refused ? .fault : .muted
      let reasonSpan = Span(firstFitting(width, reasonTexts(result)), style).highlighted(
        if: isHighlighted)
      return [LogLine(spans: [reasonSpan], messageID: entry.messageID), eventLine]
    }
    return Array(lines.prefix(count))
  }

  /// Returns alternative texts for why a message was not accepted, most detailed first, so that the
  /// caller can pick one that fits.
  private func reasonTexts(_ result: RuleResult) -> [String] {
    let briefReasons: [String] =
      result.verdict == .refused ? formatter.briefReasons(rejectedBy: result.rule) : []
    let ruleText: String = "rule \(result.rule.name)"
    let texts: [String] =
      [formatter.reason(result)] + briefReasons.prefix(1).map { "\($0) (\(ruleText))" }
      + briefReasons
      + [ruleText, result.verdict.label]
    return texts.map { "  " + $0 }
  }

  /// Formats a log entry as styled text.
  ///
  /// Older entries are dimmed, except for rejected messages. A timestamp is added if the user has
  /// zoomed in on the pane.
  private func styledSpans(for entry: LogEntry, width: Int) -> [Span] {
    let timestampSpans: [Span] =
      display.isZoomed ? [Span(entry.time.roundedSecondsText.rightAligned(4) + " ", .muted)] : []
    let repeatSuffix: String = entry.countText
    let availableWidth: Int =
      width - timestampSpans.columns - repeatSuffix.columns - (display.isZoomed ? 2 : 0)
    if let statusMessageGroup = entry.collapsedStatusMessages, statusMessageGroup.rowCount > 1 {
      return timestampSpans + [
        Span(firstFitting(availableWidth, statusMessageGroup.summaryTexts), .muted)
      ]
    }
    guard let message = entry.message else {
      let entryText: String =
        firstFitting(availableWidth, [entry.text] + entry.abbreviatedTexts)
        + (entry.isFromDuplicateReplica ? "'" : "")
        + repeatSuffix
      return timestampSpans + [Span(entryText, entry.isFromLatestStep ? entry.style.bold : .muted)]
    }
    let style: Style =
      entry.ruleResult?.verdict == .refused
      ? .fault : entry.isFromLatestStep ? scene.style(message).bold : .muted
    return timestampSpans + [
      Span(description(message, entry, width: availableWidth) + repeatSuffix, style)
    ]
  }

  /// Returns a description of a message, such as `got PREPARE A seq 1 from R2`.
  ///
  /// The text is shortened to fit `width` where possible. The message type is always written in
  /// full.
  private func description(_ message: Message, _ entry: LogEntry, width: Int) -> String {
    let isWide: Bool = width + entry.countText.columns >= 28
    let name: String = message.kind.rawValue + (entry.isFromDuplicateReplica ? "'" : "")
    let requestText: String = message.requestDigest.map { " " + scene.requestLabel($0) } ?? ""
    var detailTexts: [String] = [requestText]
    if !message.replySuffix.isEmpty { detailTexts = [message.replySuffix, ""] }
    if message.kind.role(in: settings.protocol) == .elect, let view = message.view {
      detailTexts = [" \(formatter.terms.view) \(view.name)", " " + formatter.shortLabel(view)]
    } else if let n = message.sequence {
      detailTexts =
        (isWide ? ["\(requestText) seq \(n.number)"] : []) + [
          requestText.isEmpty ? " \(n.number)" : requestText
        ]
    }
    // If the line for a repeated message is too long, omit details such as the sequence number
    // rather than the sender. The sender is more useful for telling lines apart.
    if entry.repeatCount > 1, entry.peer != nil { detailTexts.append("") }
    // Only the primary sends a valid PRE-PREPARE, so a narrow log can omit the sender.
    let isSenderImplied: Bool =
      !isWide && message.kind == .prePrepare && entry.ruleResult?.verdict == .accepted
    let peerText: String = isSenderImplied ? "" : entry.peer.map { " \($0)" } ?? ""
    let (verb, arrow): (String, Unicode.Scalar) =
      switch (entry.ruleResult?.verdict, entry.ruleResult?.rule) {
      case (nil, _): ("sent", glyphs.sent)
      case (.refused, _): ("rejected", glyphs.rejected)
      case (_, .voteForOtherDigest): (text(glyphs.notEqualSign), glyphs.notEqualSign)
      default: ("got", glyphs.incoming)
      }
    let peerWithPreposition: String =
      peerText.isEmpty ? "" : (entry.ruleResult == nil ? " to" : " from") + peerText
    let prefixes: [String] =
      isWide ? [verb + " " + name] : [text(arrow) + " " + name, text(arrow) + name]
    for suffix in isWide || detailTexts == [""]
      ? [peerWithPreposition, peerText, ""] : [peerText, ""]
    {
      for detailText in detailTexts {
        for prefix in prefixes where prefix.columns + detailText.columns + suffix.columns <= width {
          return prefix + detailText + suffix
        }
      }
    }
    return firstFitting(width, prefixes + [name])
  }

  private func logEntries(of node: Principal, atMost count: Int) -> [LogEntry] {
    var entries: [LogEntry] = []
    // The number of older entries to search for a duplicate when merging repeated entries into one
    // line.
    let duplicateSearchLimit: Int = 2 * scene.totalReplicaCount
    func collapseRepeats(isComplete: Bool) -> LogWithCollapsedRepeats {
      LogWithCollapsedRepeats(
        entries, isComplete: isComplete, maxRepeatDistance: duplicateSearchLimit,
        showsVerdicts: display.isZoomed)
    }
    var entryCountForNextMerge: Int = 0
    let statusResponseMessageIDs = display.collapsesStatusMessages ? scene.statusResponseIDs : []
    var endIndex: Int = history.recentEvents.count
    while let index = history.lastRecentEventIndex(at: node, before: endIndex) {
      let traceEvents = history.recentEvents[index]
      endIndex = index
      var sentMessages: [Message] = []
      // A faulty replica may have a twin: a second instance with the same identity. If the twin
      // handled this step's message or timeout, it also sent this step's messages.
      let isSentByTwin = traceEvents.contains { traceEvent in
        switch traceEvent.kind {
        case .ofTwin(.receive(_, _, _, node, _)), .ofTwin(.timerFired(node, _)): true
        default: false
        }
      }
      for traceEvent in traceEvents.reversed() {
        if case .send(_, let message, node, _, _) = traceEvent.kind {
          // Show a broadcast once, not once per recipient.
          if sentMessages.contains(message) { continue }
          sentMessages.append(message)
        }
        if var entry = entry(traceEvent, at: node) {
          if case .ofTwin = traceEvent.kind { entry.isFromDuplicateReplica = true }
          if case .send = traceEvent.kind { entry.isFromDuplicateReplica = isSentByTwin }
          entry.isFromLatestStep = scene.isNew(traceEvent)
          if display.collapsesStatusMessages {
            entry.collapsedStatusMessages = StatusGroup(traceEvent, in: statusResponseMessageIDs)
          }
          if entry.collapsedStatusMessages != nil, !entry.isFromLatestStep, !display.isZoomed {
            continue
          }
          entries.append(entry)
        }
      }
      guard entries.count - duplicateSearchLimit >= max(count, entryCountForNextMerge) else {
        continue
      }
      guard display.collapsesStatusMessages else { break }
      let log: LogWithCollapsedRepeats = collapseRepeats(isComplete: false)
      if log.fullyMergedEntryCount >= count { return Array(log.entries.prefix(count)) }
      entryCountForNextMerge = 2 * entries.count
    }
    return Array(
      (display.collapsesStatusMessages ? collapseRepeats(isComplete: true).entries : entries)
        .prefix(
          count))
  }

  private func entry(_ traceEvent: TraceEvent, at node: Principal) -> LogEntry? {
    let time = traceEvent.time
    func textEntry(_ text: String, _ style: Style) -> LogEntry {
      LogEntry(time: time, text: text, style: style)
    }
    switch traceEvent.kind.unwrappingTwin {
    case .send(let id, let message, node, let to, _):
      let showsRecipient: Bool = message.kind == .request || message.kind == .reply
      return LogEntry(messageID: id, time: time, message: message, peer: showsRecipient ? to : nil)
    case .receive(let id, let message, let from, node, let result):
      return LogEntry(messageID: id, time: time, message: message, peer: from, ruleResult: result)
    case .observed(node, .executed(let n, _, let request, _, let skipped)):
      return textEntry(
        "\(skipped ? "skipped" : "executed") \(display.isZoomed ? "\(request) at " : "")seq \(n.number)",
        Style(.success, .bold))
    case .observed(node, .executedTentatively(let execution)):
      let sequenceLabel: String = execution.sequence.label
      return LogEntry(
        time: time, text: "executed \(sequenceLabel) tentatively",
        abbreviatedTexts: ["\(sequenceLabel) tentative", "tentative"],
        style: Style(.client))
    case .observed(node, .rolledBack(let execution)):
      return LogEntry(
        time: time, text: "rolled back \(execution.sequence.label)",
        abbreviatedTexts: ["rolled back"],
        style: Style(.notice))
    case .observed(node, .answeredRead(let request, _, let n)):
      return LogEntry(
        time: time, text: "answered read \(request) after \(n.label)",
        abbreviatedTexts: ["answered \(request)", "answered read"], style: Style(.success))
    case .observed(node, .stable(let proof, _, _)):
      return textEntry("seq \(proof.sequence.number) stable", Style(.maintenanceMessage))
    case .observed(node, .transferred(let n, _)):
      return textEntry("fetched state \(n.number)", Style(.maintenanceMessage))
    case .observed(node, .view(let view, let isActive, _)):
      return textEntry(
        "\(isActive ? "enters" : "requests") \(formatter.terms.view) \(view.name)",
        Style(.viewChange, .bold))
    case .timerFired(node, .viewChange): return textEntry("timeout", .fault)
    case .timerFired(node, let name):
      return LogEntry(
        time: time, timer: name, text: "\(name.keyword) timer", abbreviatedTexts: [name.keyword],
        style: .muted)
    case .crash(let replica) where .replica(replica) == node: return textEntry("crash", .fault)
    case .restart(let replica) where .replica(replica) == node:
      return textEntry("restart", Style(.notice))
    case .alter(let id, _, node, _, let alteration):
      // The network can damage a correct replica's message.
      return textEntry(
        alteration == .corrupt ? "#\(id) damaged" : "alters #\(id): \(alteration.text)", .fault)
    case .fault(let command):
      guard case .replica(let id) = node, Self.involvesReplica(command, id) else { return nil }
      return textEntry(Self.shortLabel(command), .fault)
    default: return nil
    }
  }

  /// Returns the text that a replica's log shows for an injected fault.
  private static func shortLabel(_ command: Command) -> String {
    switch command {
    case .misbehave(_, let fault): fault.kind.keyword
    case .restartEmpty: "disk erased"
    case .corruptState: "corrupted"
    case .twin: "two copies"
    case .equivocate: "equivocates"
    case .delay: "link delayed"
    case .silence: "falls silent"
    case .honest: "honest again"
    default: command.shortLabel
    }
  }

  private static func involvesReplica(_ command: Command, _ replica: ReplicaID) -> Bool {
    switch command {
    case .silence(replica), .equivocate(replica, _), .honest(replica), .misbehave(replica, _),
      .twin(replica, _), .restartEmpty(replica), .corruptState(replica):
      true
    case .forge(let forgery): forgery.from == replica
    case .timeout(replica, _): true
    case .delay(let link, _), .jitter(let link, _), .cut(let link), .holdLink(let link),
      .lose(let link, _), .duplicateLink(let link, _):
      link.from == .replica(replica) || link.to == .replica(replica)
    default: false
    }
  }
}
