import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Display of a phase that a replica reached in an earlier view` {
  /// Returns a driver in which R1 pre-prepared request A in view 1, R2 did so in view 2, and R3 in
  /// the current view 3.
  private func driver() throws -> ScreenDriver {
    var driver = try ScreenDriver("", "crash R0", "cut NEW-VIEW *>*")
    driver.pressKeys(") ) )")
    return driver
  }

  @Test func `the Network tab and the state window name the earlier view`() throws {
    var driver = try driver()
    #expect(driver.state(ofReplica: 1).contains("A pre-prepared in view 1"))
    #expect(driver.state(ofReplica: 2).contains("A pre-prepared in view 2"))
    driver.pressKeys("N")
    driver.expect("A pre-prep. v1")
  }

  @Test func `the logs mark a phase that was reached in an earlier view`() throws {
    #expect(try driver().logGrid[1].dropFirst() == ["A−*", "A−*", "A−"])
  }

  @Test func `plain-text output shows the view number for a phase reached in an earlier view`()
    throws
  {
    var plainModeSession = `Plain mode`.PlainModeSession(try driver())
    #expect(
      plainModeSession.enter("replicas").output.contains("at R1: seq 1 A pre-prepared in view 1"))
  }

  @Test(arguments: [("vr", "logged", "in view 0"), ("paxos", "accepted", "in ballot 0")])
  func `in VR and Multi-Paxos, a replica's state names the view or ballot of an older log entry`(
    _ protocolName: String, _ phase: String, _ expectedViewText: String
  ) throws {
    let driver = try ScreenDriver(
      "protocol=\(protocolName)", "run until R1 \(phase) 1", "crash R0", "fire R1 view-change"
    )
    #expect(driver.state(ofReplica: 1).contains(expectedViewText), "\(driver.state(ofReplica: 1))")
    #expect(!driver.state(ofReplica: 2).contains("A \(phase) \(expectedViewText)"))
  }
}
