internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// How a lesson turns the pages, and what it points at.
extension Model {
  /// Turns to what the lesson shows at the present stop; from there on the user does.
  mutating func showLessonTab() {
    guard let lesson, let stop = lesson.lastPassed(in: history) else { return }
    let stage = lesson.scenario.display(
      at: lesson.line(of: stop) ?? lesson.scenario.lines.count - 1)
    if let replica = stage.replica {
      self.replica = replica
      focus = .replicas
    }
    if let isBig = stage.isBig { isLarge = isBig }
    if let tabSelection = stage.tabSelection { show(tabSelection) }
    // A rule that is pointed at is scrolled to.
    for case .rule(let rule) in stage.pointers { show(rule) }
  }

  mutating func show(_ tabSelection: TabSelection) {
    isZoomed = false
    switch tabSelection {
    case .cluster: tab = .cluster
    case .network: tab = .network
    case .diagram: (tab, diagram.subject) = (.diagram, nil)
    case .ladder: tab = .ladder
    case .timeline: tab = .timeline
    case .beside: tab = .compare
    case .quorums(let n): (tab, quorums.sequence) = (.quorums, n)
    case .viewChange(let view): (tab, viewChange.view) = (.viewChange, view)
    case .message(let reference):
      // One that has gone meanwhile cannot be shown; `check` finds such a page.
      showMessage(reference.flatMap { try? world.envelope($0).id })
    case .rules(let rule):
      tab = .rules
      if let rule { show(rule) }
    }
  }

  private mutating func show(_ rule: Rule) {
    self.rule = rules.firstIndex(of: rule) ?? self.rule
  }

  /// What the lesson points at now.
  var pointers: [HighlightTarget] {
    guard let lesson, let stop = lesson.lastPassed(in: history), let line = lesson.line(of: stop)
    else { return [] }
    return lesson.scenario.display(at: line).pointers
  }
}
