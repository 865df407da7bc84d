internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The items that make a client break the protocol.
extension MenuCatalogue {
  /// Faulty clients do not count towards the limit of f faulty replicas.
  var clientItems: [MenuItem] {
    let client: ClientID =
      subject.client
      ?? (world.clients.first { world.fault(of: $0.id) != nil } ?? world.clients.first {
        $0.outstandingRequest == nil && !$0.id.isAdministrator
      } ?? world.clients[0]).id
    let delay: Duration = subject.time ?? .seconds(3)
    let faults: [(fault: ClientFault, words: SearchWords, explanation: String)] = [
      (
        .onlyTo(subject.peer ?? world.lastBackup), .requestToBackup,
        "That \(terms.backup) must forward the request to the \(terms.primary)."
      ),
      (.mute, .muteClient, "The client keeps its requests to itself."),
      (.slow(delay), .none, "The client sends every message \(delay.textInLargestUnit) late."),
      (.oldTimestamps, .oldTimestamps, "The client replays the timestamp of its previous request."),
      (
        .twoOperations, .twoOperations,
        "Half of the replicas get one operation and the rest another, with the same timestamp."
      ),
      (
        .hugeTimestamp, .hugeTimestamp,
        "All of its requests have the same timestamp, so only the first is executed."
      ),
      (
        .impatient, .impatientClient,
        "The client sends each request to all replicas at once, and again every 100 ms."
      ),
      (.unsigned, .unsignedRequest, "No replica can verify the client's requests."),
      (
        .badMACToBackups, .badClientMAC,
        "Only the current primary can verify the client's requests."
      ),
      (
        .writeAsRead, .writeAsRead, "The client tries to have its writes executed without ordering."
      ),
    ]
    let senders: [ClientID] = world.idleClients
    return faults.filter { $0.fault.validationError(under: world.settings) == nil }.map {
      fault, words, explanation in
      let isToBackup: Bool = fault == faults[0].fault
      var entry = item(
        fault.keyword,
        "client \(field(client)) \(predicate(for: fault))", [.misbehaveClient(client, fault)],
        title: "client \(client) "
          + (isToBackup
            ? "sends its request to a \(terms.backup)" : fault.title(under: world.settings)),
        words: words, explanation)
      entry.keywords = isToBackup ? "" : "byzantine"
      return entry
    } + [
      item(
        "honest", "client \(field(client)) stops misbehaving", [.honestClient(client)],
        isRepair: world.fault(of: client) != nil,
        "The client follows the protocol again."),
      item(
        "request",
        "\(world.configuration.clientCount == 2 ? "two" : "all") clients send a request at once",
        world.newRequests(of: senders.isEmpty ? [client] : senders),
        words: .concurrentRequests,
        "The \(terms.primary) decides their order."),
    ]
  }

  private func predicate(for fault: ClientFault) -> QuestionSentence {
    switch fault {
    case .onlyTo(let recipient):
      "sends its request to \(field(recipient, as: FieldValue.peer)) only"
    case .slow(let delay): "sends \(field(delay)) late"
    default: "\(fault.title(under: world.settings))"
    }
  }
}
