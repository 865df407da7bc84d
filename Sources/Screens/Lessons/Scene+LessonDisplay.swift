internal import Cells
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// What a lesson adds to the screen, and what it leaves out.
extension Scene {
  /// Whether a scenario with text is open, whose layout may change from stop to stop.
  var isInLesson: Bool { lesson?.hasText == true || !pointedItems.isEmpty }

  func omits(_ part: OmittedPart) -> Bool { lessonDisplay.omittedParts.contains(part) }

  /// Whether the screen shows only the picture of the network and the lesson's text.
  var omitsDetails: Bool { tab == .network && omits(.details) }

  func omitsLink(_ from: Principal, _ to: Principal) -> Bool {
    if case (.replica, .replica) = (from, to), omits(.replicaLinks) { return true }
    return omits(.node(from)) || omits(.node(to))
  }

  /// Whether the next lesson stop asks a question about the step that is on the screen now.
  var isJustBeforeQuestion: Bool {
    guard let lesson, let stop = latestStopIndex,
      lesson.reachedStops[stop].step == history.step,
      let start = lesson.lineIndex(ofStop: stop), let end = lesson.lineIndex(ofStop: stop + 1),
      case .lesson(.ask) = lesson.scenario.lines[end].statement
    else { return false }
    return !(start..<end).contains(where: lesson.scenario.isCommand)
  }

  var showsValues: Bool {
    display.wantsValues ?? lessonDisplay.showsValues || pointedItems.includesAtAnyReplica(.values)
  }

  /// Returns the length of a replica's view-change timeout; nil unless the lesson points at timeouts.
  func timeoutLabel(_ id: ReplicaID) -> Span? {
    guard pointedItems.includesAtAnyReplica(.timeout) else { return nil }
    return Span(world.currentTimeout(of: id).text).highlighted(
      if: highlights.includes(.timeout, of: id))
  }

  /// Returns a replica's stored values, such as `x = ab`, with an ellipsis for those that do not fit.
  ///
  /// They include the effect of a tentative execution, until that is rolled back.
  func valuesLabel(_ id: ReplicaID, width: Int) -> Span {
    guard !world.isCrashed(id) else { return Span("") }
    let store: KeyValueStore = world.pbftReplica(id)?.tentativeStore ?? world.state(of: id).store
    let entries: [String] = store.entries.prefix(4).map {
      "\(quotedIfNeeded($0.key)) = \(quotedIfNeeded($0.value))"
    }
    let texts: [String] = entries.indices.reversed().map { last in
      entries[...last].joined(separator: ", ")
        + (last + 1 < store.entries.count ? ", " + text(glyphs.ellipsis) : "")
    }
    let label: String = firstFitting(width, texts.isEmpty ? ["nothing stored", "empty"] : texts)
    return Span(
      label.truncated(toColumns: width, ellipsis: text(glyphs.ellipsis)),
      texts.isEmpty ? .muted : .plain.bold
    )
    .highlighted(if: highlights.includes(.values, of: id))
  }
}
