internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The window that lists the invariants and whether each one holds.
struct InvariantsWindow: ListWindow {
  /// The index of the selected invariant.
  var selectedItemIndex: Int = 0

  /// Declares that the window needs the list of past invariant violations.
  func requiredHistoryData(in scene: Scene) -> [HistoryLookup] { [.violations] }
  mutating func click(line: Int, _ context: inout ActionContext) { selectedItemIndex = line }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    guard key == .left || key == .enter else {
      return moveSelection(key, among: context.world.invariants.count, &context)
    }
    chooseSelectedItem(&context)
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    let invariants: [Invariant] = context.world.invariants
    let invariant: Invariant = invariants[min(selectedItemIndex, invariants.count - 1)]
    if let earliestViolation = firstViolation(invariant, in: context.scene) {
      context.request(.historyCommand(.goTo(step: earliestViolation.step, branch: nil)))
    } else {
      context.notice = Notice("\(invariant.name) has not been violated up to this step")
    }
  }

  /// Returns the window's content: the list of invariants and the details of the selected one.
  func listContent(in scene: Scene) -> ListContent {
    let invariants = scene.world.invariants
    let selectedInvariant = invariants[min(max(selectedItemIndex, 0), invariants.count - 1)]
    let width = (invariants.map(\.name.columns).max() ?? 0) + 2
    let lines = invariants.enumerated().map { index, invariant in
      let invariantStatus = status(of: invariant, in: scene)
      return ListContent.Line(
        spans: [
          Span(
            text(invariantStatus.isViolated ? scene.glyphs.rejected : scene.glyphs.done) + " ",
            invariantStatus.isViolated ? .fault : .success),
          Span(invariant.name.leftAligned(width), Style(.key)),
          Span(invariantStatus.text, invariantStatus.isViolated ? .fault : .plain),
        ], itemIndex: index)
    }
    return ListContent(
      title: "Invariants", lines: lines,
      selectedIndex: min(max(selectedItemIndex, 0), invariants.count - 1),
      detail: [[Span(scene.cluster.replacingFormulas(in: selectedInvariant.statement))]]
        + (firstViolation(selectedInvariant, in: scene).map {
          [[Span(scene.formatter.sentence($0.violation), .fault)]]
        }
          ?? []),
      keyHints: "←: go to the first violation  Esc: close")
  }

  /// Describes an invariant's status, such as `holds` or `violated at step 41, at R0, R3`.
  private func status(of invariant: Invariant, in scene: Scene) -> (
    text: String, isViolated: Bool
  ) {
    if let earliestViolation = firstViolation(invariant, in: scene) {
      let replicaNames = Set(earliestViolation.violation.witnesses.map(\.replica)).sorted()
        .map(\.description).joined(separator: ", ")
      return (
        "violated at step \(earliestViolation.step)"
          + (replicaNames.isEmpty ? "" : ", at \(replicaNames)"),
        true
      )
    }
    let isViolated = scene.world.violations.contains { $0.invariant == invariant }
    if !isViolated, invariant == .linearizable,
      let caveatText = scene.world.linearizabilityBacklog.flatMap({
        scene.formatter.backlogSummary(of: $0)
      })
    {
      return ("holds, but \(caveatText)", false)
    }
    return (isViolated ? "violated" : "holds", isViolated)
  }

  /// Returns the invariant's first known violation, up to the current step.
  ///
  /// The history is scanned for violations gradually, so nil can also mean "not found yet".
  private func firstViolation(_ invariant: Invariant, in scene: Scene) -> (
    step: Int, violation: Violation
  )? {
    for traceEvent in scene.historyCache.violations.pastEvents(of: scene.history) {
      if case .violation(let violation) = traceEvent.kind.unwrappingTwin,
        violation.invariant == invariant
      {
        return (traceEvent.step, violation)
      }
    }
    return nil
  }

  /// Returns one line per invariant, with its status and definition, for the line-based `--plain`
  /// mode.
  func invariantLines(in scene: Scene) -> [String] {
    scene.world.invariants.map {
      "\($0.name), \(status(of: $0, in: scene).text): \(scene.cluster.replacingFormulas(in: $0.statement))"
    }
  }
}
