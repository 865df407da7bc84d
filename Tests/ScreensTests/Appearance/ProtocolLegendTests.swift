import PBFT
import Testing

@testable import Screens

@Suite struct `The legend in each protocol` {
  @Test(arguments: ReplicationProtocol.allCases)
  func `the legend explains exactly the message types of the current protocol`(
    _ replicationProtocol: ReplicationProtocol
  ) throws {
    let driver: ScreenDriver = try ScreenDriver("protocol=\(replicationProtocol.rawValue)")
    let entries: [[Substring]] = LegendDrawing(scene: driver.scene).messageKindEntries.map {
      $0.meaning.split(separator: ":", maxSplits: 1)
    }
    let kinds: [Message.Kind] = Message.Kind.all(in: replicationProtocol)
    #expect(entries.map { String($0[0]) } == kinds.map(\.rawValue))
    #expect(entries.allSatisfy { $0.count == 2 && $0[1].count > 15 })
    let filterableKinds: [Message.Kind] = Message.Kind.allCases.filter {
      driver.model.ladderTabFilterOptions.contains(.kind(.message($0)))
    }
    #expect(Set(filterableKinds) == Set(kinds))
  }

  @Test(arguments: [
    ("vr", "PREPARE: the primary assigns a sequence number"),
    ("paxos", "PREPARE: a candidate requests promises"),
  ])
  func `the VR and Multi-Paxos legends contain no PBFT terms`(
    _ name: String, _ prepareExplanation: String
  )
    throws
  {
    let text: String = try LegendDrawing(scene: ScreenDriver("protocol=\(name)").scene).legend
      .flatMap(\.lines)
      .map(\.meaning).joined(separator: "\n")
    #expect(text.contains(prepareExplanation))
    for word in ["PRE-PREPARE", "watermark", "3f + 1", "epoch", "(section"] {
      #expect(!text.contains(word), "\(word)")
    }
  }
}
