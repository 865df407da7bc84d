internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// What a lesson adds to the screen, and what it leaves out.
extension Scene {
  /// Nil unless the open file is a lesson, and for a screen that was noted without regard to its other stops.
  var lessonPreview: LessonPreview? {
    guard let lesson, lesson.isTaught, screenOfStop == nil else { return nil }
    return lesson.preview.value
  }

  /// Whether the lesson's title stands in the place of the picture, because nothing has happened yet.
  var showsTitle: Bool {
    followsScript && presentation.answer == nil && history.step == 0 && latestStopIndex == nil
  }

  /// The slide or the two sets that stand in the place of the tab, until the user leaves the script.
  var stopPicture: StopPicture? {
    followsScript && presentation.answer == nil ? lessonDisplay.picture : nil
  }

  /// Returns whether the lesson leaves out a part, which must not hide what the user does alone.
  func omits(_ part: OmittedPart) -> Bool {
    guard lessonDisplay.omittedParts.contains(part) else { return false }
    if followsScript || display.isPlainMode { return true }
    return switch part {
    case .details, .diagram: false
    case .neededVotes: isAtLatestStop
    case .node, .roles, .replicaLinks: true
    }
  }

  /// Whether the picture of the network has no phases, views or timers.
  var omitsDetails: Bool { tab == .network && omits(.details) }

  func omitsLink(_ from: Principal, _ to: Principal) -> Bool {
    if case (.replica, .replica) = (from, to), omits(.replicaLinks) { return true }
    return omits(.node(from)) || omits(.node(to))
  }

  /// The latest request of the client that the stop points at, if it points at only one.
  var pointedRequest: RequestName? {
    guard !pointedItems.isEmpty else { return nil }
    let requests = world.latestRequests.filter { pointedItems.includes(node: .client($0.client)) }
    return requests.count == 1 ? requests[0] : nil
  }

  /// The word that begins a legend which the lesson points at; otherwise empty.
  var legendLabel: [Span] {
    guard pointedItems.includes(.cluster(.legend)) else { return [] }
    return [Span("legend", .label)].highlighted(if: highlights.includes(.cluster(.legend)))
  }

  var showsValues: Bool {
    display.wantsValues ?? lessonDisplay.showsValues || pointedItems.includesAtAnyReplica(.values)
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
