internal import Evidence
internal import Language
internal import PBFT

extension StatusGroup {
  /// Summaries of the group's message counts and senders, longest first.
  var texts: [String] {
    let names: String = (statuses + answers == 0 ? owners : senders).map(\.description).joined(
      separator: " ")
    let responses: String = pluralised(answers, "response")
    switch (statuses, answers) {
    case (0, 0): return ["\(count) resend timers at \(names)", "\(count) resend timers", "timers"]
    case (_, 0): return ["\(statuses) STATUS from \(names)", "\(statuses) STATUS", "\(statuses) S"]
    case (0, _):
      return [
        "\(responses) to STATUS from \(names)", "\(responses) to STATUS", responses, "+\(answers)",
      ]
    default:
      return [
        "\(statuses) STATUS, \(responses) from \(names)", "\(statuses) STATUS, \(responses)",
        "\(statuses) STATUS +\(answers)", "\(statuses) S +\(answers)",
      ]
    }
  }
}
