internal import Language
package import PBFT
package import Simulation

/// The faults that one clause of plain English describes, as in "R2 cannot hear the primary".
///
/// Only the What if menu reads descriptions. Unlike the prompt, it shows its reading first, so it
/// may choose what the words leave open, such as the length of a delay.
package struct FaultDescription: Sendable {
  /// A point in the protocol that one of the menu's set-ups leads to.
  package enum Stage: String, Sendable {
    case afterProposal, duringRequest, afterRequest, duringViewChange
    /// Before the primary's next proposal, after which it crashes.
    case beforeLastProposal
  }

  package enum Period: Hashable, Sendable {
    case time(Duration)
    /// Long enough for the timers to expire.
    case aWhile
  }

  package private(set) var faults: [Command] = []
  /// Whether the words are about one message of a kind, and not about all later ones.
  package private(set) var isAboutOneMessage: Bool = false
  /// Whether the words have "message" or "packet" in the singular, and so are not about a whole link.
  package private(set) var hasWordForMessage: Bool = false
  package private(set) var stage: Stage?
  /// The time that passes before the faults begin.
  package private(set) var startDelay: Duration?
  /// How long the faults last; nil if they are not repaired.
  package private(set) var period: Period?
  /// When the faults end, counted from the question.
  private var endTime: Duration?

  /// Reads a clause that `QuestionText` has prepared; nil unless every word is accounted for.
  package init?(_ clause: String, in world: World, avoiding replicasInUse: [ReplicaID]) {
    var context: PromptContext = PromptContext(world)
    context.replicasInUse = replicasInUse
    guard var terms = Term.split(line: clause) else { return nil }
    while !terms.isEmpty {
      let matcher: PatternMatcher = PatternMatcher(
        line: clause, terms: terms, context: context, ignoredWords: Phrasing.descriptionFillers)
      if case (.commands(let template), let slots)? = matcher.firstMatch(of: .faultDescriptions) {
        guard read(context.expand(template, slots), in: world), fixPeriod() else { return nil }
        isAboutOneMessage = matcher.namesOneMessage
        hasWordForMessage = terms.contains { ["message", "packet"].contains($0.text) }
        return
      }
      guard let (timing, rest) = matcher.splittingOffTiming(), read(timing, in: world) else {
        return nil
      }
      terms = rest
    }
    return nil
  }

  /// Turns a time of repair into a period; returns false if the faults cannot end as they should.
  private mutating func fixPeriod() -> Bool {
    if let endTime {
      let length: Int = endTime.microseconds - (startDelay?.microseconds ?? 0)
      guard length > 0 else { return false }
      period = .time(Duration(microseconds: length))
    }
    return !faults.isEmpty && (period == nil || faults.allSatisfy { $0.repair != nil })
  }

  /// Adds the lines of a template, which are commands or timings; returns false if one is invalid.
  private mutating func read(_ lines: [String], in world: World) -> Bool {
    let vocabulary: Vocabulary = Vocabulary(world.configuration)
    let expanded: [String] = lines.flatMap {
      Self.expandingExceptions(in: $0, among: world.machines)
    }
    for line in Self.joiningTargets(of: expanded) {
      let words: [String] = line.split(separator: " ").map(String.init)
      switch words[0] {
      case "moment": stage = Stage(rawValue: words[1]) ?? stage
      case "for" where words.count == 1: period = period ?? .aWhile
      case "for", "after", "until":
        guard case .run(let time)? = try? Command(parsing: "run \(words[1])", in: vocabulary) else {
          return false
        }
        guard set(words[0], to: time) else { return false }
      case _ where words.contains(where: Self.isLinkToItself): continue
      default:
        guard let fault = Self.fault(words, in: world) else { return false }
        if !faults.map(\.withEndsInOrder).contains(fault.withEndsInOrder) { faults.append(fault) }
      }
    }
    return true
  }

  /// Returns false if the text has already given that time.
  private mutating func set(_ preposition: String, to time: Duration) -> Bool {
    let hasEnd: Bool = endTime != nil || period != nil && period != .aWhile
    switch preposition {
    case "after" where startDelay == nil: startDelay = time
    case "for" where !hasEnd: period = .time(time)
    case "until" where !hasEnd: endTime = time
    default: return false
    }
    return true
  }

  /// Joins lines that differ only in their target, because a later one would replace the earlier.
  private static func joiningTargets(of lines: [String]) -> [String] {
    lines.reduce(into: []) { joined, line in
      let parts: [Substring] = line.split(separator: " to ")
      let previous: String = joined.last ?? ""
      let differsOnlyInTarget: Bool = parts.count == 2 && previous.hasPrefix(parts[0] + " to ")
      if differsOnlyInTarget {
        joined[joined.count - 1] += "," + parts[1]
      } else {
        joined.append(line)
      }
    }
  }

  /// Returns one line for each replica that is not listed after `!`, as in `cut COMMIT *>!R1,R2`.
  private static func expandingExceptions(in line: String, among replicas: [ReplicaID]) -> [String]
  {
    let parts: [Substring] = line.split(separator: "!")
    guard parts.count == 2 else { return [line] }
    let exceptions: [Substring] = parts[1].split(separator: ",")
    return replicas.filter { !exceptions.contains("\($0)"[...]) }.map { "\(parts[0])\($0)" }
  }

  /// "The backups cannot reach each other" pairs every backup with every backup.
  private static func isLinkToItself(_ word: String) -> Bool {
    let ends: [Substring] = word.split(whereSeparator: "<>".contains)
    return ends.count == 2 && ends[0] == ends[1] && ends[0] != "*"
  }

  /// Parses a command; a Byzantine behaviour without arguments gets the usual ones.
  private static func fault(_ words: [String], in world: World) -> Command? {
    let vocabulary: Vocabulary = Vocabulary(world.configuration)
    if words.count == 3, words[0] == "misbehave",
      let replica = vocabulary.replicas.first(where: { $0.description == words[1] }),
      let kind = FaultKind.all(under: world.settings).first(where: { $0.keyword == words[2] })
    {
      return kind.suggestion(for: replica, in: world)
    }
    return try? Command(parsing: words.joined(separator: " "), in: vocabulary)
  }
}

