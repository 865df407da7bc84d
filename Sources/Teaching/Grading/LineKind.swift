internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// What a line of an answer is, if it is not a command that a submission can run.
enum LineKind: Sendable {
  /// A valid command that no submission may use, such as `world n=7`.
  case forbidden
  /// A line that could be a mistyped command or prose, such as `heel`, `Neal` or `crash R9`.
  case doubtful
  /// A command that leaves the cluster unchanged, such as `why` or `show network`.
  case display
  /// `run` or `play` without a duration, which runs until the user pauses.
  case playback
  /// Any other text, such as a name.
  case prose

  /// The first words of the displaying commands that only plain mode understands in full.
  private static let plainModeDisplayWords: Set<String> = [
    "brief", "cost", "diagram", "fault-menu", "find-demo", "full", "log", "message", "notes",
    "quorums", "rules", "tab", "why",
  ]
  private static let actionWords: [String] =
    Command.table.keywords.filter { $0 != "in" } + ["back", "goto", "next"]
  private static let clusterWords: [String] = ["primary", "leader", "backup", "replica", "network"]

  /// A longer line is not taken for a mistyped command just because it names a replica.
  private static let maxWordsOfMistypedCommand: Int = 4

  private static let maxWordsOfHeading: Int = 4

  /// Classifies a line that has no list marker; `command` is its meaning at the prompt, if any.
  init(of line: String, meaning command: PromptCommand?, in context: PromptContext) {
    let words: [String] = line.split(whereSeparator: \.isWhitespace).map(String.init)
    let isCanonical: Bool = (try? PromptCommand(parsing: line, in: context.vocabulary)) != nil
    switch command {
    case .screen(.withoutArguments(.play)): self = .playback
    case .screen(.withoutArguments(.undo)), .screen(.withoutArguments(.redo)): self = .doubtful
    case .screen(.withoutArguments(.replay)), .screen(.withoutArguments(.newSession)),
      .classroom(.reset, _):
      self = isCanonical ? .forbidden : .doubtful
    case .query, .screen, .classroom: self = .display
    case .some(let command) where isCanonical && Submission.Jump(command) != nil: self = .doubtful
    case .statement(let statement) where statement.onlyDisplays: self = .display
    case nil where Self.plainModeDisplayWords.contains(words.first?.lowercased() ?? ""),
      nil where words == ["view-change"]:
      self = .display
    default:
      self =
        isCanonical ? .forbidden : Self.resemblesCommand(words, in: context) ? .doubtful : .prose
    }
  }

  /// Returns whether a text contains a replica's name, such as `R1`.
  static func namesReplica(_ text: String) -> Bool {
    // A longer word such as `r0123456` is a student number.
    text.split { !$0.isCased && !$0.isNumber }.contains {
      $0.count <= 3 && Vocabulary().looksLikeReplica(String($0))
    }
  }

  /// Returns whether text that is not run could tell the reader to do something.
  ///
  /// Instructions have too many forms to list, so this holds for everything except a name, a short
  /// heading above the commands, and an invalid command without words, such as `crash R9`.
  static func couldBeInstruction(_ text: String, precedesCommands: Bool) -> Bool {
    let words: [Substring] = text.split(whereSeparator: \.isWhitespace).map {
      $0.drop { !$0.isLetter && !$0.isNumber }
    }.filter { !$0.isEmpty }
    guard let first = words.first.map(String.init) else { return false }
    func isOrdinary(_ word: Substring) -> Bool {
      word.first?.isLetter == true && word.first?.isUppercase == false
        && !word.contains(where: \.isNumber)
    }
    let namesNode: Bool =
      namesReplica(text)
      || words.contains { ClientID.names.contains(String($0.prefix(while: \.isLetter))) }
    if precedesCommands, words.count <= maxWordsOfHeading, !namesNode { return false }
    let startsLikeCommand: Bool =
      CommandGuide(meaning: first) != nil || nearestWord(to: first, among: actionWords) != nil
    return startsLikeCommand
      ? words.dropFirst().contains(where: isOrdinary)
      : namesNode || words.contains(where: isOrdinary)
  }

  /// Tells a mistyped command, such as `heel` or `Kill primry`, from a name such as `Neal Smith`.
  private static func resemblesCommand(_ words: [String], in context: PromptContext) -> Bool {
    guard let verb = words.first(where: { $0.contains(where: \.isLetter) }) else { return false }
    let pieces: [String] = words.flatMap { $0.split { !$0.isLetter && !$0.isNumber } }.map(
      String.init)
    let hasReplica: Bool = words.contains(where: namesReplica)
    if (hasReplica && words.count <= maxWordsOfMistypedCommand)
      || actionWords.contains(verb.prefix(while: \.isLetter).lowercased())
    {
      return true
    }
    let isSynonym: Bool =
      CommandGuide(meaning: verb).map { (actionWords + ["undo", "redo"]).contains($0.name) } == true
    if isSynonym || nearestWord(to: verb, among: actionWords) != nil {
      let namesCluster: Bool = pieces.contains {
        clusterWords.contains($0.lowercased()) || nearestWord(to: $0, among: clusterWords) != nil
      }
      if verb.first?.isUppercase == false || namesCluster || hasReplica { return true }
    }
    let corrections: [String?] = [
      nearestWord(to: verb, among: actionWords), CommandGuide.closestCommandName(to: verb),
      actionWords.first(where: verb.hasPrefix).map { "\($0) \(verb.dropFirst($0.count))" },
    ]
    return corrections.compactMap(\.self).contains { correction in
      let line: String = ([correction] + words.dropFirst()).joined(separator: " ")
      guard
        case .statement(.command(let command))? = PromptCommand.commands(
          meantBy: line, in: context)?.first
      else { return false }
      return command != .step
    }
  }
}

extension Scenario.Statement {
  var onlyDisplays: Bool {
    switch self {
    case .expect, .lessonStop(nil), .lesson(.show), .lesson(.focus), .lesson(.bigMode),
      .lesson(.storedValues),
      .historyCommand(.watch), .historyCommand(.watchOff), .historyCommand(.note),
      .historyCommand(.name):
      true
    default: false
    }
  }
}
