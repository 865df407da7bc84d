/// The way in which an entry accounts for every typed word; the lesser of two is the better.
package struct WordMatch: Comparable, Sendable {
  package enum Source: Comparable, Sendable {
    case name, wholePhrasing, title, keyword
    /// The row as it is shown, with the usual values in its fields.
    case fields
    case partOfPhrasing
  }

  package let source: Source
  /// Whether no typed word is only the start of a word.
  package let hasWholeWords: Bool

  package init(source: Source, hasWholeWords: Bool) {
    self.source = source
    self.hasWholeWords = hasWholeWords
  }

  package static func < (left: WordMatch, right: WordMatch) -> Bool {
    left.hasWholeWords == right.hasWholeWords ? left.source < right.source : left.hasWholeWords
  }
}
