internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// A tab with a selection of its own, which a session or a note keeps.
protocol SelectionSaving: TabDefinition {
  func save(to screen: inout ShownScreen, in model: Model)
  /// Selects nothing if the details, which may have been edited, do not fit.
  mutating func restore(_ screen: ShownScreen, in model: Model)
}

extension ShownScreen {
  fileprivate func item<Item>(_ detail: Detail, of items: [Item]) -> Item? {
    details[detail].flatMap { items.dropFirst($0).first }
  }
}

extension ViewChangeTab: SelectionSaving {
  func save(to screen: inout ShownScreen, in model: Model) {
    screen.view = view
    screen.details[.row] = tableSelection.flatMap {
      table(in: Scene(model)).items.firstIndex(of: $0)
    }
  }

  mutating func restore(_ screen: ShownScreen, in model: Model) {
    viewChangeEvents.follow(model.history)
    cachedTable = nil
    view = table(in: Scene(model)).views.first { $0 == screen.view }
    let table: ViewChangeTable = table(in: Scene(model))
    choose(screen.item(.row, of: table.items), in: table)
  }
}

extension QuorumsTab: SelectionSaving {
  func save(to screen: inout ShownScreen, in model: Model) {
    screen.details[.row] = selectedVoteRow.flatMap {
      drawing(Scene(model)).selectableVoteRows.firstIndex(of: $0)
    }
    screen.details[.subject] = isReplicaChosen && model.world.isCrashed(model.replica) ? 1 : nil
  }

  mutating func restore(_ screen: ShownScreen, in model: Model) {
    guard model.world.supports(.certificates) else { return }
    isReplicaChosen = screen.details[.subject] != nil
    selectedVoteRow = screen.item(.row, of: drawing(Scene(model)).selectableVoteRows)
  }
}

extension World {
  fileprivate var nodes: [Principal] {
    machines.map(Principal.replica) + clients.map { .client($0.id) }
  }
}

extension NetworkTab: SelectionSaving {
  func save(to screen: inout ShownScreen, in model: Model) {
    guard let selectedLink else { return }
    screen.details[.row] = model.world.nodes.firstIndex(of: selectedLink.first)
    screen.details[.column] = model.world.nodes.firstIndex(of: selectedLink.second)
  }

  mutating func restore(_ screen: ShownScreen, in model: Model) {
    selectedLink = nil
    guard let first = screen.item(.row, of: model.world.nodes),
      let second = screen.item(.column, of: model.world.nodes), first != second
    else { return }
    selectedLink = NodePair(first, second)
  }
}

extension DiagramTab: SelectionSaving {
  private func subjects(in model: Model) -> [MessageDiagram.Subject] {
    DiagramDrawing(scene: Scene(model)).diagramCatalogue.diagramSubjects
  }

  func save(to screen: inout ShownScreen, in model: Model) {
    screen.details[.subject] = selectedSubject.flatMap { subjects(in: model).firstIndex(of: $0) }
  }

  mutating func restore(_ screen: ShownScreen, in model: Model) {
    selectedSubject = screen.item(.subject, of: subjects(in: model))
  }
}

extension LadderTab: SelectionSaving {
  func save(to screen: inout ShownScreen, in model: Model) {
    let filter: LadderFilter = rowLoader.filter
    screen.filter =
      LadderFilter.Kind.all.filter(filter.kinds.contains).map(\.name)
      + filter.nodes.sorted().map(\.description)
    screen.details[.column] = filter.sequence?.number
    screen.view = filter.view
    guard let position = rowLoader.selectedPosition else { return }
    // The export of a note has the same events, but may join its waits into fewer steps.
    screen.details[.eventsBack] = model.history.eventCount(after: position.step)
    screen.details[.row] = position.index
  }

  mutating func restore(_ screen: ShownScreen, in model: Model) {
    rowLoader.filter = LadderFilter(
      kinds: Set(LadderFilter.Kind.all.filter { screen.filter.contains($0.name) }),
      nodes: Set(model.world.nodes.filter { screen.filter.contains($0.description) }),
      sequence: screen.sequenceNumber(.column), view: screen.view)
    // The formats before 7 have the step itself.
    let step: Int? =
      screen.details[.eventsBack].flatMap(model.history.step(eventsBack:))
      ?? screen.details[.subject]
    rowLoader.selectedPosition = step.flatMap {
      (1...max(model.history.step, 1)).contains($0)
        ? SequenceDiagramIndex(step: $0, index: screen.details[.row] ?? 0) : nil
    }
  }
}

extension History {
  private func isWait(_ step: Int) -> Bool {
    if case .wait? = recordedAction(after: step - 1) { true } else { false }
  }

  /// Counts the steps after an earlier one up to the current one, apart from waits.
  fileprivate func eventCount(after earlier: Int) -> Int {
    recordedActions(after: earlier, upTo: step).reduce(0) { count, action in
      switch action {
      case .steps(let events): count + events
      case .command, .skipped: count + 1
      case .wait: count
      }
    }
  }

  fileprivate func step(eventsBack count: Int) -> Int? {
    (0..<step).reversed().lazy.map { $0 + 1 }.filter { !isWait($0) }.dropFirst(count).first
  }
}

extension MessageTab: SelectionSaving {
  func save(to screen: inout ShownScreen, in model: Model) {
    screen.message = isMessageChosen ? messageID.map { .number($0) } : nil
    screen.details[.row] = scrollOffset > 0 ? scrollOffset : nil
    screen.details[.column] = isDetailsFocused ? 1 : nil
  }

  mutating func restore(_ screen: ShownScreen, in model: Model) {
    let chosenID: Int? = screen.messageID(in: model.world)
    messageID = chosenID ?? messageID
    isMessageChosen = chosenID != nil
    scrollOffset = screen.details[.row] ?? 0
    isDetailsFocused = screen.details[.column] != nil
  }
}

extension RulesTab: SelectionSaving {
  func save(to screen: inout ShownScreen, in model: Model) {
    screen.rule = selectedRule(in: Scene(model))
  }

  mutating func restore(_ screen: ShownScreen, in model: Model) {
    clearSearchAndSelect(screen.rule, in: Scene(model))
  }
}

extension TimelineTab: SelectionSaving {
  func save(to screen: inout ShownScreen, in model: Model) { screen.details[.row] = selectedBranch }

  mutating func restore(_ screen: ShownScreen, in model: Model) {
    selectedBranch = screen.item(.row, of: Array(model.history.branches.indices)) ?? selectedBranch
  }
}

extension CompareTab: SelectionSaving {
  func save(to screen: inout ShownScreen, in model: Model) {
    screen.details[.column] = selectedIndex
    screen.details[.subject] = isExpanded ? 1 : nil
  }

  mutating func restore(_ screen: ShownScreen, in model: Model) {
    selectedIndex = min(screen.details[.column] ?? 0, otherProtocolSimulations.count)
    isExpanded = screen.details[.subject] != nil
  }
}
