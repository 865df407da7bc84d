internal import Language
internal import Simulation

/// Rejects a reading of an informal line that could inject faults which the line does not name.
extension PromptInterpreter {
  private static let singleMessageNouns: Set<String> = ["message", "msg", "packet"]
  private static let countableNouns: Set<String> = singleMessageNouns.union([
    "messages", "msgs", "packets", "link", "links", "connection", "connections", "replicas",
    "nodes",
  ])
  /// After one of these words, a number is a replica and not a count.
  private static let wordsBeforeReplica: Set<String> = [
    "r", "replica", "node", "server", "from", "to", "and", ">", "->", "<>", "-",
  ]
  /// These words make a singular noun general, as in `every message` and `packet loss`.
  private static let generalisingWords: Set<String> = [
    "all", "every", "each", "loss", "latency", "jitter", "%", "percent",
  ]

  /// Returns why the line must not be read as `commands`; nil if that reading is safe.
  func ambiguity(of commands: [PromptCommand]) -> LanguageError? {
    guard let command = commands.first?.faultOrRepair else { return nil }
    let reading: String = commands[0].text
    if let rest = faultAfterLeadingNumber {
      return error("\(terms[0].text) could be a replica or a list number", [rest, reading])
    }
    if let count = terms.indices.first(where: isCount) {
      return error("\(terms[count].text) could be a count; name each replica or message", [reading])
    }
    guard command.isLinkFault, namesSingleMessages else { return nil }
    return error(
      "this names single messages, but would affect all later ones on the link",
      [command.losesMessages ? "help drop" : "help hold", reading])
  }

  private func error(_ problem: String, _ suggestions: [String]) -> LanguageError {
    var error: LanguageError = LanguageError(line: 1, column: 1, problem: problem)
    error.suggestions = suggestions
    return error
  }

  /// The rest of a line such as `1 kill R0`, if that rest is a complete fault or repair by itself.
  private var faultAfterLeadingNumber: String? {
    guard let rest = ListItem.textAfterBareNumber(in: line).map(String.init),
      let interpreter = PromptInterpreter(rest, in: context),
      !Self.wordsBeforeReplica.contains(interpreter.terms[0].text),
      case .commands(let commands) = interpreter.outcome, commands[0].faultOrRepair != nil
    else { return nil }
    return rest
  }

  /// Returns whether a term is a number that counts things, like the 2 in `drop 2 commits`.
  func isCount(at index: Int) -> Bool {
    guard naturalNumber(terms[index].token.text) != nil, index + 1 < terms.count else {
      return false
    }
    let previous: String = index > 0 ? terms[index - 1].text : ""
    guard !Self.wordsBeforeReplica.contains(previous), naturalNumber(previous) == nil else {
      return false
    }
    return Self.countableNouns.contains(terms[index + 1].text)
      || !matcher.matches(of: "KINDS", at: index + 1).isEmpty
  }

  private var namesSingleMessages: Bool {
    let words: [String] = terms.map(\.text)
    guard Self.generalisingWords.isDisjoint(with: words) else { return false }
    return words.indices.contains { index in
      let rest: [String] = Array(words.dropFirst(index + 1))
      switch words[index] {
      case "a", "the":
        return matcher.matches(of: "KIND", at: index + 1).contains {
          !["messages", "msgs", "packets", "delay"].contains(words.dropFirst($0.end).first)
        }
      // `messages 2 and 3` are message numbers.
      case "messages", "msgs", "packets":
        return rest.first.flatMap { naturalNumber($0) } ?? .max < 20
          && [nil, "and", ","].contains(rest.dropFirst().first)
      case let word: return Self.singleMessageNouns.contains(word) && rest.first != "delay"
      }
    }
  }
}

extension PromptCommand {
  /// The simulation command, unless it only advances time or sends requests.
  var faultOrRepair: Command? {
    guard case .statement(.command(let command)) = self else { return nil }
    return command.role == .neither ? nil : command
  }
}

extension Command {
  /// Whether the command affects every later message on a link.
  fileprivate var isLinkFault: Bool {
    switch self {
    case .cut, .delay, .holdLink: true
    default: false
    }
  }

  fileprivate var losesMessages: Bool { if case .cut = self { true } else { false } }
}
