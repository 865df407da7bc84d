internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Draws the Message tab: the list of a message's copies, one per recipient, and the details of the
/// selected copy.
struct MessageDrawing: ClickableDrawing {
  let scene: Scene
  let tab: MessageTab

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    let layout = messageLayout(region)
    guard let sentMessage = tab.sentMessage, let selectedCopy = tab.selectedMessageCopy else {
      scene.drawLines(&buffer, region.inset(horizontally: 2, vertically: 1), placeholderLines)
      return
    }
    scene.putLines(
      &buffer, [messageTitle(sentMessage, selectedCopy, layout.title.columns)], in: layout.title)
    let width: Int = layout.list.region.columns
    let columns = recipientTableColumns(sentMessage, width)
    buffer.put(
      columns.heading, at: layout.heading.origin, style: .label, maxWidth: layout.heading.columns)
    scene.drawList(
      &buffer, layout.list, selected: sentMessage.copies.firstIndex { $0.id == selectedCopy.id }
    ) {
      recipientRow(sentMessage.copies[$0], sentMessage, columns, width)
    }
    drawDetails(&buffer, layout, selectedCopy)
  }

  /// Draws the details of the selected recipient's copy of the message.
  ///
  /// A divider above the details shows the message's ID and the recipient.
  private func drawDetails(_ buffer: inout CellBuffer, _ layout: MessageLayout, _ copy: SentCopy) {
    let isDetailsFocused = tab.isDetailsFocused
    buffer.drawHorizontalLine(
      at: layout.divider.origin, length: layout.divider.columns,
      glyph: isDetailsFocused ? glyphs.heavyLines.horizontal : glyphs.lightLines.horizontal,
      style: Style(isDetailsFocused ? .focus : .frame))
    let dividerLabel = " #\(copy.id) to \(recipient(copy)) "
    buffer.put(
      dividerLabel, at: layout.divider.origin.moved(right: 2),
      style: isDetailsFocused ? Style(.focus) : .label)
    let details = detailColumns(copy, layout)
    for (region, lines) in details {
      let list: ListViewport = ListViewport(region, count: lines.count, offset: tab.scrollOffset)
      scene.drawList(&buffer, list, usesEllipsis: false) { lines[$0].spans }
    }
    let maxOffset = maxScrollOffset(details)
    if maxOffset > 0 {
      let keyHintText =
        isDetailsFocused
        ? "\(scene.asciiIfNeeded("↑ ↓")) scroll, Tab: back to the list" : "Tab: scroll details"
      buffer.put(
        [Span(" \(keyHintText) ", .label)], endingAt: layout.divider.endX - 2, y: layout.divider.y)
    }
  }

  /// The placeholder that explains why there is no message to show and how to reach one.
  private var placeholderLines: [[Span]] {
    guard let id = tab.messageID else {
      return [
        [Span("No message has been sent yet.", Style(.label, .bold))],
        [
          Span(
            "Press \(scene.keys.name(of: .sendRequest)) to send a request. "
              + "Press \(scene.asciiIfNeeded("→")) to step forward."
          )
        ],
      ]
    }
    guard let sendStep = tab.futureSendStep else {
      return [
        [Span("#\(id) has not been sent on this branch.", Style(.label, .bold))],
        [
          Span(
            "\(scene.asciiIfNeeded("→")) steps forward, \(scene.keys.name(of: .nextBranch)) switches branch, "
              + "\(scene.keys.name(of: .showTab(.message))) or Esc returns to other messages."
          )
        ],
      ]
    }
    return [
      [Span("#\(id) has not been sent yet.", Style(.label, .bold))],
      [
        Span(
          "The message is sent at step \(sendStep), and this is step \(history.step). "
            + "Press \(scene.asciiIfNeeded("→")) to step forward or Enter twice to jump there.")
      ],
    ]
  }

  /// Returns the title row: the message, its sender and, if there is room, its send time.
  ///
  /// If recipients were sent different contents, the row also gives the number of variants.
  func messageTitle(_ sentMessage: SentMessage, _ copy: SentCopy, _ width: Int) -> [Span] {
    let message = copy.message
    let isFaulty = world.isFaultySender(sentMessage.from)
    let name = scene.colouringRequestLabels(
      message, in: Span(heading(message), scene.style(message).bold))
    let abbreviation = Span(" (\(message.kind.abbreviation))", .muted)
    let senderSpans = [
      Span("  from "), Span("\(sentMessage.from)", Style(.plain, .bold)),
      Span(isFaulty ? " \(text(glyphs.faulty)) faulty" : "", .fault),
      claimedSenderNote(message, sentMessage),
    ]
    let wasJustSent = sentMessage.step == world.step
    let sendTimeSpan = Span(
      "  sent \(sentMessage.time.roundedSecondsText) s", .plain.markedAsChanged(if: wasJustSent))
    let stepSpan = Span(", step \(sentMessage.step)", .muted)
    let versionCount = Set(sentMessage.copies.map(\.message)).count
    let versionCountSpans =
      versionCount > 1
      ? [Span("  \(text(glyphs.notEqualSign)) \(versionCount) versions", .fault)] : []
    return firstFitting(
      width,
      [
        name + [abbreviation] + senderSpans + [sendTimeSpan, stepSpan] + versionCountSpans,
        name + senderSpans + [sendTimeSpan, stepSpan] + versionCountSpans,
        name + senderSpans + [sendTimeSpan] + versionCountSpans,
        name + senderSpans + versionCountSpans,
      ])
  }

  /// Returns a note such as "relayed for R1" or "posing as R1" for a message sent in another node's
  /// name.
  ///
  /// The span is empty for any other message.
  private func claimedSenderNote(_ message: Message, _ sentMessage: SentMessage) -> Span {
    guard message.author != sentMessage.from else { return Span("") }
    return message.isFromClaimedSender
      ? Span(", relayed for \(message.author)")
      : Span(", posing as \(message.author)", .fault)
  }

  /// Returns a short name for the message.
  ///
  /// The contents of a VIEW-CHANGE or NEW-VIEW are left out, because the details pane shows them.
  private func heading(_ message: Message) -> String {
    switch message {
    case .viewChange, .newView: "\(message.kind.rawValue) \(message.view?.description ?? "")"
    default: formatter.shortLabel(message)
    }
  }

  /// Returns whether a screen position is inside the details pane.
  func isInDetails(at position: Position, _ region: Region) -> Bool {
    guard tab.selectedMessageCopy != nil else { return false }
    return messageLayout(region).detailRegions.contains { $0.contains(position) }
  }

  /// Returns the click target at a screen position, if any.
  func target(at position: Position, _ region: Region) -> ClickTarget? {
    let layout = messageLayout(region)
    guard let sentMessage = tab.sentMessage, let selectedCopy = tab.selectedMessageCopy else {
      return nil
    }
    if let row = layout.list.index(at: position) {
      return .selectableItem(.onTab(MessageAction.selectRecipientCopy(sentMessage.copies[row].id)))
    }
    if layout.divider.contains(position) { return .action(.onTab(MessageAction.switchPane)) }
    for (region, lines) in detailColumns(selectedCopy, layout) {
      let list: ListViewport = ListViewport(region, count: lines.count, offset: tab.scrollOffset)
      if let lineIndex = list.index(at: position), lines[lineIndex].opensAlterationWindow {
        return .action(.onTab(MessageAction.alterMessage))
      }
    }
    return nil
  }
}

