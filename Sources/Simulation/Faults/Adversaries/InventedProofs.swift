internal import PBFT

/// An adversary that puts a forged prepared certificate into its VIEW-CHANGEs.
///
/// The forgery is for the first sequence number after the stable checkpoint, and replaces any
/// genuine certificate there. It falsely claims that a pending request prepared in the previous
/// view. If no pending request is suitable, it names a bogus digest. The adversary has to sign the
/// forged PRE-PREPARE and PREPAREs with its own key.
struct InventedProofs: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let original = replica.ownViewChange(in: message), original.view > View(0) else {
      return nil
    }
    let n = original.stableProof.sequence.next
    let genuineProof = original.prepared.first { $0.sequence == n }
    let digest =
      replica.waitingRequests.map { Batch([$0.request]).digest }.first {
        $0 != genuineProof?.digest
      }
      ?? .bogus
    let view = View(max(original.view.numberInEpoch - 1, 0), in: original.view.epoch)
    let primary = replica.settings.primary(of: view)
    let backups = replica.settings.members.replicas.filter { $0 != primary }
    let forgedProof = PreparedProof(
      prePrepare: PrePrepare(
        view: view, sequence: n, digest: digest, replica: primary, by: replica.signer),
      prepares: backups.prefix(replica.settings.members.cluster.prepareQuorum).map {
        Prepare(view: view, sequence: n, digest: digest, replica: $0, by: replica.signer)
      })
    return .viewChange(
      ViewChange(
        view: original.view, stable: original.stableProof,
        prepared: [forgedProof] + original.prepared.filter { $0.sequence != n },
        replica: replica.id,
        by: replica.signer))
  }
}
