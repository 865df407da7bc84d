internal import Evidence
internal import Explanations
internal import PBFT
internal import Questions
internal import Scenarios
internal import Simulation

/// Lists the actions for the selected item.
extension Model {
  /// The actions available for the selected item, starting with those specific to the current tab.
  var offeredActions: [OfferedAction] {
    let selection: SelectedItem = selection
    let tabIndependentActions: [OfferedAction] =
      switch selection {
      case .replica(let id): actions(on: id)
      case .client(let id): actions(on: id)
      case .link(let endpoints): actions(on: endpoints)
      case .messageCopy, .message:
        inspectionActions(for: selection) + actions(on: envelopes(of: selection))
      case .other: []
      }
    return (tabs[tab].actions(in: Scene(self)) + tabIndependentActions).filter {
      world.isAvailable($0.action)
    }
  }

  // MARK: Replica actions

  private func actions(on id: ReplicaID) -> [OfferedAction] {
    let restart: OfferedAction = OfferedAction(
      action: .restart, title: "Restart", commands: [.restart(id)],
      explanation: "\(id) reloads its disk and asks the others for what it has missed",
      isSharedRepair: true)
    var actions: [OfferedAction] = [
      OfferedAction(action: .explainProgress, title: "Explain what it waits for"),
      world.isCrashed(id)
        ? OfferedAction(
          action: .crash, title: restart.title, hint: "restart", commands: restart.commands,
          explanation: restart.explanation, isSharedRepair: true)
        : OfferedAction(
          action: .crash, title: "Crash", hint: "crash", commands: [.crash(id)],
          explanation:
            "press \(keys.name(of: .crash)) to restart it"),
      restart, delayAction(for: .replica(id)),
    ]
    actions.insert(contentsOf: cellActions, at: 1)
    actions += [equivocationAction(for: id), silenceAction(for: id)]
    let suggestsTimeout: Bool = tab == .viewChange && !world.isLeading(id)
    actions.append(
      OfferedAction(
        action: .fireTimer, title: "Time out now", hint: suggestsTimeout ? "time out" : nil,
        commands: [.fire(.replica(id), .viewChange)]))
    if let administrator = world.administrator {
      let change: MembershipChange = world.suggestedChange(of: id)
      actions.append(
        OfferedAction(
          action: .toggleMembership, title: "Join or leave the cluster",
          commands: [.request(administrator, .members(change))],
          explanation: world.describeEffect(of: change)))
    }
    if world.isCrashed(id) { actions.removeAll(where: \.needsRunningReplica) }
    return actions + [
      OfferedAction(action: .faultMenu, title: "Ask what if"),
      OfferedAction(action: .showReplicaState, title: "Show its state"),
    ]
  }

  private func equivocationAction(for id: ReplicaID) -> OfferedAction {
    guard world.equivocation(of: id) == nil else {
      // `honest` ends all faults, so the others are injected again.
      let otherFaults: [Command] = world.activeFaults(of: id).compactMap {
        if case .misconduct(let fault) = $0.behaviour { .misbehave(id, fault) } else { nil }
      }
      return OfferedAction(
        action: .equivocate, title: "Stop equivocating", hint: "honest",
        commands: [.honest(id)] + otherFaults)
    }
    let plan: EquivocationPlan = EquivocationPlan(
      for: id, in: world, countsCommands: isInGradedExercise, hint(.request))
    return OfferedAction(
      action: .equivocate, title: "Equivocate", hint: "equivocate", commands: plan.commands,
      explanation: plan.explanation)
  }

  private func silenceAction(for id: ReplicaID) -> OfferedAction {
    world.firstActiveFault(of: id)?.behaviour == .silence
      ? OfferedAction(
        action: .silence, title: "Send again", hint: "unmute", commands: [.honest(id)])
      : OfferedAction(
        action: .silence, title: "Send nothing", hint: "silence", commands: [.silence(id)],
        explanation: "\(id) receives but sends nothing (press \(keys.name(of: .silence)) to stop)")
  }

