package import Simulation

extension Command {
  /// Parses one command from the prompt or from a scenario file.
  package init(parsing text: String, in vocabulary: Vocabulary) throws(LanguageError) {
    self = try Parser(text, in: vocabulary).parseLine { parser throws(LanguageError) in
      try parser.command()
    }
  }
}

extension Condition {
  /// Parses one condition.
  package init(parsing text: String, in vocabulary: Vocabulary) throws(LanguageError) {
    self = try Parser(text, in: vocabulary).parseLine { parser throws(LanguageError) in
      try parser.condition()
    }
  }
}
