internal import PBFT

/// What completion and the menus say about each setting.
extension Setting {
  /// A short description of the setting.
  package var explanation: String { help.explanation }

  /// Suggested values with their explanations; other values may be valid too.
  package var suggestedValues: [Completion] { help.values.map(Completion.init) }

  private struct Help {
    let explanation: String
    let values: [(String, String)]

    init(_ text: String, values: [(String, String)]) { (explanation, self.values) = (text, values) }

    init(_ text: String, _ values: (String, String)...) { self.init(text, values: values) }
  }

  private var help: Help {
    switch self {
    case .protocol:
      Help(
        "the protocol: pbft, vr or paxos (the last two tolerate only crashes)",
        ("pbft", "3f + 1 replicas tolerate f Byzantine faults"),
        ("vr", "Viewstamped Replication: 2f + 1 tolerate f crashes"),
        ("paxos", "Multi-Paxos: 2f + 1 tolerate f crashes"))
    case .faults:
      Help(
        "faults to tolerate, using the fewest replicas possible",
        ("1", "4 replicas (3 in VR and Multi-Paxos)"),
        ("2", "7 replicas (5 in VR and Multi-Paxos)"),
        ("3", "10 replicas (7 in VR and Multi-Paxos)"))
    case .replicas:
      Help(
        "the number of replicas: 4 to 16, or from 3 in vr and paxos",
        values: [4, 5, 6, 7, 10, 13, 16].map { ("\($0)", Self.explanation(ofCluster: $0)) })
    case .checkpointInterval:
      Help(
        "checkpoint interval, in sequence numbers", ("1", "after every sequence number"),
        ("2", "frequent checkpoints"), ("5", "the default"), ("10", "infrequent checkpoints"))
    case .logSize:
      Help(
        "log size: high watermark = low watermark + L", ("2", "the log fills immediately"),
        ("4", "the log fills quickly"), ("10", "the default"), ("20", "a large log"),
        ("40", "more than most lessons need"))
    case .proposalWindow:
      Help(
        "window of requests in progress: the primary proposes up to last executed + W",
        ("1", "one sequence number at a time"), ("2", "up to two in progress"),
        ("5", "up to five in progress"), ("10", "up to ten in progress"))
    case .batch:
      Help(
        "maximum requests per PRE-PREPARE", ("1", "one request per sequence number"),
        ("4", "up to four requests"), ("16", "up to sixteen requests"))
    case .timeout:
      Help(
        "view-change timeout: how long a backup waits",
        ("500ms", "short: view changes start quickly"), ("2s", "the default"),
        ("5s", "long: tolerates a slow primary"))
    case .clientTimeout:
      Help(
        "how long a client waits before it resends to all replicas",
        ("500ms", "clients retry quickly"), ("1s", "the default"), ("3s", "clients wait longer"))
    case .seed:
      Help(
        "the random seed",
        values: ["1", "2", "3", "7", "42"].map { ($0, "the same seed gives the same run") })
    case .clients:
      Help(
        "the number of clients", ("1", "alice"), ("2", "alice and bob"),
        ("3", "alice, bob and carol"), ("6", "six clients"))
    case .latency:
      Help(
        "message delay, such as 50ms..100ms", ("10ms..20ms", "a fast network"),
        ("50ms", "messages arrive in the order sent"), ("50ms..100ms", "the default"),
        ("10ms..500ms", "many messages arrive out of order"))
    case .scheme:
      Help(
        "real (ed25519) or ideal cryptography", ("ed25519", "real signatures and MACs"),
        ("ideal", "simulated signatures and MACs: same results, faster"))
    case .primaries:
      Help(
        "order of primaries: in-turn, or random (shuffled)",
        ("in-turn", "replica v mod n in view v, as in the paper"),
        ("random", "an order shuffled by the seed"))
    case .idle:
      Help(
        "idle time before the primary proposes a null request: 3s, or off",
        ("off", "an idle primary proposes nothing"),
        ("3s", "an idle primary proposes a null request every 3 s"))
    case .heartbeat:
      Help(
        "idle time before the leader sends a heartbeat, or off",
        ("off", "followers run a timer only while work is pending"),
        ("500ms", "a quarter of the default view-change timeout"))
    case .rotate:
      Help(
        "time from a view's first request to a regular view change, or off",
        ("off", "only a timeout ends a view, as in the paper"),
        ("2s", "each view ends 2 s after its first request executes"))
    case .spare:
      Help(
        "standby replicas; `request admin` adds them to the cluster", ("0", "no reconfiguration"),
        ("1", "one replica can join"), ("2", "two can join"), ("4", "four can join"))
    case .outstanding:
      Help(
        "how many requests a client may have outstanding: 1 to 8", ("1", "as in the paper"),
        ("2", "two at once"), ("4", "four at once"), ("8", "eight at once"))
    case .order:
      Help(
        "whether a client's requests execute in timestamp order: kept or any",
        ("kept", "execute in timestamp order"), ("any", "execute each request once, in any order"))
    case .maxPrepareDelay:
      Help(
        "maximum random delay before a PREPARE is sent", ("0ms", "no delay"),
        ("50ms", "short delays"), ("1s", "long delays"))
    case .clock:
      Help(
        "maximum clock difference that a backup accepts in a proposal, or off",
        ("off", "proposals carry no clock reading"), ("100ms", "clocks must agree to within 100 ms")
      )
    case .skew:
      Help(
        "maximum random amount by which a replica's clock is ahead",
        ("0ms", "all clocks are exact"), ("50ms", "up to 50 ms"), ("500ms", "up to 500 ms"))
    case .timerJitter:
      Help(
        "maximum random time added to each timer, such as 5%",
        ("0%", "timers expire exactly on time"), ("5%", "the default"),
        ("50%", "expiry times vary widely"))
    case .auth:
      Help(
        "authenticate with signatures or MACs",
        ("signatures", "anyone can check who wrote a message (section 4)"),
        ("macs", "cheaper, but only the receiver can check (section 5.2)"))
    case .requests:
      Help(
        "with MACs: whether requests are signed",
        ("macs", "one MAC per replica; some may be invalid"),
        ("signed", "one signature, valid for all replicas or none"))
    case .keyRefresh:
      Help(
        "with MACs: how long a key is used, or off", ("2s", "keys change often"),
        ("10s", "the default"), ("60s", "keys change rarely"),
        ("off", "keys are not changed periodically"))
    case .tentative:
      Help(
        "execute once prepared, before the commit",
        ("off", "execute once committed: 5 message delays"),
        ("on", "execute once prepared: 4 message delays (section 5.1)"))
    case .reads:
      Help(
        "order reads, or answer them directly",
        ("ordered", "a get is ordered like any other request"),
        ("fast", "replicas answer a get directly: 2 message delays (section 5.1)"))
    case .replies:
      Help(
        "replies needed: f + 1 (weak) or a quorum",
        ("weak", "a client needs f + 1 matching replies"),
        ("quorum", "a client needs a quorum of matching replies"))
    case .digestReplies:
      Help(
        "only one replica sends the full result", ("off", "every replica sends the result"),
        ("on", "one replica sends the result, the others its digest (section 5.1)"))
    case .without:
      Help(
        "rules to disable, such as join,back-off",
        values: Rule.allCases.filter { $0.reasonCannotBeDisabled == nil }.map {
          ($0.name, $0.title)
        })
    }
  }

  private static func explanation(ofCluster size: Int) -> String {
    guard let cluster = Cluster(replicaCount: size) else { return "" }
    return "f = \(cluster.faultsTolerated), a quorum is \(cluster.quorum)"
  }
}
