internal import PBFT
internal import Simulation

/// The items that run the cluster, repair it, undo and start over.
extension MenuCatalogue {
  var actionItems: [MenuItem] {
    let hasTraffic: Bool = world.loadInterval != nil
    return [
      actionItem(
        .toggleLoad, "traffic", hasTraffic ? "stop the traffic" : "start continuous traffic",
        words: .traffic,
        "Under traffic, the clients send a request every 300 ms, and the watermarks move."
      ).listed(under: .clients),
      actionItem(
        .undo, "undo", "undo the last command", words: .undo,
        "The cluster returns to the moment before your last command or question."),
      actionItem(
        .listFaults, "retract", "remove an earlier fault", words: .retract,
        "You pick a fault, and the run is replayed without it."),
      actionItem(
        .startOver, "start over", "start over", words: .startOver,
        "A new cluster replaces this one, and undo returns to it."),
    ]
  }

  private func actionItem(
    _ action: MenuItem.KeyAction, _ tag: String, _ title: String, words: SearchWords,
    _ explanation: String
  ) -> MenuItem {
    MenuItem(
      group: .undo, title: title, tag: tag, searchWords: words, explanation: explanation,
      effect: .action(action),
      prominence: .featured)
  }

  /// The item that ends every fault, if there is one to end.
  var repairItems: [MenuItem] {
    let byzantine: [ReplicaID] = world.machines.filter { world.firstActiveFault(of: $0) != nil }
    let faultyClients: [ClientID] = world.clients.map(\.id).filter { world.fault(of: $0) != nil }
    let rules: [Rule] = world.settings.rulesDisabledByUser.filter {
      world.validationError(for: .rule($0, isOn: true)) == nil
    }
    var commands: [Command] = hasLinkFault ? [.heal(nil)] : []
    commands += world.machines.filter(world.isCrashed).map(Command.restart)
    commands += byzantine.map(Command.honest)
    commands += faultyClients.map(Command.honestClient)
    commands += rules.map { .rule($0, isOn: true) }
    guard !commands.isEmpty else { return [] }
    return [
      MenuItem(
        group: .undo, title: "repair everything", titleKind: .imperative, tag: "repair",
        searchWords: .repairAll,
        explanation: "Every fault ends. What the faults have already caused remains.",
        effect: .commands(commands), isRepair: true)
    ]
  }
}
