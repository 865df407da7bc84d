extension Operation: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    switch self {
    case .put(let key, let value): fingerprint.combine(0, key, value)
    case .add(let key, let amount): fingerprint.combine(1, key, amount)
    case .append(let key, let value): fingerprint.combine(2, key, value)
    case .get(let key): fingerprint.combine(3, key)
    case .delete(let key): fingerprint.combine(4, key)
    case .members(let change): fingerprint.combine(5, change.description)
    }
  }
}

extension KeyValueStore.Entry: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(key, value) }
}

extension ReplyTable.Entry: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(timestamp, result)
    for reply in otherReplies { fingerprint.combine(reply.timestamp, reply.result) }
  }
}

extension ReplyTable: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(entries) }
}

extension Snapshot: Fingerprintable {
  /// Hashes the snapshot's contents directly, to avoid computing its digest.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(store.entries, replies.entries)
    if !memberships.isEmpty { fingerprint.combine(memberships) }
  }
}

extension Cluster: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(replicaCount, faultsTolerated)
  }
}

extension PrimaryRotation: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    switch self {
    case .inTurn: fingerprint.combine(false)
    case .permuted(let seed): fingerprint.combine(true, seed)
    }
  }
}

/// Hashes a request's digest and signature.
///
/// The digest already covers the request's content.
extension Request: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(digest, signature)
  }
}

extension Batch: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    // The digest already covers the number of requests.
    fingerprint.combine(digest)
    for index in requests.indices { fingerprint.combine(requests[index].signature) }
  }
}
