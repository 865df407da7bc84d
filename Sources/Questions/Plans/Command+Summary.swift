internal import Language
internal import Simulation

extension [Command] {
  private static let maxShown: Int = 6

  /// The commands on one line.
  ///
  /// If there are more than six, one request stands for several in a row. If that is not enough,
  /// only the first two are shown.
  package var summary: String {
    guard count > Self.maxShown else { return map(\.text).joined(separator: "; ") }
    var shown: [String] = []
    var rest = self[...]
    while let first = rest.first {
      let requestCount = rest.prefix(while: \.isWorkload).count
      let isShortened = requestCount > 2
      shown.append(first.text + (isShortened ? " and \(requestCount - 1) more requests" : ""))
      rest = rest.dropFirst(isShortened ? requestCount : 1)
    }
    guard shown.count > Self.maxShown else { return shown.joined(separator: "; ") }
    return (prefix(2).map(\.text) + ["and \(count - 2) more"]).joined(separator: "; ")
  }
}
