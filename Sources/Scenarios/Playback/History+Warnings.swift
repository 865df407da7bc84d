package import Language
internal import PBFT
package import Simulation

extension History {
  /// Returns a warning if a valid statement would lose a note or meet a limit of the simulator.
  package func warning(before statement: Scenario.Statement) -> String? {
    switch statement {
    case .historyCommand(.note(let text)):
      guard let oldText = note(at: step, on: nil)?.text, oldText != text, !text.isEmpty else {
        return nil
      }
      return
        "this replaces the note \(quoted(oldText)); a scenario has one note at a step, so join the two"
    case .command(let command):
      guard let n = command.highestForgedSequence, world.settings.protocol.hasCheckpoints,
        world.rulesOff.contains(.withinWatermarks) || world.rulesOff.contains(.garbageCollection),
        world.pbftReplicas.allSatisfy({ n > $0.lowWatermark + Selection.maxRows })
      else { return nil }
      return "a view change re-proposes at most \(Selection.maxRows.withThousandsSeparators) "
        + "sequence numbers, so it would leave out seq \(n.number)"
    default: return nil
    }
  }
}
