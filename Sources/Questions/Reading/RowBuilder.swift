internal import Evidence
internal import PBFT
internal import Simulation

/// Builds the entries that the clauses of a sentence have chosen, with their fields filled in.
struct RowBuilder {
  private let subject: MenuCatalogue.Subject
  private let selection: MenuSelection
  private let context: QuestionContext
  /// The entries for one text mostly have the same moment, which takes a trial run to find.
  private var foundMoments: [FaultMoment: FoundMoment?] = [:]

  private var world: World { context.world }

  init(about subject: MenuCatalogue.Subject, selection: MenuSelection, in context: QuestionContext)
  {
    self.subject = subject
    self.selection = selection
    self.context = context
  }

  mutating func choice(for clauses: [(candidate: Candidate, isLater: Bool)]) -> MenuReader.Choice {
    var parts: [FaultSchedule.Part] = []
    var unused: [QuestionToken] = []
    var isSure = clauses.allSatisfy(\.candidate.isSure)
    var sharedMoment: [QuestionToken] = []
    for (candidate, isLater) in clauses {
      var clause = candidate.clause
      // A moment that stands first, as in "when R1 has prepared, …", holds for all that follows.
      if clause.moment.isEmpty, !isLater, candidate.item.takesMoment {
        clause.moment = sharedMoment
      }
      sharedMoment = clause.startsWithMoment || clause.moment == sharedMoment ? clause.moment : []
      var rows = candidate.filler.rows.map { row(candidate, with: $0, timedBy: clause) }
      let isRepair = rows[0].commands.first?.role == .repair && !parts.isEmpty
      // The earlier rows cause the fault, so the repair needs no set-up that does.
      if isRepair, rows[0].wording == nil { rows[0].situation = nil }
      // The time on the clock counts from the start, and not from the fault before.
      if clause.startsByClock, parts.contains(where: \.isLater) { isSure = false }
      // After "so", the words are a consequence, and no further fault.
      if !parts.isEmpty, clause.fault.first?.leadIn.contains("so") == true { isSure = false }
      // A repair at the moment of its fault would cancel it.
      let hasEvent = rows[0].moment.map { $0.moment.delay == nil } ?? false
      let follows = isLater || isRepair && !hasEvent || clause.moment.last?.means("later") == true
      let begins = follows && !clause.startsByClock
      rows.removeAll { row in !begins && parts.contains { $0.item == row } }
      parts += rows.enumerated().map { FaultSchedule.Part(item: $1, isLater: $0 == 0 && begins) }
      unused += candidate.unused
    }
    var choice = MenuReader.Choice(parts.count == 1 ? settled(parts[0].item) : schedule(of: parts))
    choice.item.refusal = parts.compactMap(\.item.refusal).first
    choice.unusedWords = unused.filter { $0.word != "," && !$0.typed.isEmpty }.map(\.typed)
    choice.isSure = isSure
    choice.hasWholeWords = clauses.allSatisfy(\.candidate.hasWholeWords)
    return choice
  }

  private func schedule(of parts: [FaultSchedule.Part]) -> MenuItem {
    MenuItem(
      title: "", tag: "", explanation: "The rows are one question.",
      effect: .schedule(FaultSchedule(parts: parts).settled(in: context)))
  }

  private func row(_ candidate: Candidate, with values: [FieldValue], timedBy clause: Clause)
    -> MenuItem
  {
    var item = candidate.item.setting(values, about: subject, in: context)
    if !clause.isSentence {
      item = selection.filling(item, about: subject, isSearch: true, in: context)
    }
    item.refusal = candidate.filler.problem
    guard item.takesMoment else { return item }
    let moment = MomentReader(clause.moment, about: item.onlyFaultyReplica, in: world).moment
    item.moment = (moment ?? impliedMoment(of: clause, for: item)).map {
      MenuItem.ChosenMoment(moment: $0, words: world.words(for: $0))
    }
    if let end = clause.end, !candidate.unused.contains(where: clause.endTokens.contains) {
      set(end, of: &item)
    }
    return item
  }

  /// "The new primary" supposes that a view change has begun, unless the entry's set-up begins one.
  private func impliedMoment(of clause: Clause, for item: MenuItem) -> FaultMoment? {
    let isAboutNewPrimary = clause.fault.contains { $0.phrase?.references == [.newPrimary] }
    guard isAboutNewPrimary, item.situation != .viewChangeWithRequest,
      item.onlyFaultyReplica == world.nextPrimary, !world.clusterView.isChanging
    else { return nil }
    var moment = FaultMoment(.sent(world.settings.protocol.viewChangeKinds[0], by: nil))
    moment.maySupposeViewChange = true
    return moment
  }

  private func set(_ end: Clause.End, of item: inout MenuItem) {
    let period: Duration
    switch end {
    case .after(let time): period = time
    case .afterAWhile: period = world.outageTime
    case .at(let time):
      let start = world.now + (item.moment?.moment.delay ?? .seconds(0))
      period = Duration(microseconds: max(time.microseconds - start.microseconds, 0))
      if item.moment != nil, item.moment?.moment.delay == nil {
        item.refusal = "a fault that begins at an event cannot end at a time; say how long it lasts"
      }
    }
    if period == .seconds(0) { item.refusal = "the fault must end after it has begun" }
    guard case .messages(var fault) = item.effect else {
      item.period = period
      return
    }
    fault.extent = .temporary
    fault.period = period
    item.effect = .messages(fault)
  }

  /// Returns the entry as it is at its moment, at which its replica may have another role.
  private mutating func settled(_ item: MenuItem) -> MenuItem {
    guard let moment = item.moment?.moment else { return item }
    let found = foundMoments[moment] ?? (try? MomentFinder(world, in: context).find(moment))
    foundMoments[moment] = .some(found)
    return found.map { item.beginning(at: $0, in: context) } ?? item
  }
}
