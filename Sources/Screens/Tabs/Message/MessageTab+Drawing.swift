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
    let places = messageLayout(region)
    guard let sending = tab.sending, let chosen = tab.copy else {
      scene.drawLines(&buffer, region.inset(horizontally: 2, vertically: 1), notSent)
      return
    }
    scene.put(&buffer, [messageTitle(sending, chosen, places.title.columns)], in: places.title)
    let width: Int = places.list.region.columns
    let columns = copyColumns(sending, width)
    buffer.put(
      columns.heading, at: places.heading.origin, style: .label, maxWidth: places.heading.columns)
    scene.drawList(&buffer, places.list, selected: sending.copies.firstIndex { $0.id == chosen.id })
    {
      copySpans(sending.copies[$0], sending, columns, width)
    }
    drawTold(&buffer, places, chosen)
  }

  /// Draws the selected copy's details below a divider that names the copy.
  private func drawTold(_ buffer: inout CellBuffer, _ places: MessageLayout, _ copy: SentCopy) {
    let isReading = tab.isReading
    buffer.horizontalLine(
      at: places.line.origin, length: places.line.columns,
      glyph: isReading ? glyphs.heavy.horizontal : glyphs.light.horizontal,
      style: Style(isReading ? .focus : .frame))
    let name = " #\(copy.id) to \(recipient(copy)) "
    buffer.put(
      name, at: places.line.origin.moved(right: 2), style: isReading ? Style(.focus) : .label)
    let told = copyDetails(copy, places)
    for (region, lines) in told {
      let list: ListViewport = ListViewport(region, count: lines.count, offset: tab.scroll)
      scene.drawList(&buffer, list, usesEllipsis: false) { lines[$0].spans }
    }
    let most = mostScroll(told)
    if most > 0 {
      let keys =
        isReading ? "\(scene.ascii("↑ ↓")) scroll, Tab: back to the list" : "Tab: scroll details"
      buffer.put([Span(" \(keys) ", .label)], endingAt: places.line.endX - 2, y: places.line.y)
    }
  }

  /// The placeholder that explains why there is no message to show and how to reach one.
  private var notSent: [[Span]] {
    guard let id = tab.id else {
      return [
        [Span("No message has been sent yet.", Style(.label, .bold))],
        [
          Span(
            scene.keys.translated(
              "Press n to send a request. Press \(scene.ascii("→")) to step forward.")
          )
        ],
      ]
    }
    guard let later = tab.later else {
      return [
        [Span("#\(id) has not been sent on this branch.", Style(.label, .bold))],
        [
          Span(
            scene.keys.translated(
              "\(scene.ascii("→")) steps forward, o switches branch, M or Esc returns to other messages."
            )
          )
        ],
      ]
    }
    return [
      [Span("#\(id) has not been sent yet.", Style(.label, .bold))],
      [
        Span(
          "The message is sent at step \(later), and this is step \(history.step). "
            + "Press \(scene.ascii("→")) to step forward or Enter twice to jump there.")
      ],
    ]
  }

  /// Returns the title row: the message, its sender, its send time, and the number of versions if
  /// the copies differ.
  private func messageTitle(_ sending: SentMessage, _ copy: SentCopy, _ width: Int) -> [Span] {
    let message = copy.message
    let isFaulty = world.isFaultySender(sending.from)
    let name = scene.colouring(message, in: Span(heading(message), scene.style(message).bold))
    let short = Span(" (\(message.kind.short))", .quiet)
    let from = [
      Span("  from "), Span("\(sending.from)", Style(.plain, .bold)),
      Span(isFaulty ? " \(text(glyphs.faulty)) faulty" : "", .fault), claim(message, sending),
    ]
    let isNew = sending.step == world.step
    let when = Span("  sent \(sending.time.rounded) s", .plain.changed(if: isNew))
    let step = Span(", step \(sending.step)", .quiet)
    let stories = Set(sending.copies.map(\.message)).count
    let versions =
      stories > 1 ? [Span("  \(text(glyphs.differs)) \(stories) versions", .fault)] : []
    return fitting(
      width,
      [
        name + [short] + from + [when, step] + versions, name + from + [when, step] + versions,
        name + from + [when] + versions, name + from + versions,
      ])
  }

  /// Returns a "relayed for" or "posing as" note if the message's stated author is not its sender.
  private func claim(_ message: Message, _ sending: SentMessage) -> Span {
    guard message.author != sending.from else { return Span("") }
    return message.isOfAuthor
      ? Span(", relayed for \(message.author)")
      : Span(", posing as \(message.author)", .fault)
  }

  /// Returns a short name for the message, omitting contents that the details list anyway.
  private func heading(_ message: Message) -> String {
    switch message {
    case .viewChange, .newView: "\(message.kind.rawValue) \(message.view?.description ?? "")"
    default: formatter.short(message)
    }
  }

  /// Whether a position lies in the details of the selected copy.
  func isInDetails(at position: Position, _ region: Region) -> Bool {
    guard tab.copy != nil else { return false }
    return messageLayout(region).told.contains { $0.contains(position) }
  }

  /// Returns the click target at a screen position, if any.
  func target(at position: Position, _ region: Region) -> ClickTarget? {
    let places = messageLayout(region)
    guard let sending = tab.sending, let chosen = tab.copy else {
      return nil
    }
    if let row = places.list.index(at: position) {
      return .item(.onTab(MessageAction.choose(sending.copies[row].id)))
    }
    if places.line.contains(position) { return .action(.onTab(MessageAction.pane)) }
    for (region, lines) in copyDetails(chosen, places) {
      let list: ListViewport = ListViewport(region, count: lines.count, offset: tab.scroll)
      if let line = list.index(at: position), lines[line].alters {
        return .action(.onTab(MessageAction.alter))
      }
    }
    return nil
  }
}

