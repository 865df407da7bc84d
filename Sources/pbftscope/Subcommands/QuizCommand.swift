internal import ArgumentParser
internal import Language
internal import PBFT
internal import Platform
internal import Scenarios
internal import Simulation
internal import Teaching

/// `pbftscope quiz`: asks or exports questions generated from a simulation.
struct QuizCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "quiz",
    abstract: "Take a quiz on PBFT, or export its questions.",
    discussion: """
      Each question is about one step of a scenario, and the simulation computes the answer. The same \
      scenario and seed give the same questions. The kinds of question are:

      \(QuizKind.allCases.map { "  \($0.keyword.padded(18))\($0.title)" }.joined(separator: "\n"))

      EXAMPLE:
        pbftscope quiz --count 20 --export html --key -o quiz.html
      """)

  @Argument(
    help: "The scenario to ask about. Default: the built-in lessons.",
    completion: .scenario, transform: resolveScenarioPath)
  var file: String?

  @Option(
    help: "Ask only these kinds of question, such as phase,o-set.",
    completion: .list(QuizKind.allCases.map(\.keyword)))
  var kind: [String] = []

  @Option(help: "The random seed that selects the questions.")
  var seed: UInt64 = 1

  @Option(help: "Derive the seed from a name, to give each student a different quiz.")
  var seedFrom: String?

  @Option(help: "The number of questions.")
  var count = 10

  @Option(help: "Export the questions instead of asking them.")
  var export: QuizSheet.Format?

  @Flag(help: "Add an answer key to a Markdown or HTML export.")
  var key = false

  @Option(
    name: [.short, .long],
    help: "The file to write; for qti, a .zip file or a folder. Default: stdout.",
    completion: .file())
  var output: String?

  func run() throws {
    guard (1...1_000).contains(count) else {
      throw fail("--count \(count): expected a number from 1 to 1000")
    }
    guard export != nil || output == nil else { throw fail("--output needs --export and a format") }
    guard export != .qti || output != nil else {
      throw fail(
        "--export qti: this format has several files; add --output FILE.zip or --output FOLDER")
    }
    let seed = seedFrom.map(Seed.derivedFromName) ?? seed
    var quiz = Quiz(seed: seed, kinds: try requestedQuestionKinds())
    let items = try generateQuestions(&quiz, seed)
    guard !items.isEmpty else {
      throw fail(
        "\(file ?? "quiz"): no step gives a question of this kind; try another --kind")
    }
    if items.count < count { reportTooFewQuestions(items.count) }
    guard let export else { return try ask(items) }
    let titleSuffix = seedFrom.map { "for \($0.escapingControlCharacters)" } ?? "seed \(seed)"
    let sheet = QuizSheet(
      title: "Questions on PBFT, \(titleSuffix)", items: items, hasAnswerKey: key)
    try write(sheet, as: export)
  }

  private func reportTooFewQuestions(_ foundCount: Int) {
    let questionNoun: String = noun("question", for: foundCount)
    let advice: String = kind.isEmpty ? "ask about another scenario" : "add kinds to --kind"
    StandardStreams.writeMessage(
      "pbftscope: --count \(count): found only \(foundCount) distinct \(questionNoun); for more, \(advice)"
    )
  }

  private func requestedQuestionKinds() throws -> [QuizKind] {
    try kind.flatMap { $0.split(separator: ",") }.map { word in
      guard let kind = QuizKind(rawValue: word.lowercased()) else {
        throw fail(
          "--kind \(word): there is no such kind; the kinds are "
            + QuizKind.allCases.map(\.keyword).joined(separator: ", "))
      }
      return kind
    }
  }

  private func generateQuestions(_ quiz: inout Quiz, _ seed: UInt64) throws -> [QuizItem] {
    if let file {
      let history = try Self.historyAfterRunning(try readScenario(file), file)
      if let reason = Quiz.unavailableReason(in: history.world) { throw fail("\(file): \(reason)") }
      return quiz.generateQuestions(count, about: history)
    }
    let lessons = BuiltInScenario.lessons
    var histories: [String: History] = [:]
    var items: [QuizItem] = []
    // Take questions from each lesson in turn, so that even a short quiz covers many topics.
    var (turn, lastSuccessfulTurn): (Int, Int) = (0, 0)
    while items.count < count,
      turn < count * 4 || turn - lastSuccessfulTurn < Quiz.defaultRetryLimit
    {
      defer { turn += 1 }
      let lesson = lessons[(turn + Int(seed % 1_000)) % lessons.count]
      let history =
        try histories[lesson.path]
        ?? Self.historyAfterRunning(readScenario(lesson.path), lesson.path)
      histories[lesson.path] = history
      for item in quiz.generateQuestions(1, about: history, retryLimit: 0)
      where !items.contains(where: { $0.question.text == item.question.text }) {
        items.append(item)
        lastSuccessfulTurn = turn
      }
    }
    return items
  }

  private static func historyAfterRunning(_ scenario: Scenario, _ path: String) throws -> History {
    var scenario = scenario
    // Use simulated (`.ideal`) signatures: questions never show signatures, and computing real ones
    // would take most of the time.
    scenario.configuration.scheme = .ideal
    var player = ScenarioPlayer(scenario)
    do throws(LanguageError) { try player.play() } catch { throw fail("\(path): \(error)") }
    return player.history
  }

  /// Returns whether a path ends in `.zip` and is not an existing folder.
  private static func isArchive(_ path: String) -> Bool {
    path.lowercased().hasSuffix(".zip") && !isFolder(path)
  }

  private func write(_ sheet: QuizSheet, as format: QuizSheet.Format) throws {
    if format == .qti, let output, Self.isArchive(output) {
      let outputFile: OutputFile = try OutputFile(output)
      outputFile.write(bytes: sheet.archive(format))
      return try outputFile.finishAndReport()
    }
    let files: [QuizSheet.File] = sheet.files(format)
    guard let output else { return try LineWriter.print(text: files[0].text.dropLast()) }
    if files.count > 1 {
      if let existingFiles = try? FileManager.default.contentsOfDirectory(atPath: output),
        !existingFiles.isEmpty
      {
        throw fail("\(output): this folder is not empty; expected a new one")
      }
      try makeFolder(output)
    }
    for file in files {
      let outputFile = try OutputFile(files.count == 1 ? output : joinPath(output, file.name))
      outputFile.write(file.text)
      try outputFile.finishAndReport()
    }
  }

  /// Asks each question and then prints the score.
  ///
  /// Each answer is one line of stdin. The quiz ends early at the end of the input.
  private func ask(_ items: [QuizItem]) throws {
    let isInteractive = isatty(STDIN_FILENO) == 1
    var output = LineWriter(wrapsOnTerminal: true)
    var (correctCount, answeredCount) = (0, 0)
    let input: LineReader = LineReader(.standardInput())
    asking: for (index, item) in items.enumerated() {
      output.write("\(index + 1) of \(items.count): \(item.question.text)")
      for choice in item.question.listedChoices { output.write("  \(choice)") }
      while true {
        output.flush()
        if isInteractive { StandardStreams.writeUnescaped("answer> ", on: STDOUT_FILENO) }
        guard let line = try input.nextLineAsString() else { break asking }
        do throws(LanguageError) {
          let guess = try item.question.studentAnswer(
            parsing: line, in: Vocabulary(), acceptsPosition: !isInteractive)
          answeredCount += 1
          let isRight = item.solution.isCorrect(guess)
          if isRight { correctCount += 1 }
          let remark = item.solution.feedback(on: guess).map { ": \($0)" } ?? ""
          output.write(isRight ? "right" : "wrong\(remark)")
          if !isRight { output.write("the answer is: \(item.answer)") }
          for reason in item.solution.explanationTexts { output.write("  \(reason)") }
          break
        } catch {
          output.write(error.message)
        }
      }
      output.write("")
    }
    output.write("\(correctCount) of \(answeredCount) right")
    try output.finish()
  }
}

extension QuizSheet.Format: ExpressibleByArgument {}

/// Derives a random seed from a name, as the FNV-1a hash of its bytes.
enum Seed {
  static func derivedFromName(_ name: String) -> UInt64 {
    name.utf8.reduce(0xcbf2_9ce4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01b3 }
  }
}
