internal import Language
internal import PBFT
package import Simulation

extension [QuestionPart] {
  /// A few words for the time bar, such as "R0 slow", "R0 restarted" or "3 faults".
  package var shortLabel: String {
    var faults: [QuestionPart] = []
    for part in self {
      guard let command = part.command, !command.isFault else {
        faults.append(part)
        continue
      }
      faults.removeAll { $0.command.map(command.ends) ?? false }
    }
    let shown = faults.isEmpty ? Array(suffix(1)) : faults
    guard shown.allSatisfy({ $0.command != nil }) else { return shown.listOfLabels }
    let commands = shown.compactMap(\.command)
    guard commands.count > 1 else { return commands.first?.shortLabel ?? "" }
    return commands.allSatisfy { $0.messageAction != nil }
      ? "messages moved by hand" : "\(commands.count) faults"
  }

  /// A few words for each fault, repair and line of the menu, such as "R0 crashed, R0 restarted".
  package var listOfLabels: String {
    map { $0.command?.shortLabel ?? $0.text }.filter { !$0.isEmpty }.uniqued().joined(
      separator: ", ")
  }
}

extension Command {
  fileprivate func ends(_ fault: Command) -> Bool {
    if self == .heal(nil), case .heal = fault.repair { return true }
    return self == fault.repair
      || role == .repair && linkPattern != nil && linkPattern == fault.linkPattern
  }

  /// A few words such as "R0 slow"; empty unless the command is a fault or a repair.
  package var shortLabel: String {
    switch self {
    case .ifAny(let inner), .among(_, let inner): inner.shortLabel
    case .step, .run, .runUntil, .request, .load: ""
    case .crash(let id): "\(id) crashed"
    case .restart(let id): "\(id) restarted"
    case .restartEmpty(let id): "\(id) lost its disk"
    case .corruptState(let id): "\(id) corrupted"
    case .silence(let id): "\(id) silent"
    case .equivocate(let id, _): "\(id) equivocates"
    case .misbehave(let id, _), .twin(let id, _): "\(id) Byzantine"
    case .honest(let id): "\(id) repaired"
    case .misbehaveClient(let id, _): "\(id) faulty"
    case .honestClient(let id): "\(id) repaired"
    case .fire(let node, _): "\(node)'s timer fired"
    case .spreadTimers, .timeout: "timers changed"
    case .rule(_, let isOn): isOn ? "rule enabled" : "rule disabled"
    case .advance: "logs set up"
    case .endView: "view ended"
    case .forge: "message forged"
    case .deliver: "message delivered"
    case .drop: "message lost"
    case .duplicate: "message duplicated"
    case .hold: "message held"
    case .release: "message released"
    case .alter: "message altered"
    case .each(.drop, let links): links.shortLabel("lost")
    case .each(.hold, let links), .holdLink(let links): links.shortLabel("held")
    case .each: "messages moved by hand"
    case .partition: "partition"
    case .heal, .delay(_, .seconds(0)), .jitter(_, .seconds(0)), .lose(_, 0), .duplicateLink(_, 0):
      "links healed"
    case .delay(let links, _), .jitter(let links, _):
      links.soleNode.map { "\($0) slow" } ?? links.shortLabel("slow")
    case .cut(let links): links.shortLabel("cut")
    case .lose(let links, _): links.shortLabel("lost")
    case .duplicateLink(let links, _): links.shortLabel("duplicated")
    }
  }
}

extension LinkPattern {
  /// The sender, if the pattern has all of its messages.
  fileprivate var soleNode: Principal? { to == nil && filter == .everything ? from : nil }

  fileprivate func shortLabel(_ fate: String) -> String {
    guard let from, let to, filter == .everything else {
      return "\(filter.kind?.pluralName ?? "messages") \(fate)"
    }
    return bothWays ? "link \(from)-\(to) \(fate)" : "\(from) to \(to) \(fate)"
  }
}
