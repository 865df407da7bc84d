internal import PBFT

/// The fault `private-view-change`: a replica sends its VIEW-CHANGE only to the new primary.
///
/// The message carries a MAC for the primary alone, so the other backups cannot verify it when it
/// appears in a NEW-VIEW. VIEW-CHANGE-ACKs defend against this attack (TOCS 2002, §4.5).
struct PrimaryOnlyViewChange: Adversary {
  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard let viewChange = replica.ownViewChange(in: message) else {
      return [OutgoingMessage(message)]
    }
    let primary: ReplicaID = replica.settings.primary(of: viewChange.view)
    guard recipient == .replica(primary) else { return [] }
    return [OutgoingMessage(message.altered(nil, by: replica.signer.usingSingleMAC(for: primary)))]
  }
}
