internal import PBFT
internal import Simulation

/// Links each step to the step that sent its message or set its timer.
struct CausalLinks: Sendable {
  private struct Timer: Hashable {
    let owner: Principal
    let name: TimerName
    let isTwin: Bool
  }

  private struct Transmission: Hashable {
    let message: Message
    let recipient: Principal
  }

  /// The copies of each message that were not lost at once, other than retransmissions.
  private var copies: [Transmission: [(step: Int, arrival: Instant)]] = [:]
  private var steps: [Int: (trigger: TraceEvent, origin: Int?)] = [:]
  private var sendSteps: [Int: Int] = [:]
  private var timerSteps: [Timer: Int] = [:]
  private var viewEntrySteps: Set<Int> = []

  mutating func add(_ events: [TraceEvent]) {
    guard let first = events.first else { return }
    steps[first.step] = (first, nil)
    let isRepeat: Bool =
      if case .timerFired(_, let name) = first.kind { name == .retry || name == .resend } else {
        false
      }
    for event in events {
      let isTwin: Bool = if case .ofTwin = event.kind { true } else { false }
      switch event.kind.unwrappingTwin {
      case .send(let id, let message, _, let to, let arrival):
        sendSteps[id] = event.step
        guard let arrival, message.kind != .status, !isRepeat,
          !event.kind.isResend(after: first.kind)
        else {
          break
        }
        copies[Transmission(message: message, recipient: to), default: []].append(
          (event.step, arrival))
      case .duplicate(let id, _, _, _, _, _),
        .release(let id, _, _, _, _):
        sendSteps[id] = event.step
      case .timerSet(let owner, let name, _):
        timerSteps[Timer(owner: owner, name: name, isTwin: isTwin)] = event.step
      case .receive(let id, _, _, _, _):
        steps[event.step] = (event, sendSteps.removeValue(forKey: id))
      case .timerFired(let owner, let name):
        let origin: Int? =
          first.command == nil ? timerSteps[Timer(owner: owner, name: name, isTwin: isTwin)] : nil
        steps[event.step] = (event, origin)
      case .observed(_, .view(_, true, _)): viewEntrySteps.insert(event.step)
      default: break
      }
    }
  }

  /// Follows the message that completed a request back to the latest timer or command.
  ///
  /// A resend is needless if it beats an earlier copy by less than `margin`.
  func rescue(of answer: RequestTimes.Answer, delayedMessageIDs: Set<Int>, margin: Duration)
    -> Rescue?
  {
    var chain: [TraceEvent] = []
    var next: Int? = answer.acceptance.step
    while let step = next, step > answer.requestStep, let (trigger, origin) = steps[step] {
      chain.append(trigger)
      next = origin
    }
    chain.reverse()
    let isDelivery: (TraceEvent) -> Bool = {
      if case .receive = $0.kind.unwrappingTwin { true } else { false }
    }
    // A request that is sent at the same time ends no wait.
    let sendTime: Int = answer.acceptance.time.microseconds - answer.cost.latency.microseconds
    if let event = chain.last(where: { !isDelivery($0) }) {
      let entersView: Bool = chain.contains {
        $0.step >= event.step && viewEntrySteps.contains($0.step)
      }
      let kind: Rescue.Kind = kind(of: event, entersView: entersView)
      if kind != .laterRequest || event.time.microseconds > sendTime {
        var rescue: Rescue = Rescue(kind: kind, answer: answer, event: event, chain: chain)
        rescue.isNeedless = rescue.deliveries.contains { overtakesEarlierCopy($0, by: margin) }
        return rescue
      }
    }
    let late: TraceEvent? = chain.compactMap(TracedMessage.init).last {
      delayedMessageIDs.contains($0.id)
    }?.event
    return (late ?? chain.first(where: isDelivery)).map {
      Rescue(
        kind: late == nil ? .timelyMessages : .lateMessage, answer: answer, event: $0, chain: chain)
    }
  }

  private func overtakesEarlierCopy(_ delivery: TracedMessage, by margin: Duration) -> Bool {
    guard let sendStep = steps[delivery.event.step]?.origin,
      let copies = copies[Transmission(message: delivery.message, recipient: delivery.to)]
    else { return false }
    let time: Instant = delivery.event.time
    return copies.contains {
      $0.step < sendStep && $0.arrival > time && $0.arrival <= time + margin
    }
  }

  private func kind(of event: TraceEvent, entersView: Bool) -> Rescue.Kind {
    switch event.kind.unwrappingTwin {
    case .timerFired(.client(let id), _): .clientResend(id)
    case .timerFired(_, .viewChange) where entersView: .viewChange
    case .timerFired(_, .rotate): .regularViewChange
    case .timerFired(_, .idle): .heartbeat
    case .timerFired: .retransmission
    default: event.command.flatMap { $0.isWorkload ? nil : .command($0) } ?? .laterRequest
    }
  }
}
