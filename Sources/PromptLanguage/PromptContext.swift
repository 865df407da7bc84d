package import Language
internal import PBFT
package import Simulation

/// The current state needed to interpret a typed line, such as which replica `primary` means.
package struct PromptContext: Sendable {
  package let vocabulary: Vocabulary
  private let configuration: Configuration
  /// The running simulation; nil when parsing a file, because that happens before anything has run.
  private let world: World?
  /// The replica named in the line that the user typed, if any; example commands use this replica.
  var mentionedReplica: String?

  /// The name of the current tab, as written in the `show` command.
  package var currentTabName: String = "cluster"

  /// Whether the line will run in a state that is not known yet, as in a file or after a `;`.
  var isStateUnknown: Bool = false

  /// The value of a variable that depends on an unknown state; no valid line can contain it.
  static let unknownValue: String = "\u{1}"

  package init(_ world: World) { self.init(world.configuration, world) }

  init(_ configuration: Configuration, _ world: World? = nil) {
    self.vocabulary = Vocabulary(configuration)
    self.configuration = configuration
    self.world = world
  }

  /// Expands a command template, such as `crash $primary`, into command lines.
  ///
  /// A variable yields one line for each of its values. For example, `crash $backups` yields one
  /// line per running backup, and no line if there are none. `$1`, `$2` and so on take their values
  /// from `arguments`.
  package func expand(_ template: String, _ arguments: [[String]] = []) -> [String] {
    template.split(separator: ";").flatMap { pattern -> [String] in
      let parts: [Substring] = pattern.split(separator: "$", omittingEmptySubsequences: false)
      return parts.dropFirst().reduce([String(parts[0])]) { lines, part in
        let argumentNumber: Int? = part.first?.wholeNumberValue
        let name: Substring =
          argumentNumber == nil ? part.prefix(while: \.isLetter) : part.prefix(1)
        let values: [String] = argumentNumber.map { arguments[$0 - 1] } ?? values(of: String(name))
        return lines.flatMap { line in values.map { line + $0 + part[name.endIndex...] } }
      }
    }
  }

  /// Returns the values to substitute for a variable in a command template, such as the backups'
  /// names for `$backups`.
  func values(of variable: String) -> [String] {
    if isStateUnknown, !hasFixedValue(variable) { return [Self.unknownValue] }
    return switch variable {
    case "replicas": names(members)
    case "primary": names(members.filter { $0 == primary })
    case "backups": names(primary == nil ? [] : backups)
    case "backup": names(primary == nil ? [] : backups.suffix(1))
    case "running": names(runningMembers)
    case "crashed": names(vocabulary.replicas.filter { world?.isCrashed($0) == true })
    case "byzantine": names(vocabulary.replicas.filter { world?.firstActiveFault(of: $0) != nil })
    case "suspecting": names(viewChangeInitiators)
    case "client": vocabulary.clients.prefix(1).map(\.description)
    case "next": (world?.inFlight ?? []).prefix(1).map { "#\($0.id)" }
    case "epoch": ["\(world?.members.epoch ?? 0)"]
    // A spare is a replica that can be added to the cluster. If none is configured, substitute an
    // ordinary replica. The command then fails with an error that explains how to configure spares.
    case "spare" where !vocabulary.hasAdministrator: [exampleReplica]
    case "spare": names(vocabulary.replicas.filter { !members.contains($0) }.prefix(1))
    case "nexttab": [tab(after: 1)]
    case "previoustab": [tab(after: TabSelection.tabNames.count - 1)]
    // The remaining variables appear in example commands. Each has exactly one value, so that an
    // example expands to exactly one line.
    case "replica": [exampleReplica]
    case "other": [names(runningMembers + members).first { $0 != exampleReplica } ?? "R0"]
    case "down": [mentionedReplica ?? values(of: "crashed").first ?? exampleReplica]
    case "faulty": [mentionedReplica ?? values(of: "byzantine").first ?? exampleReplica]
    case "message": [values(of: "next").first ?? "COMMIT R0>R1 if any"]
    case "halves": [clusterHalvesText]
    default: preconditionFailure("there is no variable $\(variable)")
    }
  }

  /// Returns whether a variable depends only on the cluster's settings, or occurs only in examples.
  private func hasFixedValue(_ variable: String) -> Bool {
    ["client", "replica", "other", "down", "faulty", "message"].contains(variable)
      || (["replicas", "halves", "epoch"].contains(variable) && !vocabulary.hasAdministrator)
  }

  /// Returns the text of a `world` command, which configures a new cluster.
  ///
  /// The command applies `changes`, such as `n=7`. It keeps the other current settings unless
  /// `changes` sets the protocol.
  func clusterSetupCommand(changing changes: String) -> String {
    func name(_ setting: Substring) -> String {
      let name: String = setting.prefix { $0 != "=" }.lowercased()
      return name == "f" ? "n" : name
    }
    let changedNames: [String] = changes.split(separator: " ").map(name)
    // Keep no settings if the protocol changes, because each protocol has its own cluster sizes and
    // settings.
    let keptSettings: [String] = configuration.nonDefaultSettings.filter {
      !changedNames.contains("protocol") && !changedNames.contains(name($0[...]))
    }
    return (["world"] + keptSettings + [changes]).joined(separator: " ")
  }

  private var members: [ReplicaID] { world?.members.replicas ?? vocabulary.replicas }
  private var runningMembers: [ReplicaID] { members.filter { world?.isCrashed($0) != true } }
  private var primary: ReplicaID? { world?.currentPrimary }

  private var backups: [ReplicaID] {
    let primary: ReplicaID? = primary
    return runningMembers.filter { $0 != primary }
  }

  /// The correct backups that must time out to start a view change.
  ///
  /// PBFT needs f + 1 backups; the other protocols need one. The list is shorter if too few correct
  /// backups are running.
  private var viewChangeInitiators: [ReplicaID] {
    guard let world else { return [] }
    let requiredCount: Int =
      Rule.join.applies(to: vocabulary.protocol) ? world.cluster.faultsTolerated + 1 : 1
    return Array(backups.filter(world.correctReplicas.contains).prefix(requiredCount))
  }

  private func tab(after distance: Int) -> String {
    let index: Int =
      TabSelection.tabNames.firstIndex(of: currentTabName) ?? TabSelection.tabNames.count - 1
    return TabSelection.tabNames[(index + distance) % TabSelection.tabNames.count]
  }

  private var exampleReplica: String { mentionedReplica ?? names(backups + members).first ?? "R0" }

  /// The members split into two halves, such as `R0 R1 | R2 R3`.
  private var clusterHalvesText: String {
    let memberNames: [String] = names(members)
    let middle: Int = (memberNames.count + 1) / 2
    return (memberNames[..<middle] + ["|"] + memberNames[middle...]).joined(separator: " ")
  }

  private func names(_ replicas: some Sequence<ReplicaID>) -> [String] {
    replicas.map(\.description)
  }
}

extension Configuration {
  /// The settings that differ from the defaults, each as text such as `n=7`.
  var nonDefaultSettings: [String] {
    let defaults: [Substring] = Configuration().text.split(separator: " ")
    return text.split(separator: " ").filter { !defaults.contains($0) }.map(String.init)
  }
}
