internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The words and fields for what a Byzantine replica does.
extension MenuCatalogue {
  /// The behaviours for which it is usual to choose the recipients.
  private static let kindsWithTarget: Set<FaultKind> = [
    .withhold, .wrongVotes, .lieToClients, .badMAC, .twoFaced, .twoNewViews,
  ]

  /// Returns the sentence for a fault without its subject, as in "withholds COMMITs from R3".
  func predicate(for fault: FaultSpecification) -> QuestionSentence {
    let action = action(of: fault)
    guard Self.kindsWithTarget.contains(fault.kind) || fault.target != .everything else {
      return action
    }
    let target = QuestionSentence(
      text(of: fault.target, for: fault.kind),
      for: .target(fault.target, isForClients: fault.kind == .lieToClients))
    return switch fault.kind {
    case .withhold: "\(action) from \(target)"
    case .lieToClients: "lies to \(target)"
    case .twoFaced, .twoNewViews: "\(action), deceiving \(target)"
    case .wrongVotes, .badMAC: "\(action) to \(target)"
    default: "\(action), in messages to \(target)"
    }
  }

  private func action(of fault: FaultSpecification) -> QuestionSentence {
    let title = fault.kind.title(under: world.settings)
    guard let parameter = fault.parameter else { return "\(title)" }
    func field(_ text: String) -> QuestionSentence {
      QuestionSentence(text, for: .parameter(parameter, of: fault.kind))
    }
    return switch parameter {
    case .message(let kind): "withholds \(field(kind.pluralName))"
    case .client(let client): "censors client \(field(client.description))"
    case .time(let time): "proposes slowly, \(field(time.textInLargestUnit)) late"
    case .count(let count): "repeats its votes \(field("\(count)")) times"
    case .view(let view): "\(title), to \(terms.view) \(field(view.name))"
    case .replica(let id): "impersonates \(field(id.description))"
    case .word(let word) where fault.kind == .wrongVotes: "sends votes with a wrong \(field(word))"
    case .word(let word): "\(title) (variant \(field(word)))"
    }
  }

  private func text(of target: FaultTarget, for kind: FaultKind) -> String {
    let everyone: String =
      switch kind {
      case .lieToClients: "clients"
      case .twoFaced, .twoNewViews: "some replicas"
      default: "everyone"
      }
    var parts = [target.recipients?.map(\.description).joinedAsList() ?? everyone]
    if let range = target.sequences {
      parts.append(
        "for seq " + Self.text(from: "\(range.lowerBound.number)", to: "\(range.upperBound.number)")
      )
    }
    if let range = target.views {
      parts.append(
        "in \(terms.view) " + Self.text(from: range.lowerBound.name, to: range.upperBound.name))
    }
    return parts.joined(separator: " ")
  }

  private static func text(from first: String, to last: String) -> String {
    first == last ? first : "\(first) to \(last)"
  }
}
