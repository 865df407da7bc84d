internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// A line in the details of a message copy.
struct MessageDetailLine {
  var spans: [Span]
  /// Whether clicking the line opens the window for altering the message.
  var alters = false
}

/// Builds the details of one message copy: its verdict, its differences from other copies, its
/// fields, its signature and its history.
extension MessageDrawing {
  /// The width of the margin that holds the section names.
  static let detailIndent = 11

  /// Returns the detail lines for each column, wrapped to the column's width.
  func copyDetails(
    _ copy: SentCopy, _ places: MessageLayout
  ) -> [(region: Region, lines: [MessageDetailLine])] {
    guard let sending = tab.sending else { return [] }
    let formatter = DeliveryFormatter(copy, of: sending, to: recipient(copy), in: world, formatter)
    let fate = [
      verdictPart(formatter, copy), consequencePart(copy), differencePart(copy, sending),
    ]
    let content = [fieldPart(copy), signaturePart(formatter, to: copy.to)]
    let way = [journeyPart(copy, sending), alterationPart(copy, sending)]
    let columns = places.told.count > 1 ? [fate + way, content] : [fate + content + way]
    return zip(places.told, columns).map { region, parts in
      (region, parts.flatMap { $0.lines(region.columns) })
    }
  }

  func mostScroll(_ told: [(region: Region, lines: [MessageDetailLine])]) -> Int {
    told.map { max($0.lines.count - $0.region.rows, 0) }.max() ?? 0
  }

  /// The maximum scroll offset of the selected copy's details at the current screen size.
  var mostMessageScroll: Int {
    guard let copy = tab.copy else { return 0 }
    return mostScroll(copyDetails(copy, messageLayout(BodyLayout(scene).above)))
  }

  // MARK: The verdict

  /// Returns the section with the recipient's verdict, or the verdict it would reach if the copy
  /// arrived now.
  private func verdictPart(_ formatter: DeliveryFormatter, _ copy: SentCopy) -> MessageDetailSection
  {
    var part = MessageDetailSection("at \(recipient(copy))")
    for judgement in formatter.judgements { add(judgement, to: &part) }
    if let whereabouts = formatter.whereabouts { part.add(whereabouts) }
    switch formatter.prediction {
    case .judged(let judgement): add(judgement, to: &part)
    case .lost(let sentence): part.add(sentence)
    case nil: break
    }
    return part
  }

  /// Adds a verdict, followed by the rule's statement and the property that the rule protects.
  private func add(_ judgement: DeliveryFormatter.VerdictText, to part: inout MessageDetailSection)
  {
    let rule = judgement.ruleResult.rule
    part.add(
      [
        Span(judgement.head), Span(rule.name, Style(.plain, .bold)), Span(": \(judgement.reason)"),
      ], after: [scene.mark(judgement.ruleResult), Span(" ")])
    let known = settings.protocol
    let sentence = scene.cluster.counted(rule.sentence(under: settings))
    let section: String = rule.source(in: known).phrase
    part.add([
      Span("Rule (\(section)): \(sentence) ", .quiet),
      Span(rule.protects.sentence, .quiet),
    ])
  }

  /// Returns the section that lists the immediate effects of the copy's arrival.
  private func consequencePart(_ copy: SentCopy) -> MessageDetailSection {
    var part = MessageDetailSection("effects")
    var sent: [String] = []
    for traceEvent in tab.consequences {
      if case .send(_, let message, copy.to, _, _) = traceEvent.kind {
        let kind = message.kind.rawValue
        if !sent.contains(kind) { sent.append(kind) }
      } else if part.lines.count < 6 {
        part.add(formatter.sentence(traceEvent))
      }
    }
    if !sent.isEmpty { part.add("\(recipient(copy)) sends \(sent.joined(separator: ", ")).") }
    return part
  }

  // MARK: Differences

