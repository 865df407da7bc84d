internal import PBFT
internal import Simulation

/// The attacks that Byzantine replicas continue after the network has healed.
extension RandomWalk {
  /// Performs one random Byzantine action, then runs the simulation for `duration`.
  mutating func attack(for duration: Duration) {
    let attacker: ReplicaID = randomSource.randomElement(of: byzantineReplicas)
    if randomSource.chance(percent: 25) {
      sendForgedMessage(attacker)
    } else {
      performByzantineAction(by: attacker)
    }
    attempt(.run(duration))
  }

  /// Tries to disrupt a view change.
  ///
  /// Randomly chosen Byzantine replicas send VIEW-CHANGEs for future views. In 80% of calls, the
  /// correct replicas are then made to time out, unless they are already changing views.
  mutating func attackViewChange() {
    for attacker in byzantineReplicas where randomSource.chance(percent: 70) {
      sendFutureViewChanges(attacker)
    }
    guard randomSource.chance(percent: 80) else { return }
    for replica in soakRun.correctReplicas where replica.isActive {
      attempt(.fire(.replica(replica.id), .viewChange))
    }
  }

  private mutating func sendForgedMessage(_ attacker: ReplicaID) {
    let currentView: View = soakRun.highestView
    let view: View = View(
      currentView.numberInEpoch + randomSource.integer(in: 0...3), in: currentView.epoch)
    let n: SequenceNumber = world.summary(of: attacker).lastExecuted.next
    let content: Forgery.Content =
      switch randomSource.integerBelow(5) {
      case 0: .newView(view, from: [attacker], emptyO: true)
      case 1: .prepare(view, n, randomDigest())
      case 2: .status(view)
      default: .viewChange(view, stable: nil, prepared: [])
      }
    for other in replicas where other != attacker && randomSource.chance(percent: 60) {
      attempt(.forge(Forgery(from: attacker, to: .replica(other), content: content)))
    }
  }

  /// Sends VIEW-CHANGEs from the attacker that some backups never receive, one for each of the next
  /// f + 1 views.
  ///
  /// The view's primary gets a copy without MACs for the backups. A random group of backups then
  /// gets a copy with all its MACs. The remaining backups need that group's help to verify the
  /// VIEW-CHANGE.
  ///
  /// Finally, the attacker sends the group a VIEW-CHANGE for an even later view.
  private mutating func sendFutureViewChanges(_ attacker: ReplicaID) {
    let (currentView, members): (View, Membership) = (soakRun.highestView, world.members)
    let views: [View] = (1...members.cluster.faultsTolerated + 1).map {
      View(currentView.numberInEpoch + $0, in: currentView.epoch)
    }
    let primaries: [ReplicaID] = views.map(members.primary)
    let chosenBackups: [ReplicaID] = members.replicas.filter {
      $0 != attacker && !primaries.contains($0) && randomSource.chance(percent: 90)
    }
    // If the attacker is already past `currentView`, reset its view by restarting it with an empty
    // disk. A replica cannot otherwise return to an earlier view.
    if world.summary(of: attacker).view > currentView {
      attempt(.crash(attacker))
      attempt(.restartEmpty(attacker))
    }
    for (view, primary) in zip(views, primaries) {
      attempt(.misbehave(attacker, FaultSpecification(.privateViewChange)))
      for _ in 0...view.numberInEpoch where world.summary(of: attacker).view < view {
        attempt(.fire(.replica(attacker), .viewChange))
      }
      deliverViewChange(of: attacker, for: view, to: [primary])
      attempt(.honest(attacker))
      attempt(.fire(.replica(attacker), .resend))
      deliverViewChange(of: attacker, for: view, to: chosenBackups)
    }
    attempt(.silence(attacker))
    let laterView: View = View(currentView.numberInEpoch + views.count + 1, in: currentView.epoch)
    for backup in chosenBackups {
      attempt(
        .forge(
          Forgery(
            from: attacker, to: .replica(backup),
            content: .viewChange(laterView, stable: nil, prepared: []))))
    }
    attempt(.run(Duration(microseconds: 2 * world.configuration.mostLatency.microseconds)))
  }

  /// Immediately delivers the attacker's VIEW-CHANGE to `receivers`, and drops the attacker's other
  /// in-flight messages.
  private mutating func deliverViewChange(
    of attacker: ReplicaID, for view: View, to receivers: [ReplicaID]
  ) {
    for receiver in receivers {
      let filter: MessageFilter = MessageFilter(.viewChange, views: view...view)
      attempt(
        .each(.deliver, LinkPattern(from: .replica(attacker), to: .replica(receiver), only: filter))
      )
    }
    for envelope in world.inFlight where envelope.from == .replica(attacker) {
      attempt(.drop(.number(envelope.id)))
    }
  }
}
