internal import Explanations
internal import Language
internal import PBFT
package import Simulation

/// What an item says, as a line of the menu and as a question.
///
/// `world` is the state in which the fault begins.
extension MenuItem {
  /// Returns the line with its fields, without the moment and the period, which have their own.
  package func sentence(in world: World) -> QuestionSentence {
    QuestionSentence(joining: Array(rows(in: world).flatMap { [" ", $0] }.dropFirst()))
  }

  /// Returns the line, or a row for each fault of a question with several.
  package func rows(in world: World) -> [QuestionSentence] {
    let rows: [QuestionSentence] =
      switch effect {
      case .messages(let fault): [fault.sentence(in: world)]
      case .schedule(let schedule): schedule.rows(in: world)
      default: [wording ?? "\(title)"]
      }
    return ["\(clusterWords)\(rows[0])"] + rows.dropFirst()
  }

  /// Returns the question that the item asks.
  package func words(in world: World) -> String { faultWords(in: world) + timingWords }

  func faultWords(in world: World) -> String {
    if let active, repairsActiveFault(in: world) {
      return Self.words(repairing: active.fault, in: world)
    }
    return switch effect {
    case .messages(let fault): clusterWords + fault.words(in: world)
    case .schedule(let schedule): clusterWords + schedule.words(in: world)
    case .setting: clusterWords + title
    default: sentence(in: world).text
    }
  }

  var timingWords: String {
    let length = period.map { " for \($0.textInLargestUnit)" } ?? ""
    guard let moment else { return length }
    if moment.moment.isBefore { return "\(length) \(moment.words)" }
    guard let delay = moment.moment.delay else { return "\(length) when \(moment.words)" }
    return " after \(delay.textInLargestUnit)\(length)"
  }

  private var clusterWords: String {
    newCluster.map { "with \($0.words), " } ?? ""
  }

  private static func words(repairing fault: Command, in world: World) -> String {
    let repair = world.repair(of: fault) ?? fault
    if case .heal = repair, world.networkFaults.count > 1 { return "one fault of the network ends" }
    return world.formatter.clause(for: repair)
  }
}

/// The parts under which a question is recorded.
extension MenuItem {
  func questionParts(in world: World) -> [QuestionPart] {
    var first = self
    if case .schedule(let schedule) = effect { first = schedule.parts[0].item }
    return [QuestionPart(words(in: world), first.kindOfWords(in: world))]
  }

  private func kindOfWords(in world: World) -> QuestionPart.Kind {
    if repairsActiveFault(in: world) { return .clause }
    return if case .messages = effect { .imperative } else { titleKind }
  }
}