  /// Returns a command that ends a delay and leaves the links' other faults in force.
  private func commandToEndDelay(on links: LinkPattern) -> Command {
    world.linkConditions.contains { $0.kind != .slow && $0.links.contains(where: links.matches) }
      ? .delay(links, by: .seconds(0)) : .heal(links)
  }

  private func delayAction(for node: Principal) -> OfferedAction {
    let links: LinkPattern = LinkPattern(from: node, to: nil)
    let isDelayed: Bool = world.linkFaults.contains {
      $0.from == node && $0.state.delay > .seconds(0)
    }
    return OfferedAction(
      action: .delay,
      title: isDelayed ? "Stop delaying its messages" : "Delay its messages by 500 ms",
      hint: isDelayed ? "heal" : "delay",
      commands: [isDelayed ? commandToEndDelay(on: links) : .delay(links, by: .milliseconds(500))],
      explanation: isDelayed ? nil : "press \(keys.name(of: .delay)) to end the delay")
  }

  // MARK: Client actions

  private func actions(on id: ClientID) -> [OfferedAction] {
    func toggle(_ action: Action, _ fault: ClientFault, _ title: String, hint: String)
      -> OfferedAction
    {
      world.fault(of: id) == fault
        ? OfferedAction(
          action: action, title: "Stop misbehaving", hint: "honest", commands: [.honestClient(id)])
        : OfferedAction(
          action: action, title: title, hint: hint, commands: [.misbehaveClient(id, fault)])
    }
    return [
      OfferedAction(action: .explainProgress, title: "Explain what it waits for"),
      OfferedAction(
        action: .sendRequest, title: "Send a request", commands: world.newRequests(of: [id])),
      OfferedAction(
        action: .fireTimer, title: "Resend its request now", hint: "resend",
        commands: [.fire(.client(id), .retry)]),
      delayAction(for: .client(id)),
      toggle(.equivocate, .twoOperations, "Send conflicting requests", hint: "equivocate"),
      toggle(.silence, .mute, "Send nothing", hint: "silence"),
      OfferedAction(action: .faultMenu, title: "Ask what if"),
      OfferedAction(action: .showReplicaState, title: "Show its state"),
    ]
  }

  // MARK: Link actions

  private func actions(on endpoints: NodePair) -> [OfferedAction] {
    let links: LinkPattern = LinkPattern(
      from: endpoints.first, to: endpoints.second, bothWays: true)
    let linkFaultKinds: [LinkCondition.Kind] = world.linkConditions.filter {
      $0.links.contains(where: links.matches)
    }.map(\.kind)
    func faultToggleAction(
      _ action: Action, _ title: String, _ hint: String, _ fault: Command, isOn: Bool
    )
      -> OfferedAction
    {
      OfferedAction(
        action: action, title: isOn ? "Heal" : title, hint: isOn ? "heal" : hint,
        commands: [isOn ? .heal(links) : fault], isSharedRepair: isOn)
    }
    return [
      faultToggleAction(
        .delay, "Delay by 500 ms", "delay", .delay(links, by: .milliseconds(500)),
        isOn: linkFaultKinds.contains(.slow)),
      faultToggleAction(
        .drop, "Cut", "cut", .cut(links), isOn: linkFaultKinds.contains { $0 >= .cut }),
      faultToggleAction(
        .hold, "Hold back new messages", "hold", .holdLink(links),
        isOn: linkFaultKinds.contains(.held)),
      OfferedAction(
        action: .restart, title: "Heal", hint: "heal", commands: [.heal(links)],
        isSharedRepair: true),
    ] + actionsInOneDirection(from: endpoints.first, to: endpoints.second)
      + actionsInOneDirection(from: endpoints.second, to: endpoints.first)
  }

