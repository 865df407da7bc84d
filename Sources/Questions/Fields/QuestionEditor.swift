internal import Language
internal import PBFT
package import Simulation

/// An entry of the menu whose fields are being changed, and the commands that it gives.
package struct QuestionEditor: Sendable {
  package private(set) var item: MenuItem
  package private(set) var plan: MenuItem.Plan
  package let context: QuestionContext
  /// The state from which the moments are sought, which is that of the item's new cluster if it has one.
  private let start: QuestionContext
  /// The state in which the fault begins.
  private var onset: QuestionContext
  /// The moments, which are found when their field is first used.
  private var offer: MomentOffer?
  private var delay: Duration = .seconds(1)

  package init(_ item: MenuItem, in context: QuestionContext) {
    self.item = item
    self.context = context
    plan = item.plan(in: context)
    start = item.newCluster.map { QuestionContext(newCluster: $0.configuration) } ?? context
    onset = start
    if let moment = item.moment?.moment, let found = try? finder.find(moment) {
      onset = start.moved(to: found.world)
      delay = moment.delay ?? delay
    }
  }

  package var sentence: QuestionSentence { item.sentence(in: onset.world) }

  package var rows: [QuestionSentence] { item.rows(in: onset.world) }

  package var repairsActiveFault: Bool { item.repairsActiveFault(in: onset.world) }

  /// The fields that are not part of the sentence.
  package var detailFields: [QuestionField] {
    // In an exercise, the student must bring a moment about.
    let offersTiming = !context.countsCommands
    let hasMoment = item.moment != nil || offersTiming && item.takesMoment
    let hasPeriod = item.period != nil || offersTiming && item.takesPeriod(in: onset.world)
    let fields: [QuestionField?] = [
      hasMoment ? .when : nil, hasPeriod ? .period : nil, plan.setUp == nil ? nil : .setUp,
    ]
    return fields.compactMap(\.self)
  }

  package var fields: [QuestionField] { sentence.pieces.compactMap(\.field) + detailFields }

  package func text(of field: QuestionField) -> String {
    switch field {
    case .value: return piece(for: field)?.text ?? ""
    case .when:
      guard let chosen = item.moment else { return "now" }
      return chosen.words + (chosen.moment.isArranged ? " (arranged)" : "")
    case .period: return item.period?.textInLargestUnit ?? "until repaired"
    case .setUp: return item.acceptsSetUp ? plan.setUp ?? "none" : "none"
    }
  }

  /// Says where the chosen moment stands among those on offer, and how it comes about.
  package var momentExplanation: String {
    guard let offer else { return "The arrows choose among the moments that this run will reach." }
    let index = offer.moments.firstIndex { $0.moment == chosenMoment }
    let count = offer.moments.count + 1
    guard let index else {
      return
        "There are \(count) moments. They are about \(offer.replica); a digit chooses another replica."
    }
    return (["Moment \(index + 2) of \(count)."] + offer.moments[index].remarks).joined(
      separator: " ")
  }

  /// Nil if the field takes no digits.
  package func digitMeaning(in field: QuestionField) -> DigitMeaning? {
    switch field {
    case .value: piece(for: field)?.value?.digitMeaning
    case .when: item.moment?.moment.delay == nil ? .replica : .time
    case .period: .time
    case .setUp: nil
    }
  }

  /// Gives a field its next or previous value.
  package mutating func change(_ field: QuestionField, by distance: Int) {
    switch field {
    case .value(_, let clause):
      guard let value = piece(for: field)?.value else { return }
      let moved = value.moved(by: distance, faulty: faultyReplica(in: clause), in: onset.world)
      item = item.setting(moved, clause: clause, in: onset)
    case .when:
      let offer = offer ?? newOffer
      self.offer = offer
      let next = ([nil] + offer.moments.map(\.moment)).element(distance, after: chosenMoment)
      choose(offer.moments.first { $0.moment == next })
    case .period:
      item.period = ([nil] + Duration.periods(with: item.period)).element(
        distance, after: item.period)
    case .setUp:
      // These set-ups are moments themselves.
      if item.hasTiming { choose(nil) }
      item.changeSetUp(by: distance)
    }
    replan()
  }

  /// Gives a field the value that has been typed into it so far.
  ///
  /// - Throws: `CommandError` if the field cannot have that value; nothing changes then.
  package mutating func enter(_ entry: FieldEntry, into field: QuestionField) throws(CommandError) {
    switch field {
    case .value(_, let clause):
      guard let value = try piece(for: field)?.value?.entering(entry, in: onset.world) else {
        return
      }
      item = item.setting(value, clause: clause, in: onset)
    case .when where item.moment?.moment.delay != nil:
      let time: Duration = try entry.period()
      choose(try finder.find(FaultMoment(.timePassed(time))))
      delay = time
      offer = newOffer
    case .when:
      let replica = try entry.replica(in: start.world)
      if let moment = item.moment?.moment { choose(try finder.find(moment.about(replica))) }
      offer = MomentOffer(about: replica, before: replica, waiting: delay, in: start)
    case .period: item.period = try entry.period()
    case .setUp: return
    }
    replan()
  }

  private var finder: MomentFinder { MomentFinder(start.world, in: start) }

  /// The item's moment in the form in which the field offers it.
  private var chosenMoment: FaultMoment? {
    item.moment.map {
      FaultMoment($0.moment.event, about: $0.moment.topic, isBefore: $0.moment.isBefore)
    }
  }

  private var newOffer: MomentOffer {
    let actor = faultyReplica(in: 0) ?? replicaForMoments
    return MomentOffer(about: replicaForMoments, before: actor, waiting: delay, in: start)
  }

  private func piece(for field: QuestionField) -> QuestionSentence.Piece? {
    sentence.pieces.first { $0.field == field }
  }

  private func faultyReplica(in clause: Int) -> ReplicaID? {
    sentence.pieces.filter { $0.clause == clause }.compactMap(\.value?.faultyReplica).first
  }

  /// The faulty replica if it is a running backup, because a primary passes few phases of its own.
  private var replicaForMoments: ReplicaID {
    let world = start.world
    let backups = world.machines.filter { $0 != world.currentPrimary && !world.isCrashed($0) }
    let faulty = faultyReplica(in: 0).flatMap { backups.contains($0) ? $0 : nil }
    return offer?.replica ?? item.moment?.moment.replica ?? faulty ?? backups.first ?? start.replica
  }

  private mutating func choose(_ found: FoundMoment?) {
    guard found != nil || item.moment != nil else { return }
    let new = found.map { start.moved(to: $0.world) } ?? start
    if item.hasTiming { item.situation = nil }
    item.moment = found.map(MenuItem.ChosenMoment.init)
    item = item.moved(from: onset, to: new)
    onset = new
  }

  private mutating func replan() {
    if repairsActiveFault { item.period = nil }
    plan = item.plan(in: context)
  }
}
