import Testing

@testable import Screens

@Suite struct `Measuring a request's latency when its replies are lost` {
  @Test func `a request takes seven message delays if lost replies force the client to retry`()
    throws
  {
    var driver: ScreenDriver = try ScreenDriver("", "cut *>alice", "run 700ms", "heal", "run 1s")
    driver.pressKeys("D")
    driver.expect("7 message delays")
  }

  @Test
  func `a request still takes five message delays if the client retries before it is executed`()
    throws
  {
    var driver: ScreenDriver = try ScreenDriver(
      "", "step 1", "delay alice>* 800ms", "fire alice retry", "cut *>alice", "run 700ms",
      "heal *>alice", "run until alice/1 accepted")
    driver.pressKeys("D")
    driver.expect("5 message delays")
  }
}
