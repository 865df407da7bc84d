internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Switches to the tab and selection that a lesson asks for.
extension Model {
  /// Applies the tab, selection and display size that the current lesson stop specifies; the user
  /// may change them afterwards.
  mutating func applyLessonDisplaySettings() {
    guard let lesson, let stopIndex = latestStopIndex else { return }
    let requestedDisplay = lesson.displaySettingsByStop[stopIndex]
    leaveScreenOfStop()
    if let isBigMode = requestedDisplay.isBigMode { display.wantsBigMode = isBigMode }
    if let screen = requestedDisplay.screen { return showForOneStop(screen) }
    cursor.sequence = nil
    cursor.showsReplicaFacts = false
    if let replica = requestedDisplay.selectedReplica { cursor.select(replica) }
    // A highlighted name looks selected, so the keys act on it unless this stop has its own `focus`.
    let pointedItems: LessonHighlights = LessonHighlights(requestedDisplay.highlights, in: world)
    if !pointedItems.isEmpty { display.chosenPicture = nil }
    let named: [ReplicaID] = world.machines.filter { pointedItems.includes(.name, of: $0) }
    let previousFocus: ReplicaID? =
      stopIndex == 0 ? nil : lesson.displaySettingsByStop[stopIndex - 1].selectedReplica
    if requestedDisplay.selectedReplica == previousFocus, let first = named.first,
      !named.contains(replica)
    {
      cursor.select(first)
    }
    replicaBeforeSelecting = replica
    if let tabSelection = requestedDisplay.tabSelection { show(tabSelection) }
    // Scroll the Rules tab to any rule that the lesson highlights.
    for case .rule(let rule) in requestedDisplay.highlights { show(rule) }
  }

  private mutating func showForOneStop(_ screen: ShownScreen) {
    display.flagsOfUser = display.pictureFlags
    show(screen)
    // Letters must stay shortcuts, and Space must lead on.
    if tab == .rules { tabs[RulesTab.self].isSearchable = false }
    replicaBeforeSelecting = replica
  }

  /// Takes back what the `screen` line of another stop has chosen.
  private mutating func leaveScreenOfStop() {
    presentation.restoredScreen = nil
    guard let flags = display.flagsOfUser.take() else { return }
    tabs[tab].clearSelection()
    if tab == .ladder { tabs[LadderTab.self].rowLoader.filter = LadderFilter() }
    cursor = ScreenSelection(tab: comparesProtocols ? .compare : .cluster)
    display.isZoomed = false
    display.pictureFlags = flags
  }

  mutating func show(_ tabSelection: TabSelection) {
    display.isZoomed = false
    switch tabSelection {
    case .cluster: cursor.tab = .cluster
    case .network: cursor.tab = .network
    case .diagram: (cursor.tab, tabs[DiagramTab.self].selectedSubject) = (.diagram, nil)
    case .ladder: cursor.tab = .ladder
    case .timeline: cursor.tab = .timeline
    case .compare: cursor.tab = .compare
    case .quorums(let n): (cursor.tab, cursor.sequence) = (.quorums, n)
    case .viewChange(let view): (cursor.tab, tabs[ViewChangeTab.self].view) = (.viewChange, view)
    case .message(let reference):
      // A message that is no longer in flight cannot be shown; `pbftscope check` reports this as an
      // error in the scenario.
      showMessage(reference.flatMap { try? world.envelope($0).id } ?? world.inFlight.first?.id)
    case .rules(let rule):
      (cursor.tab, tabs[RulesTab.self].isSearchable) = (.rules, false)
      show(rule)
    }
  }

  private mutating func show(_ rule: Rule?) {
    update(RulesTab.self) { $0.clearSearchAndSelect(rule, in: $1.scene) }
  }
}
