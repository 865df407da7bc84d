package import Cells
internal import Language
internal import Simulation

extension Model {
  /// Updates the model for one input, and returns the effect that the caller must carry out.
  ///
  /// The next frame depends on the model alone.
  package mutating func update(_ input: Input) -> UpdateEffect {
    let start = start
    defer { refreshDerivedState(start) }
    // Any input but a tick ends the animation, so that animations never delay a key.
    if input != .tick { playback.stepAnimation = nil }
    if isWorking, let response = handleWhileWorking(input) { return response }
    switch input {
    case .tick:
      tick()
      return .none
    case .resize(let size):
      display.size = size
      return .redraw
    case .background(let isLight):
      if preferences.followsTerminal { preferences.theme = isLight ? Themes.light : Themes.dark }
      return .none
    case .quit: return .quit
    case .mouse(let mouse):
      return handle(mouse)
    case .paste(let text):
      // Pasted text is never interpreted as key presses.
      return isPromptOpen ? paste(text) : .none
    case .key(let key):
      if key == .control("c") { return .quit }
      if key == .control("l") { return .redraw }
      if isPromptOpen {
        notice = nil
        return handlePaletteKey(key)
      }
      return handle(key)
    }
  }

  /// Called after every input: validates the selections, and looks up the history that the screen
  /// shows.
  mutating func refreshDerivedState(_ start: (moment: Moment, world: World)) {
    updatePreviousWorld(start)
    lookups.lookedUp = nil
    if listedCopy == nil { cursor.focus = .replicas }
    refreshMotion()
    withContext { model, context in
      for tab in Tab.allCases { model.tabs[tab].refresh(&context) }
    }
    refreshTour()
    refreshLesson()
    if var open = window { window = open.refresh(from: self) ? open : nil }
    let needed: [Lookup] =
      [.watched] + tabs[tab].lookups(on: display) + (window?.lookups(in: Scene(self)) ?? [])
    for lookup in needed { lookups.follow(lookup, in: history) }
  }

  private mutating func handle(_ key: Key) -> UpdateEffect {
    (notice, playback.skipped) = (nil, 0)
    if key != .function(5) { lesson?.asksToBegin = false }
    if overlay == nil, beginAnswer(with: key) { return .none }
    if typeIntoFilter(key) { return .none }
    var isHandled: Bool = false
    let effect: UpdateEffect = updateWindow {
      isHandled = $0.handle($0.takesTypedKeys ? key : $1.scene.keys.standard(key), &$1)
    }
    if isHandled { return effect }
    guard let action = keys.action(for: key, on: tab) else {
      if case .character(let character) = key {
        showRefusal("\"\(character)\" does nothing here; press ? for help")
      }
      return .none
    }
    if let window, !window.allows(action) {
      showRefusal("this key does not work while a window is open; press Esc to close it")
      return .none
    }
    // While a window is open, the quit key closes only the window.
    if action == .quit, overlay != nil {
      overlay = nil
      return .none
    }
    return perform(action)
  }

