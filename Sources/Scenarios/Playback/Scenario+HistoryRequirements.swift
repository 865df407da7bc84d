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
        case .historyCommand(let command): command.needsPast
        case .lesson(.freePlay), .lesson(.task), .lesson(.outcome): true
        default: false
        }
      }
  }

  /// Whether the simulation must remember past messages, requests and results.
  ///
  /// This data is needed if the scenario queries it, or if safety could be violated, for example by
  /// a Byzantine fault. Otherwise, old data can be discarded, because correct replicas ignore
  /// sequence numbers below their low watermark.
  var needsPastMessagesAndResults: Bool {
    let settings = configuration.settings
    return !settings.rulesOff.isEmpty || !settings.cluster.hasEnoughReplicas
      || statements.contains { statement in
        switch statement {
        case .command(let command): command.needsPastMessagesAndResults
        case .expect(let condition), .expectWithAllRules(let condition),
          .historyCommand(.breakAt(let condition)):
          condition.needsPastMessagesAndResults
        case .lesson(let line): line.needsPastMessagesAndResults
        case .historyCommand, .say, .lessonStop: false
        }
      }
  }
}

extension LessonLine {
  /// Whether this line of a lesson may ask about past messages, requests or results.
  fileprivate var needsPastMessagesAndResults: Bool {
    switch self {
    case .answer, .choice, .answerExplanation, .highlight, .conditionalText, .targetCondition,
      .goal, .solution, .freePlay, .task, .outcome:
      true
    case .show, .focus, .bigMode, .storedValues, .omit, .terminalText, .picture, .presenterNote,
      .ask,
      .reveal, .allowedCommands, .limit, .hint, .questionMarker, .screen, .omittedSolution:
      false
    }
  }
}

extension Command {
  fileprivate var needsPastMessagesAndResults: Bool {
    switch self {
    case .runUntil(let condition, _): condition.needsPastMessagesAndResults
    case .ifAny(let command), .among(_, let command): command.needsPastMessagesAndResults
    case .step, .run, .deliver, .drop, .duplicate, .hold, .release, .each, .request, .load, .crash,
      .restart, .fire, .spreadTimers, .delay, .jitter, .holdLink, .cut, .lose, .duplicateLink,
      .heal, .partition, .timeout, .advance, .endView:
      false
    case .alter, .restartEmpty, .corruptState, .rule, .silence, .equivocate, .misbehave, .honest,
      .twin, .misbehaveClient, .honestClient, .forge:
      true
    }
  }
}

extension Condition {
  /// Whether the condition may ask about past messages, requests or results.
  fileprivate var needsPastMessagesAndResults: Bool {
    switch self {
    case .phase, .accepted, .sent, .contains(_, _, .some, _), .executed(_, .some, _): true
    case .tentative, .rolledBack: true
    case .executed(_, nil, _), .view, .changing, .stable, .value, .crashed, .faulty, .refused,
      .notYet, .nothingNew, .acceptedRule, .measure, .contains(_, _, nil, _), .timer, .violated,
      .idle, .time:
      false
    case .disk(let inner): inner.needsPastMessagesAndResults
    case .not(let inner), .among(_, let inner): inner.needsPastMessagesAndResults
    case .and(let left, let right), .or(let left, let right):
      left.needsPastMessagesAndResults || right.needsPastMessagesAndResults
    }
  }
}
