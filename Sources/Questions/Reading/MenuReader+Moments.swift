internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Reads a fault together with the moment at which it begins.
extension MenuReader {
  func isMoment(_ text: QuestionText, in context: QuestionContext) -> Bool {
    FaultMoment(text.text, about: context.replica, in: context.world) != nil
  }

  /// Reads a fault and its moment; `isFirst` says that the question has no earlier fault.
  mutating func part(
    for division: QuestionText.MomentDivision, about subject: ReplicaID?,
    avoiding used: [ReplicaID],
    isFirst: Bool, in context: QuestionContext
  ) -> FaultSchedule.Part? {
    let world = context.world
    func moment(about subject: ReplicaID?) -> FaultMoment? {
      FaultMoment(division.moment.text, about: subject, in: world)
    }
    func isFault(_ text: QuestionText, about subject: ReplicaID?) -> Bool {
      self.part(for: text, about: subject, avoiding: used, in: context) != nil
    }
    // In "when R1 has prepared, it crashes", the moment supplies the subject.
    let named = division.startsWithMoment ? moment(about: subject)?.replica : nil
    guard
      var part = part(for: division.fault, about: named ?? subject, avoiding: used, in: context),
      part.delay == nil, part.item.takesTypedMoment,
      let moment = moment(about: part.item.onlyFaultyReplica ?? subject)
    else { return nil }
    // In "R0 crashes and restarts when R1 has prepared", the moment is that of the repair.
    let mayEndInRepair = !division.startsWithMoment && part.item.period != nil
    if mayEndInRepair,
      division.fault.divisions.contains(where: { isFault($0.first, about: subject) })
    {
      return nil
    }
    // "R1 times out" is a fault too, which the words mean unless the run can lead to it.
    if division.joiner != .when, isFault(division.moment, about: nil) {
      let finder = MomentFinder(world, in: context)
      let canCome = isFirst ? (try? finder.find(moment)) != nil : division.joiner == .after
      guard canCome else { return nil }
    }
    part.item.stageWords = ""
    part.item.moment = MenuItem.ChosenMoment(moment: moment, words: world.words(for: moment))
    part.item.omitsRole = !isFirst || world.isAboutViewChange(moment)
    part.sharesMoment = division.startsWithMoment
    return part
  }
}

extension MenuItem {
  /// Of the set-ups that words can name, only that of "the new primary" goes with a moment.
  fileprivate var takesTypedMoment: Bool {
    takesMoment && (stageWords.isEmpty || situation == .startedViewChange)
  }
}

extension World {
  fileprivate func isAboutViewChange(_ moment: FaultMoment) -> Bool {
    if case .view = topic(of: moment, chosen: nil) { true } else { false }
  }
}
