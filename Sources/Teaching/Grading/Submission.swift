internal import Language
internal import PromptLanguage
internal import Scenarios
package import Simulation

/// What a student hands in: commands, one on each line, or a saved session of the exercise.
package struct Submission: Sendable {
  /// One line of the submission, with the action that it performs.
  struct Line: Sendable {
    let number: Int
    let action: Action
  }

  enum Action: Sendable {
    /// A line that has not been parsed yet.
    ///
    /// It is parsed just before it runs, because a word such as `primary` depends on the cluster's
    /// state at that time.
    case unparsed(String)
    case command(Command)
    /// Advances the simulation by this many events, as in `step 12`.
    case steps(Int)
  }

  enum Content: Sendable {
    case lines([Line])
    case session(SubmittedSession)
    case unreadable(Grade.SubmissionError)
  }

  package let name: String
  let content: Content
  /// A warning about the file's encoding, if it had to be guessed.
  private(set) var encodingWarning: LineWarning?

  /// The maximum number of commands that are run for one submission.
  static let maxCommands: Int = 1_000
  /// The maximum size of a submitted list of commands.
  private static let maxCommandListBytes: Int = 100_000
  /// The maximum size of a submitted file.
  ///
  /// A list of commands has a stricter limit, `maxCommandListBytes`.
  package static let maxFileBytes: Int = 16_000_000

  /// Reads the bytes of a file, in any encoding that ``DecodedText`` knows.
  package init(_ name: String, bytes: [UInt8], in world: World) {
    do throws(TextProblem) {
      let file: DecodedText = try DecodedText(bytes)
      self.init(name, parsing: file.text, in: world)
      encodingWarning = file.encodingWarning
    } catch { self.init(name, unreadable: error.description) }
  }

  /// Parses a submitted text as a saved session or a list of commands; `world` is the exercise's
  /// cluster.
  package init(_ name: String, parsing text: String, in world: World) {
    self.name = name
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
        .map { Line(number: $0.offset + 1, action: .unparsed($0.element)) })
  }
}

extension Submission.Action {
  /// Parses a line; throws unless it is a simulation command or `step`.
  init(parsing text: String, in world: World) throws(LanguageError) {
    switch try Scenario.Statement(typed: text, in: world) {
    case .command(let command): self = .command(command)
    case .historyCommand(.forward(let count)): self = .steps(count)
    case let statement:
      throw LanguageError(
        line: 1, column: 1, problem: "`\(statement.text)` is not allowed in a submission",
        expected: "step, run or a command that the task allows")
    }
  }
}

extension Grade.SubmissionError {
  init(_ error: LanguageError) { self.init(line: error.line, text: error.message) }
}
