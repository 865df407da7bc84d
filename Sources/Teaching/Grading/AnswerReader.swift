internal import Language
internal import PromptLanguage
internal import Simulation

/// Reads the lines of a written answer in order, and skips the text around its commands.
struct AnswerReader {
  /// What was skipped so far, and why.
  private(set) var warnings: [LineWarning] = []
  private(set) var hasReadCommand: Bool = false
  private var headingLineCount: Int = 0

  /// The most lines of other text, such as a name and a date, before the first command.
  private static let maxHeadingLines: Int = 10
  /// In a quoted reply, an invalid line with more words than this is taken for the question.
  private static let maxWordsOfMistypedCommand: Int = 5
  private static let headingFields: Set<String> = ["id", "student", "group", "team", "date"]
  private static let maxLabelLength: Int = 20
  private static let enclosingMarks: Set<Character> = Set("\"'`*“”„‘’«»「」")

  /// Returns the action of a line in the cluster's present state; nil if the line is skipped.
  ///
  /// - Throws: `LanguageError` for a mistyped command, or one that no submission may use.
  mutating func read(_ line: String, number: Int, in world: World) throws(LanguageError)
    -> Submission.Action?
  {
    let context: PromptContext = PromptContext(world)
    let (marker, text, comment): (String, String, String) = Self.split(line, in: world)
    guard text.contains(where: { $0.isLetter || $0.isNumber }), !TextLines.isBlankOrComment(text)
    else {
      skip(line, number, because: comment.isEmpty ? "it has no command" : "it is a comment")
      return nil
    }
    // At the prompt, `ID=1234` would be a request.
    if !hasReadCommand, text.contains("="),
      Self.headingFields.contains(text.prefix(while: \.isLetter).lowercased())
    {
      skip(line, number, because: "it is a heading")
      return nil
    }
    do throws(LanguageError) {
      let action: Submission.Action = try Submission.Action(parsing: text, in: world)
      if !marker.isEmpty { skip(marker, number, because: "it is not part of the command") }
      if !comment.isEmpty { skip(comment, number, because: "it is a comment") }
      hasReadCommand = true
      return action
    } catch {
      guard let reason = reasonToSkip(text, isQuoted: marker.contains(">"), in: context) else {
        throw error
      }
      skip(line, number, because: reason)
      return nil
    }
  }

  private mutating func reasonToSkip(_ text: String, isQuoted: Bool, in context: PromptContext)
    -> String?
  {
    if text.hasSuffix(":") { return "it is a heading" }
    switch LineKind(of: text, in: context) {
    case .display: return "it does not change the cluster"
    case .playback: return "it has no duration; to wait, write for example `run 1s`"
    case .prose where isQuoted,
      .command where isQuoted && text.split(separator: " ").count > Self.maxWordsOfMistypedCommand:
      return "it is quoted text"
    case .prose where !hasReadCommand && headingLineCount < Self.maxHeadingLines:
      headingLineCount += 1
      return "it looks like a name or a heading"
    case .prose, .command: return nil
    }
  }

  private mutating func skip(_ text: String, _ number: Int, because reason: String) {
    let scalars: String.UnicodeScalarView = text.trimmed.unicodeScalars
    let excerpt: String = String(scalars.prefix(60)) + (scalars.count > 60 ? "…" : "")
    warnings.append(LineWarning(line: number, text: "skipped `\(excerpt)`, because \(reason)"))
  }

  /// Splits a line such as `1. "heal" // both sides` into its parts; a valid command stays whole.
  private static func split(_ line: String, in world: World) -> (
    marker: String, text: String, comment: String
  ) {
    func isCommand(_ text: String) -> Bool {
      (try? Command(parsing: text, in: Vocabulary(world.configuration))) != nil
    }
    let line: String = TextNormalizer.normalized(line)
    if isCommand(line) { return ("", line, "") }
    let commentStart: String.Index =
      ListItem(line).map { isCommand($0.text) } == true ? line.endIndex : startOfComment(in: line)
    let item: ListItem? = ListItem(String(line[..<commentStart]), in: PromptContext(world))
    var text: Substring = (item?.text ?? String(line[..<commentStart])).trimmed[...]
    while let first = text.first, let last = text.dropFirst().last,
      enclosingMarks.isSuperset(of: [first, last])
    {
      text = text.dropFirst().dropLast()
    }
    let label: Substring = label(of: text, in: world)
    return (
      (item?.marker ?? "") + label, String(text[label.endIndex...]), String(line[commentStart...])
    )
  }

  /// Returns a label such as `Q2: ` or `pbft> ` before a canonical command; empty if there is none.
  private static func label(of text: Substring, in world: World) -> Substring {
    guard let mark = text.prefix(maxLabelLength).firstIndex(where: ":：)>".contains),
      case let rest = text[mark...].dropFirst().drop(while: " *".contains),
      (try? Command(parsing: String(rest), in: Vocabulary(world.configuration))) != nil,
      (try? Submission.Action(parsing: String(text), in: world)) == nil
    else { return text.prefix(0) }
    return text[..<rest.startIndex]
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
