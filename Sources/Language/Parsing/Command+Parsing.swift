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

extension MessageReference {
  /// Parses a reference to a message, such as `#31` or `PREPARE R2>R3 v0 n1`.
  package init(parsing text: String, in vocabulary: Vocabulary) throws(LanguageError) {
    self = try Parser(text, in: vocabulary).parseLine { parser throws(LanguageError) in
      try parser.messageReference()
    }
  }
}
