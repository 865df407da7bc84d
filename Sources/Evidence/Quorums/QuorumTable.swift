public import PBFT
public import Simulation

/// The votes that each replica holds for one sequence number, by sender and kind.
///
/// The replicas' logs supply the votes that are stored and counted. Past events supply the rejected
/// and lost votes, and the network supplies those in flight.
public struct QuorumTable: Hashable, Sendable {
  public let sequence: SequenceNumber
  /// The first checkpoint at or above `sequence` (§4.3).
  public let checkpoint: SequenceNumber
  /// A column for each replica, followed by a second column for each Byzantine replica that runs as
  /// two copies (twins).
  public let columns: [QuorumColumn]
  /// The PRE-PREPAREs.
  public let proposals: QuorumBlock
  public let prepares: QuorumBlock
  public let commits: QuorumBlock
  public let checkpoints: QuorumBlock
  /// One row of replies for each request that a replica has accepted at this sequence number.
  ///
  /// Extra rows at the end show the clients' current read-only requests (§5.1), which have no
  /// sequence number.
  public let replies: [ReplyRow]
  /// Every batch digest seen for the sequence number, sorted by request label (A, B, …), with
  /// unlabelled digests last.
  public let digests: [Digest]
  /// The batches proposed for the sequence number, as found in the replicas and in PRE-PREPARE
  /// messages.
  public let batches: [Batch]

  /// The highest view that any member has entered.
  public var view: View { columns.filter(\.isMember).map(\.view).max() ?? View(0) }

  /// Whether all members of the cluster are in the same view, ignoring unfinished view changes.
  public var hasSingleView: Bool { columns.allSatisfy { $0.view == view || !$0.isMember } }

  /// Whether every member has discarded its messages for the sequence number.
  public var isDiscarded: Bool { columns.allSatisfy { $0.isDiscarded || !$0.isMember } }

  /// Returns the section of the table that holds one kind of vote, such as the PREPAREs.
  public func votes(ofKind kind: VoteKind) -> QuorumBlock {
    switch kind {
    case .prePrepare: proposals
    case .prepare: prepares
    case .commit: commits
    case .checkpoint: checkpoints
    }
  }

  /// Builds the table from the simulation's current state and from past events.
  ///
  /// The replicas' logs do not record replies, lost votes or rejected votes. `strays` supplies the
  /// trace events for those messages.
  public init(
    _ sequence: SequenceNumber, in world: World, strays: some Sequence<TraceEvent>
  ) {
    let builder = QuorumTableBuilder(sequence, world, strays)
    self.sequence = sequence
    checkpoint = builder.checkpoint
    // A Byzantine replica can run a second copy of itself, called its twin. The twin has its own
    // log and messages, so it gets its own column.
    let recipients: [Replica] = Array(world.pbftReplicas)
    let twinReplicas = recipients.compactMap { world.twin(of: $0.id) }
    let twinTableBuilders = twinReplicas.map {
      QuorumTableBuilder(sequence, world, strays, toTwin: $0.id)
    }
    let columns =
      recipients.map { builder.column($0) }
      + zip(twinTableBuilders, twinReplicas).map { $0.column($1) }
    self.columns = columns
    let replicas = world.machines
    func makeTableSection(_ kind: VoteKind) -> QuorumBlock {
      QuorumBlock(
        voteKind: kind,
        rows: replicas.map { sender in
          QuorumBlock.Row(
            sender: sender,
            statuses: recipients.map { builder.voteStatus(kind, from: sender, at: $0) }
              + zip(twinTableBuilders, twinReplicas).map {
                $0.voteStatus(kind, from: sender, at: $1)
              })
        }.filter { row in row.statuses.contains { $0.state != .unexpected } })
    }
    (proposals, prepares) = (makeTableSection(.prePrepare), makeTableSection(.prepare))
    (commits, checkpoints) = (makeTableSection(.commit), makeTableSection(.checkpoint))
    batches = (builder.batches + twinTableBuilders.flatMap(\.batches)).uniqued()
    let seenDigests =
      [proposals, prepares, commits].flatMap { block in
        block.rows.flatMap { row in
          row.statuses.flatMap { [$0.digest, $0.conflictingVote?.digest].compactMap { $0 } }
        }
      } + columns.compactMap { $0.certificate?.digest }
    let digests = seenDigests.uniqued().sorted {
      let (leftIndex, rightIndex) = (
        world.requestLabels.firstIndex(of: $0), world.requestLabels.firstIndex(of: $1)
      )
      return (leftIndex ?? .max, $0.firstWord) < (rightIndex ?? .max, $1.firstWord)
    }
    self.digests = digests
    // Collect the requests of the batches that replicas have accepted, in the order of `digests`.
    let acceptedDigests = digests.filter { digest in
      columns.contains { $0.acceptedDigest == digest }
    }
    let knownBatches = batches
    let requests = acceptedDigests.flatMap { digest in
      knownBatches.first { $0.digest == digest }?.requests ?? []
    }
    let reads: [RequestName] = world.clients.compactMap(\.latestReadOnlyRequest)
    replies = (requests.map { RequestName($0) } + reads).uniqued().map(builder.replyRow)
  }

