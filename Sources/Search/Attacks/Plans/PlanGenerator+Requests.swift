internal import PBFT
internal import Simulation

/// Adds client requests to a randomly generated attack on the protocol.
///
/// The requests are timed so that successive primaries may propose different requests for the same
/// sequence number.
extension PlanGenerator {
  mutating func addRequests() {
    var random: RandomSource = seeds[.requests]
    let firstRequest: StartingState.CompetingRequest = startingState.competingRequests[0]
    let clientView: View = startingState.runAfterSetup.world.clients[firstRequest.name.client.index]
      .view
    let clientAssumesWrongPrimary: Bool =
      settings.primary(of: clientView) != startingState.primary(afterViewChanges: 0)
    let commands: [Command] = commandsSendingRequest(
      0, toAll: clientAssumesWrongPrimary || (firstRequest.isSent && random.chance(percent: 20)))
    addAttackerMove(
      commands.map { (0, AttackPlan.Action.timeoutsTick, $0) }, countsTowardsLimit: false)
    for index in startingState.competingRequests.indices.dropFirst()
    where index == 1 || viewChangeCount > 1 {
      addAttackerMove(competingRequestCommands(index, &random), countsTowardsLimit: false)
    }
    for _ in 0..<2 where random.chance(percent: settings.hasFastReads ? 60 : 5) {
      let client: ClientID = random.randomElement(of: startingState.competingRequests).name.client
      let precedingViewChangeCount: Int = random.integer(in: 0...viewChangeCount)
      let request: Command = .request(
        client, settings.hasFastReads ? .get(key: "x") : .append(key: "x", value: "z"))
      addAttackerMove(
        [(precedingViewChangeCount, randomTick(in: precedingViewChangeCount, &random), request)],
        countsTowardsLimit: false)
    }
    if random.chance(percent: 3) {
      let client: ClientID = random.randomElement(of: startingState.competingRequests).name.client
      let fault: Command = .misbehaveClient(
        client, random.clientFault(in: startingState.runAfterSetup.world))
      addFault([fault], in: 0, at: AttackPlan.Action.beforeTimeoutsTick)
    }
  }

  /// Returns the timed commands that send `competingRequests[index]`, where `index` is 1 or 2.
  ///
  /// After a view change, the new primary can propose that request in place of
  /// `competingRequests[0]`.
  private func competingRequestCommands(_ index: Int, _ random: inout RandomSource)
    -> [TimedCommand]
  {
    let precedingViewChangeCount: Int = min(index, viewChangeCount)
    var commands: [Command] = commandsSendingRequest(index, toAll: true)
    let randomPercent: Int = random.integerBelow(100)
    if precedingViewChangeCount > 0, randomPercent < 25 || index > 1 {
      let sendTimeInTicks: Int =
        random.chance(percent: 50)
        ? AttackPlan.Action.beforeTimeoutsTick : randomTick(in: precedingViewChangeCount, &random)
      return commands.map { (precedingViewChangeCount, sendTimeInTicks, $0) }
    }
    if precedingViewChangeCount > 0 {
      let client: Principal = .client(startingState.competingRequests[index].name.client)
      let newPrimary: Principal = .replica(
        startingState.primary(afterViewChanges: precedingViewChangeCount))
      commands.append(
        .deliver(.described(.request, from: client, to: newPrimary, view: nil, sequence: nil)))
    }
    if precedingViewChangeCount > 0, randomPercent < 80 {
      let initialPrimary: Principal = .replica(startingState.primary(afterViewChanges: 0))
      commands.insert(
        .cut(LinkPattern(from: nil, to: initialPrimary, only: MessageFilter(.request))), at: 0)
    }
    return commands.map { (0, AttackPlan.Action.timeoutsTick, $0) }
  }

  /// Returns the commands that make a client send `competingRequests[index]`.
  ///
  /// A request that has already been sent is not submitted again. If `toAll` is true, the last
  /// command fires the client's retry timer, which makes the client broadcast the request (§4.1).
  private func commandsSendingRequest(_ index: Int, toAll: Bool) -> [Command] {
    let request: StartingState.CompetingRequest = startingState.competingRequests[index]
    // Each competing request appends a different letter, so the stored value shows the order of
    // execution.
    let operation: Operation = .append(key: "x", value: ["a", "b", "c"][index])
    return (request.isSent ? [] : [.request(request.name.client, operation)])
      + (toAll ? [.fire(.client(request.name.client), .retry)] : [])
  }
}
