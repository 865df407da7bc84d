internal import Language
internal import PromptLanguage
internal import Simulation

/// A line of a written answer such as `1. "heal" // both sides`, split into its parts.
struct AnswerLine {
  /// A list marker or a label before the text.
  let marker: String
  let text: String
  /// The words after a canonical command, such as those in parentheses or after a dash.
  let remark: String
  /// The text from `//` on, which never changes the meaning of the line.
  let comment: String

  private static let maxLabelLength: Int = 20
  private static let enclosingMarks: Set<Character> = Set("\"'`*“”„‘’«»「」")
  private static let remarkOpenings: [String] = [
    " (", " - ", " – ", " — ", " -- ", "（", ". ", ", because ", " because ", ", so ", " so ",
    " -> ", " => ",
  ]

  /// Splits a line; a valid command stays whole.
  init(_ line: String, in context: PromptContext) {
    func isCommand(_ text: some StringProtocol) -> Bool {
      (try? Command(parsing: String(text), in: context.vocabulary)) != nil
    }
    let line: String = TextNormalizer.normalized(line)
    guard !isCommand(line) else {
      (marker, text, remark, comment) = ("", line, "", "")
      return
    }
    let commentStart: String.Index =
      ListItem(line).map { isCommand($0.text) } == true
      ? line.endIndex : Self.startOfComment(in: line)
    let item: ListItem? = ListItem(String(line[..<commentStart]), in: context)
    let body: Substring = Self.withoutEnclosingMarks(item?.text[...] ?? line[..<commentStart])
    var (label, command, aside): (Substring, Substring, Substring) = ("", body, "")
    if PromptCommand.commands(meantBy: String(body), in: context) == nil {
      let ends: [String.Index] =
        Self.remarkOpenings.compactMap { body.firstRange(of: $0)?.lowerBound }.sorted()
      let lastWordEnd: String.Index =
        body.lastIndex { !".,!".contains($0) }.map(body.index(after:)) ?? body.endIndex
      for end in [body.endIndex, lastWordEnd] + ends {
        let starts: [String.Index] = [body.startIndex, Self.endOfLabel(in: body[..<end])]
        guard
          let start = starts.first(where: { isCommand(Self.withoutEnclosingMarks(body[$0..<end])) })
        else { continue }
        (label, command, aside) = (
          body[..<start], Self.withoutEnclosingMarks(body[start..<end]),
          end == lastWordEnd ? "" : body[end...]
        )
        break
      }
    }
    (marker, text) = ((item?.marker ?? "") + label, String(command))
    (remark, comment) = (String(aside), String(line[commentStart...]))
  }

  private static func withoutEnclosingMarks(_ text: Substring) -> Substring {
    var text: Substring = String(text).trimmed[...]
    while let first = text.first, let last = text.dropFirst().last,
      enclosingMarks.isSuperset(of: [first, last])
    {
      text = text.dropFirst().dropLast()
    }
    return text
  }

  /// Returns the position after a label such as `Q2: ` or `pbft> `, or else the text's start.
  private static func endOfLabel(in text: Substring) -> String.Index {
    guard let mark = text.prefix(maxLabelLength).firstIndex(where: ":：)>".contains) else {
      return text.startIndex
    }
    return text[mark...].dropFirst().drop(while: " *".contains).startIndex
  }

  /// Returns the position of a `//` that is not in a quoted value or a URL, or else the line's end.
  private static func startOfComment(in line: String) -> String.Index {
    var isQuoted: Bool = false
    for index in line.indices {
      if line[index] == "\"" { isQuoted.toggle() }
      if !isQuoted, line[index...].hasPrefix("//"), line[..<index].last != ":" { return index }
    }
    return line.endIndex
  }
}
