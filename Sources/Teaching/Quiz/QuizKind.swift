internal import Evidence
package import Language
internal import Search
internal import Simulation

/// The kinds of questions that the cluster can make about a moment.
package enum QuizKind: String, Hashable, Sendable, CaseIterable {
  case tolerance, overlap, messages, leader
  case phase
  case missingPrepares = "missing-prepares"
  case missingCommits = "missing-commits"
  case executes, refusal, window
  case replies, retry
  case checkpoint
  case prepared = "p-set"
  case proposals = "o-set"
  case newView = "new-view"
  case joins
  case losing

  /// How it is typed.
  package var word: String { rawValue }

  /// What it asks, in a few words.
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
    case .refusal: "which rule rejects a message"
    case .window: "which sequence numbers a replica accepts"
    case .replies: "how many replies a client still needs"
    case .retry: "what a client does when it gets no reply"
    case .checkpoint: "when a replica may discard log entries"
    case .prepared: "which prepared certificates a VIEW-CHANGE carries"
    case .proposals: "what a NEW-VIEW proposes"
    case .newView: "which replica sends the NEW-VIEW"
    case .joins: "when a replica joins a view change"
    case .losing: "what happens when replicas crash"
    }
  }

  /// What courses ask that this is a case of.
  package var topic: Topic {
    switch self {
    case .tolerance: .tolerance
    case .overlap: .intersection
    case .messages: .messages
    case .leader: .leader
    case .phase, .missingCommits, .executes: .tallies
    case .missingPrepares: .prepares
    case .refusal: .conditions
    case .window: .watermarks
    case .replies: .replies
    case .retry: .retransmission
    case .checkpoint: .checkpoints
    case .prepared: .viewChange
    case .proposals: .newView
    case .newView: .recomputing
    case .joins: .joining
    case .losing: .tolerance
    }
  }

  /// A question of this kind about a moment; nil where it gives none.
  func item(_ world: World, _ dice: inout Dice) -> QuizItem? {
    let moment = QuizMoment(world)
    let draft: Draft? =
      switch self {
      case .tolerance: moment.tolerance(&dice)
      case .overlap: moment.overlap(&dice)
      case .messages: moment.messageCount(&dice)
      case .leader: moment.leader(&dice)
      case .phase: moment.phase(&dice)
      case .missingPrepares: moment.missing(.prepare, &dice)
      case .missingCommits: moment.missing(.commit, &dice)
      case .executes: moment.executes(&dice)
      case .refusal: moment.refusal(&dice)
      case .window: moment.window(&dice)
      case .replies: moment.replies(&dice)
      case .retry: moment.retry(&dice)
      case .checkpoint: moment.checkpoint(&dice)
      case .prepared: moment.prepared(&dice)
      case .proposals: moment.proposals(&dice)
      case .newView: moment.newView(&dice)
      case .joins: moment.joins(&dice)
      case .losing: moment.losing(&dice)
      }
    return draft?.item(self, &dice)
  }
}
