internal import Language
internal import PBFT
internal import Simulation

/// One line of the What if menu.
struct MenuItem: Hashable, Sendable {
  enum Effect: Hashable, Sendable {
    case commands([Command])
    case messages(MessageFault)
    /// A new cluster in which one setting has this value.
    case setting(Setting, String)
    /// A new cluster as it was typed, and the commands to give in it.
    case cluster(Configuration, then: [Command])
    /// Several entries, or one with a timing of its own.
    case schedule(FaultSchedule)
    /// The action of a key.
    case action(Action)
    case open(path: String)
    case toggle(Group)
  }

  /// The entries that one line of the menu opens.
  enum Group: String, Sendable, CaseIterable {
    case combined = "Several steps at once"
    case faults = "More faults"
    case byzantine = "Byzantine behaviour"
    case clients = "Clients"
    case reconfiguration = "Reconfiguration"
    case settings = "Another cluster"
    case rules = "Rules"
    case lessons = "Lessons"
  }

  /// How an item ranks among others that match a search as well.
  enum Prominence: Sendable {
    /// The item is also shown before anything is typed.
    case featured
    /// The same, and it is on the first page, although it comes last among equal matches.
    case firstPage
    case ordinary, specialised
    /// The item is about a feature that this cluster does not use.
    case featureOff
  }

  var group: Group?
  var title: String
  /// How the title fits into a sentence.
  var titleKind: QuestionPart.Kind = .clause
  /// The command's name or the kind of item, shown at the right.
  let tag: String
  /// More words under which a search finds the item.
  var keywords: String = ""
  var explanation: String
  var effect: Effect
  var situation: Situation?
  /// The scenario that shows why a rule is needed, if no situation does.
  var demoPath: String?
  var acceptsSetUp: Bool = true
  /// Whether the user chooses the situation, among `Situation.timings`.
  var hasTiming: Bool = false
  var prominence: Prominence = .ordinary
  /// Whether the title is the text that the user has typed.
  var isTitledAsTyped: Bool = false
  var isActive: Bool = false
  /// Whether the item ends a fault that is in force.
  var isRepair: Bool = false
  var endsEveryFault: Bool = false
  var lateStartReason: String?
  /// Why the item does not fit a number or a node that was typed.
  var refusal: String?
  /// The typed numbers and nodes that the item has no use for.
  var unusedOperands: [String] = []

  var isSpecialised: Bool { prominence == .specialised || prominence == .featureOff }

  var featured: MenuItem {
    var item: MenuItem = self
    item.prominence = .featured
    return item
  }

  var commands: [Command] { if case .commands(let commands) = effect { commands } else { [] } }

  /// The name of the rule, setting or command.
  var name: String {
    if case .setting(let setting, _) = effect { return setting.keyword }
    if case .rule(let rule, _)? = commands.first { return rule.name }
    if case .action = effect { return tag }
    return group == .combined || commands.isEmpty ? "" : tag
  }

  /// Returns the question that the item asks.
  func words(in world: World) -> String {
    if case .messages(let fault) = effect { fault.words(in: world) } else { title }
  }

  /// Whether the item is a fault or a repair in the current cluster.
  var actsOnCluster: Bool {
    switch effect {
    case .commands, .messages, .schedule: true
    case .setting, .cluster, .action, .open, .toggle: false
    }
  }

  mutating func changeSetUp(by distance: Int) {
    guard hasTiming else { return acceptsSetUp.toggle() }
    let all: [Situation?] = Situation.timings
    situation = all[((all.firstIndex(of: situation) ?? 0) + distance + all.count) % all.count]
  }
}

extension MenuItem {
  /// Returns whether a typed text is the whole title.
  func isTitled(_ text: String) -> Bool { title.lowercased() == text.lowercased() }
}

/// The parts under which a question is recorded.
///
/// What the user has typed may be abbreviated, so its commands are recorded instead.
extension MenuItem {
  func questionParts(in world: World) -> [QuestionPart] {
    if isTitledAsTyped { return commands.map(QuestionPart.init) }
    guard case .schedule(let schedule) = effect else {
      return [QuestionPart(words(in: world), kindOfWords)]
    }
    if schedule.parts.contains(where: \.item.isTitledAsTyped) {
      return QuestionPart.parts(reading: title, in: Vocabulary(world.configuration))
    }
    return [QuestionPart(title, schedule.parts[0].item.kindOfWords)]
  }

  func questionParts(for cluster: Configuration, _ settings: [Setting], _ commands: [Command])
    -> [QuestionPart]
  {
    guard case .cluster = effect else { return [QuestionPart(title, titleKind)] }
    // The user has typed a cluster with the present settings, which only that text names.
    if settings.isEmpty { return QuestionPart.parts(reading: title, in: Vocabulary(cluster)) }
    return [QuestionPart(settings, of: cluster)] + commands.map(QuestionPart.init)
  }

  private var kindOfWords: QuestionPart.Kind {
    if case .messages = effect { .imperative } else { titleKind }
  }
}
