/// A plain-mode command that prints what a tab shows.
struct TabQuery: Sendable {
  let name: String
  /// How it is typed.
  let pattern: String
  /// What it tells.
  let explanation: String
  /// Whether it reports something that only PBFT has.
  let requiresPBFT: Bool
  /// How many words follow it; with another number of them the line is one of the language.
  let count: Int?
  /// What it tells about the words that follow, a line each; nil where it expects others.
  let answer: @Sendable (inout Model, [String]) -> [String]?

  init(
    _ name: String, as pattern: String? = nil, followedBy count: Int? = nil,
    ofPBFT isOfPBFT: Bool = false, _ explanation: String,
    answer: @escaping @Sendable (inout Model, [String]) -> [String]?
  ) {
    self.name = name
    self.pattern = pattern ?? name
    self.explanation = explanation
    self.count = count
    self.requiresPBFT = isOfPBFT
    self.answer = answer
  }

  /// Those of all pages.
  static let all = Tab.allCases.flatMap { $0.definition.queries }

  /// The word that a line begins with; nil where there is none, or the line is one of the language.
  init?(_ words: [String]) {
    guard let word = Self.all.first(where: { $0.name == words.first }),
      word.count.map({ $0 == words.count - 1 }) != false
    else { return nil }
    self = word
  }

  /// The highest number that is understood.
  static let most = 1 << 40
}

extension [String] {
  /// The number that comes first: `31`, `#31` or `n31`.
  var firstNumber: Int? { Int((first ?? "").drop { $0 == "#" || $0 == "n" }) }
}