/// The regions of the Message tab, shared by drawing and hit testing.
struct MessageLayout {
  let title, heading, divider: Region
  let list: ListViewport
  /// The regions of the details pane: two columns on a wide screen, otherwise one.
  let detailRegions: [Region]
}

extension MessageDrawing {
  func messageLayout(_ region: Region) -> MessageLayout {
    let copies = tab.sentMessage?.copies ?? []
    let (title, underTitle) = region.split(top: 1)
    let (heading, underHeading) = underTitle.split(top: 1)
    let maxListRows = max(underHeading.rows * 2 / 5, 3)
    let (list, underList) = underHeading.split(top: min(copies.count, maxListRows))
    let (divider, rest) = underList.split(top: 1)
    let selectedIndex = copies.firstIndex { $0.id == tab.messageID } ?? 0
    let detailsRegion = rest.inset(horizontally: 2)
    let isWide = region.columns >= 130
    return MessageLayout(
      title: title.inset(horizontally: 1), heading: heading.inset(horizontally: 2),
      divider: divider.inset(horizontally: 1),
      list: ListViewport(list.inset(horizontally: 2), count: copies.count, centring: selectedIndex),
      detailRegions: isWide ? detailsRegion.columns(2, gap: 4) : [detailsRegion])
  }
}

/// The column widths of the table that lists each recipient's copy of a message.
struct RecipientTableColumns {
  let idWidth: Int
  let recipientWidth: Int
  /// The width of the send-time column; zero if it does not fit.
  let sendTimeWidth: Int
  /// The message fields whose values differ between recipients.
  let differingFields: [MessageField.Kind]
  let valueWidth: Int
  let statusWidth: Int
  /// The width of the column for the recipient's MAC; zero for a signed message.
  let macWidth: Int

  var heading: String {
    "copy".leftAligned(idWidth) + "to".leftAligned(recipientWidth)
      + (sendTimeWidth > 0 ? "sent".leftAligned(sendTimeWidth) : "")
      + (valueWidth > 0 ? "value".leftAligned(valueWidth) : "") + "status".leftAligned(statusWidth)
      + (macWidth > 0 ? "MAC".leftAligned(macWidth) : "") + "verdict"
  }
}

