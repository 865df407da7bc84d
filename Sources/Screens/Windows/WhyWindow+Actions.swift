internal import Cells
internal import Evidence
package import PBFT
package import Simulation

/// What is asked in the window of reasons, at which moment.
struct WhyQuestion: Hashable {
  let branch: Int
  let step: Int
  let replica: ReplicaID
  let sequence: SequenceNumber
  let milestone: Milestone
}

/// What the keys do in the window of reasons.
extension Model {
  func question(_ cell: WhyCell) -> WhyQuestion {
    WhyQuestion(
      branch: history.branches[history.branch].id, step: history.step, replica: replica,
      sequence: cell.sequence, milestone: cell.milestone)
  }

  /// Works the answer out once for each question, however often it is drawn.
  mutating func refreshWhyAnswer() {
    guard case .why(let cell)? = overlay else { return answered = nil }
    guard answered?.question != question(cell) else { return }
    answered = (question(cell), Scene(self).computeAnswer(cell))
  }

  /// Whether the key meant the window; others do what they always do.
  mutating func handleWhyKey(_ key: Key, _ cell: WhyCell) -> Bool {
    switch key {
    case .up: ask(cell, down: -1)
    case .down, .character("j"): ask(cell, down: 1)
    case .left: ask(cell, right: -1)
    case .right: ask(cell, right: 1)
    case .pageUp, .pageDown:
      var cell = cell
      cell.scroll = min(max(cell.scroll + (key == .pageUp ? -3 : 3), 0), 200)
      overlay = .why(cell)
    case .enter: carryOutRemedy(cell)
    default: return false
    }
    return true
  }

  /// Opens the window of reasons, or closes it.
  ///
  /// Of a crashed replica there is one thing to say: the window begins with a living one, and a digit leads back.
  mutating func toggleWhy() {
    if case .why? = overlay { return toggle(.why(askedCell)) }
    if world.isCrashed(replica),
      let other = world.machines.first(where: { !world.isCrashed($0) })
    {
      notice = Notice("\(replica) has crashed, so the window shows \(other)")
      replica = other
    }
    toggle(.why(askedCell))
  }

  private mutating func ask(_ cell: WhyCell, down: Int = 0, right: Int = 0) {
    let numbers = world.askedNumbers(at: replica)
    let n = min(max(cell.sequence.number + down, numbers.lowerBound), numbers.upperBound)
    let milestones = Milestone.all(in: world.settings.protocol)
    let here = milestones.firstIndex(of: cell.milestone) ?? 0
    let place = min(max(here + right, 0), milestones.count - 1)
    overlay = .why(WhyCell(SequenceNumber(n), milestones[place]))
  }

  private mutating func carryOutRemedy(_ cell: WhyCell) {
    guard let remedy = Scene(self).answer(cell).remedies.first else {
      notice = Notice(refusal: "there is no suggested command to run")
      return
    }
    performCommand(remedy)
  }
}

/// The cell of the phase grid that the Why window explains.
package struct WhyCell: Hashable, Sendable {
  package internal(set) var sequence: SequenceNumber
  package internal(set) var milestone: Milestone
  /// So many rows of the reasons are scrolled away.
  package internal(set) var scroll = 0

  init(_ sequence: SequenceNumber, _ milestone: Milestone) {
    self.sequence = sequence
    self.milestone = milestone
  }

  /// What one would ask about first: the lowest number that is not executed, where it is stuck.
  init(for replica: ReplicaID, in world: World) {
    let next = world.lastExecuted(of: replica).number + 1
    self.init(
      SequenceNumber(min(next, world.askedNumbers(at: replica).upperBound)), at: replica, in: world)
  }

  /// What one would ask about a number: the first stage that it lacks.
  init(_ sequence: SequenceNumber, at replica: ReplicaID, in world: World) {
    let milestones = Milestone.all(in: world.settings.protocol)
    let missing = milestones.first { !world.hasReached($0, sequence, at: replica) }
    self.init(sequence, missing ?? .executed)
  }
}
