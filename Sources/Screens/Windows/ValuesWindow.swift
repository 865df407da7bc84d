internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The window that lists the selected replica's values, any of which the user can watch.
struct ValuesWindow: ListWindow {
  var choice: Int

  /// Returns a replica's watchable values: its status, view, progress, watermarks, phases and
  /// stored keys.
  static func expressions(of replica: ReplicaID, in world: World) -> [WatchExpression] {
    let own = world.summary(of: replica)
    let phases = world.askedNumbers(at: replica).suffix(20).map {
      WatchExpression.Quantity.phase(SequenceNumber($0))
    }
    let keys = own.state.store.entries.map(\.key).prefix(20).map {
      WatchExpression.Quantity.value(key: $0)
    }
    let watermarks: [WatchExpression.Quantity] = world.supports(.checkpoints) ? [.low, .high] : []
    return ([.status, .view, .executed] + watermarks + phases + keys).map {
      WatchExpression(replica, $0)
    }
  }

  func lookups(in scene: Scene) -> [Lookup] {
    [.values(Self.expressions(of: scene.replica, in: scene.world))]
  }

  mutating func click(line: Int, _ context: inout ActionContext) { choice = line }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let (all, history) = (context.scene.lookups.values.watchExpressions, context.history)
    guard !all.isEmpty else { return false }
    let chosen: WatchExpression = all[min(choice, all.count - 1)]
    switch key {
    case .left: context.request(.work(PendingWork(.previous(.change(chosen)), in: history)))
    case .right: context.request(.work(PendingWork(.next(.change(chosen)), in: history)))
    case .enter:
      context.request(.time(history.watched.contains(chosen) ? .watchOff(chosen) : .watch(chosen)))
    default:
      choice = min(choice, all.count - 1)
      return move(key, among: all.count)
    }
    return true
  }

  func chooser(in scene: Scene) -> Chooser {
    let course = scene.lookups.values
    let chosen = min(choice, max(course.watchExpressions.count - 1, 0))
    let width = (course.watchExpressions.map(\.quantity.text.columns).max() ?? 0) + 2
    let histories = course.watchExpressions.indices.map { course.past(of: $0, in: scene.history) }
    let values = histories.map { $0.first?.value.text ?? "" }
    let widest = min(values.map(\.columns).max() ?? 0, 24) + 2
    let lines = course.watchExpressions.indices.map { place in
      let isWatched = scene.history.watched.contains(course.watchExpressions[place])
      return Chooser.Line(
        spans: [
          Span(course.watchExpressions[place].quantity.text.left(width), Style(.key)),
          Span(values[place].left(widest), Style(.plain, .bold)),
          Span(since(histories[place]), .quiet), Span(isWatched ? "  watched" : "", .done),
        ], choice: place)
    }
    return Chooser(
      title: "Values of \(scene.replica)", lines: lines, chosen: chosen,
      detail: course.watchExpressions.isEmpty
        ? [] : [WatchDrawing(scene: scene).changeSpans(histories[chosen])],
      keys: "← →: previous/next change  Enter: watch  Esc: close")
  }

  private func since(_ changes: [WatchHistory.Change]) -> String {
    guard let last = changes.first else { return "" }
    return last.step == 0 ? "since the start" : "since \(last.time.rounded), step \(last.step)"
  }
}
