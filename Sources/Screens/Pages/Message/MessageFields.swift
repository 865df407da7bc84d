internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// What a message says, and who has signed it.
extension Scene {
  /// Every field by the paper's name, with its value and what it means.
  func fieldPart(_ copy: SentCopy) -> MessageDetailSection {
    var part = MessageDetailSection("fields")
    let fields = formatter.fields(copy.message).filter { $0.name != "signed by" }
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

  /// Whom it says it comes from, whose key has really signed it, and what follows.
  func signaturePart(_ formatter: DeliveryFormatter) -> MessageDetailSection {
    var part = MessageDetailSection("signature")
    func mark(_ isGood: Bool) -> [Span] {
      isGood
        ? [Span("\(text(glyphs.done)) ", .done)] : [Span("\(text(glyphs.refused)) ", .fault)]
    }
    let own = formatter.signature
    part.add(
      [
        Span(own.claim, own.isGood ? .plain : .fault), Span(own.rest),
        Span(formatter.scheme, .quiet),
      ],
      after: mark(own.isGood))
    if let relay = formatter.relay { part.add(relay) }
    if let inside = formatter.carriedSignatures {
      part.add([Span(inside.claim, inside.isGood ? .plain : .fault)], after: mark(inside.isGood))
    }
    for (label, value) in formatter.verification {
      part.add([Span(value)], after: [Span(label.left(12), .label)])
    }
    return part
  }
}
