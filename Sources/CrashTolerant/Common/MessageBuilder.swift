package import PBFT

/// Builds the messages that a faulty replica sends in Viewstamped Replication (VR) or Multi-Paxos.
///
/// Both replica types conform, so one implementation of a fault works for both protocols.
package protocol MessageBuilder {
  /// The leader's proposal of a batch at a sequence number.
  static func proposal(
    of batch: Batch, at n: SequenceNumber, committed: SequenceNumber
  ) -> CrashTolerantMessage.Content

  /// A follower's acknowledgement of a sequence number.
  static func vote(for n: SequenceNumber) -> CrashTolerantMessage.Content

  /// Returns the message with which `replica` starts a view change.
  ///
  /// The returned view is `view` itself in VR, and a ballot owned by `replica` in Multi-Paxos.
  static func viewChange(
    to view: View, by replica: ReplicaID, executed: SequenceNumber
  ) -> (content: CrashTolerantMessage.Content, view: View)
}

extension ViewstampedReplica: MessageBuilder {
  package static func proposal(
    of batch: Batch, at n: SequenceNumber, committed: SequenceNumber
  ) -> CrashTolerantMessage.Content {
    .prepare(batch, n, committed: committed)
  }

  package static func vote(for n: SequenceNumber) -> CrashTolerantMessage.Content { .prepareOk(n) }

  package static func viewChange(
    to view: View, by replica: ReplicaID, executed: SequenceNumber
  ) -> (content: CrashTolerantMessage.Content, view: View) {
    (.startViewChange, view)
  }
}

extension PaxosReplica: MessageBuilder {
  package static func proposal(
    of batch: Batch, at n: SequenceNumber, committed: SequenceNumber
  ) -> CrashTolerantMessage.Content {
    .accept(batch, n, committed: committed)
  }

  package static func vote(for n: SequenceNumber) -> CrashTolerantMessage.Content { .accepted(n) }

  package static func viewChange(
    to view: View, by replica: ReplicaID, executed: SequenceNumber
  ) -> (content: CrashTolerantMessage.Content, view: View) {
    // A replica can start only a ballot that it owns (Paxos Made Simple §2.5).
    (.ask(from: executed.next), View(replica.index, in: max(view.epoch, view.numberInEpoch)))
  }
}
