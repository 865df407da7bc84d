internal import PBFT
internal import Simulation

/// What clients can do to others, and mostly to themselves; it does not count against f.
extension FaultMenu {
  /// The lines for one client.
  static func kinds(for client: ClientID, in world: World) -> [FaultKind] {
    let group = "\(client), a client"
    let backup =
      world.summaries.last { world.settings(of: $0.view).primary(of: $0.view) != $0.id }?.id
      ?? ReplicaID(0)
    let misconducts: [(ClientMisconduct, title: String, sentence: String)] = [
      (
        .onlyTo(backup), "asks one backup only",
        "It sends its requests to this backup and to nobody else; the backup passes them on."
      ),
      (.mute, "sends nothing", "Its requests never leave it."),
      (
        .slow(.seconds(3)), "sends late",
        "Everything it sends leaves 3 s late."
      ),
      (
        .oldTimestamps, "repeats old timestamps",
        "It sends each request under the timestamp of the previous one."
      ),
      (
        .twoOperations, "two operations under one timestamp",
        "It asks half of the replicas for one thing and the rest for another, under one timestamp."
      ),
      (
        .hugeTimestamp, "a huge timestamp",
        "It gives all its requests one huge timestamp: only the first is executed."
      ),
      (
        .impatient, "asks everybody, again and again",
        "It sends each request to all replicas immediately, and again every 100 ms."
      ),
      (.unsigned, "signs wrongly", "Nobody can verify what it signs."),
    ]
    return misconducts.map { misconduct in
      FaultKind(
        group: group, word: misconduct.0.word, title: misconduct.title,
        sentence: misconduct.sentence,
        command: { _, _ in .misbehaveClient(client, misconduct.0) },
        isOn: { $1.misconduct(of: client)?.word == misconduct.0.word })
    } + [
      FaultKind(
        group: group, word: "honest", title: "it stops misbehaving",
        sentence: "It runs its honest code again.",
        command: { _, _ in .honestClient(client) })
    ]
  }
}
