internal import PBFT
internal import Simulation

/// An outcome in at most three sentences about one request, each a list of claims.
package struct OutcomeSummary: Sendable {
  package internal(set) var result: [OutcomeClaim]
  /// The faults that have caused the result; in a run that is only about its settings, what those do.
  package internal(set) var faults: [OutcomeClaim] = []
  /// The one step from the faults to the result, or else another request that ends differently.
  package internal(set) var step: [OutcomeClaim] = []
  /// The sentences that wait behind a key.
  package internal(set) var further: [[OutcomeClaim]] = []

  /// States the result alone, which is known before its causes are.
  package init(_ outcome: Outcome) {
    self.init(outcome, usualLatency: nil)
    step = outcome.comparison.map { [.comparison($0)] } ?? []
  }

  /// `usualLatency` is the subject's without faults, if they have lengthened it.
  init(_ outcome: Outcome, usualLatency: Duration?) {
    result =
      (outcome.earlierViolation.map { [.earlierViolation($0)] } ?? [])
      + [outcome.ending(usualLatency: usualLatency)]
  }
}

extension Outcome {
  fileprivate func ending(usualLatency: Duration?) -> OutcomeClaim {
    if case .violated(let violation) = ending { return .violation(violation) }
    guard let subject else { return .noRequest(progress.view, isNew: !progress.viewStarts.isEmpty) }
    guard subject.answer == nil else {
      return .result(subject, manner(of: subject, usualLatency: usualLatency))
    }
    if case .undecided(let duration) = ending { return .undecided(subject, after: duration) }
    return .leftWaiting(subject, subject.awaitedViews.last?.view, isSafe: earlierViolation == nil)
  }

  private func manner(of subject: RequestCourse, usualLatency: Duration?) -> OutcomeClaim.Manner {
    let viewAtSending: View =
      progress.viewStarts.last { $0.event.step < subject.sendStep }?.view ?? progress.firstView
    guard subject.view == viewAtSending else { return .inView(subject.view) }
    if let usualLatency { return .slowerThan(usualLatency) }
    guard progress.viewStarts.isEmpty, !world.clusterView.isChanging else {
      return .inView(subject.view)
    }
    return .withoutViewChange(
      isFurther: world.viewChangeCount(from: View(0), to: viewAtSending) > 0)
  }
}
