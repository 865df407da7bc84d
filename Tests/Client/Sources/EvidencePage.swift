import Evidence
import PBFT
import Simulation

/// Follows the page of `Evidence`; the other types that it names are internal to the package.
func useEvidencePage() throws {
  let alice = ClientID(0)
  var history = History(Configuration())
  try history.perform(.crash(ReplicaID(0)))
  try history.perform(.request(alice, .put(key: "x", value: "1")))
  let reasons: [Reason] = history.world.waitingRequests().map(\.reason)
  print("remedies", reasons.flatMap(\.remedies).count)

  try history.perform(.run(.seconds(8)))
  let guarantee: Guarantee = history.world.guarantee
  print("guarantee", guarantee.faultyReplicaCount, guarantee.exceedsTolerance)

  let message: SentMessage? = history.sentMessage(of: 1)
  let deliveries: [DeliveryStatus] = message?.copies.map(\.status) ?? []
  print("lost", deliveries == [.lost(.crashed)])

  let table = QuorumTable(SequenceNumber(1), in: history.world, strays: [])
  let votes: [[VoteStatus]] = table.commits.rows.map(\.statuses)
  print("votes", votes.map { $0.count(where: \.state.isCounted) })

  var costs = MessageCostTracker()
  costs.follow(history)
  print("cost", costs.cost(of: RequestName(alice, Timestamp(1)), upTo: history.step).total)
}
