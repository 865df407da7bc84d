internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The sentence of the general entry, and the values of its fields.
extension MessageFault {
  /// The values that the user can change, in the order of the sentence.
  package enum Field: Sendable {
    case verb, kind, sender, recipients, percent, extent, period, delay

    var digitMeaning: DigitMeaning? {
      switch self {
      case .sender, .recipients: .replica
      case .period, .delay: .time
      case .percent: .number
      case .verb, .kind, .extent: nil
      }
    }
  }

  /// Returns the sentence with all its fields.
  func sentence(in world: World) -> QuestionSentence { sentence(showsOpenFields: true, in: world) }

  /// Returns the sentence without the fields that are left open.
  func words(in world: World) -> String { sentence(showsOpenFields: false, in: world).text }

  private func sentence(showsOpenFields: Bool, in world: World) -> QuestionSentence {
    func field(_ field: Field) -> QuestionSentence {
      QuestionSentence(text(of: field, in: world), for: .messages(field, self))
    }
    let showsEnds = showsOpenFields || isBothWays
    var parts: [QuestionSentence] = ["\(field(.verb)) \(field(.kind))"]
    if showsEnds || sender != nil { parts.append(" from \(field(.sender))") }
    if showsEnds || recipients != .anyone { parts.append(" to \(field(.recipients))") }
    if isBothWays { parts.append(" and back") }
    if extent == .atRandom { parts.append(" \(field(.percent))") }
    // Words that spare one replica are otherwise read as being about one view.
    if showsOpenFields || extent != .always || sparesOne { parts.append(" \(field(.extent))") }
    if extent == .temporary { parts.append(" \(field(.period))") }
    if verb == .delay { parts.append(" by \(field(.delay))") }
    return QuestionSentence(joining: parts)
  }

  private func text(of field: Field, in world: World) -> String {
    switch field {
    case .verb: verb.rawValue
    case .kind: kind?.pluralName ?? "messages"
    case .sender: sender?.description ?? "anyone"
    case .recipients:
      switch recipients {
      case .anyone: "anyone"
      case .only(let node): "\(node)"
      case .allBut(let id): "all but \(id)"
      }
    case .percent: "\(percent)%"
    case .extent:
      switch extent {
      case .always: "always"
      case .once: "once"
      case .temporary: "for"
      case .inOneView: "in view \(view(in: world)?.name ?? "")"
      case .atRandom: "at random"
      }
    case .period: (period ?? world.outageTime).textInLargestUnit
    case .delay: delay.textInLargestUnit
    }
  }

  mutating func change(_ field: Field, by distance: Int, in world: World) {
    let nodes = world.machines.map(Principal.replica) + world.clients.map { .client($0.id) }
    switch field {
    case .verb: verb = Verb.allCases.element(distance, after: verb)
    case .kind: kind = ([nil] + world.messageKinds).element(distance, after: kind)
    case .sender: sender = ([nil] + nodes).element(distance, after: sender)
    case .recipients:
      let all = [.anyone] + nodes.map(Recipients.only) + world.machines.map(Recipients.allBut)
      recipients = all.element(distance, after: recipients)
    case .percent:
      let shares = [5, 10, 20, 33, 50, 75, 90, percent].uniqued().sorted()
      percent = shares.element(distance, after: percent)
    case .extent: extent = extents(in: world).element(distance, after: extent)
    case .period:
      let present = period ?? world.outageTime
      period = Duration.periods(with: present).element(distance, after: present)
    case .delay: delay = Duration.delays(with: delay).element(distance, after: delay)
    }
    if !extents(in: world).contains(extent) { extent = .always }
  }

  mutating func enter(_ entry: FieldEntry, into field: Field, in world: World) throws(CommandError)
  {
    switch field {
    case .sender: sender = .replica(try entry.replica(in: world))
    case .recipients:
      let id = try entry.replica(in: world)
      if case .allBut = recipients {
        recipients = .allBut(id)
      } else {
        recipients = .only(.replica(id))
      }
    case .percent:
      let share = try entry.number()
      guard (1...100).contains(share) else {
        throw CommandError("\(share)% is not a valid share", help: "type 1 to 100")
      }
      percent = share
    case .period: period = try entry.period()
    case .delay: delay = try entry.delay()
    case .verb, .kind, .extent: break
    }
  }
}

extension World {
  /// The kinds of message that this cluster can send.
  var messageKinds: [Message.Kind] {
    Message.Kind.all(under: settings).filter { $0 != .epoch || settings.isReconfigurable }
  }
}
