internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Reads a question clause by clause.
extension MenuReader {
  private static let maxClauses: Int = 4

  /// Returns `earlier` followed by the parts of a text; nil if any clause is not understood.
  mutating func read(
    _ text: QuestionText, avoiding named: [ReplicaID], after earlier: [FaultSchedule.Part],
    isLater: Bool = false, in context: QuestionContext
  ) -> [FaultSchedule.Part]? {
    func adding(_ clause: QuestionText) -> [FaultSchedule.Part]? {
      guard var part = part(for: clause, avoiding: named, after: earlier, in: context) else {
        return nil
      }
      // A repair at the moment of its fault would cancel it.
      let isRepair: Bool = part.item.commands.first?.role == .repair
      part.isLater = isLater || isRepair && !earlier.isEmpty
      if let last = earlier.last, last.sharesMoment, !part.isLater, part.delay == nil,
        part.item.moment == nil
      {
        part.item.moment = last.item.moment
        part.sharesMoment = true
      }
      return earlier.last == part ? earlier : earlier + [part]
    }
    if let parts = adding(text) { return parts }
    guard earlier.count + 1 < Self.maxClauses else { return nil }
    for division in text.divisions {
      guard let first = adding(division.first) else { continue }
      let parts: [FaultSchedule.Part]? = read(
        division.second, avoiding: named, after: first, isLater: division.isInSequence, in: context)
      if let parts { return parts }
    }
    return nil
  }

  /// Reads one clause with any moment; one without a subject is about the node of the clause before it.
  private mutating func part(
    for text: QuestionText, avoiding named: [ReplicaID], after earlier: [FaultSchedule.Part],
    in context: QuestionContext
  ) -> FaultSchedule.Part? {
    let used: [ReplicaID] = named + earlier.flatMap(\.item.commands).compactMap(\.faultyReplica)
    let subject = earlier.last?.item.onlyFaultyReplica
    let divisions = text.momentDivisions.filter { isMoment($0.moment, in: context) }
    let isDescription = FaultDescription(text.text, in: context.world, avoiding: used) != nil
    guard !divisions.isEmpty, !isDescription else {
      return part(for: text, about: subject, avoiding: used, in: context)
    }
    for division in divisions {
      let part = part(
        for: division, about: subject, avoiding: used, isFirst: earlier.isEmpty, in: context)
      if let part { return part }
    }
    let hasUnreadMoment = divisions.contains { $0.joiner != .none }
    return hasUnreadMoment ? nil : part(for: text, about: subject, avoiding: used, in: context)
  }

  /// Reads a clause that has no moment, as it is or with `subject` in front.
  mutating func part(
    for text: QuestionText, about subject: ReplicaID?, avoiding used: [ReplicaID],
    in context: QuestionContext
  ) -> FaultSchedule.Part? {
    let wordings: [QuestionText] = [text] + (subject.map { [text.withSubject("\($0)")] } ?? [])
    for wording in wordings {
      let clause: Clause = Clause(text: wording, replicasInUse: used)
      let part: FaultSchedule.Part? = partsByClause[clause] ?? self.part(for: clause, in: context)
      partsByClause[clause] = .some(part)
      if let part { return part }
    }
    return nil
  }

  private mutating func part(for clause: Clause, in context: QuestionContext) -> FaultSchedule.Part?
  {
    let query: MenuQuery = MenuQuery(
      clause.text.text, about: MenuCatalogue.Subject(replica: context.replica), in: context.world,
      avoiding: clause.replicasInUse)
    if let description = FaultDescription(
      clause.text.text, in: context.world, avoiding: clause.replicasInUse)
    {
      return part(for: description, clause.text, query.subject, in: context)
    }
    if let reading = query.reading {
      let item = item(for: reading, of: query, in: context)
      return item.actsOnCluster ? FaultSchedule.Part(item: item) : nil
    }
    // A match of words ignores their order, so it reads only a simple clause.
    guard query.hasWordForFault, clause.text.divisions.isEmpty, !clause.text.hasPronoun,
      !isMoment(clause.text, in: context),
      let found = search(query, about: .nothing, in: context).first, found.isExact,
      found.item.actsOnCluster, found.item.group != .combined,
      !query.leavesOpenTheSubject(of: found.item),
      !found.addsNegation(to: query)
    else { return nil }
    return FaultSchedule.Part(item: found.item)
  }

  mutating func part(
    for description: FaultDescription, _ text: QuestionText, _ subject: MenuCatalogue.Subject,
    in context: QuestionContext
  ) -> FaultSchedule.Part {
    var subject: MenuCatalogue.Subject = subject
    if let replica = description.faults.first?.faultyReplica {
      subject.replica = replica
      subject.isNamed = true
    }
    var item: MenuItem = MenuCatalogue(subject, in: context).item(
      giving: description.faults,
      typedAs: description.words(in: context.world),
      among: items(about: subject, in: context), Self.explanation)
    if let fault = description.messageFault(in: context.world) {
      item = .general(fault)
    } else if let situation = description.situation {
      item.situation = situation
      item.stageWords = description.stageWords
    }
    item.period =
      switch description.period {
      case .time(let time): time
      case .aWhile: context.world.outageTime
      case nil: nil
      }
    return FaultSchedule.Part(item: item, delay: description.startDelay)
  }
}

extension MenuItem {
  var onlyFaultyReplica: ReplicaID? {
    if case .messages(let fault) = effect { return fault.sender?.replicaID }
    let replicas = commands.compactMap(\.faultyReplica).uniqued()
    return replicas.count == 1 ? replicas[0] : nil
  }
}

extension Command {
  /// The replica that the fault is at, or whose messages it affects.
  var faultyReplica: ReplicaID? {
    switch self {
    case .crash(let id), .restartEmpty(let id), .silence(let id), .equivocate(let id, _),
      .misbehave(let id, _), .fire(.replica(let id), _):
      return id
    default:
      guard let links = linkPattern, case .replica(let id)? = links.from,
        links.to == nil || !links.bothWays
      else { return nil }
      return id
    }
  }
}
