internal import Language
package import PBFT
internal import PromptLanguage
internal import Simulation

/// Lists everything that the What if menu offers in one state, except for lessons.
///
/// This is a class so that unoptimised closures do not copy the simulation.
package final class MenuCatalogue {
  /// The nodes and the number that the items are about.
  package struct Subject: Hashable, Sendable {
    package var replica: ReplicaID
    /// Whether the user has named the replica in the menu, so that no better one may replace it.
    package var isNamed: Bool = false
    /// Whether the text begins with the replica's role, as in "the primary loses its disk".
    var isNamedByRole: Bool = false
    package var client: ClientID?
    /// A second replica that was typed.
    var peer: ReplicaID?
    var quantity: FreeText.Value?
    /// The values that the user has given an entry's fields.
    var chosenTime: Duration?
    var parameters: [FaultKind: FaultSpecification.Parameter] = [:]
    var target: FaultTarget?
    var groups: [[Principal]]?

    package init(replica: ReplicaID, isNamed: Bool = false, client: ClientID? = nil) {
      self.replica = replica
      self.isNamed = isNamed
      self.client = client
    }
  }

  /// A list of items whose order is the same for every subject.
  enum Section: Sendable, CaseIterable {
    case common, repairs, messages, combined, faults, byzantine, clients, reconfiguration, settings
    case rules, link, actions
  }

  struct Place: Hashable, Sendable {
    let section: Section
    let index: Int
  }

  let context: QuestionContext
  let world: World
  let subject: Subject
  let countsCommands: Bool
  let terms: Terminology
  let primary: ReplicaID
  var id: ReplicaID { subject.replica }

  init(_ subject: Subject, in context: QuestionContext) {
    self.context = context
    world = context.world
    self.subject = subject
    countsCommands = context.countsCommands
    terms = world.settings.protocol.terms
    primary = world.currentPrimary ?? ReplicaID(0)
  }

  /// Of two items that match a search equally well, the earlier is listed first.
  var items: [MenuItem] { Section.allCases.flatMap(items(in:)) }

  func item(at place: Place) -> MenuItem { items(in: place.section)[place.index] }

  func items(in section: Section) -> [MenuItem] {
    var items: [MenuItem] =
      switch section {
      case .common: commonItems.map(\.featured)
      case .repairs: repairItems.map(\.featured)
      case .messages: messageItems
      case .combined: countsCommands ? [] : grouped(combinedItems, .combined)
      case .faults: grouped(otherItems, .faults)
      case .byzantine: grouped(byzantineItems, .byzantine)
      case .clients: grouped(clientItems, .clients)
      case .reconfiguration: grouped(reconfigurationItems, .reconfiguration)
      case .settings: grouped(settingItems, .settings)
      case .rules: grouped(ruleItems, .rules)
      case .link: [slowLinkItem]
      case .actions: actionItems
      }
    for index in items.indices where items[index].wording != nil {
      items[index].place = Place(section: section, index: index)
    }
    return items
  }

  private func grouped(_ items: [MenuItem], _ group: MenuItem.Group) -> [MenuItem] {
    items.map {
      var item: MenuItem = $0
      item.group = group
      return item
    }
  }

  func name(_ id: ReplicaID) -> String {
    "\(id == primary ? "the " + terms.primary : terms.backup) \(id)"
  }

  /// Returns the field for a replica, with its role.
  func field(_ id: ReplicaID) -> QuestionSentence { QuestionSentence(name(id), for: .replica(id)) }

  func field(_ client: ClientID) -> QuestionSentence {
    QuestionSentence("\(client)", for: .client(client))
  }

  func field(_ time: Duration) -> QuestionSentence {
    QuestionSentence(time.textInLargestUnit, for: .time(time))
  }

  /// Returns the field for a replica, without its role.
  func field(_ id: ReplicaID, as value: (ReplicaID) -> FieldValue) -> QuestionSentence {
    QuestionSentence("\(id)", for: value(id))
  }

  /// Returns the selected replica, or `other` if the fault needs a backup and the primary is selected.
  func selectedBackup(or other: ReplicaID) -> ReplicaID {
    subject.isNamed || id != primary ? id : other
  }

  /// Returns the replica for a fault that is most instructive at a backup, but that the primary can have too.
  var preferredBackup: ReplicaID {
    subject.isNamedByRole ? id : selectedBackup(or: world.lastBackup)
  }

  /// Returns the selected replica, or another if only that has the fault which an item repairs.
  func replicaToRepair(_ hasFault: (ReplicaID) -> Bool) -> ReplicaID {
    subject.isNamed ? id : ([id] + world.machines).first(where: hasFault) ?? id
  }

  /// The time that the user has chosen in a field, or else typed.
  var typedTime: Duration? {
    guard subject.chosenTime == nil, case .time(let time)? = subject.quantity else {
      return subject.chosenTime
    }
    return time
  }

  /// Creates an item; without `situation`, a single command gets the one from the tables.
  ///
  /// A search finds it under `title`, or else under the words of its sentence.
  func item(
    _ tag: String, _ sentence: QuestionSentence, _ commands: [Command], title: String? = nil,
    needs situation: Situation? = nil, isRepair: Bool = false, words: SearchWords = .none,
    _ explanation: String
  ) -> MenuItem {
    let situation: Situation? =
      situation ?? (commands.count == 1 ? Situation.needed(by: commands[0], in: world) : nil)
    let hasTiming: Bool =
      switch commands.first {
      case .crash, .silence, .cut, .partition, .delay: situation == nil && commands.count == 1
      default: false
      }
    return MenuItem(
      title: title ?? sentence.text, wording: sentence.values.isEmpty ? nil : sentence, tag: tag,
      searchWords: words, explanation: explanation, effect: .commands(commands),
      situation: situation,
      hasTiming: hasTiming, isRepair: isRepair)
  }

  var hasLinkFault: Bool {
    !world.networkFaults.isEmpty || world.inFlight.contains(where: \.isHeld)
  }
}