/// Draws the table that lists each recipient's copy of a message.
extension MessageDrawing {
  func recipientTableColumns(_ sentMessage: SentMessage, _ width: Int) -> RecipientTableColumns {
    let idWidth = (sentMessage.copies.map { "#\($0.id)".columns }.max() ?? 2) + 1
    let recipientWidth = max(
      (sentMessage.copies.map { "\(recipient($0))".columns }.max() ?? 2) + 1, 4)
    let statusWidth = (sentMessage.copies.map { deliveryStatusText($0).columns }.max() ?? 0) + 3
    let sendTimeWidth = width >= 96 ? 9 : 0
    let fields = differingFields(sentMessage)
    let valueWidth =
      (sentMessage.copies.map { differingValuesText($0, fields).columns }.max() ?? 0) + 2
    let hasMACs: Bool = sentMessage.copies.contains { !$0.message.authenticator.isEmpty }
    let macWidth: Int =
      hasMACs ? (sentMessage.copies.map { macLabel($0, sentMessage).columns }.max() ?? 0) + 2 : 0
    let availableWidth = max(
      width - idWidth - recipientWidth - sendTimeWidth - statusWidth - macWidth - 20, 0)
    return RecipientTableColumns(
      idWidth: max(idWidth, 5), recipientWidth: recipientWidth, sendTimeWidth: sendTimeWidth,
      differingFields: fields,
      valueWidth: fields.isEmpty ? 0 : min(valueWidth, max(availableWidth, 10)),
      statusWidth: statusWidth, macWidth: macWidth)
  }

  /// Returns a label such as "key 1 valid", which says which session key the recipient's MAC uses
  /// and whether the MAC is valid.
  ///
  /// The label is "none" if the message has no MAC for the recipient.
  func macLabel(_ copy: SentCopy, _ sentMessage: SentMessage) -> Span {
    let deliveryFormatter: DeliveryFormatter = DeliveryFormatter(
      copy, of: sentMessage, to: recipient(copy), in: world, formatter)
    guard deliveryFormatter.hasMACs, let recipientMAC = deliveryFormatter.recipientMAC else {
      return Span("none", .fault)
    }
    return Span(
      recipientMAC.status == .oldKey
        ? "old key \(recipientMAC.keyNumber)"
        : "key \(recipientMAC.keyNumber) \(recipientMAC.status.rawValue)",
      recipientMAC.status == .valid ? .plain : .fault)
  }

  /// Returns the message fields whose values differ between recipients, the most informative first.
  private func differingFields(_ sentMessage: SentMessage) -> [MessageField.Kind] {
    guard let first = sentMessage.copies.first?.message else { return [] }
    let fieldKinds: [MessageField.Kind] = sentMessage.copies.filter { $0.message != first }.flatMap
    {
      formatter.differences(first, $0.message).map(\.kind)
    }.uniqued().filter { $0 != .authenticator }  // MACs have their own column.
    let priorityFields: [MessageField.Kind] = [
      .view, .sequence, .digest, .stateDigest, .result, .sender,
    ]
    let orderedFields =
      priorityFields.filter(fieldKinds.contains)
      + fieldKinds.filter { !priorityFields.contains($0) }
    // Different digests imply different requests, so listing the requests too is redundant.
    return orderedFields.contains(.digest)
      ? orderedFields.filter { $0 != .requests } : orderedFields
  }

  /// Lists the first three of `fields` with their values in one recipient's copy of a message, as
  /// in `digest B`.
  private func differingValuesText(_ copy: SentCopy, _ fields: [MessageField.Kind]) -> String {
    let messageFields = formatter.fields(copy.message)
    return fields.prefix(3).map { kind in
      let value =
        messageFields.first { $0.kind == kind && !$0.isNested }?.briefValue ?? text(glyphs.empty)
      return "\(kind.shortName) \(value)"
    }.joined(separator: ", ")
  }

  /// Returns a message's recipient, distinguishing a replica from its twin (a second instance with
  /// the same identity).
  func recipient(_ copy: SentCopy) -> LinkEndpoint {
    let isTwin =
      scene.inFlight.first { $0.id == copy.id }?.toTwin
      ?? copy.traceEvents.contains(where: \.kind.isAtTwin)
    return LinkEndpoint(principal: copy.to, isTwin: isTwin)
  }

