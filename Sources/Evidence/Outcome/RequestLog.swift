internal import PBFT
internal import Simulation

/// Notes where each request is proposed, and which request the user's faults are about.
struct RequestLog: Sendable {
  struct Proposal: Hashable, Sendable {
    let sequence: SequenceNumber
    let digest: Digest
  }

  struct Topic: Sendable {
    let request: RequestName
    /// Whether the fault only follows a step of the request, and does not name it.
    let isMoment: Bool
  }

  private(set) var sendings: [RequestName: TraceEvent] = [:]
  private(set) var proposals: [RequestName: [Proposal]] = [:]
  /// The client that the latest fault with one singles out.
  private(set) var clientOfFault: ClientID?
  /// The request of the latest fault that has one.
  private(set) var topic: Topic?
  /// The message that the step before has been about.
  private var lastMessage: Message?

  /// Adds a step, after which `times` has the requests that still wait.
  mutating func add(_ events: [TraceEvent], _ times: RequestTimes) {
    var message: Message?
    for event in events {
      if message == nil { message = event.kind.messageWithID?.message }
      switch event.kind {
      case .observed(_, .requested(let request)) where sendings[RequestName(request)] == nil:
        sendings[RequestName(request)] = event
      case .send(_, let message, _, _, _): addProposal(in: message)
      default: break
      }
    }
    let command: Command? = events.first?.command
    if let command, command.isFault { add(command, actingOn: message, times.waiting) }
    lastMessage = command?.deliversByHand ?? true ? message : nil
  }

  private mutating func addProposal(in message: Message) {
    guard let batch = message.proposedBatch, let n = message.sequence else { return }
    let proposal: Proposal = Proposal(sequence: n, digest: batch.digest)
    for request in batch.requests where proposals[RequestName(request)]?.last != proposal {
      proposals[RequestName(request), default: []].append(proposal)
    }
  }

  private mutating func add(_ fault: Command, actingOn message: Message?, _ waiting: [RequestName])
  {
    clientOfFault = fault.affectedClient ?? clientOfFault
    var named: RequestName?
    switch fault {
    case .deliver, .drop, .hold, .duplicate, .alter: named = request(in: message, among: waiting)
    default:
      let numbers: ClosedRange<SequenceNumber>? = fault.linkPattern?.filter.sequences
      named = waiting.first {
        proposals[$0]?.last?.sequence == numbers?.lowerBound && numbers != nil
      }
    }
    if let named {
      topic = Topic(request: named, isMoment: false)
    } else if let moved = request(in: lastMessage, among: waiting) {
      topic = Topic(request: moved, isMoment: true)
    }
  }

  private func request(in message: Message?, among waiting: [RequestName]) -> RequestName? {
    switch message {
    case nil, .checkpoint?: return nil
    case .request(let request)?: return waiting.first { $0 == RequestName(request) }
    case .reply(let reply)?:
      return waiting.first { $0 == RequestName(reply.client, reply.timestamp) }
    case let message?:
      return waiting.first { name in
        (proposals[name] ?? []).contains {
          $0.sequence == message.sequence && $0.digest == message.digest ?? $0.digest
        }
      }
    }
  }
}
