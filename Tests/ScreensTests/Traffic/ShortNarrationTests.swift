import Explanations
import Language
import PBFT
import Simulation
import Testing

@Suite struct `A shortened sentence about an event` {
  @Test func `names the request that a backup forwards`() throws {
    var world = World(Configuration(scheme: .ideal))
    for line in ["crash R0", "request alice append x a", "run 1s"] {
      _ = try world.perform(Command(parsing: line, in: Vocabulary(world.configuration)))
    }
    var sentences: [String] = []
    for _ in 1...8 {
      let events = try world.perform(.step)
      sentences += Narrator(world).sentences(events)
    }
    #expect(sentences.contains("R1 starts its timer and forwards the request to R0."))
    #expect(sentences.filter { $0.contains("forwards it") }.allSatisfy { $0.contains("REQUEST") })
  }
}
