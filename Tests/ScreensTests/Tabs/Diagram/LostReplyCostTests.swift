import Testing

@testable import Screens

@Suite struct `Measuring a request's latency when its replies are lost` {
  @Test func `a request's latency in network hops includes lost replies and the retransmission`()
    throws
  {
    var driver: ScreenDriver = try ScreenDriver("", "cut *>alice", "run 700ms", "heal", "run 1s")
    driver.keys("D")
    driver.expect("7 message delays")
  }

  @Test func `a client's retry that arrives after execution does not add to the counted latency`()
    throws
  {
    var driver: ScreenDriver = try ScreenDriver(
      "", "step 1", "delay alice>* 800ms", "fire alice retry", "cut *>alice", "run 700ms",
      "heal *>alice", "run until alice/1 accepted")
    driver.keys("D")
    driver.expect("5 message delays")
  }
}
