package import Evidence
internal import Language
internal import PBFT

extension RequestCost {
  /// The latency, as in `5 message delays`, or the reason why it cannot be given.
  package var delayText: String {
    messageDelays.map { pluralised($0, "message delay") }
      ?? (isAccepted ? "delayed by a view change" : "not accepted yet")
  }

  /// Summaries of the cryptographic work, such as `13 signatures made, 32 checked`.
  ///
  /// There is one for signatures and one for MACs; an unused kind is omitted.
  package var cryptoSummaries: [String] {
    nonzeroCryptoCounts.map {
      "\(pluralised($0.counts.computed, $0.noun)) made, \($0.counts.verified) checked"
    }
  }

  /// Alternative one-line summaries of the request's cost, from most to least detailed.
  package var summaries: [String] {
    let messageCountText: String = pluralised(messages.total, "message")
    let longText: String = "\(delayText), \(messageCountText)"
    let shortText: String = (messageDelays.map { "\($0) delays, " } ?? "") + messageCountText
    let cryptoSuffix: String = cryptoSummaries.map { ", " + $0 }.joined()
    let shortCryptoSuffix: String = nonzeroCryptoCounts.map {
      ", " + pluralised($0.counts.computed, $0.noun)
    }.joined()
    return [
      longText + cryptoSuffix, shortText + cryptoSuffix, longText + shortCryptoSuffix,
      shortText + shortCryptoSuffix, shortText,
    ]
      + (messageDelays.map { ["\($0) delays"] } ?? [])
  }

  private var nonzeroCryptoCounts: [(noun: String, counts: Operations)] {
    [(noun: "signature", counts: signatures), (noun: "MAC", counts: macs)].filter {
      $0.counts.computed + $0.counts.verified > 0
    }
  }
}

extension Cost {
  /// The total number of messages, followed by the number of each kind.
  package var label: String {
    "\(total) (\(breakdown))" + (batchSize > 1 ? ", votes shared by \(batchSize) requests" : "")
  }

  package var breakdown: String {
    let parts: [(count: Int, kind: Message.Kind)] = [
      (requests, .request), (prePrepares, .prePrepare), (prepares, .prepare),
      (commits, .commit), (replies, .reply),
    ]
    // A read-only request can skip the three phases, so list only the message kinds that it used.
    let shownParts: [(count: Int, kind: Message.Kind)] =
      reads == 0 ? parts : [(reads, .read)] + parts.filter { $0.count > 0 }
    return shownParts.map { "\($0.count) \($0.kind.rawValue)" }.joined(separator: ", ")
  }
}
