package import Language
internal import PBFT
package import Simulation

/// One line of the What if menu.
///
/// Its large parts are stored indirectly, because unoptimised code keeps many copies on the stack.
package struct MenuItem: Hashable, Sendable {
  package indirect enum Effect: Hashable, Sendable {
    case commands([Command])
    case messages(MessageFault)
    /// A new cluster in which one setting has this value.
    case setting(Setting, String)
    /// Several entries, each in a row of its own.
    case schedule(FaultSchedule)
    case action(KeyAction)
    case open(path: String)
    case toggle(Group)
  }

  /// What a key does, and an entry offers too.
  package enum KeyAction: Sendable { case toggleLoad, undo, listFaults, startOver }

  /// The entries that one line of the menu opens.
  package enum Group: String, Sendable, CaseIterable {
    case crashes = "Crashes and restarts"
    case network = "Network"
    case byzantine = "Byzantine replicas"
    case viewChanges = "View changes"
    case clients = "Clients"
    case settings = "Cluster settings"
    case rules = "Without a rule"
    case undo = "Undo"
  }

  /// The entries that are one row with different values in its fields.
  ///
  /// Each has its own words, but a group lists only the first, and a search only the best.
  enum Family: Hashable, Sendable {
    case messages, equivocation, slowReplica, partition
    case setting(Setting)
  }

  /// How an item ranks among others that match a search as well.
  package enum Prominence: Sendable {
    case featured, ordinary, specialised
    /// The item is about a feature that this cluster does not use.
    case featureOff
  }

  /// A moment at which the fault begins, with the words for it.
  struct ChosenMoment: Hashable, Sendable {
    let moment: FaultMoment
    let words: String
  }

  /// The fault in force that a line shows.
  struct Active: Hashable, Sendable {
    let fault: Command
    /// The values of the line's fields before the user has changed any.
    let values: [FieldValue]
    /// Whether some of the fault's links no longer have it.
    let isPartial: Bool
  }

  package var group: Group?
  var family: Family?
  /// Whether the item takes several faults, or a fault at a certain moment.
  package var isCombined: Bool = false
  /// The words under which a search finds the item.
  package var title: String
  /// The line with its fields; nil if the title is all of it.
  var wording: QuestionSentence?
  /// Where the catalogue has the item, so that it can be built again with other values.
  var place: MenuCatalogue.Place?
  /// How the title fits into a sentence.
  var titleKind: QuestionPart.Kind = .clause
  /// The command's name or the kind of item, shown at the right.
  package let tag: String
  /// Further texts that name the item's rule or message, one on each line.
  var otherNames: String = ""
  /// Keywords that follow from the item's rule or setting, with commas between them.
  var keywords: String = ""
  /// The keywords and phrasings that students use for the item.
  var searchWords: SearchWords = .none
  package var explanation: String
  package var effect: Effect
  package var situation: Situation?
  /// The scenario that shows why a rule is needed, if no situation does.
  package var demoPath: String?
  package var acceptsSetUp: Bool = true
  /// Whether the user chooses the situation, among `Situation.timings`.
  package var hasTiming: Bool = false
  package var prominence: Prominence = .ordinary
  /// The item's place among the lines that are shown first.
  package var firstPagePosition: Int?
  @CopyOnWrite var active: Active? = nil
  var moment: ChosenMoment?
  /// Whether the title already says when the fault begins.
  var hasOwnMoment: Bool = false
  /// How long the fault lasts; nil if it is not repaired.
  var period: Duration?
  /// The cluster that is started for the question; nil for the present one.
  @CopyOnWrite var newCluster: OtherCluster? = nil
  /// Whether the item ends a fault that is in force.
  var isRepair: Bool = false
  var lateStartReason: String?
  /// Why a number or a node that was typed is invalid.
  package var refusal: String?

  var isSpecialised: Bool { prominence == .specialised || prominence == .featureOff }

  var featured: MenuItem {
    var item: MenuItem = self
    item.prominence = .featured
    return item
  }

  var withOwnMoment: MenuItem {
    var item = self
    item.hasOwnMoment = true
    return item
  }

  func listed(under group: Group, in family: Family? = nil) -> MenuItem {
    var item = self
    item.group = group
    item.family = family
    return item
  }

  func onFirstPage(at position: Int) -> MenuItem {
    var item = featured
    item.firstPagePosition = position
    return item
  }

  package var isActive: Bool { active != nil }
  package var isPartlyActive: Bool { active?.isPartial ?? false }

  /// Returns whether the item is the unchanged line of a fault in force, which it then repairs.
  package func repairsActiveFault(in world: World) -> Bool {
    active?.values == sentence(in: world).values
  }

  package var commands: [Command] {
    if case .commands(let commands) = effect { commands } else { [] }
  }

  /// The line as the menu first shows it, unless it is the general entry for messages.
  var shownText: String { wording?.text ?? title }

  package var opensLesson: Bool { if case .open = effect { true } else { false } }

  var isSetting: Bool { if case .setting = effect { true } else { false } }

  package var isAboutMessages: Bool { if case .messages = effect { true } else { false } }

  /// The name of the rule, setting or command.
  var name: String {
    if case .setting(let setting, _) = effect { return setting.keyword }
    if case .rule(let rule, _)? = commands.first { return rule.name }
    if case .action = effect { return tag }
    return isCombined || commands.isEmpty ? "" : tag
  }

  /// Whether the item is a fault or a repair in the current cluster.
  package var actsOnCluster: Bool {
    switch effect {
    case .commands, .messages, .schedule: newCluster == nil
    case .setting, .action, .open, .toggle: false
    }
  }

  /// Whether nothing comes before the item's first command, which is then given in the present state.
  package var startsWithItsCommand: Bool {
    actsOnCluster && situation == nil && moment == nil && !isActive
  }

  var onlyFaultyReplica: ReplicaID? {
    if case .messages(let fault) = effect {
      guard case .only(let recipient) = fault.recipients else { return fault.sender?.replicaID }
      return fault.sender?.replicaID ?? recipient.replicaID
    }
    let replicas = commands.compactMap(\.faultyReplica).uniqued()
    return replicas.count == 1 ? replicas[0] : nil
  }

  var isTimed: Bool { moment != nil || period != nil }

  /// Whether the user can choose the moment at which the item begins.
  var takesMoment: Bool {
    switch effect {
    case .commands, .messages: !hasOwnMoment
    case .schedule, .setting, .action, .open, .toggle: false
    }
  }

  /// Returns whether the user can choose a time after which all of the item's faults end.
  func takesPeriod(in world: World) -> Bool {
    // A command for a message in flight only supports a fault of its link.
    let faults = commands.filter { !$0.isWorkload && $0.reference == nil }
    let canAllEnd = !faults.isEmpty && faults.allSatisfy { world.repair(of: $0) != nil }
    let setUpLetsTimePass = situation?.continuesAfterFault ?? false
    return takesMoment && canAllEnd && !setUpLetsTimePass && !repairsActiveFault(in: world)
  }

  mutating func changeSetUp(by distance: Int) {
    guard hasTiming else { return acceptsSetUp.toggle() }
    situation = Situation.timings.element(distance, after: situation)
  }
}

extension MenuItem {
  /// Returns the general entry, whose words all come from its fault.
  static func general(_ fault: MessageFault) -> MenuItem {
    MenuItem(family: .messages, title: "", tag: "", explanation: "", effect: .messages(fault))
  }

  /// Returns the line that opens and closes a group.
  package static func heading(of group: Group, count: Int) -> MenuItem {
    MenuItem(
      title: group.rawValue, tag: "",
      explanation:
        "This group has \(count) \(noun("entry", for: count)). A search also covers closed groups.",
      effect: .toggle(group))
  }

  package static func lesson(_ title: String, number: Substring, question: String, path: String)
    -> MenuItem
  {
    MenuItem(
      title: title, tag: "lesson \(number)", explanation: question, effect: .open(path: path))
  }
}

extension MenuItem.ChosenMoment {
  init(_ found: FoundMoment) { self.init(moment: found.moment, words: found.words) }
}

extension [MenuItem] {
  /// The first entry of each family, and all entries without one.
  package var distinctRows: [MenuItem] {
    var families: Set<MenuItem.Family> = []
    return filter { $0.family.map { families.insert($0).inserted } ?? true }
  }
}
