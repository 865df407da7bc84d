internal import Explanations
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Relates a description in plain English to the menu's entries.
extension FaultDescription {
  var situation: Situation? {
    switch stage {
    case .afterProposal: .proposal
    case .duringRequest: .preparedRequest
    case .afterRequest: .answeredRequest
    case .duringViewChange: .startedViewChange
    case .beforeLastProposal: .crashAfterProposal
    case nil: nil
    }
  }

  /// The words that add the stage to an entry's title.
  var stageWords: String {
    switch stage {
    case .afterProposal: " after the proposal"
    case .duringRequest: " in the middle of a request"
    case .afterRequest: " after a request"
    case .duringViewChange: " during a view change"
    case .beforeLastProposal: ", and the sender then crashes"
    case nil: ""
    }
  }

  /// Returns the faults in words, for a description that no entry has.
  func words(in world: World) -> String {
    faults.map { fault in
      // Only the general entry says how many messages a fault affects.
      MenuCatalogue.generalEntry(for: fault, in: world)?.words(in: world)
        ?? world.formatter.clause(for: fault)
    }.joinedAsList()
  }

  /// Returns the general entry for messages, if the description is of one kind or one message, in one direction.
  ///
  /// Unlike a command on a link, that entry also affects the messages in flight.
  func messageFault(in world: World) -> MessageFault? {
    guard var fault = linkFault, period == nil else { return nil }
    guard let kind = fault.kind else {
      // "A message is lost" does not mean that its link is cut.
      guard isSingleMessageOfAnyKind, stage == nil, fault.extent == .always, fault.verb != .delay
      else { return nil }
      fault.extent = .once
      return fault
    }
    let isInViewChange: Bool = kind.role(in: world.settings.protocol) == .elect
    guard stage == nil || stage == .duringViewChange && isInViewChange else { return nil }
    guard isAboutOneMessage, fault.extent == .always, fault.verb != .delay else { return fault }
    fault.extent = fault.usualExtent(in: world) == .inOneView ? .inOneView : .once
    return fault
  }

  private var linkFault: MessageFault? {
    guard faults.count == 1, let links = faults[0].linkPattern, !links.bothWays else { return nil }
    var fault: MessageFault = MessageFault(
      kind: links.filter.kind, sender: links.from,
      recipients: links.to.map { .only($0) } ?? .anyone)
    switch faults[0] {
    case .cut: break
    case .lose(_, let percent): (fault.extent, fault.percent) = (.atRandom, percent)
    case .delay(_, let time): (fault.verb, fault.delay) = (.delay, time)
    case .duplicateLink: fault.verb = .duplicate
    default: return nil
    }
    return fault
  }

  /// Returns an entry that has these faults and the typed words, and so supplies what they leave open.
  ///
  /// The order of the guesses is not used, because it changes whenever a phrasing is added.
  func entry(among found: [RankedItem]) -> MenuItem? {
    let exact = found.prefix(1).filter(\.isExact)
    let others = found.filter(\.mentionsEveryWord).sorted { $0.index < $1.index }
    return (exact + others).map(\.item).first(where: isAnswered)
  }

  private var isSingleMessageOfAnyKind: Bool {
    isAboutOneMessage && hasWordForMessage && linkFault?.kind == nil
  }

  /// Returns whether an entry has these faults, apart from what the words leave open.
  private func isAnswered(by item: MenuItem) -> Bool {
    guard startDelay == nil else { return false }
    if case .messages(let offered) = item.effect {
      if isSingleMessageOfAnyKind, offered.extent != .once { return false }
      guard let fault = linkFault, stage == nil, period == nil || offered.extent == .temporary
      else { return false }
      // If no node is named, the selection may supply one.
      let namesNoNode: Bool = fault.sender == nil && fault.recipients == .anyone
      let hasSameEnds: Bool =
        fault.sender == offered.sender && fault.recipients == offered.recipients
      let hasSameShare: Bool = fault.extent != .atRandom || fault.percent == offered.percent
      return fault.verb == offered.verb && fault.kind == offered.kind && hasSameShare
        && (namesNoNode || hasSameEnds)
    }
    // Any entry that reorders messages does what these words say.
    if faults.count == 1, case .jitter = faults[0], period == nil { return item.actsOnCluster }
    let offeredMoment: Situation? =
      item.situation?.isMoment == true ? item.situation : nil
    let repairsLater: Bool = item.situation == .repair
    let offeredFaults: [Command] = item.commands.filter { $0.isFault && $0.reference == nil }
    if period == .aWhile, case .crash(let id)? = item.situation { return faults == [.crash(id)] }
    let offered: Set<Command> = Set(offeredFaults.map(\.withoutDetails))
    let described: Set<Command> = Set(faults.map(\.withoutDetails))
    // An entry with several faults may add what makes them matter, such as a delay.
    let hasSameFaults: Bool =
      described.count > 1 ? offered.isSuperset(of: described) : offered == described
    return hasSameFaults && offeredMoment == situation && repairsLater == (period != nil)
  }
}

extension Command {
  /// The command without the details that a description may leave to the menu.
  fileprivate var withoutDetails: Command {
    switch withEndsInOrder {
    case .delay(let links, _), .jitter(let links, _): .delay(links, by: .seconds(1))
    case .partition: .partition([])
    case .equivocate(let id, _): .equivocate(id, Equivocation())
    case let command: command
    }
  }
}
