internal import PBFT
internal import Simulation

/// A benchmark that compares MACs with signatures, both using real cryptography.
extension Bench {
  /// Prints the message deliveries per second with MACs and with signatures, and the ratio of the
  /// two rates.
  ///
  /// Each rate is the median of five runs, and the two kinds of run alternate.
  func measureMACs(_ name: String, _ requestCount: Int) {
    guard begins(name) else { return }
    func deliveriesPerSecond(usingMACs: Bool) -> Double {
      var configuration: Configuration = Self.configuration(.ed25519, clients: 10)
      configuration.settings.usesMACs = usingMACs
      var world: World = World(configuration, observing: [])
      let start: ContinuousClock.Instant = ContinuousClock.now
      let deliveryCount: Int = world.runLoad(requests: requestCount)
      return Double(deliveryCount) / Self.seconds(since: start)
    }
    var (signatureRates, macRates): ([Double], [Double]) = ([], [])
    for _ in 0..<5 {
      signatureRates.append(deliveriesPerSecond(usingMACs: false))
      macRates.append(deliveriesPerSecond(usingMACs: true))
    }
    let (signatureRate, macRate): (Double, Double) = (
      Self.median(signatureRates), Self.median(macRates)
    )
    Self.print(
      name, macRate / signatureRate, "times",
      extraFields: "\"signatures\":\(Self.rounded(signatureRate)),\"macs\":\(Self.rounded(macRate))"
    )
  }
}