/// The regions of the Message tab, shared by drawing and hit testing.
struct MessageLayout {
  let title, heading, line: Region
  let list: ListViewport
  /// The regions for the selected copy's details: two columns on a wide screen, otherwise one.
  let told: [Region]
}

extension MessageDrawing {
  func messageLayout(_ region: Region) -> MessageLayout {
    let copies = tab.sending?.copies ?? []
    let (title, underTitle) = region.split(top: 1)
    let (heading, underHeading) = underTitle.split(top: 1)
    let room = max(underHeading.rows * 2 / 5, 3)
    let (list, underList) = underHeading.split(top: min(copies.count, room))
    let (line, rest) = underList.split(top: 1)
    let here = copies.firstIndex { $0.id == tab.id } ?? 0
    let inner = rest.inset(horizontally: 2)
    let isWide = region.columns >= 130
    return MessageLayout(
      title: title.inset(horizontally: 1), heading: heading.inset(horizontally: 2),
      line: line.inset(horizontally: 1),
      list: ListViewport(list.inset(horizontally: 2), count: copies.count, centring: here),
      told: isWide ? inner.columns(2, gap: 4) : [inner])
  }
}

/// The column widths of the list of a message's copies.
struct CopyColumns {
  let number: Int
  let to: Int
  /// The width of the send-time column; zero if it does not fit.
  let sent: Int
  /// The names of the fields in which the copies differ.
  let fields: [MessageField.Kind]
  let says: Int
  let fate: Int
  /// The width of the column for the recipient's MAC; zero for a signed message.
  let mac: Int

  var heading: String {
    "copy".left(number) + "to".left(to) + (sent > 0 ? "sent".left(sent) : "")
      + (says > 0 ? "value".left(says) : "") + "status".left(fate)
      + (mac > 0 ? "MAC".left(mac) : "") + "verdict"
  }
}

/// The list of the copies of a message.
extension MessageDrawing {
  func copyColumns(_ sending: SentMessage, _ width: Int) -> CopyColumns {
    let number = (sending.copies.map { "#\($0.id)".columns }.max() ?? 2) + 1
    let to = max((sending.copies.map { "\(recipient($0))".columns }.max() ?? 2) + 1, 4)
    let fate = (sending.copies.map { fateText($0).columns }.max() ?? 0) + 3
    let sent = width >= 96 ? 9 : 0
    let fields = differingFields(sending)
    let says = (sending.copies.map { saysText($0, fields).columns }.max() ?? 0) + 2
    let hasMACs: Bool = sending.copies.contains { !$0.message.authenticator.isEmpty }
    let mac: Int =
      hasMACs ? (sending.copies.map { macLabel($0, sending).columns }.max() ?? 0) + 2 : 0
    let room = max(width - number - to - sent - fate - mac - 20, 0)
    return CopyColumns(
      number: max(number, 5), to: to, sent: sent, fields: fields,
      says: fields.isEmpty ? 0 : min(says, max(room, 10)), fate: fate, mac: mac)
  }

  /// Describes the MAC that a copy's recipient checks, such as `key 0 valid`.
  private func macLabel(_ copy: SentCopy, _ sending: SentMessage) -> Span {
    let delivery: DeliveryFormatter = DeliveryFormatter(
      copy, of: sending, to: recipient(copy), in: world, formatter)
    guard delivery.hasMACs, let own = delivery.ownMAC else { return Span("none", .fault) }
    return Span(
      own.status == .oldKey
        ? "old key \(own.keyNumber)" : "key \(own.keyNumber) \(own.status.rawValue)",
      own.status == .valid ? .plain : .fault)
  }

