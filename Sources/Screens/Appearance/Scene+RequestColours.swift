internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Gives each request a letter (A, B, …) and a colour, by which the user can recognise it on any
/// tab.
extension Scene {
  /// Returns the colour of the request with this digest.
  ///
  /// The colour depends on the request's label (A, B, …). A request without a label is coloured by
  /// its index in `unlabelledDigests`. Unknown requests and the null request get `.plain`.
  func requestColour(of digest: Digest?, among unlabelledDigests: [Digest] = []) -> Role {
    guard let digest, digest != Batch.null.digest,
      let index = formatter.labelledDigests.firstIndex(of: digest)
        ?? unlabelledDigests.firstIndex(of: digest)
    else { return .plain }
    return Role(request: index)
  }

  /// Returns the letter (A, B, …) that labels a request, on a background of the request's colour;
  /// empty if `digest` is nil.
  func colouredLetter(_ digest: Digest?, padded: Bool = true) -> Span {
    guard let digest else { return Span("") }
    let label: String = requestLabel(digest) + forgeryMark(digest)
    return Span(
      padded && label.utf8.count < 3 ? " \(label) " : label,
      Style(requestColour(of: digest), .reverse))
  }

  /// Returns the mark that follows the letter of a request which no client sent; else nothing.
  func forgeryMark(_ digest: Digest) -> String {
    world.forgedDigests.contains(digest) ? text(glyphs.faulty) : ""
  }

  /// Splits a span so that the labels (A, B, …) of the given requests appear in their colours.
  ///
  /// Do not pass text that the user wrote, because its capital letters could be mistaken for
  /// labels.
  func colouringRequestLabels(_ digests: [Digest], in span: Span) -> [Span] {
    guard !digests.isEmpty else { return [span] }
    let labels: [String] = digests.map(requestLabel)
    var spans: [Span] = []
    var rest: Substring = span.text[...]
    while let first = rest.first {
      let segment: Substring = rest.prefix { $0.isUppercase == first.isUppercase }
      rest = rest[segment.endIndex...]
      // Do not mistake the R in a replica name such as R1 for a request's label.
      let index: Int? = rest.first?.isNumber == true ? nil : labels.firstIndex { $0 == segment }
      spans.append(
        Span(
          String(segment),
          index.map { Style(requestColour(of: digests[$0]), span.style.emphasis) } ?? span.style
        ))
    }
    return spans
  }

  /// Colours the letters (A, B, …) that label requests in a message's description.
  ///
  /// The message's name and the names of sets, such as P in a VIEW-CHANGE, are left as they are.
  func colouringRequestLabels(_ message: Message, in span: Span) -> [Span] {
    let (digests, separator): ([Digest], Character) =
      switch message {
      case .viewChange(let change): (change.preparedDigests.map(\.digest), "{")
      case .newView(let newView): (newView.prePrepares.map(\.digest), "{")
      default: (message.requestDigest.map { [$0] } ?? [], " ")
      }
    let colouringStartIndex: String.Index? =
      separator == " " ? span.text.firstIndex(of: " ") : span.text.lastIndex(of: separator)
    guard let colouringStartIndex, !digests.isEmpty else { return [span] }
    return [Span(String(span.text[..<colouringStartIndex]), span.style)]
      + colouringRequestLabels(
        digests, in: Span(String(span.text[colouringStartIndex...]), span.style))
  }
}
