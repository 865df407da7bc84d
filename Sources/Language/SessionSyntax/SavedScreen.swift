package import PBFT

/// What was on the screen, as in `screen view-change R1 row=3`.
///
/// It describes the run without changing it, so a detail that no longer applies is ignored.
package struct SavedScreen: Hashable, Sendable {
  package enum Detail: String, CaseIterable, Sendable {
    case client, message, zoom
    case sequence = "seq"
    /// What is selected on the tab; each tab gives these its own meaning.
    case subject, row, column
    /// The lesson's stop, the page of its text, and the round of its answer.
    case stop, page
    case roundOfStop = "stop-round"
    /// The steps at which the user's outcome was asked for and reached, and the round of its answer.
    case asked, outcome, round
    /// Whether the user has closed that outcome.
    case closed
  }

  package var tab: String
  package var replica: ReplicaID
  package var details: [Detail: Int] = [:]

  package init(tab: String, replica: ReplicaID) {
    self.tab = tab
    self.replica = replica
  }

  var text: String {
    let fields: [String] = Detail.allCases.compactMap { detail in
      details[detail].map { "\(detail.rawValue)=\($0)" }
    }
    return (["screen \(tab) \(replica)"] + fields).joined(separator: " ")
  }
}

extension Session {
  /// The screen on which the session was left; nil if it was never changed.
  package var screen: SavedScreen? {
    for case .screen(let screen) in lines.reversed().lazy.map(\.entry) { return screen }
    return nil
  }
}

extension Parser {
  /// Parses the arguments of a `screen` line.
  mutating func savedScreen() throws(LanguageError) -> SavedScreen {
    var screen = SavedScreen(tab: try expectWord("a tab").text, replica: try replica())
    while !isAtEnd {
      let detail: SavedScreen.Detail = try expectName(
        of: SavedScreen.Detail.allCases, \.rawValue, as: "a detail of the screen")
      try expect(sign: "=", "= and a number")
      screen.details[detail] = try expectWord(as: "a number", "a number from 0") { word in
        Int(word).flatMap { $0 >= 0 ? $0 : nil }
      }
    }
    return screen
  }
}
