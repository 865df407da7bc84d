internal import PBFT
internal import Simulation

/// A kind of argument: its name in a command's syntax, and its parser, which also completes it.
package struct Operand<Value>: Sendable {
  let usage: String
  /// Throws only `LanguageError`; a closure cannot infer that type.
  let read: @Sendable (inout Parser) throws -> Value

  package init(_ usage: String, _ read: @escaping @Sendable (inout Parser) throws -> Value) {
    (self.usage, self.read) = (usage, read)
  }

  /// An argument that can be left out at the end of the line.
  package static func optional<Wrapped>(_ argument: Operand<Wrapped>) -> Self
  where Value == Wrapped? {
    Self("[\(argument.usage)]") { $0.isAtEnd ? nil : try argument.read(&$0) }
  }

  /// An argument, or the word `off` for nil.
  static func orOff<Wrapped>(_ argument: Operand<Wrapped>, _ help: String) -> Self
  where Value == Wrapped? {
    Self("\(argument.usage)|off") {
      $0.offerStart(of: argument.read)
      return $0.consume("off", help) ? nil : try argument.read(&$0)
    }
  }
}

extension Parser {
  mutating func read<Value>(_ argument: Operand<Value>) throws(LanguageError) -> Value {
    do {
      return try argument.read(&self)
    } catch let error as LanguageError {
      throw error
    } catch { preconditionFailure("a parser threw \(error)") }
  }
}

extension Operand<Bool> {
  package static let onOrOff: Self = Self("on|off") { try $0.onOrOff() }

  /// An optional word.
  static func flag(_ word: String, _ help: String) -> Self {
    Self("[\(word)]") { $0.consume(word, help) }
  }
}

extension Operand<String> {
  static let text: Self = Self("\"TEXT\"") { try $0.parseQuotedText() }
  static let key: Self = sample("KEY", "a key", "x", maxBytes: Operation.maxTextLength)
  static let result: Self = sample(
    "RESULT", "a result", "LIE", maxBytes: KeyValueStore.maxValueLength)

  /// One of a list of names; `kind` is the noun for error messages, such as "theme".
  package static func name(_ kind: String, among names: [String]) -> Self {
    Self(names.joined(separator: "|")) { try $0.parseName(kind, among: names) }
  }

  /// A word or quoted string, which is completed with an example.
  static func sample(_ usage: String, _ noun: String, _ example: String, maxBytes: Int) -> Self {
    Self(usage) {
      $0.offer(example, noun)
      return try $0.text("\(noun), such as \(example)", maxBytes: maxBytes)
    }
  }
}

extension Operand<Duration> { static let time: Self = Self("TIME") { try $0.duration() } }

extension Operand<LinkPattern> {
  static let link: Self = Self("LINK") { try $0.parseLinkPattern() }
}

extension Operand<Condition> {
  static let condition: Self = Self("CONDITION") { try $0.condition() }
}

extension Operand<View> { static let view: Self = Self("VIEW") { try $0.view(example: "1") } }

extension Operand<SequenceNumber> {
  static let sequence: Self = Self("SEQ") { try $0.sequence(example: "1") }
}
