internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// How wide the columns of the list of copies are, and what stands in them.
struct CopyColumns {
  let number: Int
  let to: Int
  /// When each was sent; zero where there is no room for it.
  let sent: Int
  /// The names of the fields in which the copies differ.
  let fields: [String]
  let says: Int
  let fate: Int

  var heading: String {
    "copy".left(number) + "to".left(to) + (sent > 0 ? "sent".left(sent) : "")
      + (says > 0 ? "value".left(says) : "") + "status".left(fate) + "verdict"
  }
}

/// The list of the copies of a message.
extension Scene {
  func copyColumns(_ sending: SentMessage, _ width: Int) -> CopyColumns {
    let number = (sending.copies.map { "#\($0.id)".columns }.max() ?? 2) + 1
    let to = max((sending.copies.map { "\(recipient($0))".columns }.max() ?? 2) + 1, 4)
    let fate = (sending.copies.map { fateText($0).columns }.max() ?? 0) + 3
    let sent = width >= 96 ? 9 : 0
    let fields = differingFields(sending)
    let says = (sending.copies.map { saysText($0, fields).columns }.max() ?? 0) + 2
    let room = max(width - number - to - sent - fate - 20, 0)
    return CopyColumns(
      number: max(number, 5), to: to, sent: sent, fields: fields,
      says: fields.isEmpty ? 0 : min(says, max(room, 10)), fate: fate)
  }

  /// The fields in which the copies differ, the most telling ones first.
  private func differingFields(_ sending: SentMessage) -> [String] {
    guard let first = sending.copies.first?.message else { return [] }
    let names: [String] = sending.copies.filter { $0.message != first }.flatMap {
      formatter.differences(first, $0.message).map(\.name)
    }.uniqued()
    let telling = ["v view", "n sequence", "d digest", "d state digest", "r result", "sender"]
    let known = telling.filter(names.contains) + names.filter { !telling.contains($0) }
    // The requests differ because their digest does; the sender is told with the signature.
    return known.contains("d digest") ? known.filter { $0 != "m requests" } : known
  }

  /// `digest B`: what this copy says where not all say the same.
  private func saysText(_ copy: SentCopy, _ fields: [String]) -> String {
    let own = formatter.fields(copy.message)
    return fields.prefix(3).map { name in
      let value = own.first { $0.name == name }?.brief ?? text(glyphs.empty)
      return "\(Self.word(name)) \(value)"
    }.joined(separator: ", ")
  }

  /// `digest` of `d digest`: the word beside the paper's letter, or `seq`.
  static func word(_ field: String) -> String {
    let words = field.split(separator: " ")
    if field == "n sequence" { return "seq" }
    return words.count > 1 && words[0].count == 1
      ? words.dropFirst().joined(separator: " ") : field
  }

  /// Whom a copy goes to: of two copies of a replica that one which gets it.
  func recipient(_ copy: SentCopy) -> LinkEndpoint {
    let isTwin =
      inFlight.first { $0.id == copy.id }?.toTwin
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
      spans.append(Span("\(time(first)) s".left(columns.sent)))
    }
    if columns.says > 0 {
      spans += [Span(cut, isOdd ? .fault : .plain), Span("".left(columns.says - cut.columns))]
    }
    let fate = fateText(copy)
    spans += [Span(fate, .plain.changed(if: isNew)), Span("".left(columns.fate - fate.columns))]
    return spans + fitting(width - spans.columns, verdictSpans(copy, sending))
  }

  private func fateText(_ copy: SentCopy) -> String {
    let decided = copy.decided.map { "\(time($0)) s" } ?? ""
    return switch copy.status {
    case .onItsWay(let due): "arrives \(time(due)) s"
    case .held: "held"
    case .lost(.withheld): "withheld \(decided)"
    case .lost: "lost \(decided)"
    default: "arrived \(decided)"
    }
  }

  /// The verdict in ever fewer words.
  private func verdictSpans(_ copy: SentCopy, _ sending: SentMessage) -> [[Span]] {
    var notes = ""
    if copy.alteration != nil { notes += ", altered" }
    if let original = copy.original { notes += ", duplicate of #\(original)" }
    let mark = text(glyph(of: copy.status.mark))
    switch copy.status {
    case .judged(let finding):
      return variants(finding).flatMap { first -> [[Span]] in
        guard let later = copy.judgedLater else { return [first + [Span(notes)], first] }
        let second = variants(later.finding).map {
          first + [Span(", at \(time(later.time)) s ")] + $0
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

  /// `✗ rejected by rule within-watermarks`.
  private func variants(_ finding: RuleResult) -> [[Span]] {
    let mark = mark(finding)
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
