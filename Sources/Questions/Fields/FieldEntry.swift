internal import Language
internal import PBFT
package import Simulation

/// The characters that have been typed into a field, such as `2`, `0.5` or `300ms`.
package struct FieldEntry: Hashable, Sendable {
  package private(set) var text: String = ""

  private static let maxLength: Int = 10
  /// As at the prompt, a number from here on means milliseconds.
  private static let leastMilliseconds: Double = 20

  package init() {}

  init(_ text: String) { self.text = text }

  package var isEmpty: Bool { text.isEmpty }

  package mutating func append(_ character: Character) throws(CommandError) {
    guard text.count < Self.maxLength else { throw CommandError("the field is full") }
    text.append(character)
  }

  /// Reads two digits as one number only in a cluster that has such a replica.
  func replica(in world: World) throws(CommandError) -> ReplicaID {
    let count = world.settings.machineCount
    let help: String = "type 0 to \(count - 1)"
    let typed: String = text.trimmed
    guard typed.allSatisfy({ ("0"..."9").contains($0) }), let lastDigit = Int(typed.suffix(1))
    else {
      throw CommandError("\(quoted(text)) is not a replica", help: help)
    }
    let index: Int = Int(typed.suffix(2)).flatMap { $0 < count ? $0 : nil } ?? lastDigit
    guard index < count else { throw CommandError("there is no replica R\(index)", help: help) }
    return ReplicaID(index)
  }

  func number() throws(CommandError) -> Int {
    guard let match = text.wholeMatch(of: #/ *([0-9]+) *%? */#), let number = Int(match.1) else {
      throw CommandError("\(quoted(text)) is not a whole number")
    }
    guard number < 1_000_000 else { throw CommandError("\(text) is too large") }
    return number
  }

  /// Reads a delay, which is often less than a second.
  func delay() throws(CommandError) -> Duration {
    let isLarge = Double(text.trimmed).map { $0 >= Self.leastMilliseconds } ?? false
    return try duration(defaultUnit: isLarge ? "ms" : "s")
  }

  /// Reads the length of a wait or a fault, in seconds unless it has a unit.
  func period() throws(CommandError) -> Duration { try duration(defaultUnit: "s") }

  private func duration(defaultUnit: String) throws(CommandError) -> Duration {
    let help: String = "type one such as 1.5s or 300ms"
    let units: [String: String] = ["": defaultUnit, "sec": "s", "min": "m"]
    guard
      let (_, number, unit) = text.wholeMatch(of: #/ *([0-9]*\.?[0-9]+)\.? *([a-zA-Z]*) */#)?
        .output,
      let microseconds = TimeLiteral.microseconds(
        "0" + number + (units[String(unit)] ?? String(unit)))
    else { throw CommandError("\(quoted(text)) is not a time", help: help) }
    guard microseconds > 0 else { throw CommandError("the time must be above 0", help: help) }
    return Duration(microseconds: microseconds)
  }
}
