internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Gives each request the same label and colour on every tab.
extension Scene {
  /// Returns the colour role of a request; a digest without a label is coloured by its index in
  /// `others`, if listed.
  func role(of digest: Digest?, among others: [Digest] = []) -> Role {
    guard let digest, digest != Batch.null.digest,
      let index = formatter.digests.firstIndex(of: digest) ?? others.firstIndex(of: digest)
    else { return .plain }
    return Role(request: index)
  }

  /// Returns a request's label on a background of the request's colour; empty if `digest` is nil.
  func badge(_ digest: Digest?, padded: Bool = true) -> Span {
    guard let digest else { return Span("") }
    let name: String = requestLabel(digest)
    return Span(
      padded && name.utf8.count < 3 ? " \(name) " : name, Style(role(of: digest), .reverse))
  }

  /// Colours the labels of these requests wherever they occur in a program-generated text.
  func colouring(_ digests: [Digest], in span: Span) -> [Span] {
    guard !digests.isEmpty else { return [span] }
    let names: [String] = digests.map(requestLabel)
    var spans: [Span] = []
    var rest: Substring = span.text[...]
    while let first = rest.first {
      let run: Substring = rest.prefix { $0.isUppercase == first.isUppercase }
      rest = rest[run.endIndex...]
      // A letter followed by a digit, such as R1, names a replica even if a request has the label
      // R.
      let index: Int? = rest.first?.isNumber == true ? nil : names.firstIndex { $0 == run }
      spans.append(
        Span(
          String(run), index.map { Style(role(of: digests[$0]), span.style.emphasis) } ?? span.style
        ))
    }
    return spans
  }

  /// Colours the request labels in a message's description, skipping the message's name and set
  /// names such as P.
  func colouring(_ message: Message, in span: Span) -> [Span] {
    let (digests, separator): ([Digest], Character) =
      switch message {
      case .viewChange(let change): (change.preparedDigests.map(\.digest), "{")
      case .newView(let newView): (newView.prePrepares.map(\.digest), "{")
      default: (message.requestDigest.map { [$0] } ?? [], " ")
      }
    let start: String.Index? =
      separator == " " ? span.text.firstIndex(of: " ") : span.text.lastIndex(of: separator)
    guard let start, !digests.isEmpty else { return [span] }
    return [Span(String(span.text[..<start]), span.style)]
      + colouring(digests, in: Span(String(span.text[start...]), span.style))
  }
}
