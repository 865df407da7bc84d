internal import Language
internal import PromptLanguage
internal import Scenarios
package import Simulation

/// What a student hands in: commands, one on each line, or a saved session of the exercise.
package struct Submission: Sendable {
  /// A line of a written answer.
  ///
  /// It is read just before it runs, because a word such as `primary` depends on the cluster's
  /// state at that time.
  struct WrittenLine: Sendable {
    let number: Int
    let text: String
    /// What the student has struck out, once it has been removed from `text`.
    var struckOutText: String = ""
  }

  enum Action: Sendable {
    case command(Command)
    /// Advances the simulation by this many events, as in `step 12`.
    case steps(Int)
    case jump(Jump)
  }

  indirect enum Content: Sendable {
    case lines([WrittenLine])
    case session(SubmittedSession)
    case unreadable(Grade.SubmissionError)
  }

  package let name: String
  let content: Content
  /// Whether the file is not in UTF-8; a session is then read only up to the first such line.
  package var isInOtherEncoding: Bool = false
  /// Whether the file has nothing but white space.
  private(set) var isEmpty: Bool = false

  /// The maximum number of commands that are run for one submission.
  ///
  /// All submissions run in one process, so none may take unlimited time or memory.
  static let maxCommands: Int = 1_000
  static let tooLongMessage: String =
    "the submission is too long (expected at most \(maxCommands) commands)"
  /// The maximum size of a submitted list of commands.
  private static let maxCommandListBytes: Int = 100_000
  /// The maximum size of a submitted file.
  ///
  /// A list of commands has a stricter limit, `maxCommandListBytes`.
  package static let maxFileBytes: Int = 16_000_000

  /// Parses a submitted text as a saved session or a list of commands; `world` is the exercise's
  /// cluster.
  ///
  /// A text that starts with a tag is read as HTML even if `isHTML` is false.
  package init(_ name: String, parsing source: String, isHTML: Bool = false, in world: World) {
    self.name = name
    let text: String =
      isHTML || HTMLText.isMarkup(source)
      ? HTMLText(source) { (try? Command(parsing: $0, in: Vocabulary(world.configuration))) != nil }
        .text : source
    isEmpty = text.allSatisfy(\.isWhitespace)
    do throws(LanguageError) {
      content =
        try SubmittedSession(text, in: world.configuration).map(Content.session)
        ?? Self.commandList(text)
    } catch { content = .unreadable(Grade.SubmissionError(error)) }
  }

  /// Creates a submission for a file that could not be read.
  package init(_ name: String, unreadable problem: String) {
    self.name = name
    content = .unreadable(Grade.SubmissionError(line: 1, text: problem))
  }

  /// Creates a submission for a text file in an encoding that the program does not read.
  package init(_ name: String, notInUTF8AtLine line: Int) {
    self.name = name
    content = .unreadable(
      Grade.SubmissionError(line: line, text: "the text is not in UTF-8; save the file as UTF-8"))
    isInOtherEncoding = true
  }

  private static func commandList(_ text: String) -> Content {
    guard text.utf8.count <= maxCommandListBytes else {
      let limitText: String =
        "at most \(maxCommandListBytes / 1_000) kB of commands, or a saved session"
      return .unreadable(
        Grade.SubmissionError(line: 1, text: "the file is too long; expected \(limitText)"))
    }
    guard !text.allSatisfy(\.isWhitespace) else {
      return .unreadable(
        Grade.SubmissionError(line: 1, text: "the file is empty; expected one command on each line")
      )
    }
    return .lines(
      TextLines(text).enumerated().filter { !TextLines.isBlankOrComment($0.element) }
        .map { WrittenLine(number: $0.offset + 1, text: $0.element) })
  }
}

extension Submission.Action {
  var text: String {
    switch self {
    case .command(let command): command.text
    case .steps(let count): "step \(count)"
    case .jump(let jump): jump.text
    }
  }

  var isJump: Bool { if case .jump = self { true } else { false } }

  /// Returns the actions of a line's commands; throws unless each is a simulation command or moves in time.
  static func actions(of commands: [PromptCommand]) throws(LanguageError) -> [Self] {
    try commands.map { command throws(LanguageError) in
      switch command {
      case .statement(.command(let command)): return .command(command)
      case .statement(.historyCommand(.forward(let count))): return .steps(count)
      default:
        if let jump = Submission.Jump(command) { return .jump(jump) }
        throw LanguageError(
          line: 1, column: 1, problem: "`\(command.text)` is not allowed in a submission",
          expected: "step, run or a command that the task allows")
      }
    }
  }
}

extension Grade.SubmissionError {
  init(_ error: LanguageError) { self.init(line: error.line, text: error.message) }
}
