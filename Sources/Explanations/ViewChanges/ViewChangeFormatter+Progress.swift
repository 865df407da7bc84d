internal import Evidence
package import PBFT
internal import Simulation

/// Descriptions of each replica's progress in a view change.
extension ViewChangeFormatter {
  /// Describes a replica's progress and what it is waiting for, as a verb phrase to follow its
  /// name.
  package func progressPhrase(_ id: ReplicaID) -> String {
    switch viewChangeRecord.progress(of: id, in: world) {
    case .crashed(let crashTime):
      return "crashed" + (crashTime.map { " at \($0.roundedSecondsText) s" } ?? "")
    case .inHigherView(let view, let isActive):
      return isActive
        ? "has moved on to view \(view.name)"
        : "has started a further view change, to view \(view.name)"
    case .active(let entryTime, let isPrimary):
      let timeSuffix = entryTime.map { " at \($0.roundedSecondsText) s" } ?? ""
      if isPrimary {
        if !viewChangeRecord.newViews.isEmpty, viewChangeRecord.newViews.allSatisfy(\.isWithheld) {
          return "entered \(viewName) alone\(timeSuffix) and withholds the NEW-VIEW"
        }
        return viewChangeRecord.isAloneInView(id, in: world)
          ? "entered \(viewName) alone\(timeSuffix), and no backup has accepted its NEW-VIEW"
          : "sent the NEW-VIEW and became the primary of \(viewName)\(timeSuffix)"
      }
      if let acceptedNewView = viewChangeRecord.newViews.first(where: {
        $0.deliveryRecord(at: id).isReceivedAndAccepted
      }) {
        let verificationPhrase =
          !viewChangeRecord.isNewViewVerified(
            at: acceptedNewView.deliveryRecord(at: id).step, in: world)
          ? "accepted \(viewChangeRecord.derivation(of: acceptedNewView, in: world).isCorrect ? "the" : "a wrong") NEW-VIEW unchecked (the rule was disabled)"
          : "verified O against V"
        return "\(verificationPhrase) and entered \(viewName)\(timeSuffix)"
      }
      return "entered \(viewName)\(timeSuffix)"
    case .inLowerView(let currentView, let isActive, let voteCount, let voteThreshold):
      guard world.settings(of: currentView).members.contains(id) else {
        return "is a new member and has not reached epoch \(view.epoch) yet"
      }
      let isPrimary = world.settings(of: currentView).primary(of: currentView) == id
      let status =
        isActive
        ? "\(isPrimary ? "is the primary of" : "is a backup in") view \(currentView.name)"
        : "is still changing to view \(currentView.name)"
      guard voteCount > 0 else {
        return hasBegun ? "\(status) and has not requested \(viewName)" : status
      }
      return isOff(.join)
        ? "\(status) and has \(voteCount) of \(voteThreshold) VIEW-CHANGEs, but rule join is disabled"
        : "\(status) and has \(voteCount) of the \(voteThreshold.effectiveCount) VIEW-CHANGEs needed to join"
    case .collectingViewChanges(let voteCount, let voteThreshold):
      guard voteCount < voteThreshold.effectiveCount else {
        return
          "has \(voteCount) of \(voteThreshold.effectiveCount) VIEW-CHANGEs but sends no NEW-VIEW\(faultySuffix(id))"
      }
      return
        "has \(voteCount) of \(voteThreshold.effectiveCount) VIEW-CHANGEs and waits for \(missingSendersText(id, voteThreshold.effectiveCount - voteCount))"
    case .cannotBuildNewView(let obstacle):
      let needsMoreViewChanges: Bool =
        switch obstacle {
        case .checkpoint, .undecided: !viewChangeRecord.missingViewChanges(id, in: world).isEmpty
        case .acknowledgements, .missingBody: false
        }
      return formatter.describeObstacle(obstacle)
        + (needsMoreViewChanges
          ? " and waits for the VIEW-CHANGE of \(missingSendersText(id, 1))" : "")
    case .verifyingViewChanges(let authors):
      return
        "cannot verify \(viewChangesPhrase(of: authors)) in the NEW-VIEW and waits for VIEW-CHANGE-ACKs"
    case .waitsForViewChanges(let voteCount, let voteThreshold):
      return
        "has \(voteCount) of \(voteThreshold.effectiveCount) VIEW-CHANGEs and waits for \(missingSendersText(id, voteThreshold.effectiveCount - voteCount))"
    case .waitsForNewView(let newViewDelivery): return newViewWaitPhrase(newViewDelivery, id)
    }
  }

  private func faultySuffix(_ id: ReplicaID) -> String {
    world.firstActiveFault(of: id) == nil ? "" : " because it is faulty"
  }

  /// Lists the senders from which replica `id` still lacks a VIEW-CHANGE, as in `R2 (lost)`.
  ///
  /// Senders whose message is in flight come first, in order of arrival. `count` is the number of
  /// additional VIEW-CHANGEs that the replica needs.
  private func missingSendersText(_ id: ReplicaID, _ count: Int) -> String {
    let entries = viewChangeRecord.missingViewChanges(id, in: world).map {
      entry -> (due: Instant?, text: String) in
      if let arrivalTime = entry.arrival?.status.arrivalTime {
        return (arrivalTime, "\(entry.sender) (arrives at \(arrivalTime.roundedSecondsText) s)")
      }
      return (
        nil, "\(entry.sender) (\(reasonNotCounted(for: entry.sender, entry.arrival?.status)))"
      )
    }
    let inFlight = entries.filter { $0.due != nil }.sorted {
      ($0.due ?? .start, $0.text) < ($1.due ?? .start, $1.text)
    }
    let texts = (inFlight + entries.filter { $0.due == nil }).map(\.text)
    if count == 1 { return texts.joined(separator: " or ") }
    return (texts.count > count ? "\(count) more, from " : "") + texts.joined(separator: ", ")
  }

  /// Explains in a few words why a sender's VIEW-CHANGE has not been counted.
  private func reasonNotCounted(for sender: ReplicaID, _ deliveryStatus: DeliveryStatus?) -> String
  {
    switch deliveryStatus?.category {
    case .held: return "held back"
    case .lost, .withheld: return "lost"
    case .rejected: return "rejected"
    default:
      let replica = world.summary(of: sender)
      if world.isCrashed(sender) { return "crashed" }
      if replica.view > view { return "in a later view" }
      return replica.view == view ? "not sent here" : "not sent yet"
    }
  }

  private func newViewWaitPhrase(_ newViewDelivery: DeliveryRecord?, _ id: ReplicaID) -> String {
    switch newViewDelivery?.status {
    case .judged(let result) where result.verdict == .refused:
      return "rejected the NEW-VIEW at \(newViewDelivery?.time.roundedSecondsText ?? "") s: "
        + formatter.sentence(result)
    case .onItsWay(let arrivalTime):
      return "waits for the NEW-VIEW, which arrives at \(arrivalTime.roundedSecondsText) s"
    case .held: return "waits for the NEW-VIEW, which is held back"
    case .lost(.withheld): return "waits for the NEW-VIEW, which \(primary) withholds"
    case .lost: return "waits for the NEW-VIEW, which was lost"
    default:
      if world.isCrashed(primary) {
        return "waits for the NEW-VIEW from \(primary), which has crashed"
      }
      return
        "waits for the NEW-VIEW, which \(primary) has not sent\(viewChangeRecord.newViews.isEmpty ? "" : " to \(id)")"
    }
  }
}
