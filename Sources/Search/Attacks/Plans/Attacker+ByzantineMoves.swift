internal import PBFT
internal import Simulation

/// The moves of Byzantine replicas; each does nothing if the attacker controls no replica.
extension Attacker {
  /// Takes control of as many members as the limit allows, often including the favourite.
  mutating func chooseByzantineReplicas(favouring favourite: ReplicaID? = nil) {
    var random: RandomSource = nextRandom()
    while byzantine.count < min(maxByzantine, members.count) {
      let favourites: [ReplicaID] =
        random.chance(percent: 50) ? correct.filter { $0 == favourite } : []
      byzantine.append(favourites.first ?? random.randomElement(of: correct))
    }
  }

  /// Gives all Byzantine replicas the same behaviour, chosen among the suitable ones.
  mutating func misbehave(
    towards victims: [ReplicaID]? = nil, where isSuitable: (FaultKind) -> Bool
  ) {
    var random: RandomSource = nextRandom()
    let kinds: [FaultKind] = FaultKind.all(under: settings).filter {
      $0 != .byHand && isSuitable($0) && ($0.role != .primary || byzantine.contains(primary))
    }
    guard !kinds.isEmpty else { return }
    let fault: FaultSpecification = random.currentFault(
      random.randomElement(of: kinds), in: run.world)
    for replica in byzantine {
      add([
        .misbehave(
          replica,
          FaultSpecification(
            fault.kind, fault.parameter, target: FaultTarget(to: victims?.map(Principal.replica))))
      ])
    }
  }

  /// Makes the Byzantine replicas withhold their real proposals and PREPAREs in a view, because a
  /// receiver counts only the first.
  mutating func withholdOwnVotes(in view: View) {
    for replica in byzantine {
      let kind: Message.Kind = replica == settings.primary(of: view) ? .prePrepare : .prepare
      addForgeries([.withholding(kind, of: replica, in: view)], by: replica)
    }
  }

  /// Proposes the last two requests for one sequence number, each to some of the correct backups.
  ///
  /// With `forgesSenders`, each backup also gets votes in the names of all the other replicas.
  mutating func forgeProposals(at n: SequenceNumber, forgesSenders: Bool) {
    var random: RandomSource = nextRandom()
    let (view, primary): (View, ReplicaID) = (view, primary)
    guard let sender = byzantine.contains(primary) ? primary : byzantine.first else { return }
    let backups: [ReplicaID] = correctBackups.filter { _ in
      sender == primary || random.chance(percent: 50)
    }
    // Requests get their letters when they are first proposed, so the earlier one goes first.
    for (backup, index) in backups.map({ ($0, random.integerBelow(2)) }).sorted(by: { $0.1 < $1.1 })
    {
      let name: DigestName = .requests([requests[requests.count - 2 + index]])
      forge(
        [.prePrepare(view, n, name)], by: sender, as: forgesSenders ? primary : sender, to: backup)
      for claim in members where forgesSenders && claim != backup {
        forge([.prepare(view, n, name), .commit(view, n, name)], by: sender, as: claim, to: backup)
      }
    }
  }

  /// Sends each correct replica votes, once or twice, for the request that it is waiting to execute.
  mutating func forgeMatchingVotes() {
    guard settings.protocol.hasCertificates else { return }
    let isRepeated: Bool = chance(percent: 20)
    for sender in byzantine {
      for receiver in correct {
        guard
          let slot = run.world.replicas[receiver.index].log[
            run.world.lastExecuted(of: receiver).next],
          let view = slot.prePrepare?.view, let batch = slot.batch
        else { continue }
        let name: DigestName =
          batch.isNull ? .null : .requests(batch.requests.map(RequestName.init))
        let votes: [Forgery.Content] = [
          .prepare(view, slot.sequence, name), .commit(view, slot.sequence, name),
        ]
        forge(isRepeated ? votes + votes : votes, by: sender, as: sender, to: receiver)
      }
    }
  }

  /// Makes a Byzantine primary send the NEW-VIEW of its view again.
  mutating func repeatNewView() {
    guard byzantine.contains(primary), let newView = run.world.replicas[primary.index].newView
    else { return }
    let content: Forgery.Content = .newView(
      view, from: newView.viewChanges.map(\.replica), emptyO: false)
    add(correct.map { .forge(Forgery(from: primary, to: .replica($0), content: content)) })
  }

  private mutating func forge(
    _ contents: [Forgery.Content], by sender: ReplicaID, as claim: ReplicaID, to receiver: ReplicaID
  ) {
    addForgeries(
      contents.map {
        .forge(
          Forgery(
            from: sender, to: .replica(receiver), claim: claim == sender ? nil : claim, content: $0)
        )
      }, by: sender)
  }

  private mutating func addForgeries(_ commands: [Command], by sender: ReplicaID) {
    guard let move = forgeryMoves[sender] else { return forgeryMoves[sender] = add(commands) }
    extend(move, with: commands)
  }

  /// Changes view, and sends one backup another NEW-VIEW in place of the primary's.
  mutating func changeViewWithForgedNewView() {
    var random: RandomSource = nextRandom()
    let backups: [ReplicaID] = correct.filter { $0 != nextPrimary }
    guard let sender = byzantine.first, !backups.isEmpty else { return changeView() }
    let receiver: ReplicaID = random.randomElement(of: backups)
    let quorum: [ReplicaID] = random.sample(run.world.cluster.quorum, of: members)
    let newView: Forgery.Content = .newView(nextView, from: quorum, emptyO: false)
    loseInNextView(.newView, from: nextPrimary, to: receiver)
    changeView()
    wait(.atTick(2))
    forge([newView], by: sender, as: sender, to: receiver)
  }

  /// Sends the waiting clients replies without executing their requests.
  ///
  /// The result is a false one, or else one that the client has received from another replica.
  mutating func forgeReplies(isFalse: Bool) {
    var random: RandomSource = nextRandom()
    let claims: [ReplicaID?] = [nil] + (random.chance(percent: 10) ? correct : [])
    for client in run.world.clients where !client.id.isAdministrator {
      let results: [String] =
        isFalse
        ? [goal.acceptedResult ?? "LIE"] : client.replies.filter { !$0.isDigest }.map(\.result)
      guard let request = client.outstandingRequest, !results.isEmpty else { continue }
      let reply: Forgery.Content = .reply(
        view, RequestName(request), result: random.randomElement(of: results))
      for sender in byzantine {
        add(
          claims.map {
            .forge(Forgery(from: sender, to: .client(client.id), claim: $0, content: reply))
          })
      }
    }
  }

  /// Sends the primary an earlier request again.
  mutating func replayRequest() {
    guard let sender = byzantine.first, sender != primary, let request = requests.first else {
      return
    }
    add([.forge(Forgery(from: sender, to: .replica(primary), content: .request(request)))])
  }
}

extension Command {
  /// Makes a replica withhold its real messages of one kind in one view.
  static func withholding(_ kind: Message.Kind, of replica: ReplicaID, in view: View) -> Command {
    .misbehave(
      replica,
      FaultSpecification(.withhold, .message(kind), target: FaultTarget(views: view...view)))
  }
}

extension RandomSource {
  /// Returns a random fault of one kind; a view in its parameter is above the current one.
  mutating func currentFault(_ kind: FaultKind, in world: World) -> FaultSpecification {
    let fault: FaultSpecification = faultSpecification(kind, in: world)
    guard case .view(let distance) = fault.parameter else { return fault }
    return FaultSpecification(
      kind, .view(world.view(afterViewChanges: distance.number)), target: fault.target)
  }
}
