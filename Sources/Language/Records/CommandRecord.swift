/// The one description of a command, a condition or a keyword within them.
///
/// Parsing, completion, help and the manual's tables are all derived from it.
package struct CommandRecord<Value>: Sendable {
  var guide: CommandGuide
  /// Parses what follows the keyword.
  let arguments: Operand<Value>

  /// Describes a keyword that is followed by a fixed list of arguments.
  package init<each Part>(
    _ keyword: String, _ arguments: repeat Operand<each Part>, help: String,
    details: String? = nil, example: String = "", after setUp: String = "",
    needs requirement: Requirement? = nil,
    as makeValue: @escaping @Sendable (repeat each Part) -> Value
  ) {
    var words: [String] = [keyword]
    for argument in repeat each arguments { words.append(argument.usage) }
    self.init(
      syntax: words.filter { !$0.isEmpty }.joined(separator: " "), keyword: keyword, help: help,
      details: details,
      example: example, after: setUp, needs: requirement
    ) { parser in makeValue(repeat try (each arguments).read(&parser)) }
  }

  /// Describes a keyword whose arguments need a parser of their own.
  ///
  /// `syntax` lists the forms, separated by `;`. Its first word is the keyword, unless one is given.
  package init(
    syntax: String, keyword: String? = nil, help: String, details: String? = nil,
    example: String = "", after setUp: String = "", needs requirement: Requirement? = nil,
    parse: @escaping @Sendable (inout Parser) throws -> Value
  ) {
    let name: String = keyword ?? String(syntax.prefix { $0 != " " && $0 != ";" })
    guide = CommandGuide(
      name: name, syntax: syntax.split(separator: ";").map(String.init), summary: help,
      details: details, exampleTemplate: example.isEmpty ? name : example, setUpTemplate: setUp,
      requirement: requirement)
    arguments = Operand(syntax, parse)
  }
}
