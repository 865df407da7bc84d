import Testing

@testable import Screens

@Suite struct `The Diagram tab at a violation` {
  @Test func `the diagram shows the violating sequence number, not an earlier one still in flight`()
    throws
  {
    var driver: ScreenDriver = try ScreenDriver(
      "", "delay COMMIT R0>R3 20s", "run 1s", "heal", "rule one-pre-prepare off")
    driver.keys("F esc")
    driver.expect("agreement is violated at seq 2", "Seq 2 in view 0")
  }
}
