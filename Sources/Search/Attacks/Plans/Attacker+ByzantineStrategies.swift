internal import PBFT
internal import Simulation

/// The strategies that are built around Byzantine replicas.
extension Attacker {
  /// Combines two behaviours of the Byzantine replicas, in the normal case or in a view change.
  mutating func playTwoBehaviours() {
    chooseByzantineReplicas(favouring: primary)
    if byzantine.contains(primary), chance(percent: 60) {
      misbehave { $0.role == .primary }
      if chance(percent: 50) {
        add([.equivocate(primary, Equivocation(votes: true))])
      } else {
        misbehave { !$0.affectsViewChange }
      }
      sendRequest()
    } else {
      sendRequest()
      wait()
      misbehave(where: \.affectsViewChange)
      misbehave { $0.role == .replica && !$0.affectsViewChange }
      var random: RandomSource = nextRandom()
      changeView(excluding: random.sample(random.integer(in: 0...faultsTolerated), of: correct))
      wait()
      replayRequest()
    }
    sendRequest()
    wait()
  }

  /// Gives the correct replicas conflicting proposals, and votes for all of them.
  ///
  /// This may happen in the next view, while the votes of this view are delayed.
  mutating func playForgedProposals() {
    var random: RandomSource = nextRandom()
    let changesView: Bool = chance(percent: 50)
    let (n, attackedView): (SequenceNumber, View) = (
      run.world.nextFreeSequence, run.world.view(afterViewChanges: changesView ? 1 : 0)
    )
    chooseByzantineReplicas(favouring: settings.primary(of: attackedView))
    withholdOwnVotes(in: attackedView)
    let oldVotes: MessageFilter = MessageFilter(views: view...view)
    let hold: AttackPlan.Move? = changesView && chance(percent: 50) ? hidePreparedRequest() : nil
    if changesView {
      changeView()
      wait()
    }
    while requests.count < 2 { sendRequest() }
    for round in 0..<2 where round == 0 || chance(percent: 40) {
      if round > 0 {
        repeatNewView()
        wait()
      }
      forgeProposals(at: n, forgesSenders: chance(percent: 10))
      if round == 0 {
        extend(
          hold, with: links(oldVotes, to: random.sample(1, of: correctBackups)).map(Command.heal))
      }
      wait()
      forgeMatchingVotes()
      wait()
    }
    if !changesView, chance(percent: 40) { replaceLatestRequest() }
  }

  /// Lets a request reach some replicas, and then starts the next view in two different ways.
  mutating func playForgedNewView() {
    chooseByzantineReplicas()
    withholdOwnVotes(in: nextView)
    hidePreparedRequest()
    changeViewWithForgedNewView()
    wait()
    forgeMatchingVotes()
    wait()
  }

  /// Lets a request prepare at one replica, whose VIEW-CHANGE the next primary will miss.
  ///
  /// - Returns: The move that holds back the votes.
  @discardableResult
  private mutating func hidePreparedRequest() -> AttackPlan.Move? {
    let (prepared, hold): (ReplicaID, AttackPlan.Move?) = letOnlyOnePrepare()
    sendCompetingRequests()
    wait()
    loseInNextView(.viewChange, from: prepared, to: nextPrimary)
    return hold
  }

  /// Lets few replicas decide on a request, with forged votes, and then tries to replace it.
  mutating func playLoneDecision() {
    chooseByzantineReplicas()
    if chance(percent: 50) { _ = letOnlyOnePrepare() } else { loseProposalsOrVotes() }
    sendCompetingRequests()
    wait()
    forgeMatchingVotes()
    forgeReplies(isFalse: false)
    wait()
    replaceLatestRequest()
  }

  /// Gets a client to accept a write that few replicas have, and then reads from the others.
  mutating func playMisledClients() {
    chooseByzantineReplicas()
    if chance(percent: 30) { return playFalseReplies() }
    loseProposalsOrVotes()
    for isRead in [false, true] {
      if isRead { loseReplies() }
      sendRequest(isRead ? .get(key: "x") : nil)
      wait()
      forgeReplies(isFalse: false)
      wait()
    }
  }

  /// Forges a result, and does so again from the members that replace the Byzantine ones.
  private mutating func playFalseReplies() {
    let hidesRequest: Bool = chance(percent: 50)
    if hidesRequest { add([.cut(LinkPattern(from: .client(run.world.clients[0].id), to: nil))]) }
    sendRequest()
    if chance(percent: 30) { sendRequest() }
    forgeReplies(isFalse: true)
    wait()
    guard settings.spare > 0 else { return }
    let oldMembers: [ReplicaID] = members
    replaceMembers(from: byzantine)
    wait()
    byzantine = members.filter { byzantine.contains($0) || !oldMembers.contains($0) }
    byzantine = Array(byzantine.prefix(maxByzantine))
    forgeReplies(isFalse: true)
    wait()
  }

  /// Keeps some members from answering the clients.
  mutating func loseReplies() {
    var random: RandomSource = nextRandom()
    let replicas: [ReplicaID] = random.sample(random.integerBelow(members.count), of: members)
    add(
      replicas.map { replica in
        .cut(
          settings.hasFastReads
            ? LinkPattern(from: nil, to: .replica(replica), only: MessageFilter(.read))
            : LinkPattern(from: .replica(replica), to: nil, only: MessageFilter(.reply)))
      })
  }
}