  func recipientRow(
    _ copy: SentCopy, _ sentMessage: SentMessage, _ columns: RecipientTableColumns, _ width: Int
  ) -> [Span] {
    let hasJustChanged = copy.traceEvents.last?.step == world.step
    let differsFromFirst = copy.message != sentMessage.copies.first?.message
    let valuesText = differingValuesText(copy, columns.differingFields)
    let truncatedValues = valuesText.truncated(
      toColumns: columns.valueWidth - 1, ellipsis: text(glyphs.ellipsis))
    var spans = [
      Span("#\(copy.id)".leftAligned(columns.idWidth), .muted),
      Span("\(recipient(copy))".leftAligned(columns.recipientWidth), Style(.plain, .bold)),
    ]
    if columns.sendTimeWidth > 0 {
      let sendTime = copy.traceEvents.first?.time ?? sentMessage.time
      spans.append(Span("\(sendTime.roundedSecondsText) s".leftAligned(columns.sendTimeWidth)))
    }
    if columns.valueWidth > 0 {
      spans += [
        Span(truncatedValues, differsFromFirst ? .fault : .plain),
        Span("".leftAligned(columns.valueWidth - truncatedValues.columns)),
      ]
    }
    let status = deliveryStatusText(copy)
    spans += [
      Span(status, .plain.markedAsChanged(if: hasJustChanged)),
      Span("".leftAligned(columns.statusWidth - status.columns)),
    ]
    if columns.macWidth > 0 {
      let mac: Span = macLabel(copy, sentMessage)
      spans.append(Span(mac.text.leftAligned(columns.macWidth), mac.style))
    }
    return (spans + firstFitting(width - spans.columns, outcomeTextVariants(copy, sentMessage)))
      .highlighted(if: isHighlighted(copy, of: sentMessage))
  }

  func isHighlighted(_ copy: SentCopy, of sentMessage: SentMessage) -> Bool {
    scene.highlights.includes(node: copy.to)
      || scene.highlights.includes(copy.message, id: copy.id, from: sentMessage.from, to: copy.to)
  }

  private func deliveryStatusText(_ copy: SentCopy) -> String {
    let outcomeTime = copy.finalStatusTime.map { "\($0.roundedSecondsText) s" } ?? ""
    return switch copy.status {
    case .onItsWay(let arrivalTime): "arrives \(arrivalTime.roundedSecondsText) s"
    case .held: "held"
    case .lost(.withheld): "withheld \(outcomeTime)"
    case .lost: "lost \(outcomeTime)"
    default: "arrived \(outcomeTime)"
    }
  }

  /// Returns alternative texts for what happened to the message, the most detailed first.
  func outcomeTextVariants(_ copy: SentCopy, _ sentMessage: SentMessage) -> [[Span]] {
    var notesSuffix = ""
    if copy.alteration != nil { notesSuffix += ", altered" }
    if let originalMessageID = copy.originalID {
      notesSuffix += ", duplicate of #\(originalMessageID)"
    }
    let statusSymbol = text(scene.glyph(of: copy.status.category))
    switch copy.status {
    case .judged(let result):
      return verdictTextVariants(result).flatMap { firstVerdict -> [[Span]] in
        guard let laterVerdict = copy.deferredResult else {
          return [firstVerdict + [Span(notesSuffix)], firstVerdict]
        }
        let bothVerdicts = verdictTextVariants(laterVerdict.finding).map {
          firstVerdict + [Span(", at \(laterVerdict.time.roundedSecondsText) s ")] + $0
        }
        return bothVerdicts.map { $0 + [Span(notesSuffix)] } + bothVerdicts
      }
    case .lost(let loss):
      let reason = formatter.lossExplanation(loss, sentMessage.from, copy.to)
      return [[Span("\(statusSymbol) \(reason)\(notesSuffix)", .fault)]]
    case .held: return [[Span("\(statusSymbol) held back until released\(notesSuffix)", .muted)]]
    default: return [[Span("\(statusSymbol) in flight\(notesSuffix)", .muted)]]
    }
  }

  /// Returns alternative texts for the outcome of checking a message, such as `✗ rejected by rule
  /// within-watermarks`.
  ///
  /// The most detailed text comes first, so that the caller can pick the first one that fits.
  private func verdictTextVariants(_ result: RuleResult) -> [[Span]] {
    let verdictSymbol = scene.resultSymbol(result)
    let style = verdictSymbol.style
    let surplusVoteNote = result.isSurplusVote ? ", not needed" : ""
    return [
      [
        verdictSymbol,
        Span(" \(result.verdict.label) by rule \(result.rule.name)\(surplusVoteNote)", style),
      ],
      [
        verdictSymbol,
        Span(" \(result.verdict.label) by \(result.rule.name)\(surplusVoteNote)", style),
      ],
      [verdictSymbol, Span(" \(result.verdict.label)\(surplusVoteNote)", style)],
      [
        verdictSymbol,
        Span(" \(result.verdict == .accepted ? "accepted" : result.rule.name)", style),
      ],
      [verdictSymbol, Span(" \(result.verdict.label)", style)],
    ]
  }
}
