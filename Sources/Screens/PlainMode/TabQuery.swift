/// A command of the line-based `--plain` mode that prints the contents of a tab.
struct TabQuery: Sendable {
  let name: String
  /// The usage pattern shown in help.
  let usagePattern: String
  /// The description shown in help.
  let explanation: String
  /// Whether the query reports state that only PBFT has.
  let requiresPBFT: Bool
  /// The number of arguments that an input line must have to match this query; nil if any number is
  /// allowed.
  let argumentCount: Int?
  /// Returns the output lines for the given arguments, or nil if the arguments are invalid.
  let outputLines: @Sendable (inout Model, [String]) -> [String]?
}

extension TabQuery {
  /// The queries of all tabs.
  static let all = Tab.allCases.flatMap { $0.definition.plainModeCommands }

  /// Finds the query that the first word names; fails if there is none or the number of arguments
  /// does not match.
  init?(_ words: [String]) {
    guard let query = Self.all.first(where: { $0.name == words.first }),
      query.argumentCount.map({ $0 == words.count - 1 }) != false
    else { return nil }
    self = query
  }

  /// The largest view or sequence number that a query accepts as an argument.
  static let maxNumericArgument = 1 << 40
}

extension TabDefinition {
  /// Creates a query: a command that prints this tab's contents in the line-based `--plain` mode.
  ///
  /// `needs` lists the data to load from the history first. `answer` receives a copy of the tab and
  /// returns the lines to print.
  static func query(
    _ name: String, as pattern: String? = nil, argumentCount count: Int? = nil,
    requiresPBFT: Bool = false,
    needs: [HistoryLookup] = [], _ explanation: String,
    answer: @escaping @Sendable (inout Self, inout ActionContext, [String]) -> [String]?
  ) -> TabQuery {
    TabQuery(
      name: name, usagePattern: pattern ?? name, explanation: explanation,
      requiresPBFT: requiresPBFT,
      argumentCount: count
    ) { model, words in
      for lookup in needs {
        model.historyCache.continueScan(lookup, in: model.history, atMost: nil)
      }
      var (tabCopy, lines): (Self, [String]?) = (model.tabs[Self.self], nil)
      do throws(InputRefusal) {
        try model.withContext(isPlain: true) { lines = answer(&tabCopy, &$1, words) }
      } catch { model.report(error) }
      return lines
    }
  }
}

extension [String] {
  /// The first word parsed as a number, written as `31`, `#31` or `n31`.
  var firstWordAsNumber: Int? { Int((first ?? "").drop { $0 == "#" || $0 == "n" }) }
}
