import Testing

@testable import Screens

@Suite struct `The Diagram tab after an invariant violation` {
  @Test func `the diagram shows the sequence number at which agreement was violated`()
    throws
  {
    var driver: ScreenDriver = try ScreenDriver(
      "", "delay COMMIT R0>R3 20s", "run 1s", "heal", "rule one-pre-prepare off")
    driver.pressKeys("F esc")
    driver.expect("agreement is violated at seq 2", "Seq 2 in view 0")
  }
}
