internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Something that a replica has done or suffered, in a few words.
struct ReplicaEvent {
  let time: Instant
  /// The wordings, longest first.
  let texts: [String]
  var style: Style = .plain
  var rejectingRule: Rule?
}

extension Scene {
  /// Returns a replica's latest events, newest first.
  ///
  /// A multicast counts once. While STATUS messages are collapsed, only the last step's are listed.
  func recentEvents(at id: ReplicaID, atMost count: Int) -> [ReplicaEvent] {
    var events: [ReplicaEvent] = []
    var endIndex = history.recentEvents.count
    while events.count < count,
      let index = history.lastRecentEventIndex(at: .replica(id), before: endIndex)
    {
      endIndex = index
      let step = history.recentEvents[index]
      var multicasts: [Message] = []
      for traceEvent in step.reversed() {
        if case .send(_, let message, _, _, _) = traceEvent.kind {
          if multicasts.contains(message) { continue }
          multicasts.append(message)
        }
        guard let event = event(traceEvent, at: id) else { continue }
        let isHidden =
          display.collapsesStatusMessages && !isNew(traceEvent)
          && StatusGroup(traceEvent, in: statusResponseIDs) != nil
        if isHidden { continue }
        events.append(isAtTwin(traceEvent, in: step) ? event.atTwin(of: id) : event)
      }
    }
    return Array(events.prefix(count))
  }

  /// If a second copy has handled the step's message or timer, it has sent the step's messages too.
  private func isAtTwin(_ event: TraceEvent, in step: [TraceEvent]) -> Bool {
    if case .ofTwin = event.kind { return true }
    guard case .send = event.kind else { return false }
    return step.contains {
      switch $0.kind {
      case .ofTwin(.receive), .ofTwin(.timerFired): true
      default: false
      }
    }
  }

  private func event(_ traceEvent: TraceEvent, at id: ReplicaID) -> ReplicaEvent? {
    func event(_ texts: String..., style: Style = .plain) -> ReplicaEvent {
      ReplicaEvent(time: traceEvent.time, texts: texts, style: style)
    }
    switch traceEvent.kind.unwrappingTwin {
    case .send(_, let message, .replica(id), let to, _):
      let recipient = message.kind == .request || message.kind == .reply ? " to \(to)" : ""
      return event(
        "sent \(name(of: message))\(recipient)", "sent \(message.kind.rawValue)\(recipient)",
        style: style(message))
    case .receive(_, let message, let from, .replica(id), let result):
      return receipt(of: message, from: from, result, at: traceEvent.time)
    case .observed(.replica(id), let observation):
      return words(for: observation).map { event($0) }
    case .timerFired(.replica(id), let name): return event("\(name.keyword) timer expired")
    case .crash(id): return event("crashed", style: .fault)
    case .restart(id): return event("restarted", style: Style(.notice))
    case .alter(let messageID, _, .replica(id), _, let alteration):
      // The network can damage a correct replica's message.
      let text =
        alteration == .corrupt
        ? "#\(messageID) damaged" : "altered #\(messageID): \(alteration.text)"
      return event(text, style: .fault)
    default: return nil
    }
  }

  /// Returns a name such as `PREPARE for A at seq 1`.
  private func name(of message: Message) -> String {
    var name = message.kind.rawValue + message.replySuffix
    if message.kind.role(in: settings.protocol) == .elect, let view = message.view {
      return "\(name) for \(formatter.label(view))"
    }
    if let digest = message.requestDigest { name += " for " + requestLabel(digest) }
    return name + (message.sequence.map { " at \($0.label)" } ?? "")
  }

  private func receipt(of message: Message, from: Principal, _ result: RuleResult, at time: Instant)
    -> ReplicaEvent
  {
    let names = ["\(name(of: message)) from \(from)", "\(message.kind.rawValue) from \(from)"]
    guard result.verdict == .refused else {
      let reasons =
        result.verdict == .accepted ? [] : ["got \(names[0]): \(formatter.reason(result))"]
      return ReplicaEvent(
        time: time, texts: reasons + names.map { "got " + $0 }, style: style(message))
    }
    let reason = formatter.briefReasons(rejectedBy: result.rule).first ?? "rule \(result.rule.name)"
    let texts =
      ["rejected \(names[0]): \(formatter.reason(result))"]
      + (names + [message.kind.rawValue]).map { "rejected \($0): \(reason)" }
    return ReplicaEvent(time: time, texts: texts, style: .fault, rejectingRule: result.rule)
  }

  private func words(for observation: Observation) -> String? {
    switch observation {
    case .executed(let n, _, let request, _, let skipped):
      "\(skipped ? "skipped" : "executed") \(request) at \(n.label)"
    case .executedTentatively(let execution): "executed \(execution.sequence.label) tentatively"
    case .rolledBack(let execution): "rolled back \(execution.sequence.label)"
    case .answeredRead(let request, _, let n): "answered read \(request) after \(n.label)"
    case .stable(let proof, _, _): "checkpoint \(proof.sequence.number) became stable"
    case .transferred(let n, _): "fetched the state at \(n.label)"
    case .view(let view, let isActive, _):
      "\(isActive ? "entered" : "asked for") \(formatter.label(view))"
    default: nil
    }
  }
}

extension ReplicaEvent {
  fileprivate func atTwin(of id: ReplicaID) -> ReplicaEvent {
    ReplicaEvent(
      time: time, texts: texts.map { "\(id)' " + $0 }, style: style, rejectingRule: rejectingRule)
  }
}
