internal import PBFT
internal import Simulation

/// Says what else happens in a run that settles, and what it leaves behind.
extension MechanismBuilder {
  func addAftermath() {
    // If the result comes as usual, what follows it is all there is to see.
    let isEssential: Bool = !causes.isDelayed && !causes.result.hasViewChanged
    addRegularViewChanges()
    var kinds: [RunFinding.Kind] = [.membersChanged, .rolledBack]
    if !causes.isViewChangeByHand { kinds.append(.nullExecuted) }
    if isEmpty { kinds += [.checkpointStable, .readAnswered, .executedTentatively] }
    for finding in kinds.compactMap({ outcome.report[$0] }).prefix(2) {
      add(
        .finding(finding),
        isEssential: isEssential && (outcome.comparison == nil || finding.kind == .readAnswered))
    }
    let transfer: RunFinding? = outcome.report[.stateFetched]
    if let transfer, transfer.nodes.contains(where: keepsLagging) {
      add(.finding(transfer))
    } else if let transfer {
      let resultStep: Int = outcome.report.requests.slowest?.acceptance.step ?? 0
      let isBeforeResult: Bool = causes.isDelayed && transfer.first.step < resultStep
      add(.stateTransfer(transfer.first, transfer.nodes, isBeforeResult: isBeforeResult))
    }
    let catchUps: [TraceEvent] = causes.catchUps.filter(endsLagForGood).filter { event in
      !(transfer?.nodes ?? []).contains { $0 == event.kind.participant }
    }
    if !catchUps.isEmpty, !causes.isDelayed || causes.result.hasViewChanged {
      add(.catchUp(catchUps), isEssential: isEssential)
    }
    let lagging: [ReplicaID] = causes.result.laggingReplicas
    if !lagging.isEmpty {
      let timedOutEarly: Bool =
        !causes.result.hasViewChanged
        && lagging.allSatisfy { id in
          timeline.timeouts.contains {
            $0.timer.replica == id && $0.timer.timeout < world.settings.viewChangeTimeout
          }
        }
      add(.leftBehind(lagging, afterShortTimeout: timedOutEarly), isEssential: isEssential)
    }
    if world.clusterView.isChanging {
      add(.unfinishedViewChange(world.clusterView.view))
    } else if let obstacle = obstacleToNextRequest {
      add(.nextRequestStalls(obstacle))
    } else if let crash = crashOfPrimary {
      addFaults([crash])
      add(.primaryStaysDown)
    }
    addNeedOfByzantineVotes()
    addExcessOfByzantineReplicas(among: world.members.replicas)
    if isEmpty { addNormalCase() }
  }

  private func addRegularViewChanges() {
    // Those that lead up to a failure are part of its explanation.
    let explained: View =
      causes.result.hasViewChanged
      ? outcome.progress.firstViewThatMayFail : outcome.progress.firstView
    let views: [View] = outcome.progress.regularViews.filter { $0 > explained }
    let isStated: Bool = views.count == 1 && isRegularViewChangeStated
    if !views.isEmpty, !isStated { add(.regularChanges(views)) }
  }

  private var crashOfPrimary: FaultID? {
    let view: View = outcome.progress.view
    return faults.ids {
      $0.isInForce && $0.command == .crash(world.settings(of: view).primary(of: view))
    }.last
  }

  private func addNormalCase() {
    let executed: [RequestName: SequenceNumber] = outcome.progress.executed
    let hasOneRequestPerClient: Bool = Set(executed.keys.map(\.client)).count == executed.count
    let isAboutOtherSetting: Bool = outcome.comparison?.withDefaults.world.cluster == world.cluster
    if (2...4).contains(executed.count), hasOneRequestPerClient {
      let order: [RequestName] = executed.sorted {
        ($0.value, $0.key.client) < ($1.value, $1.key.client)
      }.map(\.key)
      add(.order(order), isEssential: !isAboutOtherSetting)
    } else if !isAboutOtherSetting, world.cluster.hasEnoughReplicas {
      add(.clusterSize)
    }
  }
}
