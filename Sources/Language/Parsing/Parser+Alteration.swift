internal import PBFT
internal import Simulation

extension Parser {
  /// Parses the arguments of `alter`, such as `#31 view 3`, `COMMIT R0>R1 v0 n1 drop` or `NEW-VIEW
  /// R1>R2 O 1 digest B`.
  mutating func alterCommand() throws(LanguageError) -> Command {
    let targetMessage = try messageReference(compactFiltersOnly: true)
    return .alter(targetMessage, try messageAlteration())
  }

  private mutating func messageAlteration() throws(LanguageError) -> Alteration {
    let keywords = Alteration.keywords
    let expected = "an alteration: \(keywords.joined(separator: ", "))"
    let token = try expectWord(expected, among: keywords)
    if let set = ViewChangeSet(rawValue: token.text.uppercased()) {
      return .entry(set, try entry(of: set), try alterationOfEntry())
    }
    switch token.text.lowercased() {
    case "result":
      return .result(try text("a result, such as LIE", maxBytes: KeyValueStore.maxValueLength))
    case "repeat": return .repeated(after: try duration())
    case "stale": return .stale
    case "corrupt": return .corrupt
    default:
      if let alteration = try messageOrEntryAlteration(token) { return alteration }
      throw parseError(
        "\(token.quotedExcerpt) is not an alteration", at: token, expected, among: keywords)
    }
  }

  /// Parses an alteration of one entry in the set C, P, V or O of a view-change message.
  private mutating func alterationOfEntry() throws(LanguageError) -> Alteration {
    let keywords = Alteration.entryKeywords
    let expected = "an alteration of the entry: \(keywords.joined(separator: ", "))"
    let token = try expectWord(expected, among: keywords)
    if let alteration = try messageOrEntryAlteration(token) { return alteration }
    throw parseError(
      "\(token.quotedExcerpt) is not an alteration of a set entry", at: token, expected,
      among: keywords)
  }

  /// Parses an alteration that can apply either to a whole message or to one entry of a view-change
  /// set.
  ///
  /// Returns nil if the token is not the keyword of such an alteration.
  private mutating func messageOrEntryAlteration(_ token: Token) throws(LanguageError)
    -> Alteration?
  {
    switch token.text.lowercased() {
    case "view": .view(try view())
    case "n": .sequence(try sequence())
    case "digest": .digest(try digestName())
    case "sender": .sender(try replica())
    case "drop": .withheld
    default: nil
    }
  }

  /// Parses an entry of a view-change set: a sequence number for P and O, or a replica for C and V.
  mutating func entry(of set: ViewChangeSet) throws(LanguageError) -> ViewChangeSet.Entry {
    set.isKeyedBySequence ? .number(try sequence()) : .replica(try replica())
  }
}