  /// Returns the section that compares the copy, field by field, with its unaltered form and with
  /// the other recipients' copies.
  private func differencePart(_ copy: SentCopy, _ sending: SentMessage) -> MessageDetailSection {
    var part = MessageDetailSection("differs")
    if copy.message != copy.sent, let alteration = copy.alteration {
      let rows = formatter.differences(copy.message, copy.sent)
        .map { "\($0.kind.word) was \($0.other)" }
      part.add(
        "This copy was altered by hand (\(alteration.text)) and is now \(formatter.short(copy.message)). "
          + "When it was sent, \(rows.joined(separator: ", ")).")
    }
    let others: [SentCopy] = sending.copies.filter { $0.message != copy.message }
    for version in others.map(\.message).uniqued() {
      let holders = others.filter { $0.message == version }.map(\.to.description).uniqued().joined(
        separator: ", ")
      for row in formatter.differences(copy.message, version) {
        part.add(
          [
            Span("\(row.kind.name): ", .label), Span(row.one, .fault),
            Span(" here, but \(row.other) for \(holders)"),
          ], after: [Span("\(text(glyphs.differs)) ", .fault)])
      }
    }
    return part
  }

  // MARK: History

  private func journeyPart(_ copy: SentCopy, _ sending: SentMessage) -> MessageDetailSection {
    var part = MessageDetailSection("history")
    for traceEvent in copy.traceEvents {
      let isNew = traceEvent.step == world.step
      part.add(
        [Span(formatter.sentence(traceEvent))],
        after: [
          Span("\(traceEvent.time.rounded) s", .plain.changed(if: isNew)),
          Span("  step \(traceEvent.step)  ", .quiet),
        ])
    }
    if sending.followed < history.step {
      part.add("This history covers events only up to step \(sending.followed).")
    }
    return part
  }

  // MARK: Altering

  /// Returns the section that explains how the copy can be altered, or what would make that
  /// possible.
  private func alterationPart(_ copy: SentCopy, _ sending: SentMessage) -> MessageDetailSection {
    var part = MessageDetailSection("alter")
    part.alters = true
    let enter = Span("Enter Enter ", Style(.key))
    guard copy.status.isPending else {
      let end = copy.traceEvents.last { $0.step <= world.step }?.step ?? sending.step
      part.add(
        "Only a message in flight can be altered. Press \(scene.ascii("←")) to go back to before step \(end)."
      )
      return part
    }
    let hasMACs: Bool = !copy.message.authenticator.isEmpty
    let isUnsigned: Bool = !settings.protocol.signsMessages && world.rulesOff.contains(.authentic)
    let correct: String =
      isUnsigned
      ? "is correct, so it follows the protocol. "
      : "is correct, so its \(hasMACs ? "MACs" : "signed messages") cannot be forged. "
    if world.isFaultySender(sending.from) {
      let ability: String = isUnsigned ? "send" : hasMACs ? "make valid MACs for" : "sign"
      part.add([
        enter, Span("alters this copy. \(sending.from) is faulty, so it can \(ability) anything."),
      ])
      return part
    }
    part.add([enter, Span("corrupts this copy, as a faulty network could.")])
    switch sending.from {
    case .replica(let replica):
      part.add([
        Span("\(replica) \(correct)"),
        Span("\(replica.index) e ", Style(.key)), Span("makes \(replica) faulty, and "),
        Span(": misbehave \(replica) by-hand", Style(.key)),
        Span(" makes it faulty only in the messages you alter or forge."),
      ])
    case .client(let client):
      part.add([
        Span("\(client) \(correct)"),
        Span(": misbehave \(client) mute", Style(.key)), Span(" makes \(client) faulty."),
      ])
    }
    return part
  }
}

/// A named group of lines in the details of a message copy.
struct MessageDetailSection {
  let name: String
  /// The section's lines, each with a prefix; wrapped text is indented by the prefix's width.
  private(set) var lines: [(head: [Span], text: [Span])] = []
  var alters = false

  init(_ name: String) { self.name = name }

  mutating func add(_ text: String) { add([Span(text)]) }

  mutating func add(_ text: [Span], after head: [Span] = []) { lines.append((head, text)) }

