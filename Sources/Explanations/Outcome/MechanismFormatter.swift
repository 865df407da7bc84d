internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Puts each fact of a mechanism into words, without drawing conclusions of its own.
struct MechanismFormatter {
  let causes: OutcomeCauses
  let words: OutcomeFormatter

  var formatter: EventFormatter { words.formatter }

  /// Returns the fact's sentences, without capitals and full stops.
  func clauses(_ fact: Mechanism.Fact) -> [String] {
    switch fact {
    case .disabledRules(let rules): rules.map(formatter.effect(ofDisabling:))
    case .ruleIsNotMissed: ["that breaks no invariant here, and delays no result"]
    case .faults(let ids): [words.acts(causes.faults[ids])]
    case .setUpHinders(let groups): [setUp(hindering: groups)]
    case .setUpForcesViewChange: ["the set-up forces \(aViewChange)"]
    case .tolerated(let ids, let defence): [toleration(of: causes.faults[ids], by: defence)]
    case .tooLateToStop(let ids):
      ["\(words.acts(causes.faults[ids])), but enough votes have already been sent"]
    case .nextRequestStalls(let obstacle): ["the next request will stall: \(clause(obstacle))"]
    case .noTimer(let ids): ["\(ids.with("have")) no timer running"]
    case .repeatedVotes(let id, let voters):
      ["\(id) counts the COMMIT of \(voters.names) more than once"]
    case .idleFaults(let count, isFinal: false):
      ["the \(count == 1 ? "fault has" : "faults have") met no message yet"]
    case .idleFaults(let count, _):
      ["the \(count == 1 ? "fault affects" : "faults affect") no message in this run"]
    case .defence(let defence): [words.clause(defence)]
    case .requestSent(let client, let time): ["\(client) asks at \(formatter.secondsText(time))"]
    case .quorumNeed(let need): [clause(need)]
    case .obstacle(let obstacle): [clause(obstacle)]
    case .lateMessages(let copies): [clause(copies)]
    case .timeout(let failed): clauses(failed)
    case .regularChange(let view):
      [
        "a regular view change makes it \(words.world.settings(of: view).primary(of: view))'s turn as primary"
      ]
    case .regularChanges(let views): [regularChanges(to: views)]
    case .othersJoin(let count):
      [
        "\(formatter.votes(count, .viewChange, for: .join)) \(agreeing("make", with: count)) the others join"
      ]
    case .furtherFailures(let failures): [clause(failures)]
    case .futileViewChanges(let count):
      [count == 1 ? "\(aViewChange) does not help" : "\(words.viewChangeNoun)s do not help"]
    case .timerStopped(let timer):
      ["\(timer.replica) would have timed out at \(formatter.secondsText(timer.due))"]
    case .rescue(let rescue):
      ["at \(formatter.secondsText(rescue.event.time)), \(words.clause(rescue))"]
    case .takeover(let view, let count, let repair):
      [takeover(of: view, with: count, after: repair)]
    case .servedInNewView(let answer, let view):
      [
        "\(answer.name.client) waits \(words.seconds(answer.cost.latency)), for a change to \(formatter.label(view))"
      ]
    case .fate(let fate, let all):
      [FateFormatter(all, formatter, introducesPrimary: true).clause(fate)]
    case .newProposal(let digest, let n, let client?):
      ["\(formatter.name(of: digest)) gets \(n.label) once \(client) resends it"]
    case .newProposal(let digest, let n, nil):
      ["\(formatter.name(of: digest)) is proposed again at \(n.label)"]
    case .executedBefore(let digest, let ids):
      ["\(ids.with("do")) not execute \(formatter.name(of: digest)) a second time"]
    case .passedOn(let copy):
      [
        "in the end, \(copy.from) passes \(copy.message.author)'s \(copy.message.kind.rawValue) on to \(copy.to)"
      ]
    case .tooManyByzantine(let ids): [excess(ids)]
    case .tooFewReplicas:
      [
        "\(formatter.cluster.replicaCount) replicas are too few for f = \(formatter.cluster.faultsTolerated)"
      ]
    case .quorumsTooSmall(let size): ["two quorums of \(size) need not share a correct replica"]
    case .twoQuorums(let count): ["each side gets \(count) COMMITs"]
    case .acceptedReplies(let answer): [replies(answer)]
    case .staleReads(let reads): [words.clause(reads)]
    case .disregarded(let nodes): ["this would be so even if \(nodes.names) followed the protocol"]
    case .rightResult(let answer): ["\(answer.name.client) still gets the right result"]
    case .repairsAfterFork(let nodes):
      ["\(nodes.isEmpty ? "the repair" : "repairing \(nodes.names)") does not undo that"]
    case .finding(let finding): [words.description(of: finding)]
    case .stateTransfer(let event, let nodes, let isBeforeResult):
      [transfer(event, at: nodes, isBeforeResult: isBeforeResult)]
    case .catchUp(let events):
      events.suffix(1).map {
        "\(events.compactMap(\.kind.participant).with("catch")) up by \(formatter.secondsText($0.time))"
      }
    case .leftBehind(let ids, afterShortTimeout: true):
      ["\(ids.with("time")) out alone, and \(agreeing("are", with: ids.count)) left behind"]
    case .leftBehind(let ids, _): ["\(ids.with("are")) left behind"]
    case .primaryStaysDown: ["the next request will need \(aViewChange)"]
    case .unfinishedViewChange(let view): ["the change to \(formatter.label(view)) is unfinished"]
    case .order(let requests): [order(requests)]
    case .clusterSize: [size(formatter.cluster)]
    case .keepLagging(let ids, isThroughout: true):
      ["\(ids.with("stay")) behind while the traffic runs"]
    case .keepLagging(let ids, _): ["\(ids.with("fall")) behind at times"]
    case .laterRequestsSlower(let latency): ["later requests take up to \(words.seconds(latency))"]
    case .laterRequestsFaster(let latency):
      ["later requests finish within \(words.seconds(latency))"]
    case .laterViewChanges(let count, let end):
      [
        "\(pluralised(count, "more " + words.viewChangeNoun)) \(agreeing("follow", with: count)) by \(formatter.secondsText(end))"
      ]
    case .limitedHorizon(let end):
      ["the traffic was followed only until \(formatter.secondsText(end))"]
    }
  }

