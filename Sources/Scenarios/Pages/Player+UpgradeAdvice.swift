internal import Language
internal import PBFT
internal import Simulation

extension Player {
  /// What to write in a scenario that failed only because it relies on an earlier release.
  ///
  /// Release 4009fe6 had no `reconnect` rule, had other timers, and put a client that a partition does not name into the
  /// first group. Each edit is tried, and suggested only if the scenario then passes.
  package func upgradeAdvice() -> [String] {
    guard script.session == nil else { return [] }
    let original: Edit = Edit(script: script)
    let partitioned: Edit? = original.namingClients
    let forFirstRelease: [Edit?] = [
      original.withoutReconnect, partitioned, partitioned?.withoutReconnect,
      (partitioned?.withoutReconnect ?? partitioned ?? original.withoutReconnect ?? original)
        .following(.first),
    ]
    let edits: [Edit?] =
      [original.following(.second)]
      + (script.configuration.settings.existedInFirstRelease ? forFirstRelease : [])
    for case let edit? in edits {
      var player: Player = Player(
        edit.script, withRules: withRules, limit: history.limit, keepingPast: false)
      if (try? player.play()) != nil, player.held {
        return [
          "the scenario may have been written for an earlier release; it passes with this change:"
        ]
          + edit.instructions.map { "  " + $0 }
      }
    }
    return []
  }
}

/// An edited scenario, and how its author can make the same edits.
private struct Edit {
  var script: Script
  var instructions: [String] = []

  var withoutReconnect: Edit? {
    guard script.commands.contains(where: \.canRestoreLink),
      !script.configuration.settings.rulesOff.contains(.reconnect)
    else { return nil }
    var edit: Edit = self
    edit.script.configuration.settings.rulesOff.insert(.reconnect)
    let names: [String] = edit.script.configuration.settings.takenAway.map(\.name)
    edit.instructions.append(
      "in the `world` line, write `without=\(names.joined(separator: ","))`")
    return edit
  }

  func following(_ release: Release) -> Edit? {
    var edit: Edit = self
    edit.script.configuration.settings.compatibility = release
    edit.instructions.append("in the `world` line, add `compat=\(release.rawValue)`")
    return edit.script.configuration.problem == nil ? edit : nil
  }

  var namingClients: Edit? {
    var edit: Edit = self
    for (index, line) in script.lines.enumerated() {
      guard case .command(let command) = line.statement else { continue }
      let explicit: Command = command.meant(clients: script.configuration.clientCount)
      if explicit == command { continue }
      edit.script.lines[index] = Script.Line(line.number, .command(explicit))
      edit.instructions.append("in line \(line.number), write `\(explicit.text)`")
    }
    return edit.script == script ? nil : edit
  }
}

extension Command {
  /// Whether it can bring a link back up, which triggers the `reconnect` rule.
  var canRestoreLink: Bool {
    switch self {
    case .heal, .lose: true
    default: false
    }
  }
}