  /// Performs the action of a key or click, or shows why the action is unavailable.
  mutating func perform(_ action: Action) -> UpdateEffect {
    if let refusal = world.knows(action) ? tabs[tab].refusal(of: action) : world.refusalForGuests {
      showRefusal(refusal)
      return .none
    }
    switch action {
    case .forward: forward()
    case .back: performTimeCommand(.back(1))
    case .skip(let direction):
      if direction > 0 { skipToNextSignificantStep() } else { skipToPreviousSignificantStep() }
    // A presenter's remote has only the paging keys, so in a lesson they move between stops.
    case .turn(let distance) where lesson != nil:
      if distance > 0 { nextStop() } else { previousStop() }
    case .turn(let distance): if distance > 0 { forward() } else { performTimeCommand(.back(1)) }
    case .next(let landmark): begin(PendingWork(.next(landmark), in: history))
    case .previous(let landmark): performTimeCommand(.previous(landmark))
    case .scrub(let distance): moveOnBar(by: distance)
    case .first: goHome()
    case .last: goToEnd()
    case .advance where hasSolvedTask:
      if let next = nextExercise { return .open(next.path) }
      showExercises()
    case .advance where lesson != nil && !isSolving: nextStop()
    case .advance where classroom.tour != nil: turnTour(by: 1)
    case .retreat where classroom.tour != nil: turnTour(by: -1)
    // Space pauses playback, whether it is running forwards or backwards.
    case .advance: if isRunning { isRunning = false } else { runOrPause() }
    case .retreat: previousStop()
    case .compare: toggleBranchComparison()
    case .places: toggle(JumpWindow())
    case .invariants: window = InvariantsWindow()
    case .search: beginSearch(.search(SearchCommand.fork, [:]))
    case .watchExpressions: openValues()
    case .foldStatus:
      display.foldsStatus.toggle()
      notice = Notice(
        display.foldsStatus
          ? "STATUS messages, their answers and repeats in logs are collapsed"
          : "STATUS messages, their answers and repeats in logs are expanded")
    case .note:
      // Pause, so that the step being annotated stays current while the note is typed.
      isRunning = false
      open("note \"")
    case .runOrPause: if !runToStop() { runOrPause() }
    case .runBackOrPause: runBackOrPause()
    case .runFromStart where lesson != nil: beginLesson()
    case .runFromStart:
      performTimeCommand(.goTo(step: 0, branch: nil))
      isRunning = true
    case .faster: change(preferences.speed.next, "already at the highest speed")
    case .slower: change(preferences.speed.previous, "already at the lowest speed")
    case .nextBranch: goToNextBranch()

    case .focus(let number): focus(on: number)
    case .ask: askOrAnswer()
    case .hands: open("hands ")
    case .exercises: showExercises()
    case .nextPane: movePane(by: 1)
    case .previousPane: movePane(by: -1)
    case .up: select(by: -1)
    case .down: select(by: 1)
    case .showTab(.rules) where tab == .rules && !tabs[RulesTab.self].isSearchable:
      tabs[RulesTab.self].isSearchable = true
    case .showTab(let page) where page == self.tab:
      showRefusal("already on the \(page.title) tab")
    case .showTab(let page):
      withContext { [selection] in $0.tabs[page].open(from: selection, &$1) }
      cursor.tab = page
    case .own(let own): return own.action.perform(on: &self)
    case .actions: openActionsMenu()
    case .inspect(let id): showMessage(id)
    case .retract: retract()
    case .zoom: zoom()
    case .bigger: makeBig(true)
    case .smaller: makeBig(false)
    case .picture: return .picture
    case .mouse:
      preferences.hasMouse.toggle()
      notice = Notice(
        preferences.hasMouse
          ? "mouse support is on; you can click, scroll and drag the timeline bar"
          : "mouse support is off, so you can select text; press m to turn it on")
      return .mouse(preferences.hasMouse)
    case .state:
      followSelectionToReplica()
      toggle(StateWindow())
    case .why:
      followSelectionToReplica()
      toggleWhy()
    case .faults:
      if overlay == nil { selectReplica(selection.replica ?? replica) }
      toggle(FaultWindow())
    case .crash, .restart, .equivocate, .silence, .delay, .fire, .members, .drop, .deliver, .hold,
      .dropAll, .deliverAll, .holdAll, .dropResent:
      actOnSelection(action)
    case .request: request()
    case .load: toggleLoad()
    case .details: display.wantsDetails = !display.showsDetails
    case .theme: nextTheme()
    case .glyphs: preferences.glyphs = preferences.glyphs.isASCII ? .unicode : .ascii
    case .palette: open("")
    case .help: toggle(HelpWindow())
    case .legend: window = HelpWindow(scroll: HelpDrawing(scene: Scene(self)).legendStart)
    case .tour: toggleTour()
    case .close: close()
    case .redraw: return .redraw
    case .quit: return .quit
    }
    return .none
  }

  /// Closes the window, or else leaves the zoom, the search, the selection or the tab.
  private mutating func close() {
    if overlay != nil {
      overlay = nil
    } else if let quizSession = classroom.quizSession {
      classroom.quizSession = nil
      notice = Notice("\(quizSession.right) of \(quizSession.asked) answers were correct")
    } else if display.isZoomed {
      display.isZoomed = false
    } else if classroom.tour != nil {
      leaveTour()
    } else if activeFilter?.isEmpty == false {
      withContext { $0.tabs[$0.tab].setSearch(TypedFilter(), in: $1.scene) }
    } else {
      var isHandled: Bool = false
      withContext { isHandled = $0.tabs[$0.tab].handleEscape(&$1) }
      if isHandled { return }
      if selection == .replica(replica) { cursor.tab = .cluster }
      showReplica(replica)
    }
  }

  private mutating func change(_ speed: Speed?, _ refusal: String) {
    guard let speed else { return showRefusal(refusal) }
    preferences.speed = speed
    notice = Notice("speed \(speed.word)" + (isRunning ? "" : "; press . to run"))
  }

  private mutating func nextTheme() {
    let index = Themes.all.firstIndex { $0.name == preferences.theme.name } ?? -1
    preferences.theme = Themes.all[(index + 1) % Themes.all.count]
    preferences.followsTerminal = false
    notice = Notice("theme \(preferences.theme.name)")
  }
}
