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
          : "verified \(formatter.proposalsLetter) against V"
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
          "has \(voteCount) of \(voteThreshold.effectiveCount) VIEW-CHANGEs but sends no NEW-VIEW"
      }
      return
        "has \(voteCount) of \(voteThreshold.effectiveCount) VIEW-CHANGEs\(acknowledgedSuffix(id))\(missingSendersText(id))"
    case .cannotBuildNewView(let obstacle):
      let needsMoreViewChanges: Bool =
        switch obstacle {
        case .checkpoint, .undecided: !world.missingViewChanges(for: view, at: id).isEmpty
        case .acknowledgements, .missingBody: false
        }
      return formatter.describeObstacle(obstacle)
        + (needsMoreViewChanges
          ? " and waits for another VIEW-CHANGE\(missingSendersText(id))" : "")
    case .verifyingViewChanges(let authors):
      return
        "cannot verify \(viewChangesPhrase(of: authors)) in the NEW-VIEW and waits for VIEW-CHANGE-ACKs"
    case .waitsForViewChanges(let voteCount, let voteThreshold):
      return
        "has \(voteCount) of \(voteThreshold.effectiveCount) VIEW-CHANGEs\(missingSendersText(id))"
    case .waitsForNewView(let newViewDelivery): return newViewWaitPhrase(newViewDelivery)
    }
  }

  private func acknowledgedSuffix(_ id: ReplicaID) -> String {
    settings.usesMACs ? ", and can use \(world.viewChangeVotes(at: id)?.receivedCount ?? 0)" : ""
  }

  /// Lists the senders from which replica `id` still lacks a VIEW-CHANGE, as in `R2 (lost)`.
  private func missingSendersText(_ id: ReplicaID) -> String {
    let texts: [String] = world.missingViewChanges(for: view, at: id).map { sender, reason in
      let label: String =
        switch (reason.fact.topic, viewChangeRecord.deliveryStatus(from: sender, to: id)?.category)
        {
        case (.inFlight, _), (.elsewhere, _): formatter.label(reason, ofVoteFrom: sender)
        case (_, .lost): "lost"
        case (_, .rejected): "rejected"
        default: formatter.label(reason, ofVoteFrom: sender)
        }
      return "\(sender) (\(label))"
    }
    return "; missing: " + texts.joined(separator: ", ")
  }

  private func newViewWaitPhrase(_ delivery: DeliveryRecord?) -> String {
    guard let delivery, let rejection = delivery.status.rejection else {
      return "waits for \(awaitedNewViewText(delivery))"
    }
    return
      "rejected the NEW-VIEW at \(delivery.time.roundedSecondsText) s: \(formatter.sentence(rejection))"
  }

  /// Names the NEW-VIEW that a backup lacks, with what has happened to it.
  func awaitedNewViewText(_ delivery: DeliveryRecord?) -> String {
    switch delivery?.status.category {
    case .rejected: "a valid NEW-VIEW"
    case .inFlight: "the NEW-VIEW, which is in flight"
    case .held: "the NEW-VIEW, which is held back"
    case _ where world.isCrashed(primary): "the NEW-VIEW from \(primary), which has crashed"
    case .withheld: "the NEW-VIEW, which \(primary) withheld"
    case .lost: "the NEW-VIEW, which was lost"
    default:
      viewChangeRecord.newViews.isEmpty
        ? "the NEW-VIEW, which \(primary) has not sent" : "the NEW-VIEW"
    }
  }
}
