/// What a client asks the replicated service to do: *o* in the paper (§4.1).
public enum Operation: Hashable, Sendable, CustomStringConvertible {
  /// Sets a key; the result is the former value.
  case put(key: String, value: String)
  /// Adds `amount` to a key's value; the result is the sum.
  ///
  /// A missing or non-integer value counts as 0. A sum that overflows becomes 0.
  case add(key: String, amount: Int)
  /// Appends text to a key's value; the result is the new value, which reveals the order of
  /// execution.
  case append(key: String, value: String)
  /// Reads a key.
  case get(key: String)
  /// Removes a key; the result is the former value.
  case delete(key: String)
  /// Requests a change of membership.
  ///
  /// The replica handles this operation itself, because the key-value store does not hold the
  /// membership.
  case members(MembershipChange)

  public var key: String {
    switch self {
    case .put(let key, _), .add(let key, _), .append(let key, _), .get(let key),
      .delete(let key):
      key
    case .members: ""
    }
  }

  /// Whether the operation leaves the state unchanged.
  ///
  /// The service determines this itself, and does not trust the client's claim (§5.1).
  public var isReadOnly: Bool { if case .get = self { true } else { false } }

  /// The operation as text, such as `append x a`; keys and values are not quoted.
  public var description: String {
    switch self {
    case .put(let key, let value): "put \(key) \(value)"
    case .add(let key, let amount): "add \(key) \(amount)"
    case .append(let key, let value): "append \(key) \(value)"
    case .get(let key): "get \(key)"
    case .delete(let key): "delete \(key)"
    case .members(let change): "\(change)"
    }
  }

  /// The maximum length of a key or value given in one operation, in UTF-8 bytes.
  public static let maxTextLength = KeyValueStore.maxValueLength
}

/// The replicated service: a small, deterministic key-value store.
public struct KeyValueStore: Hashable, Sendable {
  /// One key and its value.
  public struct Entry: Hashable, Sendable {
    public let key: String
    public var value: String
  }

  /// The entries, sorted by key so that equal states encode to equal bytes.
  public private(set) var entries: [Entry] = []

  /// The maximum length of a stored value, in UTF-8 bytes.
  ///
  /// If `append` makes a value longer than this, the start of the value is dropped.
  public static let maxValueLength = 256

  /// The result of reading a key that does not exist.
  public static let missingKeyResult = "nil"

  public init() {}

  public subscript(key: String) -> String? {
    let position = position(of: key)
    return position.found ? entries[position.index].value : nil
  }

  /// Executes an operation and returns its result; a membership change has no effect on the store.
  public mutating func execute(_ operation: Operation) -> String {
    let (index, keyExists) = position(of: operation.key)
    let oldValue = keyExists ? entries[index].value : Self.missingKeyResult
    switch operation {
    case .get, .members: return oldValue
    case .delete:
      if keyExists { entries.remove(at: index) }
      return oldValue
    case .put(let key, let value):
      set(key, value, at: index, keyExists)
      return oldValue
    case .add(let key, let amount):
      let sum = (Int(oldValue) ?? 0).addingReportingOverflow(amount)
      let text = String(sum.overflow ? 0 : sum.partialValue)
      set(key, text, at: index, keyExists)
      return text
    case .append(let key, let value):
      let text = Self.truncatedToMaxLength(keyExists ? oldValue + value : value)
      set(key, text, at: index, keyExists)
      return text
    }
  }

  private mutating func set(_ key: String, _ value: String, at index: Int, _ keyExists: Bool) {
    if keyExists {
      entries[index].value = value
    } else {
      entries.insert(Entry(key: key, value: value), at: index)
    }
  }

  /// Keeps the last characters of a text that has grown too long.
  private static func truncatedToMaxLength(_ text: String) -> String {
    var text = text
    while text.utf8.count > maxValueLength { text.removeFirst() }
    return text
  }

  /// Returns the index of a key, or its insertion point, by binary search.
  private func position(of key: String) -> (index: Int, found: Bool) {
    let index: Int = entries.partitionPoint { $0.key >= key }
    return (index, index < entries.count && entries[index].key == key)
  }
}

