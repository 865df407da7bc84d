internal import Explanations
internal import Language
internal import PBFT
internal import PromptLanguage
package import Simulation

/// What an item says, as a line of the menu and as a question.
///
/// `world` is the state in which the fault begins.
extension MenuItem {
  /// Returns the line with its fields, without the moment and the period, which have their own.
  package func sentence(in world: World) -> QuestionSentence {
    let fault: QuestionSentence =
      switch effect {
      case .messages(let fault): fault.sentence(in: world)
      case .schedule(let schedule): schedule.sentence(in: world)
      default: (omitsRole ? wording?.withoutRoles : wording) ?? "\(title)"
      }
    return "\(clusterWords)\(fault)\(acceptsSetUp ? stageWords : "")"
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
    default: sentence(in: world).text
    }
  }

  var timingWords: String {
    let length = period.map { " for \($0.textInLargestUnit)" } ?? ""
    guard let moment else { return length }
    guard let delay = moment.moment.delay else { return "\(length) when \(moment.words)" }
    return " after \(delay.textInLargestUnit)\(length)"
  }

  private var clusterWords: String {
    newCluster.map { "with \($0.settings.cluster.replicaCount) replicas, " } ?? ""
  }

  private static func words(repairing fault: Command, in world: World) -> String {
    let repair = world.repair(of: fault) ?? fault
    if case .heal = repair, world.networkFaults.count > 1 { return "one fault of the network ends" }
    return world.formatter.clause(for: repair)
  }
}

/// The parts under which a question is recorded.
///
/// What the user has typed may be abbreviated, so its commands are recorded instead.
extension MenuItem {
  func questionParts(in world: World) -> [QuestionPart] {
    if isTitledAsTyped, !isTimed { return commands.map(QuestionPart.init) }
    var faults = [self]
    if case .schedule(let schedule) = effect { faults = schedule.parts.map(\.item) }
    if faults.contains(where: \.isTitledAsTyped) {
      return QuestionPart.parts(reading: words(in: world), in: Vocabulary(world.configuration))
    }
    return [QuestionPart(words(in: world), faults[0].kindOfWords(in: world))]
  }

  func questionParts(for cluster: Configuration, _ settings: [Setting], _ commands: [Command])
    -> [QuestionPart]
  {
    guard case .cluster = effect else { return [QuestionPart(title, titleKind)] }
    // The user has typed a cluster with the present settings, which only that text names.
    if settings.isEmpty { return QuestionPart.parts(reading: title, in: Vocabulary(cluster)) }
    return [QuestionPart(settings, of: cluster)] + commands.map(QuestionPart.init)
  }

  private func kindOfWords(in world: World) -> QuestionPart.Kind {
    if repairsActiveFault(in: world) { return .clause }
    return if case .messages = effect { .imperative } else { titleKind }
  }
}