  private var aViewChange: String {
    formatter.protocol.hasBallots ? "an election" : "a view change"
  }

  private func regularChanges(to views: [View]) -> String {
    views.count == 1
      ? "a regular view change leads to \(formatter.label(views[0]))"
      : "\(views.count) regular view changes take place"
  }

  private func setUp(hindering groups: [MessageGroup<RunFault.Act>]) -> String {
    let verbs: [String] = groups.map { $0.label == .lost ? "drops" : "delays" }.uniqued()
    return
      "the set-up \(verbs.joinedAsList(with: "or")) some \(groups.flatMap(\.kinds).uniqued().pluralNames)"
  }

  private func toleration(of faults: [RunFault], by defence: OutcomeCauses.Defence?) -> String {
    guard let defence else {
      let effect: String =
        causes.isDelayed ? "adds little or nothing to the wait" : "does not delay the result"
      return "\(words.acts(faults)), which \(effect)"
    }
    // Rejecting a damaged message does not make up for its loss.
    if case .check = defence, case .alter(_, .corrupt) = faults[0].command {
      return "\(words.acts(faults)); \(words.clause(defence)), and the result does not need it"
    }
    return "\(words.acts(faults)), but \(words.clause(defence))"
  }

  private func clause(_ failures: Mechanism.FurtherFailures) -> String {
    let views: [View] = failures.views
    let names: String =
      "\(views[0].name) \(views.count == 2 ? "and" : "to") \(views[views.count - 1].name)"
    let fail: String =
      views.count == 1
      ? "\(formatter.label(views[0])) is abandoned too"
      : "\(formatter.terms.view)s \(names) are abandoned too"
    if !failures.causes.isEmpty {
      return "\(words.acts(causes.faults[failures.causes])), so \(fail)"
    }
    if let id = failures.absentPrimary {
      return "\(formatter.label(views[0])) fails without its \(formatter.terms.primary) \(id)"
    }
    if let obstacle = failures.obstacle { return "\(fail): \(clause(obstacle))" }
    guard let timeout = failures.finalTimeout else { return fail }
    return
      "\(fail), \(views.count == 1 ? "and" : "until") the timeout grows to \(timeout.textInLargestUnit)"
  }

  private func takeover(of view: View, with count: Int, after repair: Command?) -> String {
    let primary: ReplicaID = words.world.settings(of: view).primary(of: view)
    let start: String = repair.map { "once \(words.clause($0)), " } ?? ""
    return
      "\(start)\(primary) takes over with \(formatter.protocol.viewChangeVoteKind.counted(count))"
  }

  private func excess(_ byzantine: [ReplicaID]) -> String {
    let bound: String =
      formatter.protocol.toleratesOnlyCrashes
      ? "\(words.world.protocolName) tolerates only crashes"
      : "\(pluralised(byzantine.count, "Byzantine replica")) \(agreeing("are", with: byzantine.count)) more than f = \(words.world.guarantee.byzantineFaultsTolerated)"
    return causes.result.ending == .settled ? "there is no guarantee: " + bound : bound
  }

  private func replies(_ answer: RequestTimes.Answer) -> String {
    let count: Int = answer.repliers.count
    return count == 1
      ? "\(answer.name.client) trusts the one reply from \(answer.repliers.names)"
      : "\(answer.name.client) gets \(count) matching replies from \(answer.repliers.names) first"
  }

  private func transfer(_ event: TraceEvent, at nodes: [Principal], isBeforeResult: Bool) -> String
  {
    guard nodes.count == 1, case .observed(_, .transferred(let n, _)) = event.kind else {
      return words.description(of: .stateFetched, at: nodes)
    }
    let isRepair: Bool = causes.faults.contains {
      if case .corruptState = $0.command { $0.node == nodes[0] } else { false }
    }
    let time: String =
      isBeforeResult ? "before the result" : "at \(formatter.secondsText(event.time))"
    return
      "\(time), \(nodes.names) \(isRepair ? "is restored" : "catches up") to checkpoint \(n.number) by state transfer"
  }

  private func order(_ requests: [RequestName]) -> String {
    let places: [String] = requests.compactMap { name in
      words.outcome.progress.executed[name].map { "\(name.client)'s at \($0.label)" }
    }
    return
      "the \(formatter.terms.primary) chooses the order for all replicas: \(places.joinedAsList())"
  }

  private func size(_ cluster: Cluster) -> String {
    "\(cluster.replicaCount) replicas \(cluster.hasMinimumSize ? "" : "still ")tolerate f = \(cluster.faultsTolerated), with quorums of \(cluster.quorum)"
  }
}
