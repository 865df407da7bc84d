internal import Cells
internal import Scenarios

/// Draws the bottom row of the screen, which lists the keys that are currently available.
struct FooterDrawing: ClickableDrawing {
  let scene: Scene
  let selection: SelectedItem
  let offers: [OfferedAction]
  let filter: TypedFilter?
  let hasWindow: Bool

  func target(at position: Position, _ region: Region) -> ClickTarget? {
    hintLayout(region).first { $0.region.contains(position) }.map { .action($0.action) }
  }

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    for hint in hintLayout(region) { buffer.put(hint.spans, at: hint.region.origin) }
  }

  /// Lays out the key hints that fit, returning each hint's click action, text and region.
  func hintLayout(_ region: Region) -> [(action: Action, spans: [Span], region: Region)] {
    var placedHints: [(action: Action, spans: [Span], region: Region)] = []
    func place(_ action: Action, _ spans: [Span], at x: Int) {
      let hintRegion = Region(x: x, y: region.y, columns: spans.columns, rows: region.rows)
      placedHints.append((action, spans, hintRegion))
    }
    let help = [Span(firstKey(.help) + " ", Style(.key)), Span("help")]
    // In a searchable list `q` types into the search, so offer Ctrl-C for quitting.
    let quit = [
      Span((filter == nil ? firstKey(.quit) : "Ctrl-C") + " ", Style(.key)),
      Span("quit"),
    ]
    // On the narrowest screens, drop the quit hint to make room for the keys that inject faults.
    let end: Int =
      region.endX - (region.columns < minimumScreenSize.columns ? -1 : quit.columns + 1)
    if end < region.endX { place(.quit, quit, at: end) }
    place(.help, help, at: end - help.columns - 2)
    var availableWidth: Int = end - help.columns - 3 - region.x
    var chosen: [(order: Int, action: Action, spans: [Span])] = []
    for hint in hints where hint.spans.columns + 2 <= availableWidth {
      chosen.append(hint)
      availableWidth -= hint.spans.columns + 2
    }
    var x: Int = region.x + 1
    for hint in chosen.sorted(by: { $0.order < $1.order }) {
      place(hint.action, hint.spans, at: x)
      x += hint.spans.columns + 2
    }
    return placedHints
  }

  /// Returns the key hint for answering the open question, or for getting the next one.
  private func hint(_ activeQuestion: ActiveQuestion) -> [Span] {
    if activeQuestion.isRevealed {
      return scene.classroom.quizSession == nil
        ? [] : [Span(firstKey(.ask) + " ", Style(.key)), Span("next question")]
    }
    let count = activeQuestion.question.choices.count
    let keys: String = !activeQuestion.question.hasLabels ? "type" : count == 1 ? "1" : "1-\(count)"
    return [Span(keys + " ", Style(.key)), Span("answer")]
  }

  private func firstKey(_ action: Action) -> String {
    scene.keys.entry(action)?.firstLabel ?? ""
  }

  /// The candidate hints, most important first; `order` sorts them from left to right in the
  /// footer.
  private var hints: [(order: Int, action: Action, spans: [Span])] {
    let questionHint: [Span] = scene.activeQuestion.map(hint) ?? []
    let isGuided: Bool = (scene.lesson != nil || scene.classroom.tour != nil) && !scene.isSolving
    var candidates: [(priority: Int, order: Int, action: Action, spans: [Span])] =
      questionHint.isEmpty ? [] : [(-50, -1, .ask, questionHint)]
    let isOnReplica: Bool = selection == .replica(scene.replica)
    for entry in scene.keys.table where (entry.group.tab ?? scene.tab) == scene.tab {
      // Skip a binding whose key has a different action on the current tab.
      let offer: OfferedAction? = offers.first { $0.action == entry.action }
      guard let rank = entry.rank ?? offer?.hint.map({ _ in 15 }),
        let key = entry.keys.first,
        world.isAvailable(entry.action), scene.keys.action(for: key, on: scene.tab) == entry.action
      else { continue }
      if let filter, case .character(let character) = key,
        filter.applying(key) != nil, !character.isUppercase || hasWindow
      {
        continue
      }
      var (priority, order, word): (Int, Int, String) = (rank, 10 * rank, offer?.hint ?? entry.hint)
      switch entry.action {
      case _ where entry.action.needsSelection && offer?.hint == nil: continue
      case .actions where offers.isEmpty: continue
      case .actions where !isOnReplica: (priority, order) = (-45, 22)
      case _ where entry.action.needsSelection && !isOnReplica:
        (priority, order) = (entry.action == .dropAll ? -25 : -60, 20)
      case .ask where !questionHint.isEmpty: continue
      case .crash, .delay, .equivocate: priority = -60
      case .advance where isGuided: (priority, word) = (-40, "next")
      case .advance where scene.isRunning: (priority, word) = (-40, "pause")
      case .skip(1): (priority, word) = (-30, "step")
      case .skip: word = "back"
      default:
        // Place the tab's own keys after the keys that act on the selection.
        if entry.group.tab != nil || scene.cursor.focus == .messages && entry.action == .down {
          (priority, order) = (rank - 20, 21)
        }
      }
      candidates.append(
        (
          priority, order, entry.action,
          [Span(scene.ascii(entry.firstLabel) + " ", Style(.key)), Span(word)]
        ))
    }
    return candidates.sorted { $0.priority < $1.priority }.map { ($0.order, $0.action, $0.spans) }
  }
}
