import CrashTolerant
import PBFT

/// Follows the page of `CrashTolerant`.
func useCrashTolerantPage() {
  let (id, request) = (ReplicaID(1), makeRequest())
  let signer = makeSigner(for: .replica(id))
  var effects: [Effect] = []

  var viewstamped = ViewstampedReplica(
    restoring: CrashTolerantDisk(), as: id, settings: Settings(of: .vr), signer: signer,
    telling: .everything)
  var paxos = PaxosReplica(
    restoring: CrashTolerantDisk(), as: id, settings: Settings(of: .paxos), signer: signer,
    telling: .everything)
  let results: [RuleResult] = [
    viewstamped.receive(.request(request), over: .client(request.client), into: &effects),
    paxos.receive(.request(request), over: .client(request.client), into: &effects),
  ]

  print("VR and Multi-Paxos judge by", results.map(\.rule.name))
}
