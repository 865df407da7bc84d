internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The window of all that must never happen.
extension Scene {
  func invariantsChooser(_ choice: Int) -> Chooser {
    let all = world.invariants
    let chosen = all[min(max(choice, 0), all.count - 1)]
    let width = (all.map(\.name.columns).max() ?? 0) + 2
    let lines = all.enumerated().map { place, invariant in
      let told = standing(of: invariant)
      return Chooser.Line(
        spans: [
          Span(
            text(told.isViolated ? glyphs.refused : glyphs.done) + " ",
            told.isViolated ? .fault : .done),
          Span(invariant.name.left(width), Style(.key)),
          Span(told.text, told.isViolated ? .fault : .plain),
        ], choice: place)
    }
    return Chooser(
      title: "Invariants", lines: lines,
      chosen: min(max(choice, 0), all.count - 1),
      detail: [[Span(cluster.counted(chosen.sentence))]]
        + (first(chosen).map { [[Span(formatter.sentence($0.violation), .fault)]] } ?? []),
      keys: "←: go to the first violation  Esc: close")
  }

  /// `holds`, or `violated at step 41 by R0 and R3`.
  private func standing(of invariant: Invariant) -> (text: String, isViolated: Bool) {
    if let first = first(invariant) {
      let witnesses = Set(first.violation.witnesses.map(\.replica)).sorted()
        .map(\.description).joined(separator: ", ")
      return (
        "violated at step \(first.step)" + (witnesses.isEmpty ? "" : ", at \(witnesses)"), true
      )
    }
    let isViolated = world.violations.contains { $0.invariant == invariant }
    if !isViolated, invariant == .linearizable,
      let unchecked = world.linearizabilityBacklog.flatMap({ formatter.clause($0) })
    {
      return ("holds, but \(unchecked)", false)
    }
    return (isViolated ? "violated" : "holds", isViolated)
  }

  /// Where it was violated first, as far as the look-up has come.
  func first(_ invariant: Invariant) -> (step: Int, violation: Violation)? {
    for traceEvent in model.violations.past(of: model.history) {
      if case .violation(let violation) = traceEvent.kind.ofEither, violation.invariant == invariant
      {
        return (traceEvent.step, violation)
      }
    }
    return nil
  }

  /// A line for each.
  var invariantLines: [String] {
    world.invariants.map { "\($0.name), \(standing(of: $0).text): \(cluster.counted($0.sentence))" }
  }
}

extension Model {
  /// Whether the key meant the window of invariants; others do what they always do.
  mutating func handleInvariantsKey(_ key: Key, _ choice: Int) -> Bool {
    let all = world.invariants
    if let place = key.place(from: choice, of: all.count) {
      overlay = .invariants(choice: place)
      return true
    }
    guard key == .left || key == .enter else { return false }
    let invariant = all[min(choice, all.count - 1)]
    if let first = Scene(self).first(invariant) {
      performTimeCommand(.goTo(step: first.step, branch: nil))
    } else {
      notice = Notice("\(invariant.name) has not been violated up to this step")
    }
    return true
  }
}
