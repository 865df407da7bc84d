import Evidence
import PBFT
import Simulation

/// Checks the causes of an outcome with nothing but the run's commands and their traces.
struct CauseJudge {
  let run: FaultyRun
  let outcome: Outcome
  let causes: OutcomeCauses
  let trace: [TraceEvent]
  let check: (String, Bool) -> Void

  func checkAll() {
    let given = run.commands.filter(\.command.isFault).map(\.step)
    check(
      "every fault is counted",
      Set(causes.faults.flatMap(\.commandEvents).map(\.step)).isSuperset(of: given))
    if let attribution = causes.attribution, causes.result.ending != .undecided {
      checkFaults(attribution)
    }
    for index in causes.faults.ids { checkActs(of: index) }
    if let rescue = causes.rescue { checkRescue(rescue) }
    for (_, defence) in causes.defences { checkDefence(defence) }
  }

  private func commands(keeping kept: [FaultID]) -> [Command] {
    let omitted = causes.faults.ids.filter { !kept.contains($0) }.flatMap {
      causes.faults[$0].commandEvents.map(\.step)
    }
    return run.commands.filter { !omitted.contains($0.step) }.map(\.command)
  }

  private func verdict(keeping kept: [FaultID]) -> TraceVerdict {
    TraceVerdict(
      commands(keeping: kept), run.configuration,
      period: outcome.report.startTime...outcome.world.now)
  }

  private func checkFaults(_ attribution: FaultAttribution) {
    let (all, named) = (causes.faults.ids, attribution.named.faults)
    let actual = verdict(keeping: all)
    let ending: RunResult.Ending =
      actual.invariant.map { .violated($0) } ?? (actual.isWaiting ? .stalled : .settled)
    check(
      "kind of result",
      ending == causes.result.ending && actual.hasViewChanged == causes.result.hasViewChanged)
    check("enough", named == all || verdict(keeping: named) == actual)
    for fault in named {
      check("not spare", verdict(keeping: named.without([fault])) != actual)
    }
    for set in attribution.alternatives {
      let other = verdict(keeping: set.faults)
      check(
        "alternative",
        ending == .settled
          ? other == actual
          : (other.invariant, other.isWaiting) == (actual.invariant, actual.isWaiting))
    }
  }

  /// Returns the messages and their fates up to the outcome, with only some of the faults.
  private func traffic(keeping kept: [FaultID]) -> [TraceEvent] {
    var world = World(run.configuration)
    var events = commands(keeping: kept).flatMap { (try? world.perform($0)) ?? [] }
    events +=
      (try? world.perform(
        .run(
          Duration(microseconds: max(outcome.world.now.microseconds - world.now.microseconds, 0)))))
      ?? []
    return events.filter { $0.time < outcome.world.now && $0.kind.messageWithID != nil }
  }

  private func checkActs(of index: FaultID) {
    let fault = causes.faults[index]
    for event in fault.commandEvents + [fault.repair].compactMap(\.self) {
      check("command", trace.contains(event))
    }
    for act in fault.acts {
      let matching = trace.filter { shows(act.label, $0.kind) }.compactMap(TracedMessage.init)
      check(
        "act",
        matching.contains { $0.event == act.example } && matching.count >= act.count
          && Set(matching.map(\.message.kind)).isSuperset(of: act.kinds)
          && Set(matching.map(\.from)).isSuperset(of: act.senders)
          && Set(matching.map(\.to)).isSuperset(of: act.recipients))
    }
    // A trace does not mark a false message, but the run without the fault lacks it.
    let falsehood = fault.acts.first.flatMap {
      [.altered, .added].contains($0.label) && $0.example.time < outcome.world.now
        ? $0.example : nil
    }
    let isAlone = causes.faults.count { $0.node == fault.node } == 1 && fault.repair == nil
    guard isAlone, falsehood != nil || fault.firstActStep == nil && !causes.matters(index) else {
      return
    }
    let without = traffic(keeping: causes.faults.ids.filter { $0 != index }).map(\.kind)
    if let falsehood {
      check("false message", !without.contains(falsehood.kind))
    } else {
      check(
        "no message affected", without == traffic(keeping: causes.faults.ids).map(\.kind)
      )
    }
  }

  private func shows(_ act: RunFault.Act, _ event: TraceEvent.Kind) -> Bool {
    switch (act, event) {
    case (.lost, .drop(_, _, _, _, let loss)): [.cut, .lossy, .dropped].contains(loss)
    case (.withheld, .drop(_, _, _, _, .withheld)), (.missed, .drop(_, _, _, _, .crashed)),
      (.held, .hold), (.delayed, .send),
      (.repeated, .duplicate), (.repeated, .send), (.altered, .alter), (.altered, .send),
      (.added, .send):
      true
    default: false
    }
  }

