internal import Cells
internal import Scenarios
internal import Simulation

/// Draws the bottom row of the screen, which shows hints for the most useful keys.
struct FooterDrawing: ClickableDrawing {
  let scene: Scene
  let selection: SelectedItem
  let offeredActions: [OfferedAction]
  let model: Model

  /// A wide screen gets no more hints than can be read at a glance.
  private static let maxHintCount: Int = 12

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
    var endX: Int = region.endX + 1
    for (action, spans) in closingHints(width: region.columns).reversed() {
      endX -= spans.columns + 2
      place(action, spans, at: endX)
    }
    var availableWidth: Int = endX - 1 - region.x
    var fittingHints: [(order: Int, action: Action, spans: [Span])] = []
    for hint in hints
    where hint.spans.columns + 2 <= availableWidth && fittingHints.count < Self.maxHintCount {
      fittingHints.append(hint)
      availableWidth -= hint.spans.columns + 2
    }
    var x: Int = region.x + 1
    for hint in fittingHints.sorted(by: { $0.order < $1.order }) {
      place(hint.action, hint.spans, at: x)
      x += hint.spans.columns + 2
    }
    return placedHints
  }

  private func hint(_ key: String, _ title: String) -> [Span] {
    [Span(key + " ", Style(.key)), Span(title)]
  }

  /// Returns the hints at the right edge, which lead to the help and out of the present state.
  private func closingHints(width: Int) -> [(action: Action, spans: [Span])] {
    if model.isWorking { return [(.close, hint("Esc", "stop"))] }
    let helpKey: Key? = scene.keys.binding(.help)?.keys.first {
      model.performs(.help, on: $0, scene)
    }
    let help: [(Action, [Span])] = helpKey.map { [(.help, hint($0.label, "help"))] } ?? []
    if model.overlay != nil { return help + [(.close, hint("Esc", "close"))] }
    // On the narrowest screens, drop the quit hint to make room for the other keys.
    guard width >= minimumScreenSize.columns else { return help }
    return help + [
      (.quit, hint(model.activeFilter == nil ? firstKeyLabel(.quit) : "Ctrl-C", "quit"))
    ]
  }

  /// Returns the hint that shows how to answer the current question, such as `1-4 answer`.
  ///
  /// Once the answer is revealed, the hint is `next question` during a quiz, and empty outside a
  /// quiz.
  private func hint(_ activeQuestion: ActiveQuestion) -> [Span] {
    if activeQuestion.isRevealed {
      return scene.teachingAids.quizSession == nil
        ? [] : [Span(firstKeyLabel(.quiz) + " ", Style(.key)), Span("next question")]
    }
    let count = activeQuestion.question.choices.count
    let answerKeysLabel: String =
      !activeQuestion.question.hasNumberedChoices ? "type" : count == 1 ? "1" : "1-\(count)"
    return [Span(answerKeysLabel + " ", Style(.key)), Span("answer")]
  }

  private func firstKeyLabel(_ action: Action) -> String {
    scene.keys.binding(action)?.firstLabel ?? ""
  }

  /// The hints that the footer may show, most important first.
  ///
  /// The hints that fit are then arranged from left to right by their `order` value.
  private var hints: [(order: Int, action: Action, spans: [Span])] {
    if model.isWorking { return [] }
    if model.isPromptOpen {
      return [
        (0, .openCommandPrompt, hint("Enter", "run")),
        (1, .openCommandPrompt, hint("Tab", "complete")),
      ]
    }
    let questionHint: [Span] = model.overlay == nil ? scene.activeQuestion.map(hint) ?? [] : []
    let isInLessonOrTour: Bool =
      (scene.lesson != nil || scene.teachingAids.tour != nil) && !scene.isSolvingExercise
    var candidates: [(priority: Int, order: Int, action: Action, spans: [Span])] =
      questionHint.isEmpty ? [] : [(-50, -2, .quiz, questionHint)]
    let isNodeSelected: Bool = selection == .replica(scene.replica) || scene.cursor.client != nil
    let actions: [Action] = offeredActions.map(\.action)
    let (keys, tab): (KeyMap, Tab) = (scene.keys, scene.tab)
    for binding in keys.footerBindings(on: tab, including: actions) {
      let offeredAction: OfferedAction? = actions.firstIndex(of: binding.action).map {
        offeredActions[$0]
      }
      guard let basePriority = binding.footerPriority ?? offeredAction?.hint.map({ _ in 15 }),
        let key = binding.keys.first,
        model.performs(binding.action, on: key, scene)
      else { continue }
      var (priority, order, hintText): (Int, Int, String) = (
        basePriority, 10 * basePriority, offeredAction?.hint ?? binding.shortTitle
      )
      switch binding.action {
      case _ where scene.omitsDetails && binding.action != .continueOrPause: continue
      case _ where binding.action.needsSelection && offeredAction?.hint == nil: continue
      case .actionsMenu where offeredActions.isEmpty: continue
      case .endView: (priority, order) = (tab == .cluster ? -55 : -7, 21)
      case _ where binding.action.actsOnMessage && isNodeSelected: (priority, order) = (-60, 20)
      case .runOrPause where !model.isPastLastStop: continue
      case .onTab(ClusterAction.moveInLog(1)): break
      case .runOrPause: hintText = scene.isRunning ? "pause" : "run"
      case .actionsMenu where !isNodeSelected: (priority, order) = (-45, 22)
      case _ where binding.action.needsSelection && !isNodeSelected:
        (priority, order) = (binding.action == .dropAllCopies ? -25 : -60, 20)
      case .quiz where !questionHint.isEmpty: continue
      case .faultMenu: (priority, order) = (-28, -1)
      case .outcome where model.window is OutcomeWindow || scene.teachingAids.answer != nil:
        continue
      case .outcome: (priority, order) = (-29, 12)
      case .explainProgress: (priority, order) = (tab == .cluster ? -27 : -6, 13)
      case .replayWithoutCommand: (priority, order) = (tab == .cluster ? -26 : -5, 14)
      case .crash, .delay, .equivocate: priority = tab == .cluster ? -24 : -4
      case .next(.round): (priority, order) = (tab == .cluster || tab == .diagram ? -31 : -3, 2)
      case .continueOrPause where model.movesThroughAnswer(1) && !scene.isRunning:
        (priority, hintText) = (-40, model.offersAnswer ? "play" : "next")
      case .continueOrPause where isInLessonOrTour: (priority, hintText) = (-40, "next")
      case .continueOrPause where scene.isRunning: (priority, hintText) = (-40, "pause")
      case .stepToSignificantEvent(1): (priority, hintText) = (-30, "step")
      case .stepToSignificantEvent: (order, hintText) = (1, "back")
      default:
        // Place the hints that are specific to this tab after the hints for the selected item.
        if binding.group.tab != nil || scene.cursor.focus == .messages && binding.action == .down {
          (priority, order) = (basePriority - 20, 21)
        }
      }
      candidates.append(
        (
          priority, order, binding.action,
          [Span(scene.asciiIfNeeded(binding.firstLabel) + " ", Style(.key)), Span(hintText)]
        ))
    }
    return candidates.sorted { $0.priority < $1.priority }.map { ($0.order, $0.action, $0.spans) }
  }
}
