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
    let width = course.gauges.map(\.text.columns).max() ?? 0
    for row in 0..<min(region.rows, course.gauges.count) {
      let more = row == region.rows - 1 ? course.gauges.count - region.rows : 0
      let changes = course.past(of: row, in: model.history)
      let line = region.row(row).split(right: more > 0 ? 9 : 0)
      drawNamed(
        &buffer, line.rest, row == 0 ? "watch" : "",
        [Span(course.gauges[row].text.left(width) + "  ", .label)] + changeSpans(changes))
      if more > 0 {
        buffer.put([Span("+\(more) more", .quiet)], endingAt: region.endX, y: line.rest.y)
      }
    }
  }

  /// `1 since 13.67, 0 since 0.00`, the newest first.
  func changeSpans(_ changes: [Course.Change]) -> [Span] {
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
    model.watched.gauges.enumerated().map { place, gauge in
      "\(gauge.text): \(changeSpans(model.watched.past(of: place, in: model.history)).text)"
    }
  }
}

/// The window of all that can be watched of one replica.
extension Scene {
  func gaugesChooser(_ choice: Int) -> Chooser {
    let course = model.gauged
    let chosen = min(choice, max(course.gauges.count - 1, 0))
    let width = (course.gauges.map(\.quantity.text.columns).max() ?? 0) + 2
    let histories = course.gauges.indices.map { course.past(of: $0, in: model.history) }
    let values = histories.map { $0.first?.value.text ?? "" }
    let widest = min(values.map(\.columns).max() ?? 0, 24) + 2
    let lines = course.gauges.indices.map { place in
      let isWatched = model.history.watched.contains(course.gauges[place])
      return Chooser.Line(
        spans: [
          Span(course.gauges[place].quantity.text.left(width), Style(.key)),
          Span(values[place].left(widest), Style(.plain, .bold)),
          Span(since(histories[place]), .quiet), Span(isWatched ? "  watched" : "", .done),
        ], choice: place)
    }
    return Chooser(
      title: "Values of \(model.replica)", lines: lines, chosen: chosen,
      detail: course.gauges.isEmpty ? [] : [changeSpans(histories[chosen])],
      keys: "← →: previous/next change  Enter: watch  Esc: close")
  }

  private func since(_ changes: [Course.Change]) -> String {
    guard let last = changes.first else { return "" }
    return last.step == 0 ? "since the start" : "since \(time(last.time)), step \(last.step)"
  }
}

extension Model {
  /// What can be watched of the focused replica: its numbers, what is in its log, and its keys.
  private var gauges: [Gauge] {
    let own = world.summary(of: replica)
    let phases = world.askedNumbers(at: replica).suffix(20).map {
      Gauge.Quantity.phase(SequenceNumber($0))
    }
    let keys = own.state.store.entries.map(\.key).prefix(20).map { Gauge.Quantity.value(key: $0) }
    let watermarks: [Gauge.Quantity] = world.supports(.checkpoints) ? [.low, .high] : []
    return ([.status, .view, .executed] + watermarks + phases + keys).map { Gauge(replica, $0) }
  }

  /// The line that the window begins with: the number that was asked about last, or the first.
  var askedGauge: Int {
    let cell: WhyCell? = if case .why(let cell) = overlay { cell } else { nil }
    guard let n = cell?.sequence ?? quorums.sequence else { return 0 }
    return gauges.firstIndex { $0.quantity == .phase(n) } ?? 0
  }

  /// Whether the key meant the window of values; others do what they always do.
  mutating func takeInGauges(_ key: Key, _ choice: Int) -> Bool {
    let gauges = gauged.gauges
    guard !gauges.isEmpty else { return false }
    let choice = min(choice, gauges.count - 1)
    if let place = key.place(from: choice, of: gauges.count) {
      overlay = .gauges(choice: place)
      return true
    }
    let gauge = gauges[choice]
    switch key {
    case .left: begin(Work(.previous(.change(gauge)), in: history))
    case .right: begin(Work(.next(.change(gauge)), in: history))
    case .enter: act(history.watched.contains(gauge) ? .watchOff(gauge) : .watch(gauge))
    default: return false
    }
    return true
  }

  /// After every input: looks up the history of the values on the screen.
  mutating func settleCourses() {
    if watched.gauges != history.watched { watched = Course(history.watched) }
    follow(\.watched)
    if case .gauges = overlay {
      let gauges = gauges
      if gauged.gauges != gauges { gauged = Course(gauges) }
      follow(\.gauged)
    }
    if case .invariants = overlay {
      violations.follow(history, atMost: Self.partsAtOnce)
      wait(for: violations.known(of: history))
    }
  }

  private mutating func follow(_ course: WritableKeyPath<Model, Course>) {
    guard !self[keyPath: course].gauges.isEmpty else { return }
    self[keyPath: course].follow(history, atMost: Self.partsAtOnce)
    wait(for: self[keyPath: course].known(of: history))
  }
}
