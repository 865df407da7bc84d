internal import PBFT
internal import Simulation

/// The completions that a parser has offered so far, shared by its copies.
final class OfferedCompletions {
  private let original: CompletionContext
  private var adapted: CompletionContext?
  var list: [Completion] = []

  init(_ context: CompletionContext) { original = context }

  /// Returns the context for a part of the line, which a prefix such as `in vr` can change.
  func context(for other: ReplicationProtocol) -> CompletionContext {
    guard other != original.world.settings.protocol else { return original }
    if adapted?.world.settings.protocol != other { adapted = original.adapted(to: other) }
    return adapted ?? original
  }
}

/// Completion, by parsing a line that ends in a cursor.
///
/// No rule of the grammar accepts the cursor. Each rule that reaches it offers what it would have
/// accepted, so the completions cannot disagree with the parser.
extension Parser {
  /// The characters within a word after which a new argument starts, as in `R1>R2` and `n=7`.
  private static let argumentSeparators: Set<Character> = ["(", ">", ",", "=", "+"]

  /// Returns every completion for the last word of a partly typed line, in display order.
  package static func completions(
    for line: String, in context: CompletionContext,
    read: (inout Parser) throws(LanguageError) -> Void
  ) -> [Completion] {
    let wordStart: String.Index = line.lastIndex(of: " ").map(line.index(after:)) ?? line.startIndex
    let word: Substring = line[wordStart...]
    let argumentStart: String.Index? = word.lastIndex(where: argumentSeparators.contains).map(
      line.index(after:))
    var seen: Set<String> = []
    var result: [Completion] = []
    for start in [argumentStart, wordStart].compactMap(\.self) {
      guard
        var parser = try? Parser(
          String(line[..<start]), in: Vocabulary(context.world.configuration)),
        !parser.hasComment
      else { continue }
      let offered: OfferedCompletions = OfferedCompletions(context)
      parser.completions = offered
      parser.tokens.append(Token(kind: .cursor, text: "", column: parser.endColumn))
      try? read(&parser)
      let typed: String = line[start...].lowercased()
      result += offered.list.filter { $0.text.lowercased().hasPrefix(typed) }
        .map { Completion(line[wordStart..<start] + $0.text, $0.explanation) }
        .filter { seen.insert($0.text).inserted }
      if !result.isEmpty { break }
    }
    return result
  }

  var isAtCursor: Bool { completions != nil && next?.kind == .cursor }

  /// Offers completions if the cursor is next.
  package func offer(_ candidates: (CompletionContext) -> [Completion]) {
    guard isAtCursor, let completions else { return }
    completions.list += candidates(completions.context(for: vocabulary.protocol)).filter {
      !excludedCompletions.contains($0.text)
    }
  }

  func offer(_ text: String, _ explanation: String, needs requirement: Requirement? = nil) {
    offer { requirement?.isMet(in: $0.world) == false ? [] : [Completion(text, explanation)] }
  }

  func offer(_ texts: @autoclosure () -> [String], _ explanation: @autoclosure () -> String) {
    offer { _ in texts().map { Completion($0, explanation()) } }
  }

  /// Offers the words with which an optional part or another alternative would start.
  func offerStart<Value>(of read: (inout Parser) throws -> Value) {
    guard isAtCursor else { return }
    var copy: Parser = self
    _ = try? read(&copy)
  }

  /// Consumes the keyword if it is next, and offers it if the cursor is.
  mutating func consume(_ word: String, _ help: String, needs requirement: Requirement? = nil)
    -> Bool
  {
    offer(word, help, needs: requirement)
    return consume(word)
  }

  /// Offers the settings and values that make the rest of a `world` line valid.
  mutating func offerSettings() {
    guard let offered = completions, let first = next else { return }
    completions = nil
    let typed: String = text(from: first)
    func validValues(of setting: Setting, after prefix: String) -> some Collection<Completion> {
      setting.suggestedValues.lazy.filter {
        (try? Configuration(parsing: prefix + $0.text, base: Configuration())) != nil
      }
    }
    if typed.hasSuffix("=") {
      let name: Substring = typed.dropLast().split(separator: " ").last ?? ""
      offered.list +=
        Setting(named: String(name)).map { Array(validValues(of: $0, after: typed)) } ?? []
    } else {
      offered.list += Setting.allCases.filter {
        !validValues(of: $0, after: "\(typed)\($0.keyword)=").isEmpty
      }.map { Completion("\($0.keyword)=", $0.explanation) }
    }
  }
}
