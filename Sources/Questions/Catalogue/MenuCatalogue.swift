internal import Language
package import PBFT
internal import Simulation

/// Lists everything that the What if menu offers in one state, except for lessons.
///
/// This is a class so that unoptimised closures do not copy the simulation.
package final class MenuCatalogue {
  /// The nodes and the values that the items are about.
  package struct Subject: Hashable, Sendable {
    package var replica: ReplicaID
    /// Whether the user has named the replica in the menu, so that no better one may replace it.
    package var isNamed: Bool = false
    package var client: ClientID?
    /// The values that the user has given an entry's fields.
    var peer: ReplicaID?
    var time: Duration?
    var direction: LinkDirection = .between
    var audiences: [[ReplicaID]]?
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
    case rules, actions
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
      case .messages: messageItems.map { $0.featured.listed(under: .network, in: .messages) }
      case .combined: countsCommands ? [] : combinedItems
      case .faults: otherItems
      case .byzantine: byzantineItems
      case .clients: clientItems.map { $0.listed(under: .clients) }
      case .reconfiguration: reconfigurationItems.map { $0.listed(under: .settings) }
      case .settings: settingItems
      case .rules: ruleItems.map { $0.listed(under: .rules) }
      case .actions: actionItems
      }
    for index in items.indices {
      items[index].isCombined = section == .combined
      items[index].place = Place(section: section, index: index)
    }
    return items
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

  /// The replica for a fault that is most instructive at a backup, but that the primary can have too.
  var preferredBackup: ReplicaID { selectedBackup(or: world.lastBackup) }

  /// Returns the selected replica, or another if only that has the fault which an item repairs.
  func replicaToRepair(_ hasFault: (ReplicaID) -> Bool) -> ReplicaID {
    subject.isNamed ? id : ([id] + world.machines).first(where: hasFault) ?? id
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
