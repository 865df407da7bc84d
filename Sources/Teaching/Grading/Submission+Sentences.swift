internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Finding commands in the sentences, remarks and mistyped lines of a written answer.
extension Submission.Action {
  private static let maxSentenceLength: Int = 500
  private static let maxKeywords: Int = 12
  private static let maxWordsOfCommand: Int = 16
  private static let maxWordsOfWording: Int = 6

  /// Returns the commands that occur in a sentence, such as `cut R3>*` in `then cut R3>*`.
  static func actions(within sentence: String, in context: PromptContext)
    -> [Self]
  {
    let words: [Substring] = sentence.prefix(maxSentenceLength).split {
      $0.isWhitespace || ";`“”()".contains($0)
    }
    func phrase(_ range: Range<Int>) -> String {
      var text: Substring = words[range].joined(separator: " ").drop { !$0.isLetter }
      while let last = text.last, ".,:!?\"'".contains(last) { text.removeLast() }
      return String(text)
    }
    let keywords: Set<String> = Set(Command.table.keywords)
    let starts: [Int] = words.indices.filter { keywords.contains(phrase($0..<$0 + 1).lowercased()) }
    var (commands, previousEnd): ([Command], Int) = ([], 0)
    for start in starts.prefix(maxKeywords) where start >= previousEnd {
      for end in (start + 1...min(words.count, start + maxWordsOfCommand)).reversed() {
        guard let command = try? Command(parsing: phrase(start..<end), in: context.vocabulary)
        else { continue }
        // `step` alone is too common a word.
        if command != .step { commands.append(command) }
        previousEnd = end
        break
      }
    }
    guard commands.isEmpty else { return commands.map { .command($0) } }
    return actions(inOtherWording: words.indices, phrase, in: context)
  }

  /// Returns the first command in another wording, such as `kill the primary`, among a sentence's
  /// words; `phrase` joins some of them.
  private static func actions(
    inOtherWording indices: Range<Int>, _ phrase: (Range<Int>) -> String, in context: PromptContext
  ) -> [Self] {
    let verbs: [Int] = indices.filter {
      let word: String = phrase($0..<$0 + 1)
      // The verbs of requests, such as `get` and `put`, are too common.
      guard word.count > 2, let guide = CommandGuide(meaning: word), guide.name != "request" else {
        return false
      }
      return Command.table.keywords.contains(guide.name)
    }
    // These wordings are slow to try. The word before a verb can be its subject, as in `R1 dies`.
    let candidates: [Range<Int>] = verbs.prefix(2).flatMap { (verb: Int) -> [Range<Int>] in
      let ends: ClosedRange<Int> = verb + 1...min(indices.upperBound, verb + maxWordsOfWording)
      let withSubject: Range<Int> = max(0, verb - 1)..<verb + 1
      return ends.reversed().map { verb..<$0 } + [withSubject]
    }
    for range in candidates {
      // After an article, as in `the new primary` or `a view change`, the words name something.
      let previousWord: String = phrase(max(0, range.lowerBound - 1)..<range.lowerBound)
      if ["a", "an", "the"].contains(previousWord.lowercased()) { continue }
      guard let commands = PromptCommand.commands(meantBy: phrase(range), in: context),
        case .statement(.command(let command)) = commands[0], command != .step,
        let actions = try? actions(of: commands)
      else { continue }
      return actions
    }
    return []
  }

  /// Returns the commands of a line such as `crahs R3` or `cut R3>\*`, after correcting one word's
  /// spelling or removing Markdown's escapes.
  static func actions(correcting line: String, in context: PromptContext) -> [Self] {
    let unescaped: String = line.filter { $0 != "\\" }
    return (try? actions(of: PromptCommand.commands(correcting: unescaped, in: context) ?? []))
      ?? []
  }

  /// Returns the other meanings that a label or a remark could give to the actions of its line.
  ///
  /// It could name more commands, a wait before them (`after 1s`) or a count (`4 times`).
  static func alternatives(to actions: [Self], qualifiedBy text: String, in context: PromptContext)
    -> [[Self]]
  {
    let words: [String] = text.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "." }.map(
      String.init)
    let pairs: [(String, String)] = Array(zip(words, words.dropFirst() + [""]))
    let more: [Self] = self.actions(within: text, in: context)
    let wait: Int? = pairs.lazy.compactMap {
      TimeLiteral.microseconds($0)
        ?? TimeLiteral.microseconds($0 + ($1.hasPrefix("sec") ? "s" : $1))
    }.first
    let count: Int? = pairs.first { $1 == "times" }.flatMap { naturalNumber($0.0) }
    return [
      more.isEmpty ? nil : actions + more,
      wait.map { [.command(.run(Duration(microseconds: $0)))] + actions },
      count.map { Array(repeatElement(actions, count: min($0, Submission.maxCommands)).joined()) },
    ].compactMap(\.self)
  }
}
