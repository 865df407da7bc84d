internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The window that lists the selected replica's variables, such as its view and watermarks.
///
/// The user can pick a variable to track its changes.
struct ValuesWindow: ListWindow {
  /// The index of the selected row.
  var selectedItemIndex: Int

  /// Returns one watch expression for each replica variable that the window lists.
  ///
  /// The list is limited to 20 sequence numbers and 20 keys of the key-value store.
  static func expressions(of replica: ReplicaID, in world: World) -> [WatchExpression] {
    let summary = world.summary(of: replica)
    let phases = world.queryableSequences(at: replica).suffix(20).map {
      WatchExpression.Quantity.phase(SequenceNumber($0))
    }
    let keys = summary.state.store.entries.map(\.key).prefix(20).map {
      WatchExpression.Quantity.value(key: $0)
    }
    let watermarks: [WatchExpression.Quantity] = world.supports(.checkpoints) ? [.low, .high] : []
    return ([.status, .view, .executed] + watermarks + phases + keys).map {
      WatchExpression(replica, $0)
    }
  }

  /// Returns the data that this window needs from the history: the past values of each listed
  /// variable.
  func requiredHistoryData(in scene: Scene) -> [HistoryLookup] {
    [.expressionValues(Self.expressions(of: scene.replica, in: scene.world))]
  }

  mutating func click(line: Int, _ context: inout ActionContext) { selectedItemIndex = line }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let (expressions, history) = (
      context.scene.historyCache.valuesWindowHistory.watchExpressions, context.history
    )
    guard !expressions.isEmpty else { return false }
    let selectedExpression: WatchExpression = expressions[
      min(selectedItemIndex, expressions.count - 1)]
    switch key {
    case .left:
      context.request(
        .beginLongRunningCommand(PendingWork(.previous(.change(selectedExpression)), in: history)))
    case .right:
      context.request(
        .beginLongRunningCommand(PendingWork(.next(.change(selectedExpression)), in: history)))
    case .enter: chooseSelectedItem(&context)
    default:
      selectedItemIndex = min(selectedItemIndex, expressions.count - 1)
      return moveSelection(key, among: expressions.count, &context)
    }
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    let expressions = context.scene.historyCache.valuesWindowHistory.watchExpressions
    guard let selected = expressions.prefix(selectedItemIndex + 1).last else { return }
    let isWatched = context.history.watchExpressions.contains(selected)
    context.request(.historyCommand(isWatched ? .watchOff(selected) : .watch(selected)))
  }

  /// Returns the window's contents: one row per variable, and the past changes of the selected
  /// variable.
  func listContent(in scene: Scene) -> ListContent {
    let watchHistory = scene.historyCache.valuesWindowHistory
    let selectedIndex = min(selectedItemIndex, max(watchHistory.watchExpressions.count - 1, 0))
    let width = (watchHistory.watchExpressions.map(\.quantity.text.columns).max() ?? 0) + 2
    let valueHistories = watchHistory.watchExpressions.indices.map {
      watchHistory.pastValues(of: $0, in: scene.history)
    }
    let values = valueHistories.map { $0.first?.value.text ?? "" }
    let valueWidth = min(values.map(\.columns).max() ?? 0, 24) + 2
    let lines = watchHistory.watchExpressions.indices.map { index in
      let isWatched = scene.history.watchExpressions.contains(watchHistory.watchExpressions[index])
      return ListContent.Line(
        spans: [
          Span(watchHistory.watchExpressions[index].quantity.text.leftAligned(width), Style(.key)),
          Span(values[index].leftAligned(valueWidth), Style(.plain, .bold)),
          Span(lastChangeText(valueHistories[index]), .muted),
          Span(isWatched ? "  watched" : "", .success),
        ], itemIndex: index)
    }
    return ListContent(
      title: "Values of \(scene.replica)", lines: lines, selectedIndex: selectedIndex,
      detail: watchHistory.watchExpressions.isEmpty
        ? [] : [WatchDrawing(scene: scene).formattedChanges(valueHistories[selectedIndex])],
      keyHints: "← →: previous/next change  Enter: watch  Esc: close")
  }

  private func lastChangeText(_ changes: [WatchHistory.Change]) -> String {
    guard let latestChange = changes.first else { return "" }
    return latestChange.step == 0
      ? "since the start"
      : "since \(latestChange.time.roundedSecondsText), step \(latestChange.step)"
  }
}
