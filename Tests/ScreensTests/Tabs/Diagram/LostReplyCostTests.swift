import Testing

@testable import Screens

@Suite struct `Counting a request's latency in message delays when its replies are lost` {
  @Test func `the count of message delays includes lost replies and the retransmission`() throws {
    var driver: ScreenDriver = try ScreenDriver("", "cut *>alice", "run 700ms", "heal", "run 1s")
    driver.keys("D")
    driver.expect("7 message delays")
  }

  @Test func `a request takes five message delays if a retry sent before execution arrives after it`()
    throws
  {
    var driver: ScreenDriver = try ScreenDriver(
      "", "step 1", "delay alice>* 800ms", "fire alice retry", "cut *>alice", "run 700ms",
      "heal *>alice", "run until alice/1 accepted")
    driver.keys("D")
    driver.expect("5 message delays")
  }
}