  /// Builds the table, looking up past votes and replies in `archive`.
  package init(_ sequence: SequenceNumber, in world: World, using archive: EventArchive) {
    let checkpoint: SequenceNumber = QuorumTableBuilder.checkpoint(of: sequence, in: world)
    let votes: [TraceEvent] = archive.voteEvents(
      about: [.sequence(sequence), .sequence(checkpoint)], upTo: world.step)
    // A Byzantine replica can run a second copy of itself, called its twin. Collect requests from
    // the original replicas (`toTwin: nil`), and then from each twin.
    let twinReplicaIDs: [ReplicaID?] = [nil] + world.machines.filter(world.hasTwin)
    let requests: [Request] = twinReplicaIDs.flatMap {
      QuorumTableBuilder(sequence, world, votes, toTwin: $0).batches
    }.flatMap(\.requests)
    let requestNames: [RequestName] =
      requests.map { RequestName($0) } + world.clients.compactMap(\.latestReadOnlyRequest)
    self.init(
      sequence, in: world,
      strays: votes + archive.voteEvents(about: requestNames.map { .request($0) }, upTo: world.step)
    )
  }

  /// Returns the sequence numbers for which a table can be shown, in ascending order.
  ///
  /// The list includes every sequence number for which a replica's log holds a proposal, a vote or
  /// a certificate.
  public static func sequenceNumbers(in world: World) -> [SequenceNumber] {
    var usedSequences: [SequenceNumber] = []
    func addSequences(of replica: Replica) {
      usedSequences.append(max(replica.lowWatermark, SequenceNumber(1)))
      for slot in replica.log.slots
      where slot.prePrepare != nil || !slot.prepares.isEmpty || !slot.commits.isEmpty
        || slot.certificate != nil
      {
        usedSequences.append(slot.sequence)
      }
    }
    for replica in world.pbftReplicas {
      addSequences(of: replica)
      if let twin = world.twin(of: replica.id) { addSequences(of: twin) }
    }
    usedSequences.sort()
    let firstSequence = usedSequences[0].number
    // Also list the unused numbers between the used ones, up to 8,000 above the lowest. Without
    // that limit, one huge forged number would make the list enormous.
    let consecutiveRangeEnd =
      usedSequences.last { $0.number <= firstSequence + 8_000 }?.number ?? firstSequence
    return (firstSequence...consecutiveRangeEnd).map { SequenceNumber($0) }
      + usedSequences.filter { $0.number > consecutiveRangeEnd }.reduce(into: []) { numbers, n in
        if numbers.last != n { numbers.append(n) }
      }
  }
}
