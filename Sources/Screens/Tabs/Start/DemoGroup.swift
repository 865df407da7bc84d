internal import Language
package import PBFT

/// A heading under which the Start tab and `pbftscope demos` list scenarios.
///
/// The cases are in display order.
package enum DemoGroup: Hashable, Sendable, CaseIterable {
  case lectures
  case introduction
  /// Scenarios without a `topic` line, such as a user's own files.
  case other
  case topic(RuleDefinition.Topic)

  package static let allCases: [DemoGroup] =
    [.lectures, .introduction, .other] + RuleDefinition.Topic.allCases.map(topic)

  /// The first lessons: normal case, crash, slow link, equivocation and checkpoints.
  private static let introductoryLessons: [String] = [
    "0-introduction", "1-normal-case", "2-primary-crash", "3-delayed-link", "4-equivocation",
    "9-checkpoints",
  ]

  package var title: String {
    switch self {
    case .lectures: "A whole lecture: Space goes through it"
    case .introduction: "Start here: an introduction and five lessons"
    case .other: "Scenarios without a topic"
    case .topic(.normalCase): "The normal case and clients"
    case .topic(.quorums): "Quorums and fault tolerance"
    case .topic(.viewChanges): "View changes"
    case .topic(.timeouts): "Timeouts and network faults"
    case .topic(.byzantine): "Byzantine replicas and clients"
    case .topic(.checkpoints): "Checkpoints and state transfer"
    case .topic(.recovery): "Restarts and stable storage"
    case .topic(.macs): "MACs instead of signatures"
    case .topic(.optimisations): "Tentative execution, reads and digest replies"
    case .topic(.reconfiguration): "Reconfiguration"
    case .topic(.otherProtocols): "Viewstamped Replication, Multi-Paxos and other protocols"
    }
  }

  /// The groups that are not empty, each with the indices of its demos in their original order.
  package static func nonEmptyGroups(of demos: [DemoFile]) -> [(group: DemoGroup, indices: [Int])] {
    let indices: [DemoGroup: [Int]] = Dictionary(grouping: demos.indices) { demos[$0].group }
    return allCases.compactMap { group in indices[group].map { (group, $0) } }
  }

  /// Chooses the group under which a scenario is listed.
  ///
  /// The introductory lessons have their own group. The demo of a protocol rule is grouped by that
  /// rule's topic. Other scenarios are grouped by their first topic, or go under `other` if they
  /// have none.
  init(name: String, kind: DemoFile.Kind, topics: @autoclosure () -> [CourseTopic]) {
    if kind == .lecture {
      self = .lectures
    } else if kind == .lesson, Self.introductoryLessons.contains(name) {
      self = .introduction
    } else if kind == .rule, let rule = Rule(name: name) {
      self = .topic(rule.definition.topic)
    } else {
      self = topics().first.map(DemoGroup.init) ?? .other
    }
  }

  private init(_ topic: CourseTopic) {
    switch topic {
    case .messageCost, .prepareQuorum, .voteCounts, .prePrepareChecks, .withoutPreparePhases,
      .withoutCommitPhase,
      .replies,
      .retransmission, .nondeterminism, .introduction, .batching:
      self = .topic(.normalCase)
    case .tentative: self = .topic(.optimisations)
    case .tolerance, .quorumIntersection: self = .topic(.quorums)
    case .leader, .viewChange, .newView, .nullRequests, .highestViewWins, .exactlyOnce:
      self = .topic(.viewChanges)
    case .viewChangeTriggers, .asynchrony, .loneViewChange, .partitions: self = .topic(.timeouts)
    case .equivocation, .signatures, .newViewChecks, .slowPrimary, .censorship:
      self = .topic(.byzantine)
    case .checkpoints, .watermarks, .backupIgnoredByPrimary: self = .topic(.checkpoints)
    case .recovery: self = .topic(.recovery)
    case .macs: self = .topic(.macs)
    case .membership: self = .topic(.reconfiguration)
    case .otherProtocols, .locks: self = .topic(.otherProtocols)
    }
  }
}
