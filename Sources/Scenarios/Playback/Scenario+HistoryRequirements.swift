package import Language
internal import PBFT
internal import Simulation

/// The past state that a simulation must keep in order to play a scenario.
extension Scenario {
  /// Whether earlier steps must be kept while the scenario plays.
  ///
  /// They are needed to rewind, to replay a saved session, to check an exercise, and to run other
  /// protocols for comparison.
  package var needsHistory: Bool {
    session != nil || !otherProtocols.isEmpty
      || statements.contains { statement in
        switch statement {
        case .timeCommand(let command): command.needsPast
        // An exercise needs the history, because its solution is checked on a copy of that history.
        case .lesson(.freePlay), .lesson(.task): true
        default: false
        }
      }
  }

  /// Whether the simulation must keep its records of old sequence numbers.
  ///
  /// The records are needed if the scenario queries them or could violate safety, for example with
  /// a Byzantine fault or a disabled rule. Otherwise no replica acts on a sequence number once all
  /// low watermarks have passed it, so its record can be discarded.
  var needsPastRecords: Bool {
    let settings = configuration.settings
    return !settings.rulesOff.isEmpty || !settings.cluster.hasEnoughReplicas
      || statements.contains { statement in
        switch statement {
        case .command(let command): command.needsPastRecords
        case .expect(let condition), .controlExpectation(let condition),
          .timeCommand(.breakAt(let condition)):
          condition.needsPastRecords
        case .lesson(let line): line.needsPastRecords
        case .timeCommand, .say, .stop: false
        }
      }
  }
}

extension LessonLine {
  /// Whether this lesson statement may refer to old sequence numbers or requests.
  fileprivate var needsPastRecords: Bool {
    switch self {
    case .answer, .choice, .answerExplanation, .highlight, .conditionalText, .targetCondition,
      .goal, .solution, .freePlay, .task:
      true
    case .show, .focus, .bigMode, .presenterNote, .ask, .reveal, .allowedCommands, .limit, .hint:
      false
    }
  }
}

extension Command {
  fileprivate var needsPastRecords: Bool {
    switch self {
    case .runUntil(let condition, _): condition.needsPastRecords
    case .ifAny(let command), .among(_, let command): command.needsPastRecords
    case .step, .run, .deliver, .drop, .duplicate, .hold, .release, .each, .request, .load, .crash,
      .restart, .fire, .spreadTimers, .delay, .jitter, .holdLink, .cut, .lose, .duplicateLink,
      .heal, .partition, .timeout:
      false
    case .alter, .restartEmpty, .corruptState, .rule, .silence, .equivocate, .misbehave, .honest,
      .twin, .misbehaveClient, .honestClient, .forge:
      true
    }
  }
}

extension Condition {
  /// Whether evaluating the condition may require the records of old sequence numbers, requests or
  /// sent messages.
  fileprivate var needsPastRecords: Bool {
    switch self {
    case .phase, .accepted, .sent, .contains(_, _, .some, _), .executed(_, .some, _): true
    case .tentative, .rolledBack: true
    case .executed(_, nil, _), .view, .changing, .stable, .value, .crashed, .faulty, .refused,
      .notYet, .nothingNew, .acceptedRule, .measure, .contains(_, _, nil, _), .timer, .violated,
      .idle, .time:
      false
    case .disk(let inner): inner.needsPastRecords
    case .not(let inner), .among(_, let inner): inner.needsPastRecords
    case .and(let left, let right), .or(let left, let right):
      left.needsPastRecords || right.needsPastRecords
    }
  }
}