/// The timestamp and result of the last reply sent to each client (§4.1).
///
/// The view is omitted: replicas may execute the same request in different views, and their
/// checkpoints must still match.
public struct ReplyTable: Hashable, Sendable {
  public struct Entry: Hashable, Sendable {
    /// The client's requests up to this timestamp are done: each has executed, or was skipped in
    /// favour of a later request.
    public let timestamp: Timestamp
    public let result: String
    /// The replies to the client's recent requests other than the one at `timestamp`.
    ///
    /// They are kept because a client with several outstanding requests may retransmit any of them.
    public internal(set) var otherReplies: [StoredReply] = []

    public init(timestamp: Timestamp, result: String) {
      (self.timestamp, self.result) = (timestamp, result)
    }
  }

  private(set) var entries: [Entry?] = []
  /// The index in `entries` of the administrator, the client that may reconfigure the cluster.
  ///
  /// It is nil until the administrator has an entry.
  private var administratorIndex: Int?

  public init() {}

  public subscript(client: ClientID) -> Entry? {
    get { client.index < entries.count ? entries[client.index] : nil }
    set {
      if client.isAdministrator { administratorIndex = client.index }
      while entries.count <= client.index { entries.append(nil) }
      entries[client.index] = newValue
    }
  }

  /// Returns the timestamp in a client's entry, or nil if the client has no entry.
  ///
  /// This is cheaper than the subscript, which copies the entry.
  package func lastTimestamp(of client: ClientID) -> Timestamp? {
    client.index < entries.count ? entries[client.index]?.timestamp : nil
  }

  /// Returns whether a request has executed, or was skipped in favour of a later request from its
  /// client.
  ///
  /// This is cheaper than using the subscript, which copies the client's entry.
  package func hasExecuted(_ request: Request) -> Bool {
    guard let lastExecutedTimestamp = lastTimestamp(of: request.client) else { return false }
    if request.timestamp <= lastExecutedTimestamp { return true }
    let index: Int = request.client.index
    return entries[index]?.otherReplies.isEmpty == false
      && entries[index]?.hasExecuted(request.timestamp) == true
  }

  /// Every entry with its client, sorted by client index.
  public var entriesByClient: [(client: ClientID, entry: Entry)] {
    entries.indices.compactMap { index in
      entries[index].map {
        (index == administratorIndex ? .administrator(after: index) : ClientID(index), $0)
      }
    }
  }
}

/// The contents of a checkpoint: the service's state (§4.3), the last-reply table and the
/// membership history.
public struct Snapshot: Hashable, Sendable {
  public var store = KeyValueStore()
  public var replies = ReplyTable()
  /// The membership after each reconfiguration, oldest first.
  public var memberships: [Membership] = []

  public init() {}

  /// The digest of the whole snapshot: the store, the last-reply table and any membership changes.
  public var digest: Digest { Self.digest(of: serviceDigest, memberships) }

  /// Combines the digest of the service's state with the list of memberships, and returns the
  /// digest of the whole state.
  ///
  /// Hashing in two stages lets a receiver verify the memberships against a checkpoint without
  /// having the service's state.
  public static func digest(of serviceDigest: Digest, _ memberships: [Membership]) -> Digest {
    if memberships.isEmpty { return serviceDigest }
    var encoder = Encoder(tag: "state with members")
    encoder.append(serviceDigest)
    for members in memberships {
      encoder.append(members.epoch)
      encoder.append(members.since.number)
      encoder.append(members.cluster.replicaCount)
      encoder.append(Int(Int64(bitPattern: members.packedPrimaryOrder)))
    }
    return Digest(of: encoder)
  }

  /// The digest of the store and the last-reply table.
  public var serviceDigest: Digest {
    var encoder = Encoder(tag: "state")
    encoder.append(store.entries.count)
    for entry in store.entries {
      encoder.append(entry.key)
      encoder.append(entry.value)
    }
    let replies = replies.entriesByClient
    encoder.append(replies.count)
    for (client, entry) in replies {
      encoder.append(client.index)
      encoder.append(entry.timestamp.number)
      encoder.append(entry.result)
      // The count is omitted if it is zero. It is negated so that it cannot be mistaken for the
      // next client's index.
      if !entry.otherReplies.isEmpty { encoder.append(-entry.otherReplies.count) }
      for reply in entry.otherReplies {
        encoder.append(reply.timestamp.number)
        encoder.append(reply.result)
      }
    }
    return Digest(of: encoder)
  }
}
