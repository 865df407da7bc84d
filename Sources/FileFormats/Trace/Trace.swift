internal import Language
internal import PBFT
package import Simulation

/// Writes a run's events as JSON Lines, in enough detail that its results can be verified from the
/// trace alone.
///
/// The manual describes the format on the page *File formats*.
package enum Trace {
  /// The version of the trace format.
  ///
  /// For compatibility, programs that read traces should ignore unknown fields and event kinds.
  package static let version = 1

  /// Returns the first line of a trace, which records the format version and the configuration.
  package static func header(_ configuration: Configuration, program: String) -> String {
    let settings = configuration.settings
    var fields: [(String, JSON)] = [
      ("format", .string("pbftscope-trace")),
      ("version", .number(version)),
      ("program", .string(program)),
    ]
    if let protocolName = settings.protocol.nameUnlessDefault {
      fields.append(("protocol", .string(protocolName)))
    }
    fields += [
      ("seed", .string(String(configuration.seed))),
      ("n", .number(settings.cluster.replicaCount)),
      ("f", .number(settings.cluster.faultsTolerated)),
      ("quorum", .number(settings.cluster.quorum)),
    ]
    fields +=
      settings.protocol.hasCheckpoints
      ? [
        ("K", .number(settings.checkpointInterval)), ("L", .number(settings.logSize)),
        ("W", .number(settings.assignAhead)), ("batch", .number(settings.batchSize)),
      ] : [("q", .number(settings.cluster.quorum))]
    fields += [
      ("clients", .number(configuration.clientCount)),
      ("viewChangeTimeout", .number(settings.viewChangeTimeout.microseconds)),
      ("clientTimeout", .number(settings.clientTimeout.microseconds)),
      ("resendPeriod", .number(settings.resendPeriod.microseconds)),
      (
        "latency",
        .array([
          .number(configuration.leastLatency.microseconds),
          .number(configuration.mostLatency.microseconds),
        ])
      ),
      ("scheme", .string(configuration.scheme.rawValue)),
      ("rulesOff", .array(settings.rulesOff.rules.map { .string($0.name) })),
    ]
    if settings.primaries != .inTurn {
      let primaryOrder = (0..<settings.cluster.replicaCount).map { settings.primary(of: View($0)) }
      fields.append(("primaries", .array(primaryOrder.map { .name($0) })))
    }
    if settings.maxOutstanding > 1 {
      fields.append(("outstanding", .number(settings.maxOutstanding)))
      fields.append(("order", .string(settings.executesInTimestampOrder ? "kept" : "any")))
    }
    if configuration.maxPrepareDelay > .seconds(0) {
      fields.append(("voteWait", .number(configuration.maxPrepareDelay.microseconds)))
    }
    if let maxClockDifference = settings.maxClockDifference {
      fields.append(("clock", .number(maxClockDifference.microseconds)))
    }
    if configuration.skew > .seconds(0) {
      fields.append(("skew", .number(configuration.skew.microseconds)))
    }
    if configuration.timerJitterPercent != 5 {
      fields.append(("timerSpread", .number(configuration.timerJitterPercent)))
    }
    if let emulatedRelease = settings.emulatedRelease {
      fields.append(("compat", .string(emulatedRelease.commitHash)))
    }
    if settings.spare > 0 { fields.append(("spare", .number(settings.spare))) }
    if let idleInterval = settings.idleInterval {
      fields.append(
        (settings.heartbeat == nil ? "idle" : "heartbeat", .number(idleInterval.microseconds)))
    }
    if let interval = settings.rotationInterval {
      fields.append(("rotate", .number(interval.microseconds)))
    }
    return JSON.object(fields + optimisationFields(settings)).text
  }

  /// Returns the header fields for the enabled optimisations, such as MACs and tentative execution
  /// (PBFT paper, §5).
  private static func optimisationFields(_ settings: Settings) -> [(String, JSON)] {
    var fields: [(String, JSON)] = []
    if settings.usesMACs {
      fields += [
        ("auth", .string("macs")),
        ("requests", .string(settings.signsRequests ? "signed" : "macs")),
        ("keyRefresh", settings.keyRefresh.map { .number($0.microseconds) } ?? .null),
      ]
    }
    if settings.executesTentatively { fields.append(("tentative", .bool(true))) }
    if settings.hasFastReads { fields.append(("reads", .string("fast"))) }
    if settings.needsReplyQuorum { fields.append(("replies", .string("quorum"))) }
    if settings.usesDigestReplies { fields.append(("digestReplies", .bool(true))) }
    return fields
  }

  /// The trace line for one event.
  package static func line(_ traceEvent: TraceEvent) -> String {
    let (kind, fields) = kindNameAndFields(of: traceEvent.kind)
    let commonFields: [(String, JSON)] = [
      ("step", .number(traceEvent.step)),
      ("t", .number(traceEvent.time.microseconds)),
      ("kind", .string(kind)),
    ]
    return JSON.object(commonFields + fields).text
  }

  private static func kindNameAndFields(of kind: TraceEvent.Kind) -> (String, [(String, JSON)]) {
    switch kind {
    case .command(let command): return ("command", [("line", .string(command.text))])
    case .send(let id, let message, let from, let to, let arrivalTime):
      return ("send", envelopeFields(id, message, from, to) + [("arrives", .time(arrivalTime))])
    case .receive(let id, let message, let from, let to, let result):
      return ("receive", envelopeFields(id, message, from, to) + result.fields)
    case .drop(let id, let message, let from, let to, let dropReason):
      return (
        "drop", envelopeFields(id, message, from, to) + [("why", .string(dropReason.rawValue))]
      )
    case .duplicate(let id, let originalID, let message, let from, let to, let arrivalTime):
      return (
        "duplicate",
        envelopeFields(id, message, from, to) + [
          ("of", .number(originalID)), ("arrives", .time(arrivalTime)),
        ]
      )
    case .hold(let id, let message, let from, let to):
      return ("hold", envelopeFields(id, message, from, to))
    case .release(let id, let message, let from, let to, let arrivalTime):
      return ("release", envelopeFields(id, message, from, to) + [("arrives", .time(arrivalTime))])
    case .alter(let id, let message, let from, let to, let alteration):
      return ("alter", envelopeFields(id, message, from, to) + [("what", .string(alteration.text))])
    case .ofTwin(let kind):
      let (name, fields) = kindNameAndFields(of: kind)
      return (name, fields + [("copy", .number(2))])
    case .observed(let owner, let observation): return kindAndFields(of: observation, at: owner)
    case .timerSet(let owner, let name, let due):
      return ("timer", timerFields(owner, name, "set") + [("for", .time(due))])
    case .timerFired(let owner, let name): return ("timer", timerFields(owner, name, "fired"))
    case .timerStopped(let owner, let name): return ("timer", timerFields(owner, name, "stopped"))
    case .crash(let replica): return ("crash", [("replica", .name(replica))])
    case .restart(let replica): return ("restart", [("replica", .name(replica))])
    case .write(let replica, let record):
      return ("write", [("replica", .name(replica))] + record.fields)
    case .fault(let command): return ("fault", [("line", .string(command.text))])
    case .violation(let violation): return ("violation", violation.fields)
    }
  }

  private static func envelopeFields(
    _ id: Int, _ message: Message, _ from: Principal, _ to: Principal
  ) -> [(String, JSON)] {
    [
      ("id", .number(id)), ("type", .string(message.kind.rawValue)), ("from", .name(from)),
      ("to", .name(to)),
    ] + message.fields.filter { $0.0 != "type" }
  }

  private static func timerFields(
    _ owner: Principal, _ name: TimerName, _ change: String
  ) -> [(String, JSON)] {
    var ownerField = ("replica", JSON.name(owner))
    if case .client = owner { ownerField.0 = "client" }
    return [ownerField, ("name", .string(name.keyword)), ("what", .string(change))]
  }
}
