internal import Language
package import PBFT
package import Simulation

extension EventFormatter {
  /// Formats a trace event as a line with stable columns: step, time in seconds, kind, nodes and
  /// details.
  package func traceLine(_ traceEvent: TraceEvent) -> String {
    let kind = traceKeyword(traceEvent.kind)
    let (nodes, details) = traceFields(traceEvent.kind)
    let time = Self.decimalSeconds(traceEvent.time.microseconds, atLeast: 3)
    let decimalPlaces = time.split(separator: ".").last?.count ?? 3
    let fixedColumns = [
      "\(traceEvent.step)".leftPadded(5),
      time.leftPadded(decimalPlaces + 5) + "".padded(6 - decimalPlaces),
      kind.padded(9), nodes.padded(11),
    ]
    var text = (fixedColumns + details).joined(separator: "  ")
    while text.last == " " { text.removeLast() }
    return text
  }

  /// The trace's name for this kind of event.
  private func traceKeyword(_ kind: TraceEvent.Kind) -> String {
    switch kind {
    case .command: "command"
    case .send: "send"
    case .receive: "receive"
    case .drop: "drop"
    case .duplicate: "duplicate"
    case .hold: "hold"
    case .release: "release"
    case .alter: "alter"
    case .ofTwin(let kind): traceKeyword(kind)
    case .observed(_, let observation): traceKeyword(observation)
    case .timerSet, .timerFired, .timerStopped: "timer"
    case .crash: "crash"
    case .restart: "restart"
    case .write: "write"
    case .fault: "fault"
    case .violation: "violation"
    }
  }

  /// Returns the nodes involved in an event, and the remaining fields of its trace line.
  private func traceFields(_ kind: TraceEvent.Kind) -> (nodes: String, details: [String]) {
    switch kind {
    case .command(let command), .fault(let command): ("-", [command.text])
    case .send(let id, let message, let from, let to, let arrivalTime):
      (
        "\(from) -> \(to)",
        [traceLabelWithID(id, message, from)] + (arrivalTime.map { [Self.dueTimeText($0)] } ?? [])
      )
    case .receive(let id, let message, let from, let to, let result):
      ("\(to) <- \(from)", [traceLabelWithID(id, message, from)] + traceFields(result))
    case .drop(let id, let message, let from, let to, let lossReason):
      ("\(from) -> \(to)", [traceLabelWithID(id, message, from), lossReason.rawValue])
    case .duplicate(let id, let originalID, let message, let from, let to, let arrivalTime):
      (
        "\(from) -> \(to)",
        [traceLabelWithID(id, message, from), "of #\(originalID)", Self.dueTimeText(arrivalTime)]
      )
    case .hold(let id, let message, let from, let to):
      ("\(from) -> \(to)", [traceLabelWithID(id, message, from)])
    case .release(let id, let message, let from, let to, let arrivalTime):
      ("\(from) -> \(to)", [traceLabelWithID(id, message, from), Self.dueTimeText(arrivalTime)])
    case .alter(let id, let message, let from, let to, let alteration):
      ("\(from) -> \(to)", [traceLabelWithID(id, message, from), alteration.text])
    case .ofTwin(let kind): appendingTwinReplicaLabel(traceFields(kind))
    case .observed(let principal, let observation):
      ("\(principal)", traceFields(observation, of: principal))
    case .timerSet(let principal, let timer, let due):
      ("\(principal)", ["\(timer.keyword) set", Self.dueTimeText(due)])
    case .timerFired(let principal, let timer): ("\(principal)", ["\(timer.keyword) fired"])
    case .timerStopped(let principal, let timer): ("\(principal)", ["\(timer.keyword) stopped"])
    case .crash(let replica), .restart(let replica): ("\(replica)", [])
    case .write(let replica, let record): ("\(replica)", [shortLabel(record, of: replica)])
    case .violation(let violation):
      (
        "-",
        ["\(violation.invariant.name) \(violation.view) \(violation.sequence)"]
          + violation.witnesses.map { witness in
            let result = witness.result.map { " " + quotedIfNeeded($0) } ?? ""
            return "\(witness.replica) \(witness.digest.map(name(of:)) ?? "-")\(result)"
          }
          + (violation.request.map { [$0.description] } ?? [])
      )
    }
  }