  /// Wraps the section to `width`, with the section name in the margin of the first line.
  func lines(_ width: Int) -> [MessageDetailLine] {
    let indent = MessageDrawing.detailIndent
    var told: [MessageDetailLine] = []
    for line in lines {
      let room = width - indent - line.head.columns
      let rows =
        room < 16
        ? (line.head + line.text).wrapped(width: max(width - indent, 1))
        : line.text.wrapped(width: room).enumerated().map { place, row in
          (place == 0 ? line.head : [Span("".left(line.head.columns))]) + row
        }
      for row in rows {
        let name = (told.isEmpty ? name : "").left(indent)
        told.append(
          MessageDetailLine(spans: [Span(name, Style(.label, .bold))] + row, alters: alters))
      }
    }
    return told
  }
}

/// Builds the sections on a message's fields and its authentication.
extension MessageDrawing {
  /// Returns the section that lists each field with its name in the paper, its value and its
  /// meaning.
  func fieldPart(_ copy: SentCopy) -> MessageDetailSection {
    var part = MessageDetailSection("fields")
    let fields = formatter.fields(copy.message).filter {
      $0.kind != .signer && $0.kind != .authenticator
    }
    let width = min((fields.map(\.name.columns).max() ?? 0) + 2, 18)
    for field in fields {
      let meaning = formatter.meaning(of: field, in: copy.message, under: settings)
      part.add(
        [Span(field.value, Style(.plain, .bold))]
          + (meaning.map { [Span("  \($0)", .quiet)] } ?? []),
        after: [Span(field.name.left(width), .label)])
    }
    return part
  }

  /// Returns the section that shows the message's claimed author and whether its signature or MACs
  /// are valid.
  func signaturePart(_ formatter: DeliveryFormatter, to recipient: Principal)
    -> MessageDetailSection
  {
    var part = MessageDetailSection(formatter.hasMACs ? "MACs" : "signature")
    func mark(_ isGood: Bool) -> [Span] {
      isGood
        ? [Span("\(text(glyphs.done)) ", .done)] : [Span("\(text(glyphs.refused)) ", .fault)]
    }
    let authenticator: DeliveryFormatter.AuthenticatorText? =
      formatter.hasMACs ? formatter.authenticator : nil
    let own = authenticator?.heading ?? formatter.signature
    part.add(
      [
        Span(own.claim, own.isGood ? .plain : .fault), Span(own.rest),
        Span(formatter.scheme, .quiet),
      ],
      after: mark(own.isGood))
    add(authenticator?.entries ?? [], for: recipient, to: &part)
    if let relay = formatter.relay { part.add(relay) }
    for embedded in formatter.embeddedAuthenticators {
      let heading: DeliveryFormatter.SignatureText = embedded.heading
      part.add(
        [Span(heading.claim, heading.isGood ? .plain : .fault), Span(heading.rest)],
        after: mark(heading.isGood))
      add(embedded.entries, for: recipient, to: &part)
    }
    if let inside = formatter.carriedSignatures {
      part.add([Span(inside.claim, inside.isGood ? .plain : .fault)], after: mark(inside.isGood))
    }
    for (label, value) in formatter.verification {
      part.add([Span(value)], after: [Span(label.left(12), .label)])
    }
    return part
  }

  /// A row for each MAC; only the recipient's own is shown in full.
  private func add(
    _ entries: [DeliveryFormatter.MACEntry], for recipient: Principal,
    to part: inout MessageDetailSection
  ) {
    let width: Int = entries.map { $0.receiver.description.columns }.max() ?? 0
    for entry in entries {
      let isOwn: Bool = entry.receiver == recipient
      let head: [Span] = [
        Span("  " + "\(entry.receiver)".left(width + 2), isOwn ? .plain.bold : .plain),
        Span("key \(entry.keyNumber)".left(7), .label),
      ]
      let status: Span = Span(entry.status.rawValue, entry.status == .valid ? .done : .fault)
      guard !entry.tag.isEmpty else {
        part.add([status], after: head)
        continue
      }
      let tag: String = isOwn ? entry.tag : entry.tag.prefix(16) + text(glyphs.ellipsis)
      part.add(
        [Span(tag, isOwn ? .plain : .quiet)],
        after: head + [Span(status.text.left(9), status.style)])
    }
  }
}
