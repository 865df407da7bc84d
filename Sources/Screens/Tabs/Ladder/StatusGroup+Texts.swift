internal import Evidence
internal import Language
internal import PBFT

extension StatusGroup {
  /// Alternative one-line summaries of this group of STATUS messages and their answers.
  ///
  /// The summaries are ordered from longest to shortest, so that the caller can pick one that fits.
  var summaryTexts: [String] {
    let namesText: String = (statusCount + answerCount == 0 ? timerOwners : senders).map(
      \.description
    )
    .joined(
      separator: " ")
    let responseCountText: String = pluralised(answerCount, "response")
    switch (statusCount, answerCount) {
    case (0, 0):
      return ["\(rowCount) resend timers at \(namesText)", "\(rowCount) resend timers", "timers"]
    case (_, 0):
      return [
        "\(statusCount) STATUS from \(namesText)", "\(statusCount) STATUS", "\(statusCount) S",
      ]
    case (0, _):
      return [
        "\(responseCountText) to STATUS from \(namesText)", "\(responseCountText) to STATUS",
        responseCountText,
        "+\(answerCount)",
      ]
    default:
      return [
        "\(statusCount) STATUS, \(responseCountText) from \(namesText)",
        "\(statusCount) STATUS, \(responseCountText)",
        "\(statusCount) STATUS +\(answerCount)", "\(statusCount) S +\(answerCount)",
      ]
    }
  }
}
