internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// How a lesson turns the pages, and what it points at.
extension Model {
  /// Turns to what the lesson shows at the present stop; from there on the user does.
  mutating func turnToStage() {
    guard let lesson, let stop = lesson.lastPassed(in: history) else { return }
    let stage = lesson.script.stage(at: lesson.line(of: stop) ?? lesson.script.lines.count - 1)
    if let replica = stage.replica {
      self.replica = replica
      focus = .replicas
    }
    if let isBig = stage.isBig { isLarge = isBig }
    if let sight = stage.sight { show(sight) }
    // A rule that is pointed at is scrolled to.
    for case .rule(let rule) in stage.pointers { show(rule) }
  }

  mutating func show(_ sight: Sight) {
    isZoomed = false
    switch sight {
    case .cluster: page = .cluster
    case .network: page = .network
    case .diagram: (page, diagram.subject) = (.diagram, nil)
    case .ladder: page = .ladder
    case .timeline: page = .timeline
    case .beside: page = .beside
    case .quorums(let n): (page, quorums.sequence) = (.quorums, n)
    case .viewChange(let view): (page, viewChange.view) = (.viewChange, view)
    case .message(let reference):
      // One that has gone meanwhile cannot be shown; `check` finds such a page.
      showMessage(reference.flatMap { try? world.envelope($0).id })
    case .rules(let rule):
      page = .rules
      if let rule { show(rule) }
    }
  }

  private mutating func show(_ rule: Rule) {
    self.rule = rules.firstIndex(of: rule) ?? self.rule
  }

  /// What the lesson points at now.
  var pointers: [Pointer] {
    guard let lesson, let stop = lesson.lastPassed(in: history), let line = lesson.line(of: stop)
    else { return [] }
    return lesson.script.stage(at: line).pointers
  }
}
