internal import Evidence
internal import Explanations
internal import Language
internal import Scenarios
package import PBFT
internal import Simulation

/// The menu's general entry: lose, delay, hold or duplicate some messages.
package struct MessageFault: Hashable, Sendable {
  package enum Verb: String, Sendable, CaseIterable { case lose, delay, hold, duplicate }

  enum Recipients: Hashable, Sendable {
    case anyone, only(Principal), allBut(ReplicaID)
  }

  enum Extent: Hashable, Sendable {
    case always
    /// The copies in flight, or else the next round of such messages, but none that is resent.
    case once
    /// Long enough for the timers to expire.
    case temporary
    /// Only in the current view or, for the messages of a view change, in the next.
    case inOneView
    case atRandom
  }

  package var verb: Verb = .lose
  package var kind: Message.Kind?
  var sender: Principal?
  var recipients: Recipients = .anyone
  var extent: Extent = .always
  var delay: Duration = .milliseconds(500)
  /// How long a temporary fault lasts, if that was typed.
  var period: Duration?
  /// The share of the messages that are lost or duplicated at random.
  var percent: Int = 33
  var isBothWays: Bool = false
  /// The view of a fault that is already in force.
  var fixedView: View?

  var sparesOne: Bool { if case .allBut = recipients { true } else { false } }

  func extents(in world: World) -> [Extent] {
    [.always, .once, .temporary] + (view(in: world) == nil ? [] : [.inOneView])
      + (verb == .lose || verb == .duplicate ? [.atRandom] : [])
  }

  /// The extent that shows how the protocol recovers, where a lasting loss would only stop it.
  func usualExtent(in world: World) -> Extent {
    guard verb == .lose, let role = kind?.role(in: world.settings.protocol) else { return .always }
    if kind == world.settings.protocol.viewChangeKinds.last, view(in: world) != nil {
      return .inOneView
    }
    return role == .ask || role == .answer || role == .elect ? .once : .always
  }

  func situation(in world: World) -> Situation {
    // The outcome sends a request for a lasting fault, but this one is over by then.
    if extent == .once || extent == .temporary, let client { return .requests(client, count: 1) }
    return kind.flatMap { Situation.needed(toSend: $0, isLasting: extent == .always, in: world) }
      ?? .request
  }

  /// The client that sends or receives the messages, if the fault names one.
  private var client: ClientID? {
    if case .client(let id)? = sender { return id }
    if case .only(.client(let id)) = recipients { return id }
    return nil
  }

  package func explanation(in context: QuestionContext) -> String {
    let effect: String =
      switch verb {
      case .lose: "are lost"
      case .delay: "take \(delay.textInLargestUnit) longer"
      case .hold: "are held back"
      case .duplicate: "arrive twice"
      }
    let sentence: String =
      switch extent {
      case .once:
        "All such messages of one round \(effect), but not those that are resent. The cluster runs until they have been sent."
      case .temporary: "Such messages \(effect) for that time, and then the links are healed."
      case .always, .inOneView: "Such messages \(effect) until the links are healed."
      case .atRandom: "Some such messages \(effect) until the links are healed."
      }
    let affectsCopies = extent == .once || affectsCopiesInFlight(in: context)
    return affectsCopies ? sentence : sentence + " Those in flight are not affected."
  }

  /// In an exercise, the copies in flight get commands of their own only if these are free.
  private func affectsCopiesInFlight(in context: QuestionContext) -> Bool {
    guard concernsCopiesInFlight, extent != .atRandom else { return false }
    guard context.countsCommands else { return true }
    let mayDrop = context.assignment?.allows("drop") ?? true
    return verb == .lose && mayDrop
  }

  /// False for a fault of whole links, which concerns only later messages, unless it is a short loss.
  private var concernsCopiesInFlight: Bool {
    kind != nil || extent == .once || extent == .temporary && verb == .lose
  }

  /// Adds the fault's commands, and returns false if it is to happen once but no such message is sent.
  func add(to script: inout CommandScript, with situation: Situation?, in context: QuestionContext)
    -> Bool
  {
    let patterns: [LinkPattern] = patterns(in: script.world)
    let forCopies: [Command] = patterns.flatMap {
      commandsForCopies($0, script.world, oneByOne: context.countsCommands)
    }
    if extent == .once, !forCopies.isEmpty {
      script.ask(forCopies)
      return true
    }
    let fault: [Command] =
      patterns.map(linkCommand) + (affectsCopiesInFlight(in: context) ? forCopies : [])
    let sentCount: Int = script.world.copiesSent
    func sendsMatch(_ events: [TraceEvent]) -> Bool {
      events.contains { event in
        guard case .send(_, let message, let from, let to, _) = event.kind else { return false }
        return patterns.contains { $0.matches(Link(from, to)) && $0.filter.matches(message) }
      }
    }
    let arisesAnyway: Bool =
      situation != .fullLog && (!forCopies.isEmpty || script.time { sendsMatch($1) } != nil)
    script.ask(fault, in: arisesAnyway ? nil : situation)
    if extent == .temporary {
      script.add([.run(period ?? script.world.outageTime)])
      script.heal(patterns)
    }
    guard extent == .once else { return true }
    // A new request is sent, and so affected, by the command itself.
    var wasSent: Bool = script.world.copiesSent > sentCount && kind == .request
    if !wasSent {
      let duration: Duration? = script.time { world, events in
        wasSent = wasSent || sendsMatch(events)
        return wasSent && (!world.hasImminentMessage || world.loadInterval != nil)
      }
      guard let duration else { return false }
      script.add([.run(duration)])
    }
    script.heal(patterns)
    return true
  }

  private func linkCommand(_ pattern: LinkPattern) -> Command {
    switch verb {
    case .lose: extent == .atRandom ? .lose(pattern, percent: percent) : .cut(pattern)
    case .delay: .delay(pattern, by: delay)
    case .hold: .holdLink(pattern)
    case .duplicate: .duplicateLink(pattern, percent: extent == .atRandom ? percent : 100)
    }
  }

  /// A link's fault affects only later messages, so those in flight need commands of their own.
  private func commandsForCopies(_ pattern: LinkPattern, _ world: World, oneByOne: Bool)
    -> [Command]
  {
    let action: CopyAction = verb == .hold ? .hold : .drop
    let copies: [MessageReference] = world.inFlightMessages(matching: pattern, for: action).map {
      .number($0.id)
    }
    guard !copies.isEmpty, concernsCopiesInFlight else { return [] }
    switch verb {
    case .duplicate: return copies.map(Command.duplicate)
    case .delay:
      return copies.map(Command.hold) + [.run(delay)] + copies.map(Command.release)
    case .lose, .hold:
      return oneByOne || kind == nil ? copies.map(action.command) : [.each(action, pattern)]
    }
  }

  private func patterns(in world: World) -> [LinkPattern] {
    let filter: MessageFilter = MessageFilter(
      kind, views: extent == .inOneView ? view(in: world).map { $0...$0 } : nil)
    let ends: [Principal?] =
      switch recipients {
      case .anyone: [nil]
      case .only(let node): [node]
      case .allBut(let id):
        world.machines.filter { $0 != id && .replica($0) != sender }.map(Principal.replica)
      }
    return ends.map { LinkPattern(from: sender, to: $0, bothWays: isBothWays, only: filter) }
  }

  /// Nil if the messages carry no view, or if the next ballot of Multi-Paxos cannot be foreseen.
  func view(in world: World) -> View? {
    if let fixedView { return fixedView }
    let name: ReplicationProtocol = world.settings.protocol
    guard let kind, kind != .checkpoint, !name.hasBallots,
      [.propose, .vote, .elect].contains(kind.role(in: name))
    else { return nil }
    let (requested, entered): (View, View?) = world.highestViews
    guard kind.role(in: name) == .elect, entered == requested else { return requested }
    return world.inFlight.contains { $0.message.kind == kind && $0.message.view == requested }
      ? requested : requested.next
  }
}