  /// Returns the fields in which the copies differ, the most informative first.
  private func differingFields(_ sending: SentMessage) -> [MessageField.Kind] {
    guard let first = sending.copies.first?.message else { return [] }
    let names: [MessageField.Kind] = sending.copies.filter { $0.message != first }.flatMap {
      formatter.differences(first, $0.message).map(\.kind)
    }.uniqued().filter { $0 != .authenticator }  // MACs have their own column.
    let telling: [MessageField.Kind] = [.view, .sequence, .digest, .stateDigest, .result, .sender]
    let known = telling.filter(names.contains) + names.filter { !telling.contains($0) }
    // Different digests imply different requests, so listing the requests too is redundant.
    return known.contains(.digest) ? known.filter { $0 != .requests } : known
  }

  /// Returns this copy's values for the fields in which the copies differ, such as `digest B`.
  private func saysText(_ copy: SentCopy, _ fields: [MessageField.Kind]) -> String {
    let own = formatter.fields(copy.message)
    return fields.prefix(3).map { kind in
      let value = own.first { $0.kind == kind && !$0.isNested }?.brief ?? text(glyphs.empty)
      return "\(kind.word) \(value)"
    }.joined(separator: ", ")
  }

  /// Returns a copy's recipient, distinguishing a replica from its twin (a second instance with the
  /// same identity).
  func recipient(_ copy: SentCopy) -> LinkEndpoint {
    let isTwin =
      scene.inFlight.first { $0.id == copy.id }?.toTwin
      ?? copy.traceEvents.contains(where: \.kind.isOfTwin)
    return LinkEndpoint(name: copy.to, isTwin: isTwin)
  }

  func copySpans(
    _ copy: SentCopy, _ sending: SentMessage, _ columns: CopyColumns, _ width: Int
  ) -> [Span] {
    let isNew = copy.traceEvents.last?.step == world.step
    let isOdd = copy.message != sending.copies.first?.message
    let says = saysText(copy, columns.fields)
    let cut = says.cut(columns: columns.says - 1, ellipsis: text(glyphs.ellipsis))
    var spans = [
      Span("#\(copy.id)".left(columns.number), .quiet),
      Span("\(recipient(copy))".left(columns.to), Style(.plain, .bold)),
    ]
    if columns.sent > 0 {
      let first = copy.traceEvents.first?.time ?? sending.time
      spans.append(Span("\(first.rounded) s".left(columns.sent)))
    }
    if columns.says > 0 {
      spans += [Span(cut, isOdd ? .fault : .plain), Span("".left(columns.says - cut.columns))]
    }
    let fate = fateText(copy)
    spans += [Span(fate, .plain.changed(if: isNew)), Span("".left(columns.fate - fate.columns))]
    if columns.mac > 0 {
      let mac: Span = macLabel(copy, sending)
      spans.append(Span(mac.text.left(columns.mac), mac.style))
    }
    return spans + fitting(width - spans.columns, verdictSpans(copy, sending))
  }

  private func fateText(_ copy: SentCopy) -> String {
    let decided = copy.decided.map { "\($0.rounded) s" } ?? ""
    return switch copy.status {
    case .onItsWay(let due): "arrives \(due.rounded) s"
    case .held: "held"
    case .lost(.withheld): "withheld \(decided)"
    case .lost: "lost \(decided)"
    default: "arrived \(decided)"
    }
  }

  /// Returns alternative wordings of the recipient's verdict on a copy, longest first.
  private func verdictSpans(_ copy: SentCopy, _ sending: SentMessage) -> [[Span]] {
    var notes = ""
    if copy.alteration != nil { notes += ", altered" }
    if let original = copy.original { notes += ", duplicate of #\(original)" }
    let mark = text(scene.glyph(of: copy.status.mark))
    switch copy.status {
    case .judged(let finding):
      return variants(finding).flatMap { first -> [[Span]] in
        guard let later = copy.judgedLater else { return [first + [Span(notes)], first] }
        let second = variants(later.finding).map {
          first + [Span(", at \(later.time.rounded) s ")] + $0
        }
        return second.map { $0 + [Span(notes)] } + second
      }
    case .lost(let loss):
      let reason = formatter.reason(loss, sending.from, copy.to)
      return [[Span("\(mark) \(reason)\(notes)", .fault)]]
    case .held: return [[Span("\(mark) held back until released\(notes)", .quiet)]]
    default: return [[Span("\(mark) in flight\(notes)", .quiet)]]
    }
  }

  /// Returns wordings of a rule result, longest first, such as `✗ rejected by rule
  /// within-watermarks`.
  private func variants(_ finding: RuleResult) -> [[Span]] {
    let mark = scene.mark(finding)
    let style = mark.style
    let spare = finding.isSpareVote ? ", not needed" : ""
    return [
      [mark, Span(" \(finding.verdict.label) by rule \(finding.rule.name)\(spare)", style)],
      [mark, Span(" \(finding.verdict.label) by \(finding.rule.name)\(spare)", style)],
      [mark, Span(" \(finding.verdict.label)\(spare)", style)],
      [mark, Span(" \(finding.verdict == .accepted ? "accepted" : finding.rule.name)", style)],
      [mark, Span(" \(finding.verdict.label)", style)],
    ]
  }
}
