/// The configuration shared by all replicas of a cluster.
public struct Settings: Hashable, Sendable {
  public var cluster: Cluster { didSet { resetMembership() } }
  /// The replication protocol that the replicas run.
  public private(set) var `protocol` = ReplicationProtocol.pbft
  /// *K*: a replica takes a checkpoint after it executes sequence numbers K, 2K, 3K and so on
  /// (§4.3).
  public var checkpointInterval: Int
  /// *L*: how many sequence numbers the log holds; the high watermark is H = h + L (§4.3).
  public var logSize: Int
  /// *W*: the primary may assign at most this many sequence numbers beyond the last one that it
  /// executed.
  public var assignAhead: Int
  /// The maximum number of requests in one PRE-PREPARE.
  public var batchSize: Int
  /// *T*: how long a backup waits for a request to execute before it asks for a view change (§4.4).
  public var viewChangeTimeout: Duration
  /// How long a client waits for enough matching replies before it sends its request to all
  /// replicas (§4.1).
  public var clientTimeout: Duration
  /// The protocol rules that are disabled.
  public var rulesOff: RuleSet { didSet { updateThresholds() } }
  /// The policy that assigns a primary to each view (§4).
  public var primaries: PrimaryRotation { didSet { resetMembership() } }
  /// How long a primary stays idle before it proposes the null request, or nil if it never does.
  ///
  /// In VR and Multi-Paxos this is the ``heartbeat`` interval.
  public var idleInterval: Duration?
  /// How long after a view's first new request a replica asks for the next view (not in the paper).
  ///
  /// If nil, only a timeout ends a view.
  public var rotationInterval: Duration?

  /// The number of spare machines, which a reconfiguration can add to the cluster.
  public var spare: Int
  /// How many requests a client may have outstanding: 1 in the paper (§4.1).
  public var maxOutstanding = 1
  /// Whether a client's outstanding requests execute in timestamp order rather than in any order.
  public var executesInTimestampOrder = true
  /// How far the time in a primary's proposal may differ from a backup's own clock.
  ///
  /// If nil, proposals do not include a time.
  public var maxClockDifference: Duration?
  /// The enabled optimisations of §5, including MACs.
  var optimisations: Optimisations = []
  /// How long a replica uses its MAC keys before it replaces them, or nil if it replaces them only
  /// after a restart.
  public var keyRefresh: Duration? = Settings.defaultKeyRefresh
  /// An earlier release of this program that the replicas should behave like; nil for the current
  /// behaviour.
  ///
  /// This lets sessions saved by that release replay correctly.
  package var emulatedRelease: Release?
  /// The number of votes that each protocol step needs.
  public private(set) var voteThresholds: Thresholds
  /// The current membership, which is the initial membership until a reconfiguration takes effect.
  public internal(set) var members: Membership {
    didSet { updateThresholds() }
  }

  public init(
    cluster: Cluster = .four, checkpointInterval: Int = 5, logSize: Int = 10, assignAhead: Int = 5,
    batchSize: Int = 1, viewChangeTimeout: Duration = .seconds(2),
    clientTimeout: Duration = .seconds(1), rulesOff: RuleSet = [],
    primaries: PrimaryRotation = .inTurn,
    idleInterval: Duration? = nil, spare: Int = 0
  ) {
    self.cluster = cluster
    self.checkpointInterval = checkpointInterval
    self.logSize = logSize
    self.assignAhead = assignAhead
    self.batchSize = batchSize
    self.viewChangeTimeout = viewChangeTimeout
    self.clientTimeout = clientTimeout
    self.rulesOff = rulesOff
    self.primaries = primaries
    self.idleInterval = idleInterval
    self.spare = spare
    members = Membership(cluster, rotation: primaries)
    voteThresholds = Thresholds(cluster, without: rulesOff)
  }