extension MessageFault {
  /// Returns the values that give a fault of the links; nil if the fields cannot express it.
  init?(_ fault: Command, in world: World) {
    guard let links = fault.linkPattern else { return nil }
    self.init(
      kind: links.filter.kind, sender: links.from,
      recipients: links.to.map { .only($0) } ?? .anyone,
      isBothWays: links.bothWays, fixedView: links.filter.views?.lowerBound)
    switch fault {
    case .delay(_, let time):
      verb = .delay
      delay = time
    case .holdLink: verb = .hold
    case .lose(_, let share):
      extent = .atRandom
      percent = share
    case .duplicateLink(_, 100): verb = .duplicate
    case .duplicateLink(_, let share):
      verb = .duplicate
      extent = .atRandom
      percent = share
    default: break
    }
    if fixedView != nil { extent = .inOneView }
    guard patterns(in: world).map(linkCommand) == [fault] else { return nil }
  }
}

extension World {
  /// How long a temporary fault of the network lasts.
  var outageTime: Duration { settings.viewChangeTimeout.doubled(2) }

  /// The correct backup that is the last to become the primary.
  var lastBackup: ReplicaID {
    let primary: ReplicaID = currentPrimary ?? ReplicaID(0)
    return correctReplicas.last { $0 < primary } ?? correctReplicas.last { $0 != primary }
      ?? primary
  }
}
