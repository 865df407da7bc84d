package import PBFT
package import Simulation

extension Parser {
  mutating func misbehaveCommand() throws(LanguageError) -> Command {
    if startsWithClient() {
      return .misbehaveClient(try client(), try parse(ClientFault.table, as: "a client fault"))
    }
    let replica: ReplicaID = try replica()
    return .misbehave(replica, try faultSpecification(of: replica))
  }

  /// Parses a Byzantine behaviour and the recipients, sequence numbers and views that it applies
  /// to, as in `withhold COMMIT to R1,R2 n 1..3 v 0..2`.
  private mutating func faultSpecification(of sender: ReplicaID) throws(LanguageError)
    -> FaultSpecification
  {
    let kind: FaultKind = try expectName(
      of: FaultKind.allCases, \.keyword, as: "a Byzantine behaviour",
      expected:
        "a Byzantine behaviour: \(FaultKind.allCases.prefix(3).map(\.keyword).joined(separator: ", ")), …"
    ) { $1.isAvailable(under: $0.world.settings) ? $1.title : nil }
    let parameter = try parameter(of: kind, sender)
    return FaultSpecification(kind, parameter, target: try faultTarget(of: sender))
  }

  private mutating func parameter(
    of kind: FaultKind, _ sender: ReplicaID
  ) throws(LanguageError) -> FaultSpecification.Parameter? {
    switch kind.parameterForm {
    case .none: return nil
    case .message: return .message(try messageKind("a message type, such as COMMIT"))
    case .client: return .client(try client())
    case .time:
      offer(["500ms", "1s", "1.8s"], kind.parameterHelp)
      return .time(try duration())
    case .view: return .view(try view(example: "v1"))
    case .replica: return .replica(try replica(after: [sender]))
    case .count:
      let allowedCounts = FaultKind.repeatCountRange
      let expectedInputText =
        "a number from \(allowedCounts.lowerBound) to \(allowedCounts.upperBound)"
      return .count(try expectNumber(as: "a valid count", expectedInputText, in: allowedCounts))
    case .words(let words):
      offer(words, kind.parameterHelp)
      if isAtEnd || isAtCursor || ["to", "n", "v"].contains(where: { nextIs($0) }) { return nil }
      return .word(try expectName(of: words, \.self, as: "a parameter of \(kind.keyword)"))
    }
  }

  /// Parses the optional clauses `to R1,R2`, `n 1..3` and `v 0..2`, in this order.
  private mutating func faultTarget(of sender: ReplicaID) throws(LanguageError) -> FaultTarget {
    let recipients: [Principal]? =
      consume("to", "for these recipients only: to R1,R2") ? try recipients(of: sender) : nil
    let sequences =
      consume("n", "at these sequence numbers only: n 1..3") ? try sequenceRange() : nil
    let views = consume("v", "in these views only: v 0..2") ? try viewRange() : nil
    if !isAtEnd { throw unexpectedTokenError("`to`, `n` or `v`, in this order") }
    return FaultTarget(
      to: recipients,
      numbers: sequences.map { SequenceNumber($0.lowerBound)...SequenceNumber($0.upperBound) },
      views: views)
  }

  /// Parses a list such as `R1,alice`, in which no node may repeat; `sender` is not offered.
  private mutating func recipients(of sender: ReplicaID?, replicasOnly: Bool = false)
    throws(LanguageError)
    -> [Principal]
  {
    var nodes: [Principal] = []
    repeat {
      let listed: [Principal] = nodes + (sender.map { [.replica($0)] } ?? [])
      let node: Principal =
        replicasOnly
        ? .replica(try replica(after: listed.compactMap(\.replicaID)))
        : try principal(after: listed)
      if nodes.contains(node) { throw parseError("\(node) is named twice", at: previous) }
      nodes.append(node)
    } while consume(sign: ",")
    return nodes
  }

  private mutating func sequenceRange() throws(LanguageError) -> ClosedRange<Int> {
    offer(["1", "1..3"], "these sequence numbers")
    return try range("sequence numbers")
  }

