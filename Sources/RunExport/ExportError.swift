internal import Language
internal import PBFT
internal import Simulation

/// Why a run cannot be exported, and what to do about it.
package struct ExportError: Error, CustomStringConvertible {
  package let description: String

  init(_ description: String) { self.description = description }

  /// Creates the error for a run that exceeds a limit of the format.
  ///
  /// - Parameters:
  ///   - reason: The limit, and how far the run exceeds it.
  ///   - steps: A shorter range of steps to suggest to the user, if one is known.
  init(tooLarge reason: String, fitting steps: ClosedRange<Int>?) {
    let example: String =
      steps.map { ", such as --from \($0.lowerBound) --to \($0.upperBound)" } ?? ""
    description = "\(reason); narrow it with --seq N, --view V or a range of steps\(example)"
  }

  /// Creates the error for an export with too many animation frames.
  init(tooLarge reason: String, _ frames: [Frame], limit: Int) {
    let steps: [Int] = frames.map(\.moment.step).sorted()
    self.init(
      tooLarge: reason,
      fitting: (steps[0]...steps[steps.count - 1]).subrange(before: steps[limit * 3 / 4]))
  }

  init(unknownRequest name: RequestName, _ known: [RequestName]) {
    description =
      "--request \(name): no client has sent it in these steps"
      + (known.isEmpty
        ? ""
        : "; expected one such as " + known.prefix(4).map(\.description).joined(separator: ", "))
  }

  init(noMessagesIn steps: ClosedRange<Int>, _ options: ExportOptions) {
    guard steps.upperBound > 0 else {
      description = "nothing has happened yet at step 0; export a run that has sent a message"
      return
    }
    let filterDescriptions: [String] = [
      options.sequence.map { " about seq \($0.number)" },
      options.view.map { " in view \($0.name)" },
    ].compactMap { $0 }
    description =
      "there is no message\(filterDescriptions.joined()) in steps \(steps.lowerBound) to \(steps.upperBound); "
      + (filterDescriptions.isEmpty
        ? "export steps in which a message is sent" : "choose another --seq, --view or --branch")
  }
}

extension ClosedRange<Int> {
  /// The steps of this range before the given one; nil if there are none.
  func subrange(before step: Int) -> ClosedRange<Int>? {
    step > lowerBound ? lowerBound...Swift.min(step - 1, upperBound) : nil
  }
}
