internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Shows what other choices of VIEW-CHANGEs would do, and plays one of them.
extension ViewChangeTab {
  /// VIEW-CHANGEs that would give a request the other fate.
  struct OtherChoice: Sendable {
    @CopyOnWrite var fate: RequestFate
    let senders: [ReplicaID]
  }

  func choices(for table: ViewChangeTable, in scene: Scene) -> ViewChangeChoices? {
    guard let fates = table.requestFates, !scene.couldGiveAnswerAway else { return nil }
    return ViewChangeChoices(table.record, fates, reusing: cachedChoices)
  }

  /// Returns a choice for the selected sequence number, or else for the most surprising fate.
  func otherChoice(among choices: ViewChangeChoices, in table: ViewChangeTable) -> OtherChoice? {
    let n: SequenceNumber? = if case .sequence(let n) = selectedItem(in: table) { n } else { nil }
    return Self.otherChoice(for: n, among: choices, in: table)
  }

  private static func otherChoice(
    for n: SequenceNumber?, among choices: ViewChangeChoices, in table: ViewChangeTable
  ) -> OtherChoice? {
    var fates: [RequestFate] = table.requestFates?.fates ?? []
    if let n { fates.removeAll { $0.sequence != n } }
    for fate in fates {
      if let senders = choices.tally(of: fate).otherChoice {
        return OtherChoice(fate: fate, senders: senders)
      }
    }
    return nil
  }

  func choiceActions(in scene: Scene) -> [OfferedAction] {
    guard let fate = otherChoice?.fate else { return [] }
    let title: String =
      "Play a choice of VIEW-CHANGEs that \(fate.survives ? "drops" : "keeps") \(scene.formatter.name(of: fate.digest))"
    return [OfferedAction(action: .onTab(ViewChangeAction.playOtherChoice), title: title)]
  }

  /// Plays a choice in the latest view change, whatever the tab shows.
  static func playOtherChoice(for n: SequenceNumber?, _ context: inout ActionContext) {
    guard !context.scene.couldGiveAnswerAway else {
      return context.showError("other choices are hidden until every question and task is answered")
    }
    var tab: ViewChangeTab = ViewChangeTab()
    tab.viewChangeEvents.follow(context.history)
    let table: ViewChangeTable = tab.table(in: context.scene)
    tab.otherChoice = tab.choices(for: table, in: context.scene).flatMap {
      otherChoice(for: n, among: $0, in: table)
    }
    tab.playOtherChoice(in: table, &context)
  }

  func playOtherChoice(in table: ViewChangeTable, _ context: inout ActionContext) {
    guard let choice = otherChoice, let primary = table.primary else {
      return context.showError("no other choice of VIEW-CHANGEs changes a request's fate")
    }
    do throws(CommandError) {
      let plan: ChoicePlan = try ChoicePlan(
        choosing: choice.senders, for: table.record, in: context.history)
      guard plan.keeps(choice.fate) != choice.fate.survives else {
        throw CommandError("in that order, the replicas would send other VIEW-CHANGEs")
      }
      let words: String =
        "\(primary) uses the VIEW-CHANGEs of \(choice.senders.sorted().joinedAsList())"
      context.request(.playChoice(plan, words: words))
    } catch {
      context.showError(error.description)
    }
  }
}

extension Scene {
  /// Whether a task is unsolved, or the lesson has a question that is yet to be revealed.
  fileprivate var couldGiveAnswerAway: Bool {
    if hasOpenQuestion { return true }
    guard let lesson else { return false }
    let isSolved: Bool = lesson.assignmentProgress?.attempt.isSolved ?? false
    if lesson.taskStopIndex != nil, !isSolved { return true }
    let lastLine: Int? = latestStopIndex.flatMap(lesson.lineIndex(ofStop:))
    return lesson.scenario.lines.dropFirst(lastLine.map { $0 + 1 } ?? 0).contains {
      if case .lesson(.ask) = $0.statement { true } else { false }
    }
  }
}
