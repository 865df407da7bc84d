internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The items for common questions that take several faults, or a fault at a certain moment.
extension MenuCatalogue {
  var combinedItems: [MenuItem] {
    let hasCertificates = world.supports(.certificates)
    let groups: KeyValuePairs<MenuItem.Group, [MenuItem]> = [
      .crashes: crashItems + (hasCertificates ? [mixedFaultsItem] : []),
      .viewChanges: viewChangeItems + (hasCertificates ? certificateItems : []),
      .network: networkItems + (hasCertificates ? messageOrderItems : []),
      .byzantine: orderItems + (hasCertificates ? collusionItems : []),
      .clients: hasCertificates ? [checkpointItem] : [],
    ]
    return groups.flatMap { group, items in items.map { $0.listed(under: group) } }
  }

  private var tooMany: Int { world.cluster.faultsTolerated + 1 }
  private var tooManyInWords: String { QuestionToken.numbers[tooMany] }
  private var backups: [ReplicaID] { world.correctReplicas.filter { $0 != primary } }
  private var backup: ReplicaID { selectedBackup(or: world.lastBackup) }
  private var backupField: QuestionSentence { field(backup, as: FieldValue.backup) }

  /// Returns commands that let a kind of message reach only one backup in this view.
  private func reachingOneBackup(_ kind: Message.Kind, from sender: ReplicaID?) -> [Command] {
    let view: View = world.clusterView.view
    return world.machines.filter { $0 != backup && $0 != sender }.map {
      .cut(
        LinkPattern(
          from: sender.map(Principal.replica), to: .replica($0),
          only: MessageFilter(kind, views: view...view)))
    }
  }

  /// Returns commands that cut links, and drop what is in flight on them.
  private func cutting(_ links: LinkPattern) -> [Command] {
    [.cut(links)]
      + world.inFlightMessages(matching: links, for: .drop).map { .drop(.number($0.id)) }
  }

  private var crashItems: [MenuItem] {
    let proposal: Message.Kind = world.settings.protocol.proposalKind
    return [
      item(
        "f + 1 faults", "\(tooManyInWords) replicas crash, one more than f",
        backups.suffix(tooMany).map(Command.crash), needs: .request,
        words: .tooManyCrashes,
        "The protocol promises progress only with up to f faulty replicas."
      ).featured,
      item(
        "proposal", "\(name(primary)) crashes after its \(proposal.rawValue)", [.crash(primary)],
        needs: .proposal, words: .crashAfterProposal,
        "Every \(terms.backup) still gets the proposal."
      ).withOwnMoment,
      item(
        "partial",
        "the \(terms.primary) sends its \(proposal.rawValue) to only \(backupField) and crashes",
        reachingOneBackup(proposal, from: primary),
        title: "the \(terms.primary) sends its \(proposal.rawValue) to only one and crashes",
        needs: .crashAfterProposal,
        words: .partialProposal,
        "Only \(backup) gets the proposal from \(primary)."
      ).withOwnMoment,
      item(
        "later", "\(name(primary)) crashes in the middle of a request", [.crash(primary)],
        needs: .preparedRequest,
        words: .crashDuringRequest,
        "Messages that it has already sent still arrive."
      ).featured.withOwnMoment,
      item(
        "successor", "the \(terms.primary) and the next \(terms.primary) crash",
        [.crash(primary), .crash(nextPrimary)], needs: .request,
        words: .twoPrimariesCrash,
        "The cluster recovers only if it tolerates two faults."),
      item(
        "power cut", "every replica crashes and restarts",
        world.correctReplicas.map(Command.crash) + world.correctReplicas.map(Command.restart),
        needs: .preparedRequest, words: .powerCut,
        "Each replica reloads what it has written to its disk."),
    ]
  }

  private var viewChangeItems: [MenuItem] {
    [
      item(
        "view change", "the \(terms.primary) is replaced in the middle of a request", [],
        needs: .viewChangeWithRequest,
        words: .viewChangeDuringRequest,
        "The new \(terms.primary) must propose the request again."
      ).withOwnMoment,
      item(
        "successor", "the new \(terms.primary) \(nextPrimary) is silent", [.silence(nextPrimary)],
        needs: .startedViewChange,
        words: .silentNewPrimary,
        "It cannot take over, because nobody receives its messages."
      ).withOwnMoment,
      item(
        "f + 1 timeouts", "\(tooManyInWords) replicas suspect a correct \(terms.primary)",
        backups.suffix(tooMany).map { .fire(.replica($0), .viewChange) },
        words: .falseSuspicion,
        "Their timers expire early."),
      item(
        "view change", "the new \(terms.primary) \(nextPrimary) crashes before it takes over",
        [.crash(nextPrimary)], needs: .startedViewChange,
        words: .newPrimaryCrashes, "The others time out again."
      ).withOwnMoment,
    ]
  }

