import Foundation
import Language
import PBFT
import PromptLanguage
import SeedSupport
import Simulation
import Testing

/// Follows the completions from the empty line, and compares them with what the cluster accepts.
private struct CompletionWalk {
  /// Matches the errors that no later state of the cluster removes.
  private let lastingError =
    #/has no (?!outstanding|equivocation|VIEW-CHANGE from)|not available|sends no|only for|only with|needs |cannot be|to itself|list only|for only some|PBFT|MACs/#
  let world: World
  let context: CompletionContext
  /// Values for the places where any text is valid, so that none is offered.
  private static let freeValues = ["\"a.svg\"", "a"]

  init(_ settings: String) throws {
    world = try clusterHistory(settings, after: ["step"]).world
    context = CompletionContext(
      world, messages: world.inFlight.prefix(1).map { Completion("#\($0.id)", "a message") },
      branchNames: ["main"], scenarios: [Completion("1-normal-case", "a lesson")])
  }

  func offers(after line: String) -> [String] {
    PromptCommand.completions(for: line, in: context).map(\.text)
  }

  /// Completes the line's last word as the prompt does.
  func completing(_ line: String, with word: String) -> String {
    let start = line.lastIndex(of: " ").map { line[...$0] } ?? ""
    return start + (word == "\"" ? Self.freeValues[0] : word)
      + (word.hasSuffix(">") || word.hasSuffix("=") ? "" : " ")
  }

  /// Whether the line parses, and the cluster has everything that it names.
  ///
  /// A command such as `restart R0` is valid even if it does not fit the present state.
  func isValid(_ line: String) -> Bool {
    switch try? PromptCommand(parsing: line, in: Vocabulary(world.configuration)) {
    case nil: return false
    case .statement(.command(let command)): return isSupported(command, in: world)
    case .statement(.expect(let condition)), .statement(.expectWithAllRules(let condition)),
      .statement(.historyCommand(.breakAt(let condition))),
      .statement(.historyCommand(.breakOff(let condition?))),
      .statement(.historyCommand(.backUntil(let condition))),
      .search(.search(let condition, _)), .search(.findNecessaryFaults(let condition)):
      return (try? world.validate(condition)) != nil
    case .statement(.historyCommand(.watch(let value))),
      .statement(.historyCommand(.watchOff(let value?))),
      .statement(.historyCommand(.next(.change(let value)))),
      .statement(.historyCommand(.previous(.change(let value)))):
      return (try? world.validate(value)) != nil
    case .statement(.lesson(.show(.rules(let rule?)))):
      return rule.applies(to: world.settings.protocol)
    case .classroom(.ask, _), .screen(.withoutArguments(.tour)):
      return world.supports(.generatedLessons)
    case .statement(let statement):
      return !CommandGuide.ofAllRecords.contains {
        $0.isFileOnly && statement.text.split(separator: " ")[0] == $0.name
      }
    default: return true
    }
  }

  private func isSupported(_ command: Command, in world: World) -> Bool {
    if case .among(let protocols, let inner) = command, protocols[0] != world.settings.protocol {
      return isSupported(
        .among(protocols, inner), in: World(world.configuration.adapted(to: protocols[0])))
    }
    switch command {
    case .runUntil(let condition, _): return (try? world.validate(condition)) != nil
    // Whether an alteration fits depends on the message and on the state of its sender.
    case .alter(_, .entry): return world.supports(.certificates)
    case .alter: return true
    case .ifAny(let inner): return isSupported(inner, in: world)
    case .among(_, let inner) where inner.text.hasPrefix("alter"):
      return isSupported(inner, in: world)
    case .rule(let rule, _), .among(_, .rule(let rule, _)):
      return rule.reasonCannotBeDisabled(in: world.settings.protocol) == nil
    default: break
    }
    return world.validationError(for: command)?.description.contains(lastingError) != true
  }

  /// Whether the parser gets past the word.
  func isParsed(_ word: String, after line: String) -> Bool {
    do throws(LanguageError) {
      _ = try PromptCommand(parsing: "\(line)\(word) ", in: Vocabulary(world.configuration))
      return true
    } catch { return error.column > line.count + 1 }
  }

  /// Whether the word is accepted but rightly not offered: an old spelling, a phase that is never
  /// reached, or a type of message that the protocol never sends.
  func isUseless(_ word: String, after line: String) -> Bool {
    let words = line.split(separator: " ")
    let other =
      words.first == "in"
      ? words.dropFirst().first.flatMap { ReplicationProtocol(rawValue: String($0)) } : nil
    let offers = Set(offers(after: line))
    if let kind = Message.Kind(rawValue: word.uppercased()), offers.contains("REQUEST") {
      return !Message.Kind.all(in: other ?? world.settings.protocol).contains(kind)
    }
    // The first two are other names of keywords that are offered.
    return word == "beside" || word == "undo-last"
      || (word == "empty" && offers.contains("executed"))
  }