  /// Walks back from the result, from each delivery to the step that sent or released its message.
  private func checkRescue(_ rescue: Rescue) {
    var (step, deliveries) = (rescue.answer.acceptance.step, [Int]())
    while case .receive(let id, _, _, _, _)? = trace.first(where: { $0.step == step })?.kind,
      step > rescue.answer.requestStep
    {
      deliveries.append(step)
      step =
        trace.last {
          switch $0.kind {
          case .send(id, _, _, _, _), .release(id, _, _, _, _), .duplicate(id, _, _, _, _, _): true
          default: false
          }
        }?.step ?? 0
    }
    let origin = trace.filter { $0.step == step }
    func fires(_ isMatch: (Principal, TimerName) -> Bool) -> Bool {
      step == rescue.event.step
        && origin.contains {
          if case .timerFired(let node, let name) = $0.kind { isMatch(node, name) } else { false }
        }
    }
    switch rescue.kind {
    case .timelyMessages, .lateMessage:
      let sent = trace.first { $0.step == rescue.answer.requestStep }?.time ?? .start
      check(
        "rescue by messages",
        deliveries.contains(rescue.event.step) && origin.allSatisfy { $0.time <= sent })
    case .viewChange:
      let entersView = trace.contains {
        if case .observed(_, .view(_, true, _)) = $0.kind {
          (deliveries + [step]).contains($0.step)
        } else {
          false
        }
      }
      check("rescue by view change", fires { $1 == .viewChange } && entersView)
    case .clientResend(let id):
      check("rescue by client", fires { $0 == .client(id) && $1 == .retry })
    case .regularViewChange: check("rescue by regular view change", fires { $1 == .rotate })
    case .retransmission, .heartbeat: check("rescue by replica", fires { $1 != .retry })
    case .command(let command): check("rescue by command", origin.first?.kind == .command(command))
    case .laterRequest: check("rescue by request", origin.first?.command?.isWorkload == true)
    }
  }

  private func checkDefence(_ defence: OutcomeCauses.Defence) {
    switch defence {
    case .check(let group):
      let result = trace.first { $0 == group.example }?.kind.ruleOutcome?.result
      let isStopped =
        switch group.label {
        case .rejected(let rule): result?.rule == rule && result?.verdict == .refused
        case .mismatched: result?.rule == .voteForOtherDigest && result?.verdict != .accepted
        case .ignoredAsRepeat: result?.verdict == .nothingNew
        case .answeredAgain: result?.rule == .requestFresh
        case .acceptedForgery: false
        }
      check("check", isStopped)
    case .replies(let lies):
      let arrivesFirst = trace.contains {
        guard case .receive(_, .reply(let reply), _, _, _) = $0.kind else { return false }
        return RequestName(reply.client, reply.timestamp) == lies.answer.name
          && reply.result != lies.answer.result
          && lies.senders.contains(reply.replica) && $0.step < lies.answer.acceptance.step
      }
      check(
        "false replies",
        lies.fate == .enoughButLate
          ? lies.senders.count >= lies.answer.repliers.count
          : arrivesFirst == (lies.fate == .outvoted))
    case .joinThreshold(let count):
      let askers = trace.compactMap { event -> ReplicaID? in
        guard case .receive(_, .viewChange(let message), _, _, let result) = event.kind else {
          return nil
        }
        return message.view > outcome.progress.view && result.verdict != .refused
          ? message.replica : nil
      }
      check("join threshold", (1..<count).contains(Set(askers).count))
    case .otherVotes(let quorum, _, _):
      let voters = trace.compactMap {
        if case .observed(.replica(let id), .phase) = $0.kind { id } else { nil }
      }
      check(
        "other votes", causes.rescue?.kind == .timelyMessages && Set(voters).isSuperset(of: quorum))
    case .earlierVotes:
      let isCounted = trace.contains {
        guard case .receive(_, let message, .replica(let id), _, let result) = $0.kind else {
          return false
        }
        return message.sequence != nil && result.verdict != .refused && outcome.world.isCrashed(id)
      }
      check("earlier votes", isCounted)
    case .otherReplies(let ids):
      check(
        "other replies",
        trace.contains {
          if case .observed(_, .accepted(_, _, ids)) = $0.kind { true } else { false }
        })
    case .oneOperation(let operation):
      check(
        "one operation",
        trace.contains {
          if case .observed(_, .executed(_, _, let request, _, false)) = $0.kind {
            request.operation == operation
          } else {
            false
          }
        })
    case .relay(let copy): check("relay", trace.contains(copy.event))
    case .repeatSkipped(let finding): check("skipped repeat", trace.contains(finding.first))
    }
  }
}
