package import PBFT

/// What a command is about.
extension Command {
  /// Whether the command only makes clients send requests.
  package var isWorkload: Bool {
    switch self {
    case .request, .load: true
    case .among(_, let command): command.isWorkload
    default: false
    }
  }

  /// Whether the command stands for others, which the protocol's rules determine.
  package var isPlanned: Bool {
    switch self {
    case .advance, .endView: true
    case .among(_, let command): command.isPlanned
    default: false
    }
  }

  /// Whether the command is a fault that acts on later messages, and so shows only with traffic.
  package var isLastingFault: Bool {
    switch self {
    case .crash, .corruptState, .partition, .timeout, .rule(_, isOn: false), .silence, .equivocate,
      .misbehave, .twin, .misbehaveClient:
      true
    default: isFault && linkPattern != nil
    }
  }

  /// The links and messages that a lasting fault of the network affects.
  package var linkPattern: LinkPattern? {
    switch self {
    case .cut(let pattern), .lose(let pattern, _), .delay(let pattern, _), .holdLink(let pattern),
      .duplicateLink(let pattern, _), .jitter(let pattern, _):
      pattern
    default: nil
    }
  }

  /// The client that a fault or a repair singles out.
  package var affectedClient: ClientID? {
    var links: LinkPattern? = linkPattern
    switch self {
    case .misbehaveClient(let id, _), .honestClient(let id): return id
    case .misbehave(_, let fault): if case .client(let id)? = fault.parameter { return id }
    case .heal(let pattern): links = pattern
    default: break
    }
    for case .client(let id)? in [links?.from, links?.to] { return id }
    return nil
  }
}