  /// Whether some choice of further completions makes the line valid.
  func leadsToCommand(_ line: String, depth: Int = 9) -> Bool {
    if isValid(line) { return true }
    guard depth > 0 else { return false }
    let offers = offers(after: line)
    guard !offers.isEmpty else { return Self.freeValues.contains { isValid(line + $0) } }
    // These words close a group or start one that the line still needs.
    let closing = offers.filter { [")", "|"].contains($0) }
    let isComplete = (try? PromptCommand(parsing: line, in: Vocabulary(world.configuration))) != nil
    let choices = closing.isEmpty ? Array(offers.prefix(isComplete ? 0 : 2)) : closing
    return choices.contains { leadsToCommand(completing(line, with: $0), depth: depth - 1) }
      || (isComplete && offers.contains { isValid(completing(line, with: $0)) })
  }

  /// Returns one line for each list of completions that a command has.
  func distinctLines() -> [(line: String, offers: [String])] {
    var (result, seen) = ([(line: "", offers: offers(after: ""))], Set<[String]>())
    var index = 0
    while index < result.count {
      let (line, offers) = result[index]
      index += 1
      for word in offers {
        let next = completing(line, with: word)
        let nextOffers = self.offers(after: next)
        let words = next.split(separator: " ")
        // Only `run until` is followed through all conditions, which the others share.
        let isCondition = offers.contains("and") || offers.contains("refused")
        if isCondition, !next.hasPrefix("run until") || next.contains(" in ") { continue }
        // Lists of nodes and options differ only in what is left, so their length is enough.
        let kind = ["world", "partition", "twin", "search"].contains(words[0])
        let key =
          [String(words[0])]
          + (kind ? ["\(nextOffers.count)", String(next.suffix(1))] : nextOffers)
        if words.count <= (words[0] == "world" ? 3 : words[0] == "in" ? 3 : 10),
          seen.insert(key).inserted
        {
          result.append((next, nextOffers))
        }
      }
    }
    return result
  }
}

@Suite struct `Completion agrees with what each cluster accepts` {
  private static let clusters = [
    "protocol=pbft", "protocol=vr", "protocol=paxos",
    "auth=macs tentative=on reads=fast spare=1 idle=1s",
  ]

  /// The words of the language, taken from the manual and the engine rather than from the parser.
  private static func keywords() throws -> [String] {
    var root = URL(fileURLWithPath: #filePath)
    for _ in 0..<4 { root.deleteLastPathComponent() }
    let manual = try String(
      contentsOf: root.appendingPathComponent("Sources/Manual/Scenario-language.md"),
      encoding: .utf8)
    let words = manual.matches(of: #/`([^`\n]+)`/#).flatMap { $0.1.split { " []|".contains($0) } }
      .filter { $0.wholeMatch(of: #/[a-z][a-z-]+/#) != nil }.map(String.init)
    let lists: [[String]] = [
      words, FaultKind.allCases.map(\.keyword), ClientFault.keywords, Alteration.keywords,
      TimerName.allCases.map(\.keyword), Invariant.allCases.map(\.name), Phase.allCases.map(\.name),
    ]
    return Set(lists.joined()).filter { $0.count > 1 }.sorted()
  }

  /// The lines of each cluster, which both tests share because they are slow to find.
  private static let linesOfClusters = Result {
    try clusters.map { try CompletionWalk($0).distinctLines() }
  }

  @Test(arguments: zip(clusters, clusters.indices))
  func `every offered completion leads to a valid command`(settings: String, index: Int) throws {
    let walk = try CompletionWalk(settings)
    let lines = try Self.linesOfClusters.get()[index]
    #expect(lines.count > 200)
    for (line, offers) in Sweep.sample(lines, offset: index) {
      let deadEnds = offers.filter { !walk.leadsToCommand(walk.completing(line, with: $0)) }
      #expect(deadEnds == [], "after `\(line)`")
    }
  }

  @Test(arguments: zip(clusters, clusters.indices))
  func `every valid keyword is offered`(settings: String, index: Int) throws {
    let walk = try CompletionWalk(settings)
    let lines = try Self.linesOfClusters.get()[index]
    let keywords = try Self.keywords()
    #expect(keywords.count > 200)
    var seen = Set<[String]>()
    for (line, offers) in Sweep.sample(lines, offset: index)
    where (line.isEmpty || line.hasSuffix(" ")) && seen.insert(offers).inserted
      && !walk.leadsToCommand(line + "zzz ")
    {
      let offered = Set(offers.map { $0.lowercased().prefix { !" <>=".contains($0) } })
      let missing = keywords.filter { word in
        !offered.contains(word[...]) && !offered.contains("--\(word)")
          && walk.isParsed(word, after: line) && !walk.isUseless(word, after: line)
          && walk.leadsToCommand("\(line)\(word) ")
      }
      #expect(missing == [], "after `\(line)`")
    }
  }

  @Test func `a VR replica is offered its own conditions only`() throws {
    #expect(
      try CompletionWalk("protocol=vr").offers(after: "run until R1 ") == [
        "committed", "logged", "executed", "view", "changing", "holds", "sent", "accepted",
        "refused", "not yet", "nothing new", "crashed", "faulty", "timer",
      ])
  }
}