  /// Parses a range of views such as `0..2`, or a single view with its epoch, such as `1.0` for
  /// view 0 of epoch 1.
  private mutating func viewRange() throws(LanguageError) -> ClosedRange<View> {
    offer(["0", "0..9"], "these views")
    if let view = next.flatMap({ Self.epochQualifiedView($0.text) }) {
      skip()
      return view...view
    }
    let viewNumbers: ClosedRange<Int> = try range("views")
    return View(viewNumbers.lowerBound)...View(viewNumbers.upperBound)
  }

  /// Returns whether a client's name is next, in a command that takes a replica or a client.
  func startsWithClient() -> Bool {
    offerStart { try $0.principal() }
    guard let next, next.kind == .word else { return false }
    return vocabulary.looksLikeClient(next.text) || vocabulary.client(named: next.text) != nil
  }

  /// Parses the recipients after `bad-mac`: `to R1,R2` or `to backups`.
  fileprivate mutating func badMAC() throws(LanguageError) -> ClientFault {
    try expect("to", "for these replicas: to R1,R2", expected: "`to R1,R2` or `to backups`")
    offerStart { try $0.replica() }
    return consume("backups", "all replicas except the current primary")
      ? .badMACToBackups
      : .badMAC(try recipients(of: nil, replicasOnly: true).compactMap(\.replicaID))
  }
}

extension ClientFault {
  fileprivate static let table: CommandTable<ClientFault> = CommandTable([
    CommandRecord("only-to", .replica, help: "send requests to one replica only") { .onlyTo($0) },
    CommandRecord("mute", help: "send nothing") { .mute },
    CommandRecord("slow", .time, help: "delay every message by this time") { .slow($0) },
    CommandRecord("old-timestamps", help: "give each request the previous timestamp") {
      .oldTimestamps
    },
    CommandRecord("two-operations", help: "use one timestamp for two different operations") {
      .twoOperations
    },
    CommandRecord("huge-timestamp", help: "give each request a timestamp that is far too high") {
      .hugeTimestamp
    },
    CommandRecord("impatient", help: "send to all replicas at once, then every 100ms") {
      .impatient
    },
    CommandRecord("unsigned", help: "send requests with invalid signatures") { .unsigned },
    CommandRecord(
      syntax: "bad-mac to REPLICAS", help: "send invalid MACs to some replicas",
      needs: .feature(.macs)
    ) { try $0.badMAC() },
    CommandRecord("write-as-read", help: "send each write as a READ", needs: .feature(.fastReads)) {
      .writeAsRead
    },
  ])

  /// The fault in scenario syntax, such as `only-to R2`.
  var text: String {
    switch self {
    case .onlyTo(let replica): "only-to \(replica)"
    case .slow(let duration): "slow \(duration.text)"
    case .badMAC(let receivers): "bad-mac to " + receivers.map(\.description).joined(separator: ",")
    case .badMACToBackups: "bad-mac to backups"
    default: keyword
    }
  }

  /// Describes in a sentence how the client behaves under this fault.
  package func sentence(_ client: ClientID) -> String {
    let behaviourText =
      switch self {
      case .onlyTo(let replica): "sends its requests to \(replica) only"
      case .mute: "sends nothing"
      case .slow(let duration): "sends everything \(duration.text) late"
      case .oldTimestamps: "gives each request the previous timestamp"
      case .twoOperations: "sends different replicas different operations with one timestamp"
      case .hugeTimestamp: "gives each request a timestamp that is far too high"
      case .impatient: "sends each request to all replicas at once, then again every 100ms"
      case .unsigned: "sends requests with invalid signatures"
      case .badMAC(let receivers):
        "sends requests with invalid MACs for "
          + receivers.map(\.description).joined(separator: ", ")
      case .badMACToBackups: "sends requests with a valid MAC for the current primary only"
      case .writeAsRead: "sends each write to all replicas as a READ"
      }
    return "from now on \(client) \(behaviourText); clients do not count against f"
  }
}
