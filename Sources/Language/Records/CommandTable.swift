/// The records of the keywords that can stand at one place in a line.
package struct CommandTable<Value>: Sendable {
  package let guides: [CommandGuide]
  private var recordsByWord: [String: CommandRecord<Value>] = [:]

  package init(_ records: [CommandRecord<Value>]) {
    guides = records.map(\.guide)
    for record in records {
      let word: String = String(record.guide.name.prefix { $0 != " " })
      recordsByWord[word] = record
      // Case matters only between keywords that differ in nothing else, such as `h` and `H`.
      if recordsByWord[word.lowercased()] == nil { recordsByWord[word.lowercased()] = record }
    }
  }

  /// Creates a table of commands; if `isInteractive` is true, files cannot contain them.
  package init(
    isInteractive: Bool = false, topics: KeyValuePairs<CommandGuide.Topic, [CommandRecord<Value>]>
  ) {
    self.init(
      topics.flatMap { topic, records in
        records.map {
          var record: CommandRecord<Value> = $0
          (record.guide.topic, record.guide.isInteractive) = (topic, isInteractive)
          return record
        }
      })
  }

  package var keywords: [String] { guides.map(\.name) }

  /// Parses a line that must be one of the table's commands.
  package func value(parsing text: String, in vocabulary: Vocabulary) throws(LanguageError) -> Value
  {
    try Parser(text, in: vocabulary).parseLine { parser throws(LanguageError) in
      try parser.parse(self, as: "such a command")
    }
  }

  subscript(token: Token?) -> CommandRecord<Value>? {
    guard let token, token.kind == .word else { return nil }
    return recordsByWord[token.text] ?? recordsByWord[token.text.lowercased()]
  }
}

extension Parser {
  /// Parses a keyword of the table with its arguments; nil if no such keyword is next.
  package mutating func parseIfNext<Value>(_ table: CommandTable<Value>) throws(LanguageError)
    -> Value?
  {
    offer { context in table.guides.compactMap { $0.completion(in: context.world) } }
    guard let record = table[next] else { return nil }
    skip()
    let guide: CommandGuide = record.guide
    if guide.isFileOnly { completions = nil }
    if let space = guide.name.utf8.firstIndex(of: UInt8(ascii: " ")) {
      let word: String = String(guide.name[space...].dropFirst())
      try expect(word, guide.summary, expected: "\(word), as in \(guide.syntax[0])")
    }
    return try read(record.arguments)
  }

  /// Parses a keyword of the table with its arguments.
  ///
  /// `noun` completes the error message: "a tab" gives `"x" is not a tab`.
  mutating func parse<Value>(_ table: CommandTable<Value>, as noun: String) throws(LanguageError)
    -> Value
  {
    if let value = try parseIfNext(table) { return value }
    let expected: String = "\(noun): \(table.keywords.joined(separator: ", "))"
    let token: Token = try expectWord(expected, among: table.keywords)
    throw parseError(
      "\(token.quotedExcerpt) is not \(noun)", at: token, expected, among: table.keywords)
  }
}
