import PBFT
import Simulation
import Testing

@Suite struct `A flood of messages for higher and higher views` {
  @Test
  func `a replica flooded with VIEW-CHANGEs for views 1 to 200 keeps only those for 1 and 200`()
    throws
  {
    var settings = Settings()
    settings.usesMACs = true
    let world = World(Configuration(settings: settings, scheme: .ideal))
    let r0Signer = world.replicas[0].signer
    var replica = world.replicas[2]
    for viewNumber in 1...200 {
      let view = View(viewNumber)
      let viewChange = ViewChange(
        view: view, claims: world.replicas[0].claims, replica: r0, by: r0Signer)
      let ack = ViewChangeAck(
        view: view, subject: r3, digest: viewChange.digest, replica: r0, by: r0Signer)
      for message in [Message.viewChange(viewChange), .viewChangeAck(ack)] {
        _ = replica.step(.receive(message, link: .replica(r0)))
      }
    }
    #expect(replica.verifiedViewChanges.map(\.view) == [View(1), View(200)])
    #expect(replica.acknowledgements.map(\.view) == [View(1), View(200)])
  }
}
