internal import Language
internal import PromptLanguage
internal import Simulation

extension Submission.WrittenLine {
  private static let strikeMark: String = "~~"

  /// Returns the line without the text that Markdown strikes out, as in `1. ~~crash R0~~ heal`.
  ///
  /// A valid command whose value contains the marks, such as `request alice put x ~~a~~`, stays whole.
  func removingStruckOutText(in world: World) -> Submission.WrittenLine {
    let pieces = text.split(separator: Self.strikeMark, omittingEmptySubsequences: false)
    let hasOnlyPairsOfMarks = pieces.count > 1 && !pieces.count.isMultiple(of: 2)
    guard hasOnlyPairsOfMarks, !hasMarksInValue(in: world) else { return self }
    let kept = stride(from: 0, to: pieces.count, by: 2).map { pieces[$0] }.joined(separator: " ")
    let struckOut = stride(from: 1, to: pieces.count, by: 2).map { pieces[$0] }
    // If only a list marker is left, the whole line was struck out.
    let hasWords = kept.contains(where: \.isLetter)
    return Submission.WrittenLine(
      number: number, text: hasWords ? kept.trimmed : "",
      struckOutText: struckOut.joined(separator: " "))
  }

  private func hasMarksInValue(in world: World) -> Bool {
    let vocabulary = PromptContext(world).vocabulary
    let command = try? Command(parsing: ListItem(text)?.text ?? text, in: vocabulary)
    return command?.text.contains(Self.strikeMark) ?? false
  }
}