  /// Marks an event as belonging to a twin: the second running copy of a Byzantine replica.
  private func appendingTwinReplicaLabel(_ fields: (nodes: String, details: [String])) -> (
    nodes: String, details: [String]
  ) {
    (fields.nodes, fields.details + ["second copy"])
  }

  /// Returns a label such as `#31 PREPARE v0 seq 1 A`.
  ///
  /// If the sender `from` is not the message's author, the label also names the author.
  package func labelWithID(_ id: Int, _ message: Message, _ from: Principal) -> String {
    "#\(id) " + (message.author == from ? "" : "\(message.author)'s ") + shortLabel(message)
  }

  /// A message as the trace prints it: `#31 PREPARE v0 n1 A`.
  private func traceLabelWithID(_ id: Int, _ message: Message, _ from: Principal) -> String {
    "#\(id) \(traceLabel(message))" + (message.author == from ? "" : " of \(message.author)")
  }

  /// The label of a message in the trace.
  func traceLabel(_ message: Message) -> String {
    var formatter: EventFormatter = self
    formatter.usesTraceNotation = true
    return formatter.shortLabel(message)
  }

  private static func dueTimeText(_ instant: Instant) -> String {
    "at " + decimalSeconds(instant.microseconds, atLeast: 3)
  }

  /// Returns the trace fields for the check of a protocol rule: the verdict, and then the rule's
  /// name with details.
  ///
  /// An example is `["accepted", "prepare-counts 2 of 2"]`.
  func traceFields(_ result: RuleResult) -> [String] {
    [
      result.verdict.keyword,
      ([result.rule.name] + formattedTraceValues(result.values)).joined(separator: " "),
    ]
  }

  private func formattedTraceValues(_ values: Values) -> [String] {
    let hasVoteCount = values[.have] != nil && values[.need] != nil
    var words: [String] = []
    if hasVoteCount, let voteCount = values[.have], let requiredCount = values[.need] {
      words.append("\(voteCount) of \(requiredCount)")
    }
    for (name, number) in values.namedNumbers
    where !(hasVoteCount && [.have, .need, .n].contains(name)) {
      words.append(formattedTraceValue(name, number))
    }
    return words
  }

  private func formattedTraceValue(_ name: Quantity, _ number: Int) -> String {
    switch name {
    case .none: ""
    case .n: "n=\(number)"
    case .low: "h=\(number)"
    case .high: "H=\(number)"
    case .view: "view=\(View(number).name)"
    case .ownView: "own-view=\(View(number).name)"
    case .have: "have=\(number)"
    case .need: "need=\(number)"
    case .replica: "replica=" + (RuleValueFormatter.replicaName(number) ?? "\(number)")
    case .client: "client=" + (RuleValueFormatter.clientName(number) ?? "\(number)")
    case .timestamp: "t=\(number)"
    case .lastTimestamp: "last-t=\(number)"
    case .held: "held=\(self.name(ofDigestWithPrefix: number))"
    case .offered: "offered=\(self.name(ofDigestWithPrefix: number))"
    case .heldTimestamp: "held=\(number)"
    case .heldView: "held=\(View(number).name)"
    case .duration: "duration=\(TimeLiteral.text(microseconds: number))"
    case .minS: "min-s=\(number)"
    case .maxS: "max-s=\(number)"
    case .interval: "K=\(number)"
    case .window: "W=\(number)"
    case .executed: "executed=\(number)"
    case .clock: "clock=\(number)"
    case .ownClock: "own-clock=\(number)"
    }
  }
}
