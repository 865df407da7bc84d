/// A topic that university courses on PBFT ask about, with a typical question and the relevant
/// section of the paper.
///
/// A lesson lists its topics in a `topic` line, from which the manual's index is generated.
package enum CourseTopic: String, Hashable, Sendable, CaseIterable {
  case introduction
  /// The number of faults that a cluster can tolerate.
  case tolerance
  case quorumIntersection = "quorum-intersection"
  case messageCost = "message-cost"
  case prepareQuorum = "prepare-quorum"
  case voteCounts = "vote-counts"
  case prePrepareChecks = "pre-prepare-checks"
  case withoutPreparePhases = "two-phases"
  case withoutCommitPhase = "no-commit"
  case equivocation, signatures, replies, retransmission, checkpoints, watermarks, leader
  case viewChange = "view-change"
  case newView = "new-view"
  case nullRequests = "null-requests"
  case highestViewWins = "highest-view"
  case newViewChecks = "new-view-checks"
  case exactlyOnce = "exactly-once"
  case viewChangeTriggers = "view-change-triggers"
  case asynchrony
  case slowPrimary = "slow-primary"
  case backupIgnoredByPrimary = "excluded-backup"
  case recovery, membership, macs, nondeterminism, tentative
  case otherProtocols = "other-protocols"
  case loneViewChange = "lone-view-change"
  case censorship, locks, batching, partitions

  /// The topic's keyword in a `topic` line.
  package var keyword: String { rawValue }

  package var question: String {
    switch self {
    case .introduction: "What problem does PBFT solve? What is a Byzantine fault?"
    case .loneViewChange: "What happens to a replica that times out alone?"
    case .censorship: "Can the primary ignore one client for ever?"
    case .locks: "How do prepared certificates relate to the locks of Tendermint and HotStuff?"
    case .batching: "How does batching reduce the cost of a request?"
    case .partitions: "What happens during a network partition, and after it heals?"
    case .tolerance: "How many faults can a cluster tolerate? Can 5 replicas tolerate 2?"
    case .quorumIntersection: "Why do any two quorums share a correct replica?"
    case .messageCost: "How many messages does one request cost with 7 replicas?"
    case .prepareQuorum: "Why 2f PREPAREs and not 2f + 1? May the primary send one?"
    case .voteCounts: "When is a request prepared, committed and executed?"
    case .prePrepareChecks: "Which conditions must a PRE-PREPARE meet?"
    case .withoutPreparePhases: "What breaks without the PRE-PREPARE and PREPARE phases?"
    case .withoutCommitPhase: "What breaks without the COMMIT phase?"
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
    case .highestViewWins: "Which of two prepared certificates for one sequence number wins?"
    case .newViewChecks: "Why do backups verify the NEW-VIEW? What could a faulty primary do?"
    case .exactlyOnce: "Is a request executed twice if a new view re-proposes it?"
    case .viewChangeTriggers: "When does a backup start a view change, and when does it join one?"
    case .asynchrony: "What does asynchrony break? Why does the timeout double?"
    case .slowPrimary: "What harm can a faulty primary do without being replaced?"
    case .backupIgnoredByPrimary: "How does a backup catch up if the primary leaves it out?"
    case .recovery: "What must a replica store on disk to restart safely?"
    case .membership: "How is a replica replaced while the cluster keeps running?"
    case .macs: "Why use MACs instead of signatures? What can they not prove?"
    case .nondeterminism: "How do replicas agree on non-deterministic values?"
    case .tentative: "What do read-only requests and tentative execution save?"
    case .otherProtocols: "How do Viewstamped Replication and Multi-Paxos compare with PBFT?"
    }
  }

  /// The section of the PBFT paper that covers the topic; empty if the paper does not cover it.
  package var section: String {
    switch self {
    case .introduction, .tolerance, .asynchrony, .partitions: "3"
    case .leader: "4"
    case .quorumIntersection: "4.5.1"
    case .batching, .messageCost, .prepareQuorum, .voteCounts, .prePrepareChecks,
      .withoutPreparePhases,
      .withoutCommitPhase,
      .equivocation:
      "4.2"
    case .signatures: "2"
    case .replies, .retransmission: "4.1"
    case .checkpoints, .watermarks: "4.3"
    case .exactlyOnce, .viewChange, .newView, .nullRequests, .highestViewWins, .newViewChecks,
      .slowPrimary, .censorship, .backupIgnoredByPrimary:
      "4.4"
    case .viewChangeTriggers, .loneViewChange: "4.5.2"
    case .nondeterminism: "4.6"
    case .tentative: "5.1"
    case .macs: "5.2"
    case .recovery, .membership, .otherProtocols, .locks: ""
    }
  }
}
