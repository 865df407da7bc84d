/// How much a document, such as a lesson or an entry of the menu, is about each of its terms.
///
/// As in BM25, a term counts for more if few documents have it, and repetitions count less and less.
package struct TermWeights: Sendable {
  package static let titleWeight: Double = 5
  package static let keywordWeight: Double = 3
  /// The weight of a question in a student's words.
  package static let questionWeight: Double = 2
  package static let proseWeight: Double = 0.4

  /// For each term, the total weight of the texts that have it.
  private var sums: [String: Double] = [:]

  package init() {}

  /// Adds the stems of one text, and their pairs.
  package mutating func add(_ stems: [String], weight: Double) {
    for term in SearchTerms.terms(of: stems) { sums[term, default: 0] += weight }
  }

  /// How much the document is about each term, from 0 to 1.
  package var relevances: [String: Double] { sums.mapValues(Self.relevance(ofSum:)) }

  /// Returns how much the document is about a term, if it has the texts of `other` too.
  package func relevance(of term: String, with other: TermWeights) -> Double {
    Self.relevance(ofSum: sums[term, default: 0] + other.sums[term, default: 0])
  }

  private static func relevance(ofSum sum: Double) -> Double { sum / (sum + 3) }

  /// Returns the points that a term earns for one document; `total` is its relevance to all of them.
  package static func points(
    for term: String, relevance: Double, total: Double, factor: Double = 1
  ) -> Double {
    // A pair adds to the points of its words.
    let share: Double = (SearchTerms.isPair(term) ? 0.5 : 1) * factor
    return 1_000 * share * relevance / (1 + total).squareRoot()
  }
}
