internal import PBFT
internal import Language
internal import Questions

/// Finds the lessons, exercises and rule demos that answer a question.
package struct CourseSearch: Sendable {
  /// A result needs at least this percentage of the best score of its kind.
  package static let minimumPercent: Int = 35
  /// The most results of one kind.
  package static let maxResults: Int = 8

  /// For each term, the index of each demo that has it and the points that it earns there.
  package private(set) var postings: [String: [(demo: Int, points: Int)]] = [:]
  private let demos: [DemoFile]

  package init(_ demos: [DemoFile]) {
    self.demos = demos
    // Each kind is weighted separately, so that lessons rank the same with and without the others.
    for kind in DemoFile.Kind.allCases {
      let indices: [Int] = demos.indices.filter { demos[$0].kind == kind }
      let relevances = indices.map { Self.termWeights(of: demos[$0]).relevances }
      let totals: [String: Double] = relevances.reduce(into: [:]) {
        $0.merge($1, uniquingKeysWith: +)
      }
      for (index, relevancesOfDemo) in zip(indices, relevances) {
        // A general question is most often a beginner's.
        let factor: Double = demos[index].group == .introduction ? 1.15 : 1
        for (term, relevance) in relevancesOfDemo {
          let points = TermWeights.points(
            for: term, relevance: relevance, total: totals[term, default: 0], factor: factor)
          postings[term, default: []].append((index, Int(points)))
        }
      }
    }
  }

  private static func termWeights(of demo: DemoFile) -> TermWeights {
    var fields: [(text: String, weight: Double)] = [
      (demo.title, TermWeights.titleWeight), (demo.name, 2), (demo.group.title, 0.3),
    ]
    for (position, topic) in demo.topics.enumerated() {
      fields += [topic.question, topic.keyword].map {
        ($0, position == 0 ? TermWeights.questionWeight : 1.5)
      }
    }
    fields += demo.keywords.map { ($0, TermWeights.keywordWeight) }
    fields += demo.texts.map { ($0, TermWeights.proseWeight) }
    var weights = TermWeights()
    for (text, weight) in fields { weights.add(SearchTerms.stems(in: text), weight: weight) }
    return weights
  }

  /// Returns the demos that a query such as `15`, `lesson 15` or `exercises` names; nil if none.
  private func indices(numberedAs query: String) -> [Int]? {
    var words: [Substring] = query.lowercased().split(separator: " ")
    let number: Int? = words.last.flatMap { Int($0) }
    if number != nil { words.removeLast() }
    let indices: [Int] = demos.indices.filter { index in
      (words.isEmpty
        ? number != nil : words == ["\(demos[index].kind)"] || words == ["\(demos[index].kind)s"])
        && (number == nil || Int(demos[index].name.prefix(while: \.isNumber)) == number)
    }
    return indices.isEmpty ? nil : indices
  }

  /// Returns the indices of the matching demos: lessons, then exercises, then rule demos, each with
  /// the best match first.
  ///
  /// A demo that the query names comes before them all.
  package func matches(_ query: String) -> [Int] {
    if let numbered = indices(numberedAs: query) { return numbered }
    return (demos.indices.filter { demos[$0].isNamed(by: query) } + rankedIndices(query)).uniqued()
  }

  private func rankedIndices(_ query: String) -> [Int] {
    let stems: [String] = SearchTerms.stems(in: ChineseTerms.addingTranslation(to: query))
    var scores: [Int] = demos.map { _ in 0 }
    for term in SearchTerms.terms(of: stems) {
      // The last word may be incomplete.
      let terms: [String] =
        term == stems.last && postings[term]?.first.map({ demos[$0.demo].kind }) != .lesson
        ? postings.keys.filter { $0.hasPrefix(term) && !SearchTerms.isPair($0) } : [term]
      for (demo, points) in terms.flatMap({ postings[$0] ?? [] }) { scores[demo] += points }
    }
    return DemoFile.Kind.allCases.flatMap { kind in
      let ranked: [Int] = demos.indices.filter { demos[$0].kind == kind && scores[$0] > 0 }
        .sorted { (scores[$1], $0) < (scores[$0], $1) }
      return ranked.prefix(Self.maxResults).filter {
        100 * scores[$0] >= Self.minimumPercent * scores[ranked[0]]
      }
    }
  }
}
