package import PBFT

/// What a replica tells a new primary about one sequence number.
package struct LogReport: Hashable, Sendable {
  /// A request, and the view in which the replica prepared or accepted it.
  package struct Entry: Hashable, Sendable {
    package let digest: Digest
    package let view: View?

    package init(digest: Digest, view: View?) {
      self.digest = digest
      self.view = view
    }
  }

  package let sender: ReplicaID
  package let entry: Entry?

  package init(sender: ReplicaID, entry: Entry?) {
    self.sender = sender
    self.entry = entry
  }
}

extension LogReport {
  /// Reads a VIEW-CHANGE, DO-VIEW-CHANGE or PROMISE; the result is nil for any other message.
  package init?(in message: Message, at n: SequenceNumber) {
    switch message {
    case .viewChange(let viewChange):
      sender = viewChange.replica
      entry =
        viewChange.prepared.first { $0.sequence == n }.map {
          Entry(digest: $0.digest, view: $0.view)
        }
        ?? viewChange.claims?.prepared.first { $0.sequence == n }.map {
          Entry(digest: $0.digest, view: $0.view)
        }
    case .benign(let message):
      sender = message.replica
      switch message.content {
      case .doViewChange(let log, let lastNormalView):
        entry =
          n > log.start && n <= log.end
          ? Entry(digest: log.batches[n.number - log.start.number - 1].digest, view: lastNormalView)
          : nil
      case .promise(let entries):
        entry = entries.first { $0.sequence == n }.map {
          Entry(digest: $0.batch.digest, view: $0.ballot)
        }
      default: return nil
      }
    default: return nil
    }
  }
}
