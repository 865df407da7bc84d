import PBFT

func makeSigner(for owner: Principal) -> Signer { Signer(owner: owner, seed: 1, scheme: .ed25519) }

func makeRequest() -> Request {
  let (alice, operation) = (ClientID(0), Operation.put(key: "x", value: "1"))
  return Request(
    operation, timestamp: Timestamp(1), client: alice, by: makeSigner(for: .client(alice)))
}

/// Follows the page of `Replication`, which `PBFT` re-exports.
func useReplicationPage() {
  let cluster = Cluster.four
  print("cluster", cluster.replicaCount, cluster.faultsTolerated)

  let membership: Membership = Settings(cluster: cluster).members
  let quorums = [2, 3].map { membership.isQuorum(ReplicaSet(membership.replicas.prefix($0))) }
  print("membership", membership.replicas, membership.primary(of: View(1)), quorums)

  let request = makeRequest()
  let signature: Signature = request.signature
  let authenticator: Authenticator = signature.authenticator
  print("signature", signature.signedBy == .client(request.client), authenticator.receivers.count)

  var store = KeyValueStore()
  print("store", store.execute(request.operation), store["x"] ?? "")

  var encoder = Encoder(tag: "example")
  encoder.append(7)
  print("digest", Digest(of: encoder))
}
