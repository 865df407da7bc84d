internal import Evidence
internal import Language
package import PBFT
package import Simulation

/// Sums up a round in one sentence, with its exceptions.
///
/// This is a class so that unoptimised closures do not copy the simulation.
package final class RoundFormatter {
  /// The order in which clauses are left out of a sentence that is too long.
  private enum Importance: Comparable { case otherEvent, exception, vote, viewChange, main }
  private typealias Clause = (text: String, importance: Importance)

  let summary: RoundSummary
  let world: World
  let formatter: EventFormatter

  /// The fates that the round's last NEW-VIEW decides, if there are any.
  let fates: RequestFates?

  /// The kinds of event whose reason an earlier round has given in full.
  private let explainedBefore: Set<RoundEvent.Kind>

  package init(_ round: Round, in history: History, explainedBefore: Set<RoundEvent.Kind> = []) {
    self.explainedBefore = explainedBefore
    let world: World = history.world(at: round.lastStep)
    fates = round.events.last { $0.kind == .newView }
      .flatMap { RequestFates(newViewAt: $0.step, upTo: round.lastStep, in: history) }
      .flatMap { $0.fates.isEmpty ? nil : $0 }
    (summary, self.world) = (RoundSummary(round, in: world), world)
    formatter = EventFormatter(world, usesRoundedTimes: true)
  }

  /// The versions of the sentence, longest first.
  package var sentences: [String] {
    let round: Round = summary.round
    return sentences(
      startingWith: round.foldedCount > 1
        ? "\(round.foldedCount) rounds later, " : round.wait.map { "after \($0.roughText), " } ?? ""
    )
  }

  /// Returns the versions of the sentence for a round that lies in the past.
  package func sentences(at time: Instant) -> [String] {
    sentences(startingWith: "at \(formatter.secondsText(time)): ")
  }

  /// The kinds of event whose reason this round or an earlier one gives in full.
  package var explained: Set<RoundEvent.Kind> {
    explainedBefore.union(summary.groups.filter { votes(behind: $0) != nil }.map(\.first.kind))
  }

  private func sentences(startingWith start: String) -> [String] {
    let full: [String] = versions(of: clauses(isBrief: false), startingWith: start)
    let brief: [String] = versions(of: clauses(isBrief: true), startingWith: start)
    return zip(full, brief).flatMap { [$0, $1] }.uniqued()
  }

  private func clauses(isBrief: Bool) -> [Clause] {
    (summary.round.kind == .failedViews ? failedViewClauses : eventClauses(isBrief: isBrief))
      + summary.affectedMessages.map { (clause($0), .exception) }
      + summary.exceptions.map { (clause($0.state, at: $0.nodes), .exception) } + earlierClauses
  }

  /// Returns the sentence with ever fewer clauses.
  private func versions(of all: [Clause], startingWith start: String) -> [String] {
    var clauses: [Clause] = all
    var versions: [String] = []
    while let index = clauses.indices.reversed().min(by: {
      clauses[$0].importance < clauses[$1].importance
    }) {
      let maxCount: Int = clauses[index].importance >= .vote ? 12 : 5
      if clauses.count <= maxCount {
        versions.append(world.asSentence(start + clauses.map(\.text).joined(separator: "; ")))
      }
      clauses.remove(at: index)
    }
    return versions
  }

  private func eventClauses(isBrief: Bool) -> [Clause] {
    let isAside: (RoundSummary.Group) -> Bool = {
      [.withholding, .rollback].contains($0.first.kind) && $0.first.roundKind == nil
    }
    let all: [RoundSummary.Group] = summary.groups.filter { $0.first.kind != .repeatedResend }
    let current: [RoundSummary.Group] = all.filter { !isFromBeforeWait($0) }
    // Each run of groups in which the same nodes act is one clause.
    var runs: [[RoundSummary.Group]] = []
    for group in current.filter({ !isAside($0) }) + current.filter(isAside) {
      if let last = runs.last?.last, continues(last, with: group) {
        runs[runs.count - 1].append(group)
      } else {
        runs.append([group])
      }
    }
    var explained: Set<RoundEvent.Kind> = explainedBefore
    let clauses: [Clause] = runs.map { run in
      let isFirst: Bool =
        votes(behind: run[0]) != nil && explained.insert(run[0].first.kind).inserted
      return (clause(run, isBrief: isBrief || !isFirst), importance(of: run[0]))
    }
    let earlierVotes: [RoundSummary.Group] = all.filter {
      isFromBeforeWait($0) && importance(of: $0) >= .vote
    }
    return clauses + earlierVotes.map { ("before the wait, " + clause([$0], isBrief: true), .vote) }
  }

  private func continues(_ last: RoundSummary.Group, with group: RoundSummary.Group) -> Bool {
    guard last.nodes == group.nodes, wholeClause(last) == nil, wholeClause(group) == nil else {
      return false
    }
    return importance(of: last) == importance(of: group)
      && [.main, .vote].contains(importance(of: group))
  }

  private static let viewChangeKinds: [RoundEvent.Kind] = [.timeout, .regularViewChange, .newView]

  private var earlierClauses: [Clause] {
    let resends: [RoundSummary.Group] = summary.groups.filter { $0.first.kind == .repeatedResend }
    let changes: [RoundSummary.Group] = summary.earlierGroups.filter {
      Self.viewChangeKinds.contains($0.first.kind)
    }
    let viewCount: Int = Set(changes.map(\.first.view)).count
    let listed: [RoundSummary.Group] = summary.earlierGroups.filter {
      viewCount < 2 || !Self.viewChangeKinds.contains($0.first.kind)
    }
    let areRegular: Bool =
      world.settings.rotationInterval != nil && !changes.contains { $0.first.kind == .timeout }
    let overview: String =
      areRegular
      ? "the view changes \(viewCount) times" : "\(viewCount) \(formatter.terms.view)s are tried"
    let clauses: [Clause] =
      (viewCount < 2 ? [] : [(overview, .viewChange)])
      + (listed + resends).map {
        (clause([$0], isBrief: true), importance(of: $0))
      }
    return clauses.map { ("in between, " + $0.text, $0.importance) }
  }

  /// A straggler from before the wait must not follow the words "after 2 s".
  private func isFromBeforeWait(_ group: RoundSummary.Group) -> Bool {
    summary.round.wait != nil && group.events.allSatisfy { $0.step < summary.round.opening.step }
  }

  private func importance(of group: RoundSummary.Group) -> Importance {
    switch group.first.kind {
    case _ where group.isMain || group.events.contains(where: \.violatesInvariant): .main
    case .proposal where summary.round.kind == .newView: .main
    case .timeout, .regularViewChange, .join, .moveOn, .newView, .command: .viewChange
    case .proposal, .acceptance, .prepared, .viewChangeVote, .unusualMessage, .retransmission: .vote
    case .rejection, .rollback, .fetch, .transfer, .result: .exception
    default: .otherEvent
    }
  }

  private var failedViewClauses: [Clause] {
    let requests: [RoundEvent] = summary.round.events.filter { $0.roundKind == .viewChange }
    let views: [View] = requests.compactMap(\.view).uniqued().sorted()
    let startCount: Int = Set(summary.round.events.filter { $0.kind == .newView }.map(\.view)).count
    let subject: String =
      views.count == 1
      ? "\(formatter.label(views[0])) is"
      : "\(views.count) more \(formatter.terms.view)s, up to \(formatter.label(views[views.count - 1])), are"
    let starts: String =
      views.count == 1
      ? startCount == 0 ? "it does not start" : "it starts"
      : startCount == 0
        ? "none starts"
        : startCount == views.count
          ? "each of them starts" : "\(startCount) of them \(agreeing("start", with: startCount))"
    let rejections: [RoundSummary.Group] = summary.groups.filter {
      $0.first.kind == .rejection && $0.first.message?.kind == .newView
    }
    let exception: String = world.settings.executesTentatively ? " except tentatively" : ""
    return [
      ("\(subject) tried, and no correct replica executes a request\(exception)", .main),
      (starts, .otherEvent),
    ] + rejections.suffix(1).map { (clause([$0], isBrief: true), .viewChange) }
  }

  private func clause(_ messages: RoundSummary.AffectedMessages) -> String {
    let (senders, recipients): ([Principal], [Principal]) = (
      messages.links.map(\.from).uniqued(), messages.links.map(\.to).uniqued()
    )
    let ends: String =
      (senders.count == 1 ? " from \(senders[0])" : "")
      + (recipients.count <= 2 ? " to \(recipients.names)" : "")
    let fate: String =
      switch messages.fate {
      case .lost: "lost"
      case .held: "held back"
      case .delayed: "delayed"
      }
    return messages.links.count == 1
      ? "one \(messages.kind.rawValue)\(ends) is \(fate)"
      : "\(messages.links.count) \(messages.kind.pluralName)\(ends) are \(fate)"
  }

  private func clause(_ state: RoundSummary.Exception, at nodes: [Principal]) -> String {
    let opening: RoundEvent = summary.round.opening
    return switch state {
    case .holds(let digest): "\(nodes.with("hold")) \(names([digest]))"
    case .lacksProposal:
      "\(nodes.with("have")) no proposal for \(opening.sequence?.label ?? "it")"
    case .lacks(let phase):
      "\(nodes.with("have")) not \(phase.name) \(requests(of: [opening]))"
    case .crashedPrimary(let view):
      "\(nodes.names), the \(formatter.terms.primary) of \(formatter.label(view)), has crashed"
    case .staysIn(let view): "\(nodes.with("are")) still in \(formatter.label(view))"
    }
  }

  func names(_ nodes: [Principal]) -> String {
    (nodes.count > 3 && nodes == world.machines.map(Principal.replica) ? "all " : "") + nodes.names
  }

  /// Names the events' requests, with their sequence numbers if the round has one request at several.
  func requests(of events: [RoundEvent]) -> String {
    let (digests, numbers): ([Digest], [SequenceNumber]) = (
      events.compactMap(\.digest).uniqued(), events.compactMap(\.sequence).uniqued()
    )
    let all: [RoundEvent] = summary.round.events
    guard
      digests.contains(where: { digest in
        Set(all.filter { $0.digest == digest }.map(\.sequence)).count > 1
      })
    else { return names(digests) }
    return numbers.count > 3
      ? "\(numbers.count) sequence numbers"
      : "\(names(digests)) at seq \(numbers.sorted().map { "\($0.number)" }.joinedAsList())"
  }

  func names(_ digests: [Digest]) -> String {
    guard digests.count <= 3 else {
      return "\(digests.count) \(world.settings.batchSize > 1 ? "batches" : "requests")"
    }
    return digests.map { $0 == Batch.null.digest ? "a null request" : formatter.phrase(for: $0) }
      .joinedAsList()
  }
}