  /// Creates the settings for a protocol.
  ///
  /// `cluster` defaults to the smallest cluster that tolerates one fault. For VR and Multi-Paxos,
  /// the signature check (the rule `authentic`) is off, because those protocols assume that the
  /// network identifies the sender (VR Revisited §2.1).
  public init(of protocol: ReplicationProtocol, cluster: Cluster? = nil) {
    self.init(
      cluster: cluster ?? `protocol`.smallestCluster,
      rulesOff: `protocol`.toleratesOnlyCrashes ? [.authentic] : [])
    self.protocol = `protocol`
  }

  /// The rules that the user has disabled.
  ///
  /// In VR and Multi-Paxos, the signature check (the rule `authentic`) is off by default and is not
  /// listed.
  public var rulesDisabledByUser: [Rule] {
    rulesOff.rules.filter { $0 != .authentic || !`protocol`.toleratesOnlyCrashes }
  }

  /// Creates settings for a protocol's smallest cluster, with the timeouts of `other`.
  public init(of protocol: ReplicationProtocol, like other: Settings) {
    self.init(of: `protocol`)
    (viewChangeTimeout, clientTimeout) = (other.viewChangeTimeout, other.clientTimeout)
    if `protocol`.toleratesOnlyCrashes { idleInterval = other.heartbeat }
  }

  /// How long a VR or Multi-Paxos leader may stay silent before it sends a heartbeat.
  ///
  /// If nil, the leader sends no heartbeats, and a follower's timer runs only while work is
  /// pending. The value is always nil for PBFT.
  public var heartbeat: Duration? { `protocol`.toleratesOnlyCrashes ? idleInterval : nil }

  private mutating func resetMembership() { members = initialMembers }

  private mutating func updateThresholds() {
    voteThresholds = Thresholds(members.cluster, without: rulesOff)
  }

  /// Whether an administrator can change the cluster's membership.
  ///
  /// This normally requires a spare machine. A PBFT cluster of the maximum size, 16, has no room
  /// for spares but may still remove members, unless it emulates a release that forbade this.
  public var isReconfigurable: Bool {
    @inline(__always) get {
      spare > 0
        || (cluster.replicaCount == 16 && `protocol` == .pbft
          && !emulates(.noReconfigurationAtMaxSize))
    }
  }

  /// The membership before any reconfiguration: every replica of the cluster.
  public var initialMembers: Membership { Membership(cluster, rotation: primaries) }

  /// Switches to a membership, which determines the vote thresholds and the primaries.
  package mutating func adopt(_ members: Membership) { self.members = members }

  /// The total number of machines: the initial members plus the spare machines that may join later.
  public var machineCount: Int { cluster.replicaCount + spare }

  /// The IDs of all machines, including spare machines that may join later, in ascending order.
  var machines: [ReplicaID] { (0..<machineCount).map { ReplicaID($0) } }

  /// Returns the primary of a view (§4).
  ///
  /// This never traps, even for a nonsensical view number in a faulty replica's message.
  @inline(__always)
  public func primary(of view: View) -> ReplicaID {
    members.primary(of: view)
  }

  /// The distance between the low and high watermarks (§4.3).
  ///
  /// It is normally the log size L, so that requests can proceed while a checkpoint becomes stable.
  /// With the rule `log-slack` disabled, it is only the checkpoint interval K.
  public var logWindow: Int {
    rulesOff.contains(.logSlack) ? checkpointInterval : logSize
  }

  /// Whether sequence numbers above the high watermark are accepted, because the watermark check or
  /// garbage collection is disabled.
  public var ignoresHighWatermark: Bool {
    rulesOff.contains(.withinWatermarks) || rulesOff.contains(.garbageCollection)
  }

  /// How long a replica waits before it requests or resends missing messages: half the view-change
  /// timeout.
  public var resendPeriod: Duration { Duration(microseconds: viewChangeTimeout.microseconds / 2) }

  /// The result of checking that there are enough replicas: 3f + 1 for PBFT (§3), or 2f + 1 for VR
  /// and Multi-Paxos.
  public var clusterSizeResult: RuleResult { .clusterSizeCheck(of: cluster) }