  private var networkItems: [MenuItem] {
    let timeout: Duration = world.settings.viewChangeTimeout
    let groups = subject.groups ?? world.split(around: id, skipping: 0)
    let client: ClientID = subject.client ?? world.clients[0].id
    let toPrimary: LinkPattern = LinkPattern(from: .client(client), to: .replica(primary))
    return [
      item(
        "catch up", "\(field(backup)) falls behind and comes back", [],
        needs: .laggingReplica(backup),
        words: .laggingReplica,
        "It must fetch what it has missed."
      ).featured,
      item(
        "partition", "the network splits into \(field(groups)), and heals later",
        [.partition(groups)],
        title: "the network splits, and heals later", needs: .repair,
        words: .temporaryPartition, "No messages pass between the two halves for a while."),
      item(
        "old \(terms.primary)", "\(name(primary)) is cut off, and comes back later",
        [.cut(LinkPattern(from: .replica(primary), to: nil, bothWays: true))], needs: .repair,
        words: .stalePrimary, "The others go on without it."),
      item(
        "link", "client \(field(client)) cannot reach the \(terms.primary)",
        cutting(toPrimary),
        words: .unreachablePrimary, "The client can still reach the other replicas."),
      item(
        "link", "client \(field(client)) can reach only one replica",
        world.machines.filter { $0 != primary }.map {
          .cut(LinkPattern(from: .client(client), to: .replica($0), bothWays: true))
        },
        words: .clientReachesOne, "It is connected only to \(primary)."),
      item(
        "one-way", "\(field(id)) can send but not receive",
        cutting(LinkPattern(from: nil, to: .replica(id))), words: .deafReplica,
        "Every message to the replica is lost."),
      item(
        "asynchrony", "every message takes longer than the timeout",
        [.delay(LinkPattern(from: nil, to: nil), by: timeout)], needs: .request,
        words: .asynchrony,
        "Timeouts must grow until a request fits into one."),
      item(
        "replay", "an attacker replays old messages",
        [.request, world.settings.protocol.proposalKind, world.settings.protocol.commitVoteKind].map
        { .duplicate(.described(LinkPattern(from: nil, to: nil, only: MessageFilter($0)))) },
        needs: .answeredRequest, words: .replay,
        "A request, its proposal and a vote arrive again after the client has its result."
      ).withOwnMoment,
      item(
        "client", "client \(field(client)) is cut off after sending a request",
        [.cut(LinkPattern(from: .client(client), to: nil, bothWays: true))],
        needs: .pendingRequest(client), words: .clientCrashes,
        "To the replicas, this is the same as a crash of the client."
      ).withOwnMoment,
    ]
  }

  private var orderItems: [MenuItem] {
    guard world.configuration.clientCount > 1 else { return [] }
    let later: LinkPattern = LinkPattern(
      from: .client(world.clients[1].id), to: .replica(primary), only: MessageFilter(.request))
    return [
      item(
        "order", "the \(terms.primary) puts a later request first",
        world.requestsForEquivocation + [.deliver(.described(later))],
        words: .unfairOrder,
        "Nobody can tell this from a slow link, so the protocol promises no fair order.")
    ]
  }

  private var collusionItems: [MenuItem] {
    [
      item(
        "f + 1 faults", "\(tooManyInWords) Byzantine replicas collude, one more than f",
        EquivocationPlan(for: primary, in: world, countsCommands: false, "").commands
          + backups.prefix(tooMany - 1).map { .equivocate($0, Equivocation(with: primary)) },
        words: .collusion,
        "The primary proposes two requests, and they all vote for both."
      ).featured,
      item(
        "f + 1 faults", "\(tooManyInWords) replicas send the same wrong reply",
        backups.suffix(tooMany).map { FaultKind.lieToClients.suggestion(for: $0, in: world) }
          + ([primary] + backups.dropLast(tooMany)).map {
            .delay(
              LinkPattern(from: .replica($0), to: nil, only: MessageFilter(.reply)),
              by: .milliseconds(200))
          },
        words: .sameWrongReply, "Their replies arrive first."),
    ]
  }

  private var certificateItems: [MenuItem] {
    [
      item(
        "view change", "the view changes now, with the logs as they stand", [.endView],
        words: .forcedViewChange,
        "Every replica times out, and the view's messages in flight are lost."),
      item(
        "view change",
        "only \(field(backup, as: FieldValue.replica)) executes a request before the view changes",
        reachingOneBackup(.commit, from: nil), needs: .request,
        words: .oneExecutes,
        "The others get no COMMITs, so they time out. The next view must keep the request."),
      item(
        "view change",
        "only \(backupField) has prepared a request, and the view changes",
        [.advance(backup, .prepared, sequenceThatOnlyBackupCanPrepare), .endView],
        words: .onePrepares,
        "The messages in flight are lost. The new primary keeps the request if it hears from \(backup)."
      ).featured.withOwnMoment,
    ]
  }

  /// The followed sequence number or, if another replica has already prepared that, the next free one.
  private var sequenceThatOnlyBackupCanPrepare: SequenceNumber {
    let n = world.followedSequence(chosen: context.chosenSequence)
    let isTaken = world.machines.contains { $0 != backup && world.hasReached(.prepared, n, at: $0) }
    return isTaken ? world.lastHonestSequence.next : n
  }

  private var messageOrderItems: [MenuItem] {
    [
      item(
        "reorder", "messages reach \(backupField) out of order",
        [
          .delay(
            LinkPattern(from: nil, to: .replica(backup), only: MessageFilter(.prePrepare)),
            by: .milliseconds(300))
        ],
        needs: .request, words: .outOfOrder,
        "The PREPAREs and COMMITs overtake the PRE-PREPARE."),
      item(
        "damage", "a message is damaged on its way",
        [
          .alter(
            .described(
              LinkPattern(
                from: nil, to: nil, only: MessageFilter(world.settings.protocol.proposalKind))),
            .corrupt)
        ], needs: .proposal,
        words: .damagedMessage, "The network changes some bytes of one proposal."
      ).withOwnMoment,
    ]
  }

  private var mixedFaultsItem: MenuItem {
    item(
      "mixed", "one backup crashes and another is Byzantine",
      backups.suffix(1).map(Command.crash)
        + backups.prefix(1).map { FaultKind.wrongVotes.suggestion(for: $0, in: world) },
      words: .mixedFaults, "A crash counts against f too.")
  }

  private var checkpointItem: MenuItem {
    item(
      "burst", "requests reach the next checkpoint", [], needs: .checkpoint,
      words: .nextCheckpoint,
      "One client sends them in turn. The replicas then discard their logs up to the checkpoint."
    ).featured
  }
}
