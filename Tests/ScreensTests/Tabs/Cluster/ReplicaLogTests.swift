import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `A replica's log` {
  @Test func `a replica's log shows a repeated message as one line with a count`() throws {
    var driver = try ScreenDriver("", "fire R2 view-change", "run 10s").withCards
    #expect(driver.text.ranges(of: #/VIEW-CHANGE (R2|v1) x\d/#).count == 4, "\(driver.text)")
    #expect(driver.text.ranges(of: "VIEW-CHANGE").count == 4, "\(driver.text)")
    driver.pressKeys("2 z")
    #expect(driver.text.ranges(of: "sent VIEW-CHANGE view 1 x").count == 1, "\(driver.text)")
    driver.pressKeys(";")
    #expect(!driver.shows("view 1 x"))
  }

  @Test func `a replica's log merges repeated messages even when other lines lie between them`()
    throws
  {
    let driver = try ScreenDriver("", "crash R0", "crash R1", "run 20s")
    let repeatCounts = ClusterDrawing(scene: driver.scene).logLines(
      of: .replica(ReplicaID(2)), width: 28, atMost: .max
    )
    .map(\.spans.text).filter { $0.hasPrefix("sent VIEW-CHANGE") }
    .map { $0.firstMatch(of: #/ x(\d+)$/#).flatMap { Int($0.1) } ?? 1 }
    // Count R2's multicasts by counting its messages to R0. R0 has crashed, so it cannot inflate
    // the count by asking for retransmissions.
    let multicastCount = driver.traceEvents.count {
      guard case .send(_, .viewChange, let from, let to, _) = $0.kind else { return false }
      return from == .replica(ReplicaID(2)) && to == .replica(ReplicaID(0))
    }
    #expect(
      repeatCounts.reduce(0, +) == multicastCount && 2 * repeatCounts.count < multicastCount,
      "\(repeatCounts)")
  }

  @Test func `a log limited to n lines shows the newest n lines of the full log`() throws {
    let scene: Scene = try ScreenDriver("", "crash R0", "crash R1", "run 20s").scene
    func lines(_ count: Int) -> [String] {
      ClusterDrawing(scene: scene).logLines(of: .replica(ReplicaID(2)), width: 18, atMost: count)
        .map(\.spans.text)
    }
    let allLines: [String] = lines(.max)
    for count in 1...allLines.count { #expect(lines(count) == Array(allLines.prefix(count))) }
  }

  @Test func `a replica's log marks a PREPARE that does not match the accepted PRE-PREPARE`()
    throws
  {
    var driver = try ScreenDriver("").withCards
    driver.resize(120, 36)
    driver.pressKeys("e")
    driver.press(.right, times: 9)
    driver.expect("≠ PREPARE B seq 1 from R3", "got PREPARE A seq 1 from R1")
    driver.withASCIIGlyphs.expect("! PREPARE B seq 1 from R3")
    #expect(!driver.words(of: "R1").contains("got PREPARE B"))
  }

  @Test func `a replica's log says why a message was rejected, for example "old view"`() throws {
    var driver = try ScreenDriver("", "crash R0", "cut NEW-VIEW *>*").withCards
    driver.pressKeys(") ) )")
    #expect(driver.words(of: "R1").contains("old view"), "\(driver.text)")
    try ScreenDriver("", "fire R2 view-change", "run 1s").withCards.expect("changing view")
  }
}
