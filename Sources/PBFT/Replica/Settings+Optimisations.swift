/// The settings for MACs and the optimisations of section 5.
extension Settings {
  /// The enabled optimisations, packed into one byte because every event checks whether any is on.
  struct Optimisations: OptionSet, Hashable, Sendable {
    let rawValue: UInt8

    static var macs: Self { Self(rawValue: 1) }
    static var signedRequests: Self { Self(rawValue: 2) }
    static var tentativeExecution: Self { Self(rawValue: 4) }
    static var fastReads: Self { Self(rawValue: 8) }
    static var replyQuorum: Self { Self(rawValue: 16) }
    static var digestReplies: Self { Self(rawValue: 32) }

    mutating func set(_ member: Self, to isOn: Bool) {
      self = isOn ? union(member) : subtracting(member)
    }
  }

  /// Whether messages carry MACs instead of signatures (§5.2, with the view change of TOCS 2002, §4.5).
  public var usesMACs: Bool {
    @inline(__always) get { optimisations.contains(.macs) }
    set { optimisations.set(.macs, to: newValue) }
  }

  /// Whether clients sign their requests although replicas use MACs.
  public var signsRequests: Bool {
    @inline(__always) get { optimisations.contains(.signedRequests) }
    set { optimisations.set(.signedRequests, to: newValue) }
  }

  /// Whether a replica may execute a request that has prepared but not yet committed (§5.1).
  public var executesTentatively: Bool {
    @inline(__always) get { optimisations.contains(.tentativeExecution) }
    set { optimisations.set(.tentativeExecution, to: newValue) }
  }

  /// Whether replicas answer read-only requests without ordering them (§5.1).
  public var hasFastReads: Bool {
    @inline(__always) get { optimisations.contains(.fastReads) }
    set { optimisations.set(.fastReads, to: newValue) }
  }

  /// Whether a client is set to wait for 2f + 1 matching replies instead of f + 1.
  ///
  /// With ``hasFastReads``, the client does so regardless of this setting.
  public var waitsForReplyQuorum: Bool {
    @inline(__always) get { optimisations.contains(.replyQuorum) }
    set { optimisations.set(.replyQuorum, to: newValue) }
  }

  /// Whether the digest replies of §5.1 are enabled.
  ///
  /// Normally, one replica then sends the full result, and the others send only a digest.
  public var usesDigestReplies: Bool {
    @inline(__always) get { optimisations.contains(.digestReplies) }
    set { optimisations.set(.digestReplies, to: newValue) }
  }

  /// The default time for which a replica uses its MAC keys before it replaces them.
  public static let defaultKeyRefresh: Duration = .seconds(10)

  /// Whether MACs or any optimisation of section 5 is on.
  public var hasOptimisations: Bool { @inline(__always) get { !optimisations.isEmpty } }

  /// Whether requests carry one MAC per replica instead of a signature.
  ///
  /// Such a request may pass authentication at some replicas and fail at others.
  public var requestsUseMACs: Bool { usesMACs && !signsRequests }

  /// Whether every request needs 2f + 1 replies.
  ///
  /// The read-only optimisation requires this. Once a client accepts a write, any quorum that
  /// answers a later read must include a correct replica that has executed the write.
  public var needsReplyQuorum: Bool { waitsForReplyQuorum || hasFastReads }

  /// Whether replicas forward committed batches to lagging replicas, in DECIDED messages.
  ///
  /// With MACs, forwarding is needed because relayed COMMITs prove nothing. It is also needed if
  /// clients wait for 2f + 1 replies: a client may then depend on a replica that has left the view.
  public var forwardsDecisions: Bool { @inline(__always) get { usesMACs || needsReplyQuorum } }

  /// Returns the replica that sends a request's full result while the others send only its digest.
  ///
  /// In §5.1 the client designates that replica. Here it is computed from the client's ID and the
  /// request's timestamp, so that the replicas take turns.
  public func replier(for timestamp: Timestamp, of client: ClientID) -> ReplicaID {
    let replicas: [ReplicaID] = members.replicas
    let rotationIndex: UInt = timestamp.number.magnitude + UInt(client.index)
    return replicas[Int(rotationIndex % UInt(replicas.count))]
  }

  /// One of the enabled optimisations, such as `tentative = on`, to name in an error message.
  private var firstOptimisationText: String? {
    let optimisationSettings: [(isOn: Bool, text: String)] = [
      (usesMACs, "auth = macs"), (executesTentatively, "tentative = on"),
      (hasFastReads, "reads = fast"), (waitsForReplyQuorum, "replies = quorum"),
      (usesDigestReplies, "digest-replies = on"),
    ]
    return optimisationSettings.first(where: \.isOn)?.text
  }

  /// An error message if the optimisation settings are invalid or conflict with other settings,
  /// otherwise nil.
  var optimisationProblem: String? {
    if signsRequests, !usesMACs {
      return
        "requests = signed: requests are always signed unless replicas use MACs (add auth=macs)"
    }
    guard hasOptimisations, let setting = firstOptimisationText else { return nil }
    if `protocol` != .pbft {
      return "\(setting): this is a variant of PBFT, which \(`protocol`.name) does not have"
    }
    // Versions 0.1 and 0.2 of this program had no optimisations, so reject them when emulating
    // those versions.
    if let emulatedRelease, emulatedRelease < .third {
      return "\(setting): release \(emulatedRelease.rawValue) did not have it (add compat=off)"
    }
    if hasFastReads, maxOutstanding > 1 {
      return "reads = fast: replicas expect consecutive timestamps when outstanding is above 1, "
        + "and a fast read would leave a gap (use outstanding=1)"
    }
    if usesMACs, let keyRefresh, keyRefresh < .milliseconds(1) || keyRefresh > .seconds(3_600) {
      return "key-refresh = \(keyRefresh.textInLargestUnit): expected 1 ms to 3600 s, or off"
    }
    return nil
  }
}
