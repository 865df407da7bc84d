internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// A request has one letter and one colour on every tab.
extension Scene {
  /// The colour of a request; a digest without a letter is coloured by its place in `others`, if it has one.
  func role(of digest: Digest?, among others: [Digest] = []) -> Role {
    guard let digest, digest != Batch.null.digest,
      let index = formatter.digests.firstIndex(of: digest) ?? others.firstIndex(of: digest)
    else { return .plain }
    return Role(request: index)
  }

  /// The letter on the request's colour; empty without a digest.
  func badge(_ digest: Digest?, padded: Bool = true) -> Span {
    guard let digest else { return Span("") }
    let name: String = letter(digest)
    return Span(
      padded && name.utf8.count < 3 ? " \(name) " : name, Style(role(of: digest), .reverse))
  }

  /// Colours the letters of these requests in a text that the program itself has written.
  func colouring(_ digests: [Digest], in span: Span) -> [Span] {
    guard !digests.isEmpty else { return [span] }
    let names: [String] = digests.map(letter)
    var spans: [Span] = []
    var rest: Substring = span.text[...]
    while let first = rest.first {
      let run: Substring = rest.prefix { $0.isUppercase == first.isUppercase }
      rest = rest[run.endIndex...]
      // R1 is a replica, even when there is a request R.
      let index: Int? = rest.first?.isNumber == true ? nil : names.firstIndex { $0 == run }
      spans.append(
        Span(
          String(run), index.map { Style(role(of: digests[$0]), span.style.emphasis) } ?? span.style
        ))
    }
    return spans
  }

  /// The same for a description of a message, leaving out its name and the names of its sets.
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
