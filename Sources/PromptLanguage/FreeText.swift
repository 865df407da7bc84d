package import Language
package import PBFT
package import Simulation

/// A text that need not be a command, divided into the operands that the prompt reads and the rest.
package struct FreeText: Sendable {
  package enum Value: Hashable, Sendable {
    case node(Principal), link(LinkPattern), time(Duration), percent(Int)
    /// A number without a unit, and the replica that it may stand for.
    case number(Int, replica: ReplicaID?)
  }

  package struct Operand: Hashable, Sendable {
    package let value: Value
    /// The operand in the canonical syntax, such as `*>R1` for "to replica 1".
    package let text: String
    package let precedingWord: String?
    /// The words of a link that names only roles, such as "to the primary"; else empty.
    package let roleWords: [String]
    /// The number of characters of `otherWords` before the operand.
    let position: Int
  }

  package private(set) var operands: [Operand] = []
  package private(set) var otherWords: String = ""
  /// The first operand that is invalid, such as a replica that does not exist.
  package private(set) var error: LanguageError?

  package init(_ line: String, in context: PromptContext) {
    guard let reader = PromptInterpreter(line, in: context) else {
      if line.contains(where: { !$0.isWhitespace }) { reject("this text cannot be read") }
      return
    }
    let matcher: PatternMatcher = PatternMatcher(
      line: line, terms: reader.terms, context: context, ignoredWords: ["the"])
    var index: Int = 0
    while index < reader.terms.count {
      if let end = readOperand(at: index, reader, matcher) {
        (index, otherWords) = (end, otherWords + " ")
        continue
      }
      let term: Term = reader.terms[index]
      let followsHyphen: Bool =
        otherWords.last?.isLetter == true && term.text.first?.isLetter == true
      otherWords += (term.startsToken || followsHyphen ? " " : "") + term.text
      index += 1
    }
  }

  /// Returns the text with other words in place of the operands.
  package func text(replacingOperands words: (Operand) -> String) -> String {
    var text = otherWords
    for operand in operands.reversed() {
      let index = text.index(text.startIndex, offsetBy: operand.position, limitedBy: text.endIndex)
      text.insert(contentsOf: " " + words(operand), at: index ?? text.endIndex)
    }
    return text
  }

  /// Returns the index after the operand that starts at a term; nil if none does.
  private mutating func readOperand(
    at index: Int, _ reader: PromptInterpreter, _ matcher: PatternMatcher
  ) -> Int? {
    let terms: [Term] = reader.terms
    let before: String? = index > 0 ? terms[index - 1].text : nil
    // A formula, such as 2f + 1, is a word.
    let isInFormula: Bool =
      before == "+" && otherWords.contains(#/f ?\+$/#)
      || index + 1 < terms.count && terms[index + 1].text == "f" && !terms[index + 1].startsToken
    guard !isInFormula, !terms[index].isPunctuation else { return nil }
    let isNumeric: Bool = terms[index].text.contains(where: \.isNumber)
    if isNumeric, before == "-" || before == "/" || before == "," && !terms[index - 1].isPunctuation
    {
      reject("a number takes no sign, no comma and no slash; write it as in 1.5s or 33%")
    }
    for (placeholder, template) in Self.readers {
      for (values, end) in matcher.matches(of: placeholder, at: index).sorted(by: {
        $0.end > $1.end
      }) {
        let words: [String] = terms[index..<end].map(\.text)
        let namesOnlyRoles: Bool = !words.contains {
          $0.contains(where: \.isNumber) || reader.context.vocabulary.looksLikeClient($0)
        }
        // In "to 2 s" and "to 2 replicas", the number is not a replica.
        let endsInQuantity: Bool =
          words.dropLast().last != "r" && reader.startsQuantity(at: end - 1)
          && placeholder != "PERCENTAGE"
        guard !endsInQuantity, !namesOnlyRoles || placeholder == "ARROW" else { continue }
        if let value = parse(values[0], in: template, reader.context) {
          operands.append(
            Operand(
              value: value, text: values[0], precedingWord: before,
              roleWords: namesOnlyRoles ? words : [], position: otherWords.count))
        }
        return end
      }
    }
    guard isNumeric else { return nil }
    readNumber(at: index, after: before, reader)
    return index + 1
  }

  private mutating func readNumber(
    at index: Int, after before: String?, _ reader: PromptInterpreter
  ) {
    let text: String = reader.terms[index].text
    guard let number = naturalNumber(text) else {
      return reject("\(text) is not a whole number, a whole percentage or a time such as 1.5s")
    }
    guard before != "r" else { return _ = parse("R\(text)", in: Self.nodeTemplate, reader.context) }
    let isOther: Bool =
      reader.startsQuantity(at: index)
      || ["=", "#", "v", "view", "n", "seq", "lesson"].contains(before)
    let replica: ReplicaID? = reader.context.vocabulary.replicas.first { $0.index == number }
    operands.append(
      Operand(
        value: .number(number, replica: isOther ? nil : replica),
        text: "\(number)", precedingWord: before, roleWords: [], position: otherWords.count))
  }

  /// The prompt's placeholders, each with a command in which the strict grammar checks its value.
  private static let readers: KeyValuePairs<String, String> = [
    "TIME": "run $1", "PERCENTAGE": "lose *>* $1", "ARROW": "cut $1", "SPECIFIC": nodeTemplate,
    "CLIENTNAME": nodeTemplate,
  ]
  private static let nodeTemplate: String = "heal $1>*"

  private mutating func parse(_ text: String, in template: String, _ context: PromptContext)
    -> Value?
  {
    do throws(LanguageError) {
      return
        switch try Command(parsing: context.expand(template, [[text]])[0], in: context.vocabulary)
      {
      case .run(let time): .time(time)
      case .lose(_, let percent): .percent(percent)
      case .cut(let link): .link(link)
      case .heal(let link): link?.from.map(Value.node)
      default: nil
      }
    } catch {
      self.error = self.error ?? error
      return nil
    }
  }

  private mutating func reject(_ problem: String) {
    error = error ?? LanguageError(line: 1, column: 1, problem: problem)
  }
}

extension PromptInterpreter {
  /// Returns whether a term is a number that a unit or a counted noun follows.
  fileprivate func startsQuantity(at index: Int) -> Bool {
    guard terms[index].text.first?.isNumber == true, index + 1 < terms.count else { return false }
    let nouns: [String] = [
      "replicas", "nodes", "backups", "clients", "requests", "faults", "times",
    ]
    return isCount(at: index) || nouns.contains(terms[index + 1].text)
      || ["TIME", "PERCENTAGE"].contains { !matcher.matches(of: $0, at: index).isEmpty }
  }
}
