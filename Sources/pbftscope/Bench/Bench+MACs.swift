internal import PBFT
internal import Simulation

/// A benchmark that compares MACs with signatures, both using real cryptography.
extension Bench {
  /// Prints deliveries per second with MACs and with signatures, and their ratio, from medians of
  /// five alternating runs.
  func measureMACs(_ name: String, _ requests: Int) {
    guard isWanted(name) else { return }
    func rate(usingMACs: Bool) -> Double {
      var configuration: Configuration = Self.configuration(.ed25519, clients: 10)
      configuration.settings.usesMACs = usingMACs
      var world: World = World(configuration, observing: [])
      let start: ContinuousClock.Instant = ContinuousClock.now
      let deliveries: Int = world.runLoad(requests: requests)
      return Double(deliveries) / Self.seconds(since: start)
    }
    var (signatures, macs): ([Double], [Double]) = ([], [])
    for _ in 0..<5 {
      signatures.append(rate(usingMACs: false))
      macs.append(rate(usingMACs: true))
    }
    let (signatureRate, macRate): (Double, Double) = (Self.median(signatures), Self.median(macs))
    Self.print(
      name, macRate / signatureRate, "times",
      extraFields: "\"signatures\":\(Self.rounded(signatureRate)),\"macs\":\(Self.rounded(macRate))"
    )
  }
}
