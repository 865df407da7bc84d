package import PBFT
package import Simulation

extension Parser {
  /// Parses a Byzantine behaviour and the recipients, sequence numbers and views that it applies
  /// to, as in `withhold COMMIT to R1,R2 n 1..3 v 0..2`.
  mutating func faultSpecification() throws(LanguageError) -> FaultSpecification {
    let keywords = FaultKind.allCases.map(\.keyword)
    let expectedInputText =
      "a Byzantine behaviour: \(keywords.prefix(3).joined(separator: ", ")), …"
    let kind = try expectWord(as: "a Byzantine behaviour", expectedInputText, among: keywords) {
      text in
      FaultKind.allCases.first { $0.keyword == text.lowercased() }
    }
    let parameter = try parameter(of: kind)
    return FaultSpecification(kind, parameter, target: try faultTarget())
  }

  private mutating func parameter(
    of kind: FaultKind
  ) throws(LanguageError) -> FaultSpecification.Parameter? {
    switch kind.parameterForm {
    case .none: return nil
    case .message:
      let expectedInputText = "a message type, such as COMMIT"
      let token = try expectWord(expectedInputText, among: Message.Kind.allCases.map(\.rawValue))
      return .message(try messageKind(token, expectedInputText))
    case .client: return .client(try client())
    case .time: return .time(try duration())
    case .view: return .view(try view())
    case .replica: return .replica(try replica())
    case .count:
      let allowedCounts = FaultKind.repeatCountRange
      let expectedInputText =
        "a number from \(allowedCounts.lowerBound) to \(allowedCounts.upperBound)"
      return .count(try expectNumber(as: "a valid count", expectedInputText, in: allowedCounts))
    case .words(let words):
      guard let token = next, !nextIs("to"), !nextIs("n"), !nextIs("v") else { return nil }
      guard token.kind == .word, words.contains(token.text.lowercased()) else {
        throw unexpectedTokenError(words.joined(separator: ", "), among: words)
      }
      skip()
      return .word(token.text.lowercased())
    }
  }

  /// Parses the optional clauses `to R1,R2`, `n 1..3` and `v 0..2`, in this order.
  private mutating func faultTarget() throws(LanguageError) -> FaultTarget {
    var recipients: [Principal]?
    if consume("to") {
      var listedNodes = [try principal()]
      while consume(sign: ",") {
        let token = next
        let principal = try principal()
        if let token, listedNodes.contains(principal) {
          throw parseError("\(principal) is named twice", at: token)
        }
        listedNodes.append(principal)
      }
      recipients = listedNodes
    }
    let sequences = consume("n") ? try range("sequence numbers") : nil
    let views = consume("v") ? try viewRange() : nil
    if !isAtEnd { throw unexpectedTokenError("`to`, `n` or `v`, in this order") }
    return FaultTarget(
      to: recipients,
      numbers: sequences.map { SequenceNumber($0.lowerBound)...SequenceNumber($0.upperBound) },
      views: views)
  }

  /// Parses a range of views such as `0..2`, or a single view with its epoch, such as `1.0` for
  /// view 0 of epoch 1.
  private mutating func viewRange() throws(LanguageError) -> ClosedRange<View> {
    if let view = next.flatMap({ Self.epochQualifiedView($0.text) }) {
      skip()
      return view...view
    }
    let viewNumbers: ClosedRange<Int> = try range("views")
    return View(viewNumbers.lowerBound)...View(viewNumbers.upperBound)
  }
}

extension Parser {
  /// Whether the next word names a client of this cluster or looks like a client's name.
  var nextIsClient: Bool {
    guard let next, next.kind == .word else { return false }
    return vocabulary.looksLikeClient(next.text) || vocabulary.client(named: next.text) != nil
  }

  /// Parses a client and its fault, as in `alice only-to R2` or `alice mute`.
  mutating func clientFault() throws(LanguageError) -> Command {
    let client = try client()
    let keywords = ClientFault.keywords
    let expectedInputText = "a client fault: \(keywords.joined(separator: ", "))"
    let token = try expectWord(expectedInputText, among: keywords)
    let fault: ClientFault
    switch token.text.lowercased() {
    case "only-to": fault = .onlyTo(try replica())
    case "mute": fault = .mute
    case "slow": fault = .slow(try duration())
    case "old-timestamps": fault = .oldTimestamps
    case "two-operations": fault = .twoOperations
    case "huge-timestamp": fault = .hugeTimestamp
    case "impatient": fault = .impatient
    case "unsigned": fault = .unsigned
    case "bad-mac": fault = try badMAC()
    case "write-as-read": fault = .writeAsRead
    default:
      throw parseError(
        "\(token.quotedExcerpt) is not a client fault", at: token, expectedInputText,
        among: keywords)
    }
    return .misbehaveClient(client, fault)
  }

  /// Parses the recipients after `bad-mac`: `to R1,R2` or `to backups`.
  private mutating func badMAC() throws(LanguageError) -> ClientFault {
    guard consume("to") else {
      throw unexpectedTokenError("`to R1,R2` or `to backups`", among: ["to"])
    }
    if consume("backups") { return .badMACToBackups }
    var receivers: [ReplicaID] = []
    repeat {
      let token: Token? = next
      let receiver: ReplicaID = try replica()
      if let token, receivers.contains(receiver) {
        throw parseError("\(receiver) is named twice", at: token)
      }
      receivers.append(receiver)
    } while consume(sign: ",")
    return .badMAC(receivers)
  }
}

extension ClientFault {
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
