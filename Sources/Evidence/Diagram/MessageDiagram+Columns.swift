package import PBFT

extension MessageDiagram {
  /// One section of the horizontal axis.
  package struct Column: Hashable, Sendable {
    package enum Content: Hashable, Sendable {
      case messages(Message.Kind)
      /// A client sends its request again, and backups relay it.
      case resend
      /// Messages arrive that were sent before a wait.
      case arrivals
      case wait(Duration)
      /// Columns that are left out, with the waits beside them.
      case folded([Content])

      package var kind: Message.Kind? {
        switch self {
        case .messages(let kind): kind
        case .resend: .request
        case .arrivals, .wait, .folded: nil
        }
      }

      /// The total length of the waits; nil if there is none.
      package var waitingTime: Duration? {
        switch self {
        case .wait(let duration): duration
        case .folded(let parts):
          parts.compactMap(\.waitingTime).reduce(nil) {
            Duration(microseconds: ($0?.microseconds ?? 0) + $1.microseconds)
          }
        case .messages, .resend, .arrivals: nil
        }
      }
    }

    /// The order in which columns are folded.
    enum Importance: Comparable, Sendable {
      case unused, routine, unusual, earlierViewChange, arriving, viewChange, fault, latest
    }

    package let content: Content
    /// The step and time of its first event; known only in the diagram of a whole request.
    package internal(set) var firstStep: Int?
    var firstTime: Instant?
    var importance: Importance = .unused

    package var kind: Message.Kind? { content.kind }
  }

  /// Folds the least important columns of a whole request until the others fit.
  ///
  /// Arrows that start in a folded column are left out, so the columns of `keptArrows` fold last.
  package func folded(
    toFit limit: Int, keeping keptArrows: [Arrow] = [], width: (Column.Content) -> Int
  ) -> MessageDiagram {
    guard case .wholeRequest = depictedPart else { return self }
    var importances: [Column.Importance] = columns.map(\.importance)
    for index in keptArrows.compactMap(column) { importances[index] = .latest }
    // Of the columns that are expected, the next one matters most; of the others, the latest.
    let candidates: [Int] = columns.indices.filter { columns[$0].content.waitingTime == nil }.sorted
    {
      importances[$0] != importances[$1]
        ? importances[$0] > importances[$1] : (importances[$0] == .unused) == ($0 < $1)
    }
    var isShown: [Bool] = columns.map { _ in false }
    var refused: Column.Importance?
    for index in candidates.prefix(limit / 3) {
      // Once a routine phase is folded, the earlier ones are too, so that they form one fold.
      if refused == .routine || refused != nil && importances[index] == .unused { break }
      isShown[index] = true
      guard index != candidates[0],
        arrangement(showing: isShown).columns.reduce(0, { $0 + width($1.content) }) > limit
      else { continue }
      (isShown[index], refused) = (false, importances[index])
    }
    let (shownColumns, newIndices): ([Column], [Int]) = arrangement(showing: isShown)
    var diagram: MessageDiagram = self
    diagram.columns = shownColumns
    diagram.arrows = arrows.filter { isShown[column(of: $0) ?? 0] }
    diagram.withheld = withheld.filter { isShown[placements[$0.besideArrow]?.lowerBound ?? 0] }
    diagram.placements = placements.mapValues {
      newIndices[$0.lowerBound]...newIndices[$0.upperBound]
    }
    return diagram
  }

  private func arrangement(showing isShown: [Bool]) -> (columns: [Column], newIndices: [Int]) {
    var (result, newIndices): ([Column], [Int]) = ([], [])
    var hidden: [Column] = []
    func endFold() {
      guard let first = hidden.first else { return }
      let isLoneWait: Bool = hidden.count == 1 && first.content.waitingTime != nil
      result.append(
        Column(
          content: isLoneWait ? first.content : .folded(hidden.map(\.content)),
          firstStep: first.firstStep, firstTime: first.firstTime))
      hidden = []
    }
    for (column, isShown) in zip(columns, isShown) {
      if isShown { endFold() }
      newIndices.append(result.count)
      if isShown { result.append(column) } else if column.firstStep != nil { hidden.append(column) }
    }
    endFold()
    return (result, newIndices)
  }
}
