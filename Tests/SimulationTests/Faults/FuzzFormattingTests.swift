import Explanations
import FileFormats
import PBFT
import SeedSupport
import SoakTest
import Testing

@testable import Simulation

@Suite struct `Formatting fuzzed messages` {
  @Test(arguments: Seeds.sweep(1...12))
  func `every fuzzed message can be displayed as a sentence, a trace line and a field list`(
    seed: UInt64
  ) {
    var randomRun = RandomWalk(seed: seed)
    randomRun.injectFaults(rounds: 30)
    var world = randomRun.world
    let sender = world.cluster.replicas[Int(seed % 4)]
    var fuzzer = Fuzzer(world, as: sender, RandomSource(seed))
    var traceEvents: [TraceEvent] = []
    for index in 0..<200 {
      let recipient = world.cluster.replicas[index % world.cluster.replicaCount]
      guard !world.isCrashed(recipient) else { continue }
      world.deliver(
        Envelope(
          message: fuzzer.message(), id: index,
          sent: world.now, due: world.now, from: .replica(sender), to: .replica(recipient),
          isHeldByLinkFault: false),
        &traceEvents)
    }
    let formatter = EventFormatter(labelledDigests: world.requestLabels, cluster: world.cluster)
    for traceEvent in traceEvents {
      let sentence = formatter.sentence(traceEvent)
      if sentence.isEmpty || sentence.contains("Optional") { fail("says \(sentence)", seed) }
      if formatter.traceLine(traceEvent).contains(where: \.isNewline) {
        fail("breaks a line", seed)
      }
      let line = Trace.line(traceEvent)
      if !line.hasPrefix("{") || line.contains(where: \.isNewline) { fail("writes \(line)", seed) }
      if case .receive(_, let message, _, _, _) = traceEvent.kind {
        let fields = formatter.fields(message)
        if fields.isEmpty || fields.contains(where: \.name.isEmpty) {
          fail("opens \(message.kind.rawValue) into \(fields)", seed)
        }
      }
    }
    #expect(traceEvents.count > 100)
  }
}
