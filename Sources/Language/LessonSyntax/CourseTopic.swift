/// A question that courses ask about PBFT in exams, exercise sheets and forums, with its section of
/// the paper.
///
/// A lesson lists its topics in a `topic` line, from which the manual's index is generated.
package enum CourseTopic: String, Hashable, Sendable, CaseIterable {
  case tolerance, intersection, messages, prepares, tallies, conditions
  case twoPhases = "two-phases"
  case noCommit = "no-commit"
  case equivocation, signatures, replies, retransmission, checkpoints, watermarks, leader
  case viewChange = "view-change"
  case newView = "new-view"
  case nullRequests = "null-requests"
  case highestView = "highest-view"
  case recomputing
  case onceOnly = "once-only"
  case joining, asynchrony
  case slowPrimary = "slow-primary"
  case dark, recovery, membership, macs
  case nondeterminism, tentative, others

  /// The topic's keyword in a `topic` line.
  package var word: String { rawValue }

  package var question: String {
    switch self {
    case .tolerance: "How many faults can a cluster tolerate? Can 5 replicas tolerate 2?"
    case .intersection: "Why do any two quorums share a correct replica?"
    case .messages: "How many messages does one request cost with 7 replicas?"
    case .prepares: "Why 2f PREPAREs and not 2f + 1? May the primary send one?"
    case .tallies: "When is a request prepared, committed and executed?"
    case .conditions: "Which conditions must a PRE-PREPARE meet?"
    case .twoPhases: "What breaks without the PRE-PREPARE and PREPARE phases?"
    case .noCommit: "What breaks without the COMMIT phase?"
    case .equivocation: "What happens when the primary equivocates?"
    case .signatures: "What stops a Byzantine replica from impersonating another?"
    case .replies: "Why does a client wait for f + 1 matching replies, not 1 or 2f + 1?"
    case .retransmission:
      "What happens when a reply is lost? Why is the request executed only once?"
    case .checkpoints: "Why does a stable checkpoint need 2f + 1 CHECKPOINTs and not f + 1?"
    case .watermarks: "What are the watermarks h and H for?"
    case .leader: "Which replica is the primary, and how many in a row can be faulty?"
    case .viewChange: "What does a VIEW-CHANGE contain, and why?"
    case .newView: "How does the new primary compute min-s, max-s and the set O?"
    case .nullRequests: "Why are there null requests?"
    case .highestView: "Which of two prepared certificates for one sequence number wins?"
    case .recomputing: "Why do backups verify the NEW-VIEW? What could a faulty primary do?"
    case .onceOnly: "Is a request executed twice if a new view re-proposes it?"
    case .joining: "When does a backup start a view change, and when does it join one?"
    case .asynchrony: "What does asynchrony break? Why does the timeout double?"
    case .slowPrimary: "What harm can a faulty primary do without being replaced?"
    case .dark: "How does a backup catch up if the primary leaves it out?"
    case .recovery: "What must a replica store on disk to restart safely?"
    case .membership: "How is a replica replaced while the cluster keeps running?"
    case .macs: "Why use MACs instead of signatures? What can they not prove?"
    case .nondeterminism: "How do replicas agree on non-deterministic values?"
    case .tentative: "What do read-only requests and tentative execution save?"
    case .others: "How do Viewstamped Replication and Multi-Paxos compare with PBFT?"
    }
  }

  /// The section of the PBFT paper that covers the topic; empty if the paper does not cover it.
  package var section: String {
    switch self {
    case .tolerance, .asynchrony: "3"
    case .leader: "4"
    case .intersection: "4.5.1"
    case .messages, .prepares, .tallies, .conditions, .twoPhases, .noCommit, .equivocation: "4.2"
    case .signatures: "2"
    case .replies, .retransmission: "4.1"
    case .checkpoints, .watermarks: "4.3"
    case .onceOnly, .viewChange, .newView, .nullRequests, .highestView, .recomputing, .slowPrimary,
      .dark:
      "4.4"
    case .joining: "4.5.2"
    case .nondeterminism: "4.6"
    case .tentative: "5.1"
    case .macs: "5.2"
    case .recovery, .membership, .others: ""
    }
  }

  /// Whether the topic has no lesson, exercise or quiz question.
  package var isUncovered: Bool { self == .nondeterminism }
}