extension Command {
  /// The command with one spelling for both `R1<>R2` and `R2<>R1`.
  package var withEndsInOrder: Command {
    guard let links = linkPattern, links.bothWays, let from = links.from, let to = links.to,
      to.description < from.description
    else { return self }
    let ordered: LinkPattern = LinkPattern(from: to, to: from, bothWays: true, only: links.filter)
    switch self {
    case .cut: return .cut(ordered)
    case .delay(_, let time): return .delay(ordered, by: time)
    case .lose(_, let percent): return .lose(ordered, percent: percent)
    default: return self
    }
  }
}

extension PatternMatcher {
  private static let wordsForEveryMessage: Set<String> = [
    "all", "every", "each", "any", "never", "not", "no", "none", "always", "messages", "keeps",
  ]

  fileprivate var namesOneMessage: Bool {
    let words: [String] = terms.map(\.text)
    return Self.wordsForEveryMessage.isDisjoint(with: words)
      && terms.indices.allSatisfy { matches(of: "KINDS", at: $0).isEmpty }
  }

  /// Returns the lines of the longest timing at either end of the clause, and the other terms.
  fileprivate func splittingOffTiming() -> (timing: [String], rest: [Term])? {
    for start in terms.indices.dropFirst() {
      let atEnd: Match? = matches(of: "TIMING", at: start).first { hasOnlyFillers(from: $0.end) }
      if let atEnd { return (atEnd.values, Array(terms[..<start])) }
    }
    return matches(of: "TIMING", at: 0).max { $0.end < $1.end }.map {
      ($0.values, Array(terms[$0.end...]))
    }
  }
}
