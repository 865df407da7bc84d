internal import PBFT

/// Disabling and enabling protocol rules while the simulation runs.
extension World {
  func checkRuleChange(_ rule: Rule, isOn: Bool) throws(CommandError) {
    if !rule.applies(to: settings.protocol),
      let reason = rule.reasonCannotBeDisabled(in: settings.protocol)
    {
      throw CommandError(
        "the rule \(rule.name) cannot be \(isOn ? "enabled" : "disabled"): \(reason)")
    }
    guard isOn == rulesOff.contains(rule) else {
      throw CommandError(
        "the rule \(rule.name) is already \(isOn ? "enabled" : "disabled")",
        help: isOn && rule.reasonCannotBeDisabled(in: settings.protocol) != nil
          ? "" : "use `rule \(rule.name) \(isOn ? "off" : "on")` to change that")
    }
    if !isOn, let reason = rule.reasonCannotBeDisabled(in: settings.protocol) {
      throw CommandError("the rule \(rule.name) cannot be disabled: \(reason)")
    }
    if isOn, rule == .clusterSize, !cluster.hasEnoughReplicas {
      throw CommandError(
        "the rule cluster-size cannot be enabled with \(cluster.replicaCount) "
          + "replicas, fewer than 3f + 1",
        help: "start a cluster of 4 to 16 replicas")
    }
  }

  /// Enables or disables a rule at all replicas and clients at once.
  mutating func setRule(
    _ rule: Rule, isOn: Bool, _ command: Command, _ traceEvents: inout [TraceEvent]
  ) {
    if isOn { settings.rulesOff.remove(rule) } else { settings.rulesOff.insert(rule) }
    emit(.fault(command), &traceEvents)
    for index in clients.indices { clients[index].use(settings) }
    // Update every PBFT replica before applying any effects, so that none responds under the old
    // rules.
    for index in replicas.indices {
      let replicaSettings = settings(of: replicas[index].id)
      replicas[index].use(replicaSettings)
      twins[index]?.replica?.use(replicaSettings)
    }
    for index in nodes.indices where !crashedFlags[index] {
      let replica = ReplicaID(index)
      nodes[index].node.use(settings(of: replica), into: &pendingEffects)
      applyEffects(of: .replica(replica), &traceEvents)
    }
    for index in replicas.indices where !crashedFlags[index] {
      replicas[index].use(replicas[index].settings, into: &pendingEffects)
      applyEffects(of: .replica(replicas[index].id), &traceEvents)
    }
    for replica in machines {
      updateTwinSettings(of: replica, to: settings(of: replica), &traceEvents)
    }
  }
}
