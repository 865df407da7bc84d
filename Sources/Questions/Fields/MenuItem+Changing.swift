internal import PBFT
internal import Simulation

/// Builds an entry again when one of its fields, or the state in which it begins, has changed.
extension MenuItem {
  /// Returns the entry with another value in a field of one of its clauses.
  func setting(_ value: FieldValue, clause: Int, in context: QuestionContext) -> MenuItem {
    guard case .schedule(var schedule) = effect else {
      return setting([value], about: chosenSubject(in: context), in: context)
    }
    schedule.parts[clause].item = schedule.parts[clause].item.setting(value, clause: 0, in: context)
    var item = self
    item.effect = .schedule(schedule.settled(in: context))
    return item
  }

  /// Returns the entry with these values in its fields, and with those of `subject` in the others.
  func setting(
    _ values: [FieldValue], about subject: MenuCatalogue.Subject, in context: QuestionContext
  ) -> MenuItem {
    var item = self
    switch values.first {
    case nil: break
    case .messages(_, let fault):
      item.effect = .messages(fault)
      item.refusal = nil
    case .setting(let setting, let value):
      item = MenuCatalogue(subject, in: context).item(setting, value)
      item.acceptsSetUp = acceptsSetUp
      item.newCluster = newCluster
    default:
      var changed = subject
      for value in values { changed.set(value) }
      item = rebuilt(about: changed, in: context)
    }
    return item
  }

  /// Returns the entry as it is in another state, with the same values in its fields.
  func keepingValues(in context: QuestionContext) -> MenuItem {
    guard refusal == nil, !isSetting else { return self }
    return setting(
      wording?.values ?? [], about: MenuCatalogue.Subject(replica: context.replica), in: context)
  }

  func beginning(at found: FoundMoment, in context: QuestionContext) -> MenuItem {
    var item = keepingValues(in: context.moved(to: found.world))
    item.moment = ChosenMoment(found)
    return item
  }

  /// Returns the entry for another state, in which its replica may have another role.
  func moved(from old: QuestionContext, to new: QuestionContext) -> MenuItem {
    rebuilt(about: chosenSubject(in: old), in: new)
  }

  /// The subject that gives this entry, without the details that only follow from its replica.
  private func chosenSubject(in context: QuestionContext) -> MenuCatalogue.Subject {
    let values = wording?.values ?? []
    var subject = MenuCatalogue.Subject(replica: context.replica)
    let details: [QuestionField.Role] = [.parameter, .target, .audience(0), .audience(1)]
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
    if hasTiming { item.situation = situation }
    item.acceptsSetUp = acceptsSetUp
    item.moment = moment
    item.period = period
    item.newCluster = newCluster
    return active.map { item.activated(as: $0) } ?? item
  }
}
