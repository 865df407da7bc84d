internal import Evidence
package import Language
internal import Simulation

/// The kinds of quiz questions that can be generated from a state of the cluster.
package enum QuizKind: String, Hashable, Sendable, CaseIterable {
  case tolerance, overlap, messages, leader
  case phase
  case missingPrepares = "missing-prepares"
  case missingCommits = "missing-commits"
  case executes, refusal, window
  case replies, retry
  case checkpoint
  case preparedSet = "p-set"
  case newViewPrePrepares = "o-set"
  case newView = "new-view"
  /// Asks whether a replica joins a view change.
  case joins
  /// Asks what happens when some replicas crash.
  case losing

  /// The name of the kind, as typed after `--kind`.
  package var keyword: String { rawValue }

  /// A short description of what this kind of question asks.
  package var title: String {
    switch self {
    case .tolerance: "how many faults a cluster tolerates"
    case .overlap: "how many replicas two quorums share"
    case .messages: "how many messages a request costs"
    case .leader: "which replica is the primary of a view"
    case .phase: "which phase a sequence number has reached"
    case .missingPrepares: "how many PREPAREs are missing"
    case .missingCommits: "how many COMMITs are missing"
    case .executes: "which message lets a replica execute"
    case .refusal: "why a message is rejected"
    case .window: "which sequence numbers a replica accepts"
    case .replies: "how many replies a client still needs"
    case .retry: "what a client does when it gets no reply"
    case .checkpoint: "when a replica may discard log entries"
    case .preparedSet: "which prepared certificates a VIEW-CHANGE carries"
    case .newViewPrePrepares: "what a NEW-VIEW proposes"
    case .newView: "which replica sends the NEW-VIEW"
    case .joins: "when a replica joins a view change"
    case .losing: "what happens when replicas crash"
    }
  }

  /// The course topic that this kind of question tests.
  package var topic: CourseTopic {
    switch self {
    case .tolerance: .tolerance
    case .overlap: .quorumIntersection
    case .messages: .messageCost
    case .leader: .leader
    case .phase, .missingCommits, .executes: .voteCounts
    case .missingPrepares: .prepareQuorum
    case .refusal: .prePrepareChecks
    case .window: .watermarks
    case .replies: .replies
    case .retry: .retransmission
    case .checkpoint: .checkpoints
    case .preparedSet: .viewChange
    case .newViewPrePrepares: .newView
    case .newView: .newViewChecks
    case .joins: .viewChangeTriggers
    case .losing: .tolerance
    }
  }

  /// Generates a question of this kind, or returns nil if no such question fits the cluster's
  /// current state.
  func generateQuestion(_ world: World, _ randomSource: inout RandomSource) -> QuizItem? {
    let generator = QuizGenerator(world)
    guard generator.isStateCoveredByPaper || [.tolerance, .overlap, .messages].contains(self) else {
      return nil
    }
    let draft: QuizDraft? =
      switch self {
      case .tolerance: generator.faultToleranceQuestion(&randomSource)
      case .overlap: generator.quorumOverlapQuestion(&randomSource)
      case .messages: generator.messageCountQuestion(&randomSource)
      case .leader: generator.primaryOfViewQuestion(&randomSource)
      case .phase: generator.phaseQuestion(&randomSource)
      case .missingPrepares: generator.missingVotesQuestion(.prepare, &randomSource)
      case .missingCommits: generator.missingVotesQuestion(.commit, &randomSource)
      case .executes: generator.executionTriggerQuestion(&randomSource)
      case .refusal: generator.rejectingRuleQuestion(&randomSource)
      case .window: generator.watermarkQuestion(&randomSource)
      case .replies: generator.missingRepliesQuestion(&randomSource)
      case .retry: generator.clientRetryQuestion(&randomSource)
      case .checkpoint: generator.checkpointQuestion(&randomSource)
      case .preparedSet: generator.preparedSetQuestion(&randomSource)
      case .newViewPrePrepares: generator.newViewPrePreparesQuestion(&randomSource)
      case .newView: generator.newViewSenderQuestion(&randomSource)
      case .joins: generator.joinViewChangeQuestion(&randomSource)
      case .losing: generator.crashOutcomeQuestion(&randomSource)
      }
    return draft?.makeQuizItem(self, &randomSource)
  }
}
