internal import Evidence
internal import Language
internal import PBFT

extension StatusGroup {
  /// Alternative summaries of the group's message counts and senders, from longest to shortest, so
  /// that one fits.
  var texts: [String] {
    let names: String = (statusCount + answerCount == 0 ? timerOwners : senders).map(\.description)
      .joined(
        separator: " ")
    let responses: String = pluralised(answerCount, "response")
    switch (statusCount, answerCount) {
    case (0, 0): return ["\(count) resend timers at \(names)", "\(count) resend timers", "timers"]
    case (_, 0):
      return ["\(statusCount) STATUS from \(names)", "\(statusCount) STATUS", "\(statusCount) S"]
    case (0, _):
      return [
        "\(responses) to STATUS from \(names)", "\(responses) to STATUS", responses,
        "+\(answerCount)",
      ]
    default:
      return [
        "\(statusCount) STATUS, \(responses) from \(names)", "\(statusCount) STATUS, \(responses)",
        "\(statusCount) STATUS +\(answerCount)", "\(statusCount) S +\(answerCount)",
      ]
    }
  }
}
