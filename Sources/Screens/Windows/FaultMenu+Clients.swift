internal import PBFT
internal import Simulation

/// What clients can do to others, and mostly to themselves; it does not count against f.
extension FaultMenu {
  /// The lines for one client.
  static func kinds(for client: ClientID, in world: World) -> [FaultMenuTemplate] {
    let group = "Client \(client)"
    let backup =
      world.summaries.last { world.settings(of: $0.view).primary(of: $0.view) != $0.id }?.id
      ?? ReplicaID(0)
    let misconducts: [(ClientFault, title: String, sentence: String)] = [
      (
        .onlyTo(backup), "sends to one backup only",
        "The client sends its requests only to this backup, which forwards them to the primary."
      ),
      (.mute, "sends nothing", "The client never sends its requests."),
      (
        .slow(.seconds(3)), "sends late",
        "The client sends every message 3 s late."
      ),
      (
        .oldTimestamps, "reuses old timestamps",
        "The client sends each request with the timestamp of the previous one."
      ),
      (
        .twoOperations, "sends conflicting requests",
        "The client sends one operation to half of the replicas and another to the rest, with the same timestamp."
      ),
      (
        .hugeTimestamp, "uses a huge timestamp",
        "The client gives all its requests the same huge timestamp, so only the first is executed."
      ),
      (
        .impatient, "floods all replicas",
        "The client sends each request to all replicas immediately, and again every 100 ms."
      ),
      (.unsigned, "uses invalid signatures", "No replica can verify the client's requests."),
    ]
    return misconducts.map { misconduct in
      FaultMenuTemplate(
        group: group, word: misconduct.0.word, title: misconduct.title,
        sentence: misconduct.sentence,
        command: { _, _ in .misbehaveClient(client, misconduct.0) },
        isOn: { $1.misconduct(of: client)?.word == misconduct.0.word })
    } + [
      FaultMenuTemplate(
        group: group, word: "honest", title: "stops misbehaving",
        sentence: "The client follows the protocol again.",
        command: { _, _ in .honestClient(client) })
    ]
  }
}
