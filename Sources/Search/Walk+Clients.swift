internal import PBFT
internal import Simulation

/// What clients ask for; at most one of them is faulty.
extension RandomWalk {
  mutating func request() {
    let client = randomSource.one(of: clients)
    guard world.clients[client.index].queue.count < 2 else { return }
    attempt(.request(client, .append(key: "x", value: "\(client.index)")))
  }

  mutating func misbehave(_ client: ClientID) {
    switch randomSource.below(10) {
    case 0: attempt(.honestClient(client))
    case 1..<4: alter(messagesOf: .client(client))
    default: attempt(.misbehaveClient(client, clientMisconduct()))
    }
  }

  mutating func clientMisconduct() -> ClientFault {
    switch randomSource.below(8) {
    case 0: .onlyTo(randomSource.one(of: replicas))
    case 1: .mute
    case 2: .slow(.milliseconds(randomSource.number(1...4_000)))
    case 3: .oldTimestamps
    case 4: .twoOperations
    case 5: .hugeTimestamp
    case 6: .impatient
    default: .unsigned
    }
  }
}
