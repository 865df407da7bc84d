internal import PBFT
package import Simulation

/// What is happening to a running cluster: one claim for the bold line, and some for the second.
package struct RunStatus: Sendable {
  /// How far the screen has got through the news, so that no event is news twice.
  package struct NewsPosition: Hashable, Sendable {
    /// No event up to this step is new.
    package var step: Int
    /// Whether the event of that step is on the screen, where it may stay.
    package var isShown: Bool = false

    package init(after step: Int) { self.step = step }
  }

  package private(set) var headline: RunClaim
  /// Empty if the usual waiting line says what there is to say.
  package private(set) var details: [RunClaim]
  /// The request that has waited longest, if something holds it up or it takes longer than usual.
  package let overdueRequest: RequestName?
  /// What keeps the whole cluster from serving that request.
  package let obstacle: Obstacle?
  /// The request in focus, if one of the two lines describes its wait.
  package private(set) var describedRequest: RequestName?
  /// The position once this status is on the screen.
  package private(set) var newsPosition: NewsPosition

  /// The diagnosis must be that of the request which has waited longest.
  package init(
    of world: World, _ log: MessageDiagramLog, _ diagnosis: Diagnosis, focus: RequestFocus,
    after position: NewsPosition
  ) {
    let finder: RunStageFinder = RunStageFinder(world, log, diagnosis, focus, position)
    let overdue: OpenRequest? = world.oldestOpenRequest.flatMap {
      world.isOverdue($0, diagnosis.waits.first) ? $0 : nil
    }
    let stage: RunStageFinder.Stage = overdue.map(finder.stage) ?? finder.stageWithoutWait
    overdueRequest = overdue?.name
    obstacle = overdue == nil ? nil : Obstacle(toWholeClusterIn: world) ?? world.shortageOfVoters
    headline = obstacle.map(RunClaim.obstacle) ?? stage.headline
    details = obstacle.map { finder.details(of: stage, behind: $0) } ?? stage.details
    newsPosition = NewsPosition(after: stage.newsStep ?? position.step)
    newsPosition.isShown = stage.newsStep != nil
    let isAboutWait: Bool = overdue != nil || details.isEmpty
    if isAboutWait { describedRequest = focus.request }
  }
}

extension World {
  /// Whether a client has resent a request for which it still waits.
  package var hasResentRequest: Bool {
    clients.contains { $0.outstandingRequest != nil && $0.retryCount > 0 }
  }

  fileprivate func isOverdue(_ request: OpenRequest, _ wait: Wait?) -> Bool {
    let isHeldUp = wait.map { !$0.causes.isEmpty } ?? false
    return isHeldUp || hasResentRequest
      || now > request.sendTime + configuration.longestNormalLatency
  }

  /// Finds that crashed and Byzantine replicas together leave too few votes.
  fileprivate var shortageOfVoters: Obstacle? {
    let voters = members.replicas.filter {
      !isCrashed($0) && fault(of: $0, blocking: .commit, to: nil) == nil
    }
    let quorum = settings.voteThresholds.quorum
    return voters.count < quorum ? .tooFewVoters(voters, quorum: quorum) : nil
  }
}
