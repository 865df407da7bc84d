package import Language
internal import PBFT
internal import Simulation

/// The help for the commands that can be typed at the prompt.
extension CommandGuide {
  /// The guide of every record, in the order of the topics.
  package static let ofAllRecords: [CommandGuide] = {
    let guides: [CommandGuide] = [
      Command.table.guides, TimeCommand.table.guides, Scenario.Statement.table.guides,
      Query.table.guides, SearchCommand.table.guides, ClassroomCommand.table.guides,
      FileCommand.table.guides, ScreenCommand.table.guides,
    ].flatMap(\.self)
    return Topic.allCases.flatMap { topic in guides.filter { $0.topic == topic } }
  }()

  /// One guide for each keyword of the prompt.
  package static let all: [CommandGuide] = ofAllRecords.filter { !$0.isFileOnly }.reduce(into: []) {
    guides, guide in
    if let index = guides.firstIndex(where: { $0.name == guide.name }) {
      guides[index].merge(guide)
    } else {
      guides.append(guide)
    }
  }

  /// Maps extra words that may follow `help`, such as `link` or `rewind`, to the command whose help
  /// is shown.
  private static let helpAliases: [String: String] = [
    "condition": "expect", "conditions": "expect", "link": "delay", "links": "delay",
    "settings": "world", "set": "world", "put": "request", "get": "request", "append": "request",
    "read": "request", "delete": "request", "client": "request", "clients": "request",
    "tabs": "show", "timer": "fire",
    "branch": "goto", "viewchange": "fire", "breakpoints": "break",
    "rewind": "back", "reverse": "back",
    "forward": "step", "skip": "step", "start": "play", "resume": "play", "clear": "reset",
    "end": "goto", "inspect": "state", "status": "where", "info": "where", "view": "show",
    "switch": "show", "isolate": "cut", "checkpoint": "next",
  ]

  /// The meaning of the capitalised words in a command's syntax.
  private static let placeholders: KeyValuePairs<String, String> = [
    "LINK": "R0>R1, R0<>R1 (both ways) or R0>* (to all). A message type, a view and a sequence "
      + "number can narrow it, as in PREPARE *>* v0 n1",
    "MESSAGE": "a number such as #31, or a description such as PREPARE R2>R3",
    "TIME": "a number with a unit, such as 500ms or 2s",
    "CONDITION": "a test such as R2 prepared 1, view 1 or alice/1 accepted",
    "OPERATION": "put KEY VALUE, append KEY VALUE, add KEY NUMBER, get KEY or delete KEY",
    "EVENT": "one of " + NavigationTarget.table.guides.flatMap(\.syntax).joined(separator: ", "),
    "BEHAVIOUR": "one of "
      + FaultKind.allCases.filter { $0.applies(to: .pbft) }.map(\.keyword).joined(separator: ", "),
    "TAB": "one of " + TabSelection.tabNames.joined(separator: ", "),
  ]

  /// Looks up the guide for a command by its name or a synonym; for example, `slow` finds the guide
  /// for `delay`.
  package init?(meaning word: String) {
    let key: String = word.lowercased().filter { !"-_ ".contains($0) }
    guard let guide = Self.guidesByWord[key] else { return nil }
    self = guide
  }

  private static let guidesByWord: [String: CommandGuide] = {
    var guides: [String: CommandGuide] = [:]
    for guide in all { guides[guide.name.filter { $0 != "-" }] = guide }
    for phrasing in Phrasing.all {
      for verb in phrasing.verbs where guides[verb] == nil {
        guides[verb] = guides[phrasing.helpTopic]
      }
    }
    for (word, topic) in helpAliases { guides[word] = guides[topic] }
    return guides
  }()

  /// Suggests the command that a misspelled `word` was meant to be; nil if no command is similar.
  ///
  /// Command names are preferred to their synonyms. Very short words are never suggested.
  package static func closestCommandName(to word: String) -> String? {
    nearestWord(to: word, among: all.map(\.name).filter { $0.count > 2 })
      ?? nearestWord(to: word, among: Phrasing.all.flatMap(\.verbs).filter { $0.count > 3 })
  }

  /// The details and the requirement, if there are any.
  package var remarks: [String] { [details, requirement?.sentence].compactMap(\.self) }

  /// The meaning of each placeholder in the syntax.
  package var placeholderLines: [String] {
    let words: [Substring] = syntax.flatMap { $0.split { !$0.isLetter } }
    return Self.placeholders.filter { words.contains($0.key[...]) }.map {
      "\($0.key) is \($0.value)"
    }
  }

  /// The other words by which `help` finds the command.
  package var synonyms: [String] { Self.synonymsByName[name] ?? [] }

  private static let synonymsByName: [String: [String]] = Dictionary(
    grouping: guidesByWord.keys.sorted()
  ) { guidesByWord[$0]?.name ?? "" }

  /// Returns valid example commands that use the current cluster's replicas and clients.
  package func examples(in context: PromptContext) -> [String] {
    context.expand(exampleTemplate).filter {
      (try? PromptCommand(parsing: $0, in: context.vocabulary)) != nil
    }
  }

  /// Returns the lines of the command's help: its summary, its syntax, the meaning of each
  /// placeholder, and examples.
  package func lines(in context: PromptContext) -> [String] {
    ["\(name): \(summary)"] + remarks + syntax.map { "syntax: \($0)" } + placeholderLines
      + examples(in: context).map { "example: \($0)" }
  }
}
