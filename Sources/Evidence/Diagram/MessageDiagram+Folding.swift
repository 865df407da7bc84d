package import PBFT

/// Leaves columns out of a diagram that is too wide.
extension MessageDiagram {
  /// Folds the least important columns until the others fit.
  ///
  /// Arrows that start in a folded column are left out, so the columns of `keptArrows` fold last.
  /// A diagram with one column for each phase is returned whole.
  package func folded(
    toFit limit: Int, keeping keptArrows: [Arrow] = [], width: (Column.Content) -> Int
  ) -> MessageDiagram {
    guard columnsFollowEvents else { return self }
    var importances: [Column.Importance] = columns.map(\.importance)
    for index in keptArrows.compactMap(column) { importances[index] = .chosen }
    let isShown: [Bool] = shownColumns(by: importances, limit: limit, width: width)
    let arrangement: Arrangement = arrangement(showing: isShown)
    var diagram: MessageDiagram = self
    diagram.columns = arrangement.columns
    diagram.arrows = arrows.filter { isShown[column(of: $0) ?? 0] }
    diagram.withheld = withheld.filter { isShown[placements[$0.besideArrow]?.lowerBound ?? 0] }
    diagram.placements = placements.mapValues {
      arrangement.newIndices[$0.lowerBound]...arrangement.newIndices[$0.upperBound]
    }
    return diagram
  }

  /// Leaves out the last columns, as far as they are empty and for one of these kinds of message.
  package mutating func removeEmptyColumns(for kinds: Set<Message.Kind>) {
    let lastUsed: Int = placements.values.map(\.upperBound).max() ?? 0
    while columns.count > lastUsed + 1, let kind = columns.last?.kind, kinds.contains(kind) {
      columns.removeLast()
    }
  }

  private func shownColumns(
    by importances: [Column.Importance], limit: Int, width: (Column.Content) -> Int
  ) -> [Bool] {
    func fits(_ isShown: [Bool]) -> Bool {
      arrangement(showing: isShown).columns.reduce(0) { $0 + width($1.content) } <= limit
    }
    func comesFirst(_ index: Int, _ other: Int) -> Bool {
      guard importances[index] == importances[other] else {
        return importances[index] > importances[other]
      }
      // What follows the result or has not begun is folded from the right, the rest from the left.
      return importances[index] <= .straggler ? index < other : index > other
    }
    let candidates: [Int] = columns.indices.filter { columns[$0].content.waitingTime == nil }
      .sorted(by: comesFirst)
    var isShown: [Bool] = Array(repeating: false, count: columns.count)
    var hasFolded: Bool = false
    for index in candidates.prefix(limit / 3) {
      if hasFolded, importances[index] <= .straggler { break }
      isShown[index] = true
      if index == candidates[0] || fits(isShown) { continue }
      isShown[index] = false
      hasFolded = true
      // Once a routine phase is folded, the earlier ones are too, so that they form one fold.
      if importances[index] <= .routine { break }
    }
    return isShown
  }

  private struct Arrangement {
    var columns: [Column] = []
    /// The index that each of the original columns has in `columns`.
    var newIndices: [Int] = []
  }

  private func arrangement(showing isShown: [Bool]) -> Arrangement {
    var result: Arrangement = Arrangement()
    var hidden: [Column] = []
    func endFold() {
      guard var column = hidden.first else { return }
      column.content = Self.content(replacing: hidden.map(\.content))
      result.columns.append(column)
      hidden = []
    }
    for (column, isShown) in zip(columns, isShown) {
      if isShown { endFold() }
      result.newIndices.append(result.columns.count)
      if isShown {
        result.columns.append(column)
      } else if column.firstStep != nil {
        hidden.append(column)
      }
    }
    endFold()
    return result
  }

  /// Waits and arrivals hide no arrow, so they need no mark for a fold.
  private static func content(replacing hidden: [Column.Content]) -> Column.Content {
    let fold: Column.Content = .folded(hidden)
    if hidden.contains(where: { $0.kind != nil }) { return fold }
    return fold.waitingTime.map(Column.Content.wait) ?? .arrivals
  }
}