  /// An error message for the first invalid setting, or nil if all settings are valid.
  public var problem: String? {
    if let optimisationProblem { return optimisationProblem }
    if `protocol`.toleratesOnlyCrashes { return vrOrPaxosSettingsProblem }
    if clusterSizeResult.verdict == .refused, !rulesOff.contains(.clusterSize) {
      return "n = \(cluster.replicaCount): PBFT needs 4 to 16 replicas to tolerate a fault "
        + "(add `without=cluster-size` to allow 3)"
    }
    if !(0...16 - cluster.replicaCount).contains(spare) {
      return "spare = \(spare): expected 0 to \(16 - cluster.replicaCount) spare machines, "
        + "because the limit is 16 machines in total"
    }
    if spare > 0, checkpointInterval > 0, logSize % checkpointInterval != 0,
      checkpointInterval <= logSize
    {
      return "spare = \(spare): reconfiguration needs a log size (L) that is a multiple of "
        + "the checkpoint interval (K = \(checkpointInterval))"
    }
    if !(1...1_000).contains(checkpointInterval) {
      return "K = \(checkpointInterval): expected a checkpoint interval from 1 to 1000"
    }
    if !(checkpointInterval...4_000).contains(logSize) {
      return "L = \(logSize): expected a log size from K = \(checkpointInterval) to 4000, "
        + "because the log must reach the next checkpoint"
    }
    if !(1...logSize).contains(assignAhead) {
      return "W = \(assignAhead): expected a window from 1 to the log size (L = \(logSize))"
    }
    if !(1...64).contains(batchSize) {
      return "batch = \(batchSize): expected a batch size from 1 to 64"
    }
    if let timeoutProblem { return timeoutProblem }
    if !(1...8).contains(maxOutstanding) {
      return "outstanding = \(maxOutstanding): expected a number from 1 to 8"
    }
    if let maxClockDifference, maxClockDifference > .seconds(3_600) {
      return "clock = \(maxClockDifference.textInLargestUnit): expected at most 3600 s"
    }
    if let idleInterval, idleInterval < .milliseconds(1) || idleInterval > .seconds(3_600) {
      return "idle = \(idleInterval.textInLargestUnit): expected 1 ms to 3600 s"
    }
    if let rotationInterval, !(.milliseconds(1) ... .seconds(3_600)).contains(rotationInterval) {
      return "rotate = \(rotationInterval.textInLargestUnit): expected 1 ms to 3600 s, or off"
    }
    return nil
  }

  /// An error message if the view-change or client timeout is out of range, otherwise nil.
  private var timeoutProblem: String? {
    if viewChangeTimeout < .milliseconds(2) || viewChangeTimeout > .seconds(3_600) {
      return "T = \(viewChangeTimeout.textInLargestUnit): expected a timeout from 2 ms to 3600 s"
    }
    if clientTimeout < .milliseconds(1) || clientTimeout > .seconds(3_600) {
      return "client timeout = \(clientTimeout.textInLargestUnit): expected 1 ms to 3600 s"
    }
    return nil
  }

  /// An error message if the timeouts, the heartbeat or the leader rotation are invalid for VR or
  /// Multi-Paxos; otherwise nil.
  private var vrOrPaxosSettingsProblem: String? {
    if let timeoutProblem { return timeoutProblem }
    if let heartbeat, heartbeat < .milliseconds(1) {
      return "heartbeat = \(heartbeat.textInLargestUnit): expected 1 ms or more"
    }
    if let heartbeat, heartbeat >= viewChangeTimeout {
      return "T = \(viewChangeTimeout.textInLargestUnit): expected a timeout longer than the "
        + "heartbeat interval (\(heartbeat.textInLargestUnit))"
    }
    if let rotationInterval {
      return
        "rotate = \(rotationInterval.textInLargestUnit): regular view changes are implemented only for PBFT"
    }
    // Leaders must take turns in a fixed order, because the view or ballot number determines the
    // leader.
    return primaries == .inTurn
      ? nil
      : "primaries = random: \(`protocol`.name) supports only primaries=in-turn"
  }
}
