internal import Language
internal import PBFT
internal import Simulation

/// The characters that have been typed into a field, such as `2`, `0.5` or `300ms`.
package struct FieldEntry: Hashable, Sendable {
  private var text: String = ""

  private static let maxLength: Int = 10
  /// As at the prompt, a number from here on means milliseconds.
  private static let leastMilliseconds: Double = 20

  package init() {}

  package var isEmpty: Bool { text.isEmpty }

  /// Returns whether a character belongs to the entry; only a digit can begin one.
  package func accepts(_ character: Character, as meaning: DigitMeaning) -> Bool {
    if character.isASCII, character.isNumber { return true }
    let others: String =
      switch meaning {
      case .replica: ""
      case .time: ". ms"
      case .number: "%"
      }
    return !isEmpty && others.contains(character)
  }

  package mutating func append(_ character: Character) {
    if character != " ", text.count < Self.maxLength { text.append(character) }
  }

  package mutating func removeLast() { _ = text.popLast() }

  /// Reads two digits as one number only in a cluster that has such a replica.
  func replica(in world: World) throws(CommandError) -> ReplicaID {
    let count = world.settings.machineCount
    let index =
      Int(text.suffix(2)).flatMap { $0 < count ? $0 : nil } ?? Int(text.suffix(1)) ?? count
    guard index < count else {
      throw CommandError("there is no replica R\(index)", help: "type 0 to \(count - 1)")
    }
    return ReplicaID(index)
  }

  func number() throws(CommandError) -> Int {
    guard let number = Int(text.prefix(while: \.isNumber)), number < 1_000_000 else {
      throw CommandError("\(text) is too large")
    }
    return number
  }

  /// Reads a delay, which is often less than a second; nil while it is zero.
  func delay() throws(CommandError) -> Duration? {
    let isLarge = Double(digits).map { $0 >= Self.leastMilliseconds } ?? false
    return try duration(defaultUnit: isLarge ? "ms" : "s")
  }

  /// Reads the length of a wait or a fault, in seconds unless it has a unit; nil while it is zero.
  func period() throws(CommandError) -> Duration? { try duration(defaultUnit: "s") }

  private var digits: Substring { text.prefix { $0.isNumber || $0 == "." } }

  private func duration(defaultUnit: String) throws(CommandError) -> Duration? {
    let typedUnit = String(text[digits.endIndex...])
    let unit = typedUnit.isEmpty ? defaultUnit : typedUnit == "m" ? "ms" : typedUnit
    let number = digits.last == "." ? digits.dropLast() : digits
    guard let microseconds = TimeLiteral.microseconds(number + unit) else {
      throw CommandError("\(text) is not a time", help: "type one such as 2s or 300ms")
    }
    return microseconds == 0 ? nil : Duration(microseconds: microseconds)
  }
}
