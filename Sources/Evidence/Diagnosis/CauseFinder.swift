internal import PBFT
internal import Simulation

/// Picks the faults and losses out of a chain of reasons, unless the cluster does without what
/// they stopped.
struct CauseFinder {
  private let world: World
  /// A chain explains each unreached phase once, and only names it elsewhere.
  private var phaseExplanations: [Reason.Fact: Reason] = [:]
  private var phasesUnderWay: [Reason.Fact: Bool] = [:]
  private var searchedPhases: Set<Reason.Fact> = []
  private let delayedMessageIDs: Set<Int>

  init(_ reason: Reason, in world: World) {
    self.world = world
    delayedMessageIDs = Set(world.inFlight.filter(world.configuration.isDelayed).map(\.id))
    reason.visit { part in
      if case .notYet = part.fact, part.causes.contains(where: { $0.fact != part.fact }) {
        phaseExplanations[part.fact] = phaseExplanations[part.fact] ?? part
      }
    }
  }

  /// Returns the causes without their own explanations; `view` is the view that matters here.
  mutating func causes(in reason: Reason, awaiting view: View) -> [Reason] {
    var (reason, found): (Reason, [Reason]) = (reason, [])
    let itself: [Reason] = [Reason(reason.fact, remedy: reason.remedy)]
    switch reason.fact {
    case .elsewhere(_, let otherView, _) where otherView > view:
      return reason.causes.filter {
        if case .message(.prePrepare, _, _, _) = $0.fact { true } else { false }
      } + itself
    case .primary(_, let awaitedView, .elsewhere(let otherView, _)) where otherView <= awaitedView:
      break
    case .otherResult where !reason.causes.isEmpty: break
    case .primary, .recovering: found = itself
    case .message(_, _, _, .faultyLink): return []
    case .apart: return reason.causes + itself
    case .message(_, .replica(let sender), _, _) where isObstacle(reason.fact):
      // These keep the sender from resending the message.
      return itself
        + reason.causes.filter {
          switch $0.fact {
          case .down(sender), .misbehaves(sender, _), .elsewhere(sender, _, _): true
          case .message(.newKey, _, _, _): $0.isLossOnLink
          default: false
          }
        }
    case let fact where isObstacle(fact): return itself
    case .notYet:
      guard searchedPhases.insert(reason.fact).inserted else { return [] }
      reason = phaseExplanations[reason.fact] ?? reason
    default: break
    }
    if isUnderWay(reason) { return found }
    let innerView: View = reason.fact.awaitedView(in: world) ?? view
    let groups: [[Reason]] = reason.causes.map { causes(in: $0, awaiting: innerView) }
    let otherCauses: [Reason] = zip(reason.causes, groups).flatMap { vote, group in
      vote.hasCrashedSender ? group.filter { $0.fact.topic != .down } : group
    }
    return found
      + (otherCauses.isEmpty || crashesMatter(in: reason) ? Array(groups.joined()) : otherCauses)
  }

  /// Crashed voters matter if their votes would complete the quorum, or if it cannot form without them.
  private mutating func crashesMatter(in reason: Reason) -> Bool {
    guard [.votes, .viewChanges, .fewActive].contains(reason.fact.topic),
      let missingCount = reason.fact.missingCount
    else { return true }
    let crashedCount: Int = reason.causes.count { $0.hasCrashedSender && !$0.isLossOnLink }
    return crashedCount + reason.causes.count { isUnderWay($0) } >= missingCount
      || world.members.replicas.count { !world.isCrashed($0) }
        < world.settings.voteThresholds.quorum
  }

  /// Returns whether enough of the messages that `reason` lacks are in flight, or follow from those.
  mutating func isUnderWay(_ reason: Reason) -> Bool {
    if isObstacle(reason.fact) { return false }
    switch reason.fact {
    case .message: return true
    case .notYet:
      if let known = phasesUnderWay[reason.fact] { return known }
      phasesUnderWay[reason.fact] = false
      let result: Bool = (phaseExplanations[reason.fact] ?? reason).causes.contains {
        isUnderWay($0)
      }
      phasesUnderWay[reason.fact] = result
      return result
    default: return reason.causes.count { isUnderWay($0) } >= reason.fact.missingCount ?? 1
    }
  }

  private func isObstacle(_ fact: Reason.Fact) -> Bool {
    switch fact {
    case .message(_, _, _, .copy(.onItsWay, let id)): id.map(delayedMessageIDs.contains) == true
    case .message, .down, .lostDisk, .misbehaves, .ruleOff, .apart, .votedOtherwise,
      .holdsOtherProposal,
      .otherCheckpoint, .laterViewChange, .otherResult, .readLost, .unusableMAC,
      .invalidRequestMACs:
      true
    default: false
    }
  }
}

extension Reason {
  fileprivate var hasCrashedSender: Bool {
    guard case .message(_, .replica(let sender), _, _) = fact else { return fact.topic == .down }
    return causes.first?.fact == .down(sender)
  }
}

extension Configuration {
  /// Returns whether a message takes longer than any does without a fault.
  func isDelayed(_ envelope: Envelope) -> Bool {
    envelope.due.map { $0 > envelope.sent + mostLatency + maxPrepareDelay } == true
  }
}

extension Reason.Fact {
  /// The number of further messages or replicas that are needed; nil if the fact counts nothing.
  var missingCount: Int? {
    switch self {
    case .replies(_, let have, let need), .votes(_, _, _, let have, let need),
      .viewChanges(_, _, _, let have, let need), .fewActive(_, let have, let need),
      .election(_, _, _, let have, let need), .decisions(_, _, let have, let need),
      .acknowledgements(_, _, let have, let need), .unconfirmed(_, _, _, let have, let need),
      .unverifiedRequest(_, _, let have, let need):
      max(need - have, 1)
    default: nil
    }
  }

  /// Returns the view in which something is missing.
  func awaitedView(in world: World) -> View? {
    switch self {
    case .votes(_, _, let id, _, _): world.viewStatus(of: id)?.view
    case .requestMissing(_, _, let view), .primary(_, let view, _), .notProposed(_, let view, _),
      .viewChanges(_, let view, _, _, _), .awaitsNewView(_, let view, _),
      .fewActive(let view, _, _),
      .election(_, let view, _, _, _), .newViewWaits(_, let view, _),
      .unconfirmed(_, let view, _, _, _):
      view
    default: nil
    }
  }
}
