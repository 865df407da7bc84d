internal import Cells
internal import Scenarios

/// Draws the bottom row of the screen, which shows hints for the most useful keys.
struct FooterDrawing: ClickableDrawing {
  let scene: Scene
  let selection: SelectedItem
  let offeredActions: [OfferedAction]
  let model: Model

  /// A wide screen gets no more hints than can be read at a glance.
  private static let maxHintCount: Int = 12
  /// A narrower screen needs the room of the quit key for the keys that act.
  private static let minColumnsForQuit: Int = 100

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
    for hint in (hintsOfStop + closingHints(width: region.columns)).reversed() {
      endX -= hint.spans.columns + 2
      place(hint.action, isQuiet ? [Span(hint.spans.text, .muted)] : hint.spans, at: endX)
    }
    guard !isQuiet else { return placedHints }
    var x: Int = region.x + 1
    for hint in fittingHints(width: endX - 1 - region.x) {
      place(hint.action, hint.spans, at: x)
      x += hint.spans.columns + 2
    }
    return placedHints
  }

  /// Whether the row has only the keys that go on with the script, and the help.
  private var isQuiet: Bool { scene.followsScript && !model.isTabCovered && !model.isWorking }

  private var hintsOfStop: [FooterHint] {
    guard isQuiet else { return [] }
    let next: FooterHint? = model.spaceJob.map {
      FooterHint(.continueOrPause, key: scene.keyLabel(.continueOrPause), $0.footerLabel(in: scene))
    }
    let pause: FooterHint? =
      scene.isRunning ? FooterHint(.runOrPause, key: scene.keyLabel(.runOrPause), "pause") : nil
    return [questionHint, pause, next].compactMap(\.self)
  }

  /// Returns the most important hints that fit, from left to right.
  private func fittingHints(width: Int) -> [FooterHint] {
    var freeColumns: Int = width
    var fitting: [FooterHint] = []
    for hint in hints where hint.spans.columns + 2 <= freeColumns {
      guard fitting.count < Self.maxHintCount else { break }
      fitting.append(hint)
      freeColumns -= hint.spans.columns + 2
    }
    return fitting.sorted { $0.place < $1.place }
  }

  /// Returns the hints at the right edge, which lead to the help and out of the present state.
  private func closingHints(width: Int) -> [FooterHint] {
    if model.isWorking { return [FooterHint(.close, key: "Esc", "stop")] }
    let helpKey: Key? = scene.keys.binding(.help)?.keys.first {
      model.performs(.help, on: $0, scene)
    }
    let help: [FooterHint] = helpKey.map { [FooterHint(.help, key: $0.label, "help")] } ?? []
    if isQuiet { return help }
    if !model.tabTakesKeys { return help + [FooterHint(.close, key: "Esc", "close")] }
    // Where q is search text or has another action, nothing else tells how to quit.
    let isQuitUnbound: Bool = scene.keys.binding(.quit)?.keys.first == .control("c")
    if model.activeFilter != nil || isQuitUnbound, width >= minimumScreenSize.columns {
      return help + [FooterHint(.quit, key: "Ctrl-C", "quit")]
    }
    guard width >= Self.minColumnsForQuit else { return help }
    return help + [FooterHint(.quit, key: scene.keyLabel(.quit), "quit")]
  }

  /// The hints that the footer may show, most important first.
  private var hints: [FooterHint] {
    if model.isWorking { return [] }
    if model.isPromptOpen {
      return [
        FooterHint(.openCommandPrompt, key: "Enter", "run"),
        FooterHint(.openCommandPrompt, key: "Tab", "complete"),
      ]
    }
    let ranking: FooterRanking = FooterRanking(model, selection: selection)
    let question: FooterHint? = questionHint
    let bindings: [KeyBinding] = scene.keys.footerBindings(
      on: scene.tab,
      including: offeredActions.map(\.action) + (keepsFaultKeys ? [.delay, .equivocate] : [])
        + ranking.keysForTask
    ).filter { question == nil || $0.action != .quiz }
    var hints: [FooterHint] = ranking.sorted(bindings).compactMap { binding in
      label(for: binding, isForTask: ranking.keysForTask.contains(binding.action)).map {
        FooterHint(binding.action, key: keyLabel(of: binding), $0, at: ranking.place(of: binding))
      }
    }
    // The keys for a node stand together, so the first one names it for all.
    if selection.isNode,
      let first = hints.firstIndex(where: { FooterRanking.breaksNode($0.action) })
    {
      hints[first].label += " " + selection.name
    }
    addOutcomeHints(to: &hints, ranking)
    return [question].compactMap(\.self) + hints
  }

  /// Adds the keys of an outcome's caption; only a remedy and the quorums displace other hints.
  private func addOutcomeHints(to hints: inout [FooterHint], _ ranking: FooterRanking) {
    guard let shown = scene.openOutcome?.shown, !model.isTabCovered else { return }
    let place: Int = ranking.placeOfOutcome
    var urgent: [FooterHint] = []
    if let quorums = OutcomeQuorums(scene, in: BodyLayout(scene).tabContent) {
      let picture: String = [.cluster, .diagram].contains(scene.tab) ? "diagram" : "back"
      urgent.append(
        FooterHint(.swapQuorums, key: "/", quorums.isShown ? picture : "quorums", at: place))
    }
    let enterKey: String = scene.keyLabel(.actionsMenu)
    if shown.remedy.isEmpty {
      let hint: FooterHint = FooterHint(
        .listTurningPoints, key: enterKey, "turning points", at: place)
      hints.insert(hint, at: min(FooterRanking.essentialCountForOutcome, hints.count))
    } else {
      urgent.append(FooterHint(.listTurningPoints, key: enterKey, "remedy", at: place))
    }
    hints.insert(contentsOf: urgent, at: min(FooterRanking.urgentCountForOutcome, hints.count))
  }

  /// The keys stay while a crashed replica is selected, and then say how to select another.
  private var keepsFaultKeys: Bool { model.isInFreePlayOnClusterTab && selection.isNode }

  /// The step key stays while the cluster is idle, and then says how to send a request.
  private func isSteady(_ action: Action) -> Bool {
    action == .stepToSignificantEvent(1) && keepsFaultKeys && model.tabTakesKeys
  }

  private func keyLabel(of binding: KeyBinding) -> String {
    let label: String = scene.asciiIfNeeded(binding.firstLabel)
    let controlPrefix: String = "Ctrl-"
    return label.hasPrefix(controlPrefix) ? "^" + label.dropFirst(controlPrefix.count) : label
  }

  /// Returns what a key would do now; nil if it would do nothing worth offering.
  private func label(for binding: KeyBinding, isForTask: Bool) -> String? {
    let action: Action = binding.action
    let offered: OfferedAction? = offeredActions.first { $0.action == action }
    let hasPlace: Bool =
      binding.footerPriority != nil || offered?.hint != nil || FooterRanking.breaksNode(action)
    guard hasPlace || isForTask, let key = binding.keys.first,
      isSteady(action) || model.performs(action, on: key, scene),
      model.isWithinTaskLimits(action, offers: offeredActions)
    else { return nil }
    switch action {
    case .continueOrPause: return model.spaceJob?.footerLabel(in: scene)
    case .runOrPause: return scene.isRunning && model.spaceJob != .pause ? "pause" : nil
    case .stepToSignificantEvent(let direction): return direction > 0 ? "step" : "back"
    case .toggleLoad: return scene.lesson?.taskStopIndex == nil ? "traffic" : nil
    case .undo: return model.hasSomethingToUndo ? "undo" : nil
    case .startOver: return model.hasSomethingToUndo ? "start over" : nil
    case .outcome where model.presentation.isOutcomeOpen || scene.presentation.answer != nil:
      return nil
    case .actionsMenu where offeredActions.isEmpty: return nil
    case .delay where keepsFaultKeys, .equivocate where keepsFaultKeys:
      return offered?.hint ?? binding.shortTitle
    case .fireTimer where isForTask: return offered.map { $0.hint ?? "time out \(selection.name)" }
    case .selectReplica: return "replica"
    case .down where isForTask: return "message"
    case .openCommandPrompt where isForTask: return "command"
    case _ where action.needsSelection: return offered?.hint
    default: return offered?.hint ?? binding.shortTitle
    }
  }

  /// The hint that shows how to answer the current question, such as `1-4 answer`.
  ///
  /// Once the answer is revealed, only a quiz has a next question to offer.
  private var questionHint: FooterHint? {
    guard model.tabTakesKeys, let active = scene.activeQuiz else { return nil }
    if active.isRevealed {
      guard scene.teachingAids.quizSession != nil else { return nil }
      return FooterHint(.quiz, key: scene.keyLabel(.quiz), "next question")
    }
    let count: Int = active.question.choices.count
    let keys: String =
      !active.question.hasNumberedChoices ? "type" : count == 1 ? "1" : "1-\(count)"
    return FooterHint(.quiz, key: keys, "answer")
  }
}

/// A key in the footer, with what it does.
private struct FooterHint {
  let action: Action
  let key: String
  var label: String
  /// Hints with a lower place stand further left.
  let place: Int

  init(_ action: Action, key: String, _ label: String, at place: Int = -1) {
    self.action = action
    self.key = key
    self.label = label
    self.place = place
  }

  var spans: [Span] { [Span(key + " ", Style(.key)), Span(label)] }
}
