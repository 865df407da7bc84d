internal import PBFT
package import Simulation

/// A prediction of what happens to a waiting replica or client if the user does nothing.
///
/// The prediction comes from running a copy of the simulation, because the current state alone does
/// not show which pending messages and timers will have an effect.
package struct WaitForecast: Sendable {
  /// The first event that makes progress towards the awaited condition.
  package private(set) var firstProgressEvent: PendingEvent?
  /// The event that makes the waiting replica leave its view or step down as leader; nil if no such
  /// event is predicted.
  package private(set) var viewExitEvent: PendingEvent?
  /// Whether the awaited condition is predicted to become true.
  ///
  /// It is false if the condition is true already. The prediction ends at ``viewExitEvent``, or
  /// after ``eventLimit(in:)`` events.
  package private(set) var willConditionBeMet: Bool = false

  /// Returns the maximum number of events to simulate; the limit keeps the screen responsive when
  /// the cluster is stalled.
  package static func eventLimit(in world: World) -> Int { 400 + 100 * world.cluster.replicaCount }

  package init(of awaited: AwaitedCondition, in world: World) {
    guard case .pending(var previousProgress) = awaited.status(in: world, after: nil) else {
      return
    }
    var futureWorld: World = world.copyForTrialRun(for: .idle)
    futureWorld.stopCheckingLinearizability()
    let node: Principal? = awaited.node
    for _ in 0..<Self.eventLimit(in: world) {
      guard let event = futureWorld.processOneEvent() else { return }
      guard node == nil || event.node == node else { continue }
      switch awaited.status(in: futureWorld, after: event) {
      case .pending(let progress):
        if progress > previousProgress, firstProgressEvent == nil { firstProgressEvent = event }
        previousProgress = progress
      case .done:
        (firstProgressEvent, willConditionBeMet) = (firstProgressEvent ?? event, true)
        return
      case .abandoned:
        viewExitEvent = event
        return
      }
    }
  }
}

extension PendingEvent {
  fileprivate var node: Principal? {
    switch self {
    case .delivery(let envelope): envelope.to
    case .alarm(let timer): timer.owner
    case .load: nil
    }
  }
}
