package import Language
internal import PBFT
internal import Simulation

/// What must be kept while a page is played.
extension Scenario {
  /// Whether something in it goes back in time, as a session does; worlds beside this one follow its history.
  package var needsHistory: Bool {
    session != nil || !otherProtocols.isEmpty
      || statements.contains { statement in
        switch statement {
        case .time(let command): command.needsPast
        // What is handed over is tried on a branch of its own.
        case .lesson(.free), .lesson(.task): true
        default: false
        }
      }
  }

  /// Whether a line asks for what may be long over, or lets something happen that is judged by it.
  ///
  /// Where all replicas are correct, and go by all rules, none acts on a number that lies below every h: what was
  /// agreed on there may be forgotten.
  var needsMemory: Bool {
    let settings = configuration.settings
    return !settings.rulesOff.isEmpty || !settings.cluster.hasRightSize
      || statements.contains { statement in
        switch statement {
        case .command(let command): command.needsMemory
        case .expect(let condition), .control(let condition), .time(.breakAt(let condition)):
          condition.needsMemory
        case .lesson(let line): line.needsMemory
        case .time, .say, .stop: false
        }
      }
  }
}

extension LessonLine {
  /// Whether what it asks may be long over.
  fileprivate var needsMemory: Bool {
    switch self {
    case .answer, .choice, .because, .point, .when, .until, .goal, .solution, .free, .task: true
    case .show, .focus, .big, .presenterNote, .ask, .reveal, .allow, .limit, .hint: false
    }
  }
}

extension Command {
  fileprivate var needsMemory: Bool {
    switch self {
    case .runUntil(let condition, _): condition.needsMemory
    case .ifAny(let command), .among(_, let command): command.needsMemory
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
  /// Whether it asks about a number, a digest or a request by name.
  fileprivate var needsMemory: Bool {
    switch self {
    case .phase, .accepted, .sent, .contains(_, _, .some, _), .executed(_, .some, _): true
    case .tentative, .rolledBack: true
    case .executed(_, nil, _), .view, .changing, .stable, .value, .crashed, .faulty, .refused,
      .notYet, .nothingNew, .acceptedRule, .measure, .contains(_, _, nil, _), .timer, .violated,
      .idle, .time:
      false
    case .disk(let inner): inner.needsMemory
    case .not(let inner), .among(_, let inner): inner.needsMemory
    case .and(let one, let other), .or(let one, let other): one.needsMemory || other.needsMemory
    }
  }
}
