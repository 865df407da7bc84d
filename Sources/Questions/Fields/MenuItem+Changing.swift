internal import PBFT
internal import Simulation

/// Builds an entry again when one of its fields, or the state in which it begins, has changed.
extension MenuItem {
  /// Returns the entry with another value in a field of one of its clauses.
  func setting(_ value: FieldValue, clause: Int, in context: QuestionContext) -> MenuItem {
    switch (effect, value) {
    case (.schedule(var schedule), _):
      schedule.parts[clause].item = schedule.parts[clause].item.setting(
        value, clause: 0, in: context)
      var item = self
      item.effect = .schedule(schedule)
      item.title = schedule.words(in: context.world)
      return item
    case (.messages, .messages(_, let fault)):
      var item = self
      item.effect = .messages(fault)
      item.refusal = nil
      item.unusedOperands = []
      return item
    default:
      var subject = chosenSubject(in: context)
      subject.set(value)
      return rebuilt(about: subject, in: context)
    }
  }

  /// Returns the entry for another state, in which its replica may have another role.
  func moved(from old: QuestionContext, to new: QuestionContext) -> MenuItem {
    rebuilt(about: chosenSubject(in: old), in: new)
  }

  /// The subject that gives this entry, without the details that only follow from its replica.
  private func chosenSubject(in context: QuestionContext) -> MenuCatalogue.Subject {
    let values = wording?.values ?? []
    var subject = MenuCatalogue.Subject(replica: context.replica)
    let details: [QuestionField.Role] = [.parameter, .target]
    for value in values where !details.contains(value.role) { subject.set(value) }
    let usualValues = rebuilt(about: subject, in: context).wording?.values ?? []
    if usualValues != values { for value in values { subject.set(value) } }
    return subject
  }

  private func rebuilt(about subject: MenuCatalogue.Subject, in context: QuestionContext)
    -> MenuItem
  {
    guard let place, wording != nil else { return self }
    var item = MenuCatalogue(subject, in: context).item(at: place)
    if hasTiming || !stageWords.isEmpty { item.situation = situation }
    item.stageWords = stageWords
    item.omitsRole = omitsRole
    item.acceptsSetUp = acceptsSetUp
    item.moment = moment
    item.period = period
    item.newCluster = newCluster
    return active.map { item.activated(as: $0) } ?? item
  }
}
