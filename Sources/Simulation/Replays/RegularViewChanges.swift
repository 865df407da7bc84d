package import PBFT

/// Distinguishes the view changes that the setting `rotate` has started from those that follow a timeout.
package struct RegularViewChanges: Sendable {
  /// The requests that rotation timers have made for each view.
  private var requestCounts: [View: Int] = [:]
  /// The views that a timeout has asked for, and at most f rotation timers.
  private var viewsAfterTimeout: Set<View> = []

  /// Adds an action of the step that led to `world`.
  mutating func add(_ action: NodeAction, in world: World) {
    guard case .askForView(let view, let cause) = action.kind, let id = action.replica else {
      return
    }
    switch cause {
    case .regularChange: requestCounts[view, default: 0] += 1
    case .timeout where !world.isFaulty(id): viewsAfterTimeout.insert(view)
    default: return
    }
    // With f + 1 requests, the others join whether or not they time out (§4.5.2).
    if requestCounts[view, default: 0] >= world.cluster.weakQuorum {
      viewsAfterTimeout.remove(view)
    }
  }

  /// Returns whether the change to this view has been a regular one.
  package func leadTo(_ view: View) -> Bool {
    requestCounts[view] != nil && !viewsAfterTimeout.contains(view)
  }

  /// The views that regular changes have asked for, in order.
  var views: [View] { requestCounts.keys.filter(leadTo).sorted() }
}
