internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// What watched values have been, and since when.
extension Scene {
  /// A row for each value; where there are fewer rows, the last one says how many are missing.
  func drawWatched(_ buffer: inout CellBuffer, _ region: Region) {
    let course = model.watched
    let width = course.watchExpressions.map(\.text.columns).max() ?? 0
    for row in 0..<min(region.rows, course.watchExpressions.count) {
      let more = row == region.rows - 1 ? course.watchExpressions.count - region.rows : 0
      let changes = course.past(of: row, in: model.history)
      let line = region.row(row).split(right: more > 0 ? 9 : 0)
      drawNamed(
        &buffer, line.rest, row == 0 ? "watch" : "",
        [Span(course.watchExpressions[row].text.left(width) + "  ", .label)] + changeSpans(changes))
      if more > 0 {
        buffer.put([Span("+\(more) more", .quiet)], endingAt: region.endX, y: line.rest.y)
      }
    }
  }

  /// `1 since 13.67, 0 since 0.00`, the newest first.
  func changeSpans(_ changes: [WatchHistory.Change]) -> [Span] {
    changes.prefix(12).enumerated().flatMap { place, change in
      let isNew = place == 0 && change.step == world.step && world.step > 0
      return [
        Span(place == 0 ? "" : ", ", .quiet),
        Span(change.value.text, place == 0 ? Style(.plain, .bold).changed(if: isNew) : .quiet),
        Span(" since \(time(change.time))", .quiet),
      ]
    }
  }

  /// The same to be read aloud.
  var watchedLines: [String] {
    model.watched.watchExpressions.enumerated().map { place, watchExpression in
      "\(watchExpression.text): \(changeSpans(model.watched.past(of: place, in: model.history)).text)"
    }
  }
}

/// The window of all that can be watched of one replica.
extension Scene {
  func watchChooser(_ choice: Int) -> Chooser {
    let course = model.valuesWindowHistory
    let chosen = min(choice, max(course.watchExpressions.count - 1, 0))
    let width = (course.watchExpressions.map(\.quantity.text.columns).max() ?? 0) + 2
    let histories = course.watchExpressions.indices.map { course.past(of: $0, in: model.history) }
    let values = histories.map { $0.first?.value.text ?? "" }
    let widest = min(values.map(\.columns).max() ?? 0, 24) + 2
    let lines = course.watchExpressions.indices.map { place in
      let isWatched = model.history.watched.contains(course.watchExpressions[place])
      return Chooser.Line(
        spans: [
          Span(course.watchExpressions[place].quantity.text.left(width), Style(.key)),
          Span(values[place].left(widest), Style(.plain, .bold)),
          Span(since(histories[place]), .quiet), Span(isWatched ? "  watched" : "", .done),
        ], choice: place)
    }
    return Chooser(
      title: "Values of \(model.replica)", lines: lines, chosen: chosen,
      detail: course.watchExpressions.isEmpty ? [] : [changeSpans(histories[chosen])],
      keys: "← →: previous/next change  Enter: watch  Esc: close")
  }

  private func since(_ changes: [WatchHistory.Change]) -> String {
    guard let last = changes.first else { return "" }
    return last.step == 0 ? "since the start" : "since \(time(last.time)), step \(last.step)"
  }
}

extension Model {
  /// What can be watched of the focused replica: its numbers, what is in its log, and its keys.
  private var watchExpressions: [WatchExpression] {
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

  /// The line that the window begins with: the number that was asked about last, or the first.
  var askedWatchExpression: Int {
    let cell: WhyCell? = if case .why(let cell) = overlay { cell } else { nil }
    guard let n = cell?.sequence ?? quorums.sequence else { return 0 }
    return watchExpressions.firstIndex { $0.quantity == .phase(n) } ?? 0
  }

  /// Whether the key meant the window of values; others do what they always do.
  mutating func handleWatchKey(_ key: Key, _ choice: Int) -> Bool {
    let watchExpressions = valuesWindowHistory.watchExpressions
    guard !watchExpressions.isEmpty else { return false }
    let choice = min(choice, watchExpressions.count - 1)
    if let place = key.place(from: choice, of: watchExpressions.count) {
      overlay = .watchExpressions(choice: place)
      return true
    }
    let watchExpression = watchExpressions[choice]
    switch key {
    case .left: begin(PendingWork(.previous(.change(watchExpression)), in: history))
    case .right: begin(PendingWork(.next(.change(watchExpression)), in: history))
    case .enter:
      performTimeCommand(
        history.watched.contains(watchExpression)
          ? .watchOff(watchExpression) : .watch(watchExpression))
    default: return false
    }
    return true
  }

  /// After every input: looks up the history of the values on the screen.
  mutating func refreshWatchHistories() {
    if watched.watchExpressions != history.watched { watched = WatchHistory(history.watched) }
    follow(\.watched)
    if case .watchExpressions = overlay {
      let watchExpressions = watchExpressions
      if valuesWindowHistory.watchExpressions != watchExpressions {
        valuesWindowHistory = WatchHistory(watchExpressions)
      }
      follow(\.valuesWindowHistory)
    }
    if case .invariants = overlay {
      violations.follow(history, atMost: Self.partsAtOnce)
      wait(for: violations.known(of: history))
    }
  }

  private mutating func follow(_ course: WritableKeyPath<Model, WatchHistory>) {
    guard !self[keyPath: course].watchExpressions.isEmpty else { return }
    self[keyPath: course].follow(history, atMost: Self.partsAtOnce)
    wait(for: self[keyPath: course].known(of: history))
  }
}
