/// Finds the places at which a question may name a moment.
extension QuestionText {
  /// A way to read a text as a fault and the moment at which it begins.
  package struct MomentDivision: Sendable {
    /// The word that joins the two.
    package enum Joiner: Sendable {
      /// "When", "once" or "as soon as", which can only introduce a moment.
      case when
      /// "After" can also introduce an earlier fault.
      case after
      /// The moment comes first, and no word marks it as one.
      case none
    }

    package let fault: QuestionText
    package let moment: QuestionText
    package let joiner: Joiner
    package let startsWithMoment: Bool
  }

  private static let joiners: [(words: [String], joiner: MomentDivision.Joiner)] = [
    (["when"], .when), (["once"], .when), (["as", "soon", "as"], .when),
    (["the", "moment"], .when), (["immediately", "after"], .after), (["after"], .after),
  ]
  /// Every wording of a moment has a word that begins like one of these.
  private static let momentStems: [String] = [
    "pre", "propos", "commit", "execut", "repl", "log", "accept", "chosen", "promise", "time",
    "view", "new-view", "start-view", "do-view", "over", "checkpoint", "result", "answer", "passed",
    "resen", "retr",
  ]
  private static let maxWordsInMoment: Int = 10

  /// The divisions whose moment has a word of one; `FaultMoment` decides whether it is one.
  package var momentDivisions: [MomentDivision] {
    (divisionsWithMomentLast + divisionsWithMomentFirst).filter { division in
      let words = division.moment.words
      return !division.fault.words.isEmpty && words.count <= Self.maxWordsInMoment
        && words.contains { word in Self.momentStems.contains(where: word.hasPrefix) }
    }
  }

  private var divisionsWithMomentLast: [MomentDivision] {
    words.indices.dropFirst().compactMap { index in
      guard let (joiner, end) = joiner(at: index) else { return nil }
      let faultEnd = words[index - 1] == "," ? index - 1 : index
      return MomentDivision(
        fault: QuestionText(words: words[..<faultEnd]), moment: QuestionText(words: words[end...]),
        joiner: joiner, startsWithMoment: false)
    }
  }

  private var divisionsWithMomentFirst: [MomentDivision] {
    let (joiner, start) = joiner(at: 0) ?? (.none, 0)
    // The longest moment comes first, so that none of its words is left to the fault.
    let ends = words.indices.dropFirst(start + 1).filter {
      !Self.conjunctions.contains(words[$0 - 1])
    }
    return ends.reversed().map { end in
      MomentDivision(
        fault: QuestionText(words: words[end...].drop(while: Self.conjunctions.contains)),
        moment: QuestionText(words: words[start..<end]), joiner: joiner, startsWithMoment: true)
    }
  }

  private func joiner(at index: Int) -> (joiner: MomentDivision.Joiner, end: Int)? {
    Self.joiners.first { words[index...].starts(with: $0.words) }.map {
      ($0.joiner, index + $0.words.count)
    }
  }
}
