public import PBFT
public import Simulation

/// The votes that each replica holds for one sequence number, by sender and kind.
///
/// The logs say which votes are held and which of them count, past events which were rejected or
/// lost, and the messages in flight which are still to come.
public struct QuorumTable: Hashable, Sendable {
  public let sequence: SequenceNumber
  /// The first checkpoint from the number on (§4.3).
  public let checkpoint: SequenceNumber
  /// A column for each replica, then one for each second copy.
  public let columns: [QuorumColumn]
  public let proposals: QuorumBlock
  public let prepares: QuorumBlock
  public let commits: QuorumBlock
  public let checkpoints: QuorumBlock
  /// The replies to the requests of the sequence number, then those to each client's latest READ.
  public let replies: [ReplyRow]
  /// Every digest that is seen for the number, in the order of their letters; what has none comes last.
  public let digests: [Digest]
  /// The requests of these digests, where a replica or a message has them.
  public let batches: [Batch]

  /// The highest view that a column is of.
  public var view: View { columns.filter(\.isMember).map(\.view).max() ?? View(0) }

  /// Whether all columns are of one view.
  public var isOfOneView: Bool { columns.allSatisfy { $0.view == view || !$0.isMember } }

  /// Whether every replica has discarded the number.
  public var isDiscarded: Bool { columns.allSatisfy { $0.isDiscarded || !$0.isMember } }

  /// The votes of one kind.
  public func block(_ kind: VoteKind) -> QuorumBlock {
    switch kind {
    case .prePrepare: proposals
    case .prepare: prepares
    case .commit: commits
    case .checkpoint: checkpoints
    }
  }

  /// The table of a world; `strays` is what is recollected of votes that never counted, up to that moment.
  public init(
    _ sequence: SequenceNumber, in world: World, strays: some Sequence<TraceEvent>
  ) {
    let maker = QuorumTableBuilder(sequence, world, strays)
    self.sequence = sequence
    checkpoint = maker.checkpoint
    // Either copy of a replica has a log of its own, and hears other things.
    let receivers: [Replica] = Array(world.pbftReplicas)
    let twins = receivers.compactMap { world.twin(of: $0.id) }
    let makers = twins.map { QuorumTableBuilder(sequence, world, strays, toTwin: $0.id) }
    let columns = receivers.map { maker.column($0) } + zip(makers, twins).map { $0.column($1) }
    self.columns = columns
    let replicas = world.machines
    func block(_ kind: VoteKind) -> QuorumBlock {
      QuorumBlock(
        voteKind: kind,
        rows: replicas.map { sender in
          QuorumBlock.Row(
            sender: sender,
            statuses: receivers.map { maker.voteStatus(kind, from: sender, at: $0) }
              + zip(makers, twins).map { $0.voteStatus(kind, from: sender, at: $1) })
        }.filter { row in row.statuses.contains { $0.state != .unexpected } })
    }
    (proposals, prepares) = (block(.prePrepare), block(.prepare))
    (commits, checkpoints) = (block(.commit), block(.checkpoint))
    batches = (maker.batches + makers.flatMap(\.batches)).uniqued()
    let seen =
      [proposals, prepares, commits].flatMap { block in
        block.rows.flatMap { row in
          row.statuses.flatMap { [$0.digest, $0.second?.digest].compactMap { $0 } }
        }
      } + columns.compactMap { $0.certificate?.digest }
    let digests = seen.uniqued().sorted {
      let (one, other) = (world.letters.firstIndex(of: $0), world.letters.firstIndex(of: $1))
      return (one ?? .max, $0.first) < (other ?? .max, $1.first)
    }
    self.digests = digests
    // The requests of what somebody has accepted, in the order of the digests.
    let accepted = digests.filter { digest in columns.contains { $0.accepted == digest } }
    let known = batches
    let requests = accepted.flatMap { digest in
      known.first { $0.digest == digest }?.requests ?? []
    }
    let reads: [RequestName] = world.clients.compactMap(\.latestRead)
    replies = (requests.map { RequestName($0) } + reads).uniqued().map(maker.replies)
  }

  /// The same from only those stray votes and replies that concern the sequence number.
  package init(_ sequence: SequenceNumber, in world: World, recalling memory: EventArchive) {
    let checkpoint: SequenceNumber = QuorumTableBuilder.checkpoint(of: sequence, in: world)
    let votes: [TraceEvent] = memory.strays(
      about: [.sequence(sequence), .sequence(checkpoint)], upTo: world.step)
    let copies: [ReplicaID?] = [nil] + world.machines.filter(world.hasTwin)
    let requests: [Request] = copies.flatMap {
      QuorumTableBuilder(sequence, world, votes, toTwin: $0).batches
    }.flatMap(\.requests)
    let names: [RequestName] =
      requests.map { RequestName($0) } + world.clients.compactMap(\.latestRead)
    self.init(
      sequence, in: world,
      strays: votes + memory.strays(about: names.map { .replies($0) }, upTo: world.step))
  }

  /// The number that one would look at first: the lowest that a correct replica has not executed and that something is
  /// known of, or else the last that anything is known of.
  public static func mostInteresting(in world: World) -> SequenceNumber {
    let used = numbers(in: world)
    let correct = world.correct.map(world.summary)
    let executed = correct.map(\.lastExecuted).min() ?? .zero
    return used.first { $0 > executed } ?? used.last ?? SequenceNumber(1)
  }

  /// The numbers that can be asked about: from the lowest h to the highest in any log.
  public static func numbers(in world: World) -> [SequenceNumber] {
    var used: [SequenceNumber] = []
    for replica in world.pbftReplicas + world.pbftReplicas.compactMap({ world.twin(of: $0.id) }) {
      used.append(max(replica.low, SequenceNumber(1)))
      for slot in replica.log.slots
      where slot.prePrepare != nil || !slot.prepares.isEmpty || !slot.commits.isEmpty
        || slot.certificate != nil
      {
        used.append(slot.sequence)
      }
    }
    used.sort()
    let low = used[0].number
    // A gap can be asked about too, unless somebody has made up a number far away.
    let last = used.last { $0.number <= low + 8_000 }?.number ?? low
    return (low...last).map { SequenceNumber($0) }
      + used.filter { $0.number > last }.reduce(into: []) { numbers, n in
        if numbers.last != n { numbers.append(n) }
      }
  }
}
