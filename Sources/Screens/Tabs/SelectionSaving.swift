internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// A tab with a selection of its own, which a session keeps as a few numbers.
protocol SelectionSaving: TabDefinition {
  func save(to screen: inout SavedScreen, in model: Model)
  /// Selects nothing if the numbers, which may have been edited, do not fit.
  mutating func restore(_ screen: SavedScreen, in model: Model)
}

extension SavedScreen {
  fileprivate func item<Item>(_ detail: Detail, of items: [Item]) -> Item? {
    details[detail].flatMap { items.dropFirst($0).first }
  }
}

extension ViewChangeTab: SelectionSaving {
  func save(to screen: inout SavedScreen, in model: Model) {
    screen.details[.subject] = view?.number
    screen.details[.row] = tableSelection.flatMap {
      table(in: Scene(model)).items.firstIndex(of: $0)
    }
  }

  mutating func restore(_ screen: SavedScreen, in model: Model) {
    viewChangeEvents.follow(model.history)
    cachedTable = nil
    view = table(in: Scene(model)).views.first { $0.number == screen.details[.subject] }
    let table: ViewChangeTable = table(in: Scene(model))
    choose(screen.item(.row, of: table.items), in: table)
  }
}

extension QuorumsTab: SelectionSaving {
  func save(to screen: inout SavedScreen, in model: Model) {
    screen.details[.row] = selectedVoteRow.flatMap {
      drawing(Scene(model)).selectableVoteRows.firstIndex(of: $0)
    }
  }

  mutating func restore(_ screen: SavedScreen, in model: Model) {
    guard model.world.supports(.certificates) else { return }
    selectedVoteRow = screen.item(.row, of: drawing(Scene(model)).selectableVoteRows)
  }
}

extension NetworkTab: SelectionSaving {
  private func nodes(in world: World) -> [Principal] {
    world.machines.map(Principal.replica) + world.clients.map { .client($0.id) }
  }

  func save(to screen: inout SavedScreen, in model: Model) {
    guard let selectedLink else { return }
    screen.details[.row] = nodes(in: model.world).firstIndex(of: selectedLink.first)
    screen.details[.column] = nodes(in: model.world).firstIndex(of: selectedLink.second)
  }

  mutating func restore(_ screen: SavedScreen, in model: Model) {
    guard let first = screen.item(.row, of: nodes(in: model.world)),
      let second = screen.item(.column, of: nodes(in: model.world)), first != second
    else { return }
    selectedLink = NodePair(first, second)
  }
}

extension DiagramTab: SelectionSaving {
  private func subjects(in model: Model) -> [MessageDiagram.Subject] {
    DiagramDrawing(scene: Scene(model)).diagramCatalogue.diagramSubjects
  }

  func save(to screen: inout SavedScreen, in model: Model) {
    screen.details[.subject] = selectedSubject.flatMap { subjects(in: model).firstIndex(of: $0) }
  }

  mutating func restore(_ screen: SavedScreen, in model: Model) {
    selectedSubject = screen.item(.subject, of: subjects(in: model))
  }
}

extension LadderTab: SelectionSaving {
  func save(to screen: inout SavedScreen, in model: Model) {
    screen.details[.subject] = rowLoader.selectedPosition?.step
    screen.details[.row] = rowLoader.selectedPosition?.index
  }

  mutating func restore(_ screen: SavedScreen, in model: Model) {
    guard let step = screen.details[.subject], step > 0, step <= model.history.step else { return }
    rowLoader.selectedPosition = SequenceDiagramIndex(step: step, index: screen.details[.row] ?? 0)
  }
}

extension MessageTab: SelectionSaving {
  func save(to screen: inout SavedScreen, in model: Model) {
    screen.details[.subject] = isMessageChosen ? messageID : nil
  }

  mutating func restore(_ screen: SavedScreen, in model: Model) {
    messageID = screen.details[.subject]
    isMessageChosen = messageID != nil
  }
}

extension RulesTab: SelectionSaving {
  func save(to screen: inout SavedScreen, in model: Model) {
    screen.details[.row] = matchingRules.dropFirst(selectedIndex).first.flatMap(
      Rule.allCases.firstIndex)
  }

  mutating func restore(_ screen: SavedScreen, in model: Model) {
    clearSearchAndSelect(screen.item(.row, of: Rule.allCases), in: Scene(model))
  }
}

extension TimelineTab: SelectionSaving {
  func save(to screen: inout SavedScreen, in model: Model) { screen.details[.row] = selectedBranch }

  mutating func restore(_ screen: SavedScreen, in model: Model) {
    selectedBranch = screen.item(.row, of: Array(model.history.branches.indices)) ?? selectedBranch
  }
}

extension CompareTab: SelectionSaving {
  func save(to screen: inout SavedScreen, in model: Model) {
    screen.details[.column] = selectedIndex
  }

  mutating func restore(_ screen: SavedScreen, in model: Model) {
    selectedIndex = min(screen.details[.column] ?? 0, otherProtocolSimulations.count)
  }
}