  private func actionsInOneDirection(from sender: Principal, to recipient: Principal)
    -> [OfferedAction]
  {
    let link = LinkPattern(from: sender, to: recipient)
    let direction = "only from \(sender) to \(recipient)"
    return [
      OfferedAction(
        action: .delay, title: "Delay \(direction)",
        commands: [.delay(link, by: .milliseconds(500))],
        hasKey: false),
      OfferedAction(
        action: .drop, title: "Cut \(direction)", commands: [.cut(link)], hasKey: false),
    ]
  }

  // MARK: Message actions

  private func inspectionActions(for selection: SelectedItem) -> [OfferedAction] {
    selection.copies.contains { $0.id != nil } && tab != .message
      ? [.inspectMessageAction] : []
  }

  private func actions(on selectedEnvelopes: [Envelope]) -> [OfferedAction] {
    guard let firstEnvelope = selectedEnvelopes.first else { return [] }
    let allCopiesPattern: LinkPattern = LinkPattern(
      from: firstEnvelope.from, to: nil, only: MessageFilter(like: firstEnvelope.message))
    let allCopies: [Envelope] = world.inFlightMessages(matching: allCopiesPattern, for: .drop)
    func makeOfferedAction(
      _ action: Action, _ verb: CopyAction, _ title: String, on envelopes: [Envelope], hint: String?
    ) -> OfferedAction {
      let affectedEnvelopes: [Envelope] = envelopes.filter { verb != .hold || !$0.isHeld }
      let affectsAllCopies: Bool =
        affectedEnvelopes.count > 1 && envelopes.count == allCopies.count && !isInGradedExercise
      let costsSeveral: Bool = affectedEnvelopes.count > 1 && limitedAssignment?.maxCommands != nil
      let cost: String = costsSeveral ? " (\(affectedEnvelopes.count) commands)" : ""
      return OfferedAction(
        action: action, title: title + cost, hint: hint.map { $0 + cost },
        commands: affectsAllCopies
          ? [.each(verb, allCopiesPattern)]
          : affectedEnvelopes.map { verb.command(on: .number($0.id)) })
    }
    let isSelectionHeld: Bool = selectedEnvelopes.allSatisfy(\.isHeld)
    let areAllCopiesHeld: Bool = allCopies.allSatisfy(\.isHeld)
    let copiesPhrase: String =
      allCopies.count == 1
      ? "the only copy" : allCopies.count == 2 ? "both copies" : "all \(allCopies.count) copies"
    let dropAll: OfferedAction = makeOfferedAction(
      .dropAllCopies, .drop, "Drop \(copiesPhrase)", on: allCopies,
      hint: allCopies.count > 1 ? "drop all" : nil)
    // Other replicas can forward a primary's PRE-PREPARE or NEW-VIEW, so block such a message from
    // every sender.
    let canBeForwarded: Bool = [.prePrepare, .newView].contains(firstEnvelope.message.kind)
    let linksToBlock: LinkPattern =
      canBeForwarded
      ? LinkPattern(from: nil, to: nil, only: allCopiesPattern.filter) : allCopiesPattern
    return [
      makeOfferedAction(.deliver, .deliver, "Deliver now", on: selectedEnvelopes, hint: "deliver"),
      makeOfferedAction(.drop, .drop, "Drop", on: selectedEnvelopes, hint: "drop"),
      makeOfferedAction(
        .hold, isSelectionHeld ? .release : .hold, isSelectionHeld ? "Release" : "Hold back",
        on: selectedEnvelopes,
        hint: isSelectionHeld ? "release" : "hold"),
      makeOfferedAction(
        .deliverAllCopies, .deliver, "Deliver \(copiesPhrase)", on: allCopies, hint: nil),
      dropAll,
      OfferedAction(
        action: .dropIncludingResends, title: "Drop \(copiesPhrase) and any resent",
        commands: [.cut(linksToBlock)]
          + (isInGradedExercise ? dropAll.commands : [.each(.drop, allCopiesPattern)])),
      makeOfferedAction(
        .holdAllCopies, areAllCopiesHeld ? .release : .hold,
        "\(areAllCopiesHeld ? "Release" : "Hold back") \(copiesPhrase)",
        on: allCopies, hint: nil),
    ]
  }
}
