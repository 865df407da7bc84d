internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// A line of the details of a copy.
struct ToldLine {
  var spans: [Span]
  /// A click on it opens the window of alterations.
  var alters = false
}

/// The details of one copy: its verdict, how it differs, its fields, its signature and its journey.
extension Scene {
  /// The room for the names of the parts.
  static let toldIndent = 11

  /// The lines of each column, broken to its width.
  func copyDetails(
    _ copy: SentCopy, _ places: MessagePlaces
  ) -> [(region: Region, lines: [ToldLine])] {
    guard let sending = model.inspected.sending else { return [] }
    let speaker = CopySpeaker(copy, of: sending, to: recipient(copy), in: world, speaker)
    let fate = [
      verdictPart(speaker, copy), consequencePart(copy), differencePart(copy, sending),
    ]
    let content = [fieldPart(copy), signaturePart(speaker)]
    let way = [journeyPart(copy, sending), alterationPart(copy, sending)]
    let columns = places.told.count > 1 ? [fate + way, content] : [fate + content + way]
    return zip(places.told, columns).map { region, parts in
      (region, parts.flatMap { $0.lines(region.columns) })
    }
  }

  func mostScroll(_ told: [(region: Region, lines: [ToldLine])]) -> Int {
    told.map { max($0.lines.count - $0.region.rows, 0) }.max() ?? 0
  }

  /// How far the details of the chosen copy can be scrolled on the present size of the screen.
  var mostMessageScroll: Int {
    guard let copy = model.inspected.copy else { return 0 }
    return mostScroll(copyDetails(copy, messagePagePlaces(currentStrip.above)))
  }

  // MARK: The verdict

  /// What its recipient made of it, or would if it arrived now.
  private func verdictPart(_ speaker: CopySpeaker, _ copy: SentCopy) -> ToldPart {
    var part = ToldPart("at \(recipient(copy))")
    for judgement in speaker.judgements { add(judgement, to: &part) }
    if let whereabouts = speaker.whereabouts { part.add(whereabouts) }
    switch speaker.outlook {
    case .judged(let judgement): add(judgement, to: &part)
    case .lost(let sentence): part.add(sentence)
    case nil: break
    }
    return part
  }

  /// A verdict with its rule, what the rule says and what it protects.
  private func add(_ judgement: CopySpeaker.Judgement, to part: inout ToldPart) {
    let rule = judgement.finding.rule
    part.add(
      [
        Span(judgement.head), Span(rule.name, Style(.plain, .bold)), Span(": \(judgement.reason)"),
      ], after: [mark(judgement.finding), Span(" ")])
    let known = settings.protocol
    let sentence = cluster.counted(rule.sentence(in: known))
    let source: String = rule.section(in: known)
    let section: String = source.first?.isNumber == true ? "section \(source)" : source
    part.add([
      Span("Rule (\(section)): \(sentence) ", .quiet),
      Span(rule.protects.sentence, .quiet),
    ])
  }

  /// What its arrival led to at once.
  private func consequencePart(_ copy: SentCopy) -> ToldPart {
    var part = ToldPart("effects")
    var sent: [String] = []
    for happening in model.inspected.consequences {
      if case .send(_, let message, copy.to, _, _) = happening.kind {
        let kind = message.kind.rawValue
        if !sent.contains(kind) { sent.append(kind) }
      } else if part.lines.count < 6 {
        part.add(speaker.sentence(happening))
      }
    }
    if !sent.isEmpty { part.add("\(recipient(copy)) sends \(sent.joined(separator: ", ")).") }
    return part
  }

  // MARK: How it differs

  /// Field by field, from what the others get and from what it was before it was altered.
  private func differencePart(_ copy: SentCopy, _ sending: Sending) -> ToldPart {
    var part = ToldPart("differs")
    if copy.message != copy.sent, let alteration = copy.alteration {
      let rows = speaker.differences(copy.message, copy.sent)
        .map { "\(Self.word($0.name)) was \($0.other)" }
      part.add(
        "This copy was altered by hand (\(alteration.text)) and is now \(speaker.short(copy.message)). "
          + "When it was sent, \(rows.joined(separator: ", ")).")
    }
    let others: [SentCopy] = sending.copies.filter { $0.message != copy.message }
    for version in others.map(\.message).uniqued() {
      let holders = others.filter { $0.message == version }.map(\.to.description).uniqued().joined(
        separator: ", ")
      for row in speaker.differences(copy.message, version) {
        part.add(
          [
            Span("\(row.name): ", .label), Span(row.one, .fault),
            Span(" here, but \(row.other) for \(holders)"),
          ], after: [Span("\(text(glyphs.differs)) ", .fault)])
      }
    }
    return part
  }

  // MARK: Its journey

  private func journeyPart(_ copy: SentCopy, _ sending: Sending) -> ToldPart {
    var part = ToldPart("history")
    for happening in copy.happenings {
      let isNew = happening.step == world.step
      part.add(
        [Span(speaker.sentence(happening))],
        after: [
          Span("\(time(happening.time)) s", .plain.changed(if: isNew)),
          Span("  step \(happening.step)  ", .quiet),
        ])
    }
    if sending.followed < model.history.step {
      part.add("This history covers events only up to step \(sending.followed).")
    }
    return part
  }

  // MARK: Altering

  /// Whether it can be altered, and what would make it possible.
  private func alterationPart(_ copy: SentCopy, _ sending: Sending) -> ToldPart {
    var part = ToldPart("alter")
    part.alters = true
    let enter = Span("Enter ", Style(.key))
    guard copy.status.isPending else {
      let end = copy.happenings.last { $0.step <= world.step }?.step ?? sending.step
      part.add(
        "Only a message in flight can be altered. Press \(ascii("←")) to go back to before step \(end)."
      )
      return part
    }
    if world.isFaultySender(sending.from) {
      part.add([
        enter, Span("alters this copy. \(sending.from) is faulty, so it can sign anything."),
      ])
      return part
    }
    part.add([enter, Span("corrupts this copy, as a faulty network could.")])
    switch sending.from {
    case .replica(let replica):
      part.add([
        Span("\(replica) is correct, so its signed messages cannot be forged. "),
        Span("\(replica.index) e ", Style(.key)), Span("makes \(replica) faulty, and "),
        Span(": misbehave \(replica) by-hand", Style(.key)),
        Span(" makes it faulty only in the messages you alter or forge."),
      ])
    case .client(let client):
      part.add([
        Span("\(client) is correct, so its signed messages cannot be forged. "),
        Span(": misbehave \(client) mute", Style(.key)), Span(" makes \(client) faulty."),
      ])
    }
    return part
  }
}

/// Some lines under one name.
struct ToldPart {
  let name: String
  /// Each with what stands before it; what follows a break is as far in as the text.
  private(set) var lines: [(head: [Span], text: [Span])] = []
  var alters = false

  init(_ name: String) { self.name = name }

  mutating func add(_ text: String) { add([Span(text)]) }

  mutating func add(_ text: [Span], after head: [Span] = []) { lines.append((head, text)) }

  /// Broken to a width: the name at the left of the first, all others as far in.
  func lines(_ width: Int) -> [ToldLine] {
    let indent = Scene.toldIndent
    var told: [ToldLine] = []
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
        told.append(ToldLine(spans: [Span(name, Style(.label, .bold))] + row, alters: alters))
      }
    }
    return told
  }
}
