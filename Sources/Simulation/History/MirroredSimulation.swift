public import PBFT

/// A second simulation that runs another protocol for comparison.
///
/// It receives the same commands as the main simulation, at the same simulated times. If the user
/// rewinds the main history or switches branches, this simulation follows, and the abandoned steps
/// leave no effect on it.
public struct MirroredSimulation: Sendable {
  public let configuration: Configuration
  /// This simulation's own history, kept at the same simulated time as the main history.
  public private(set) var history: History
  /// The commands that could not be performed in this simulation, with their errors.
  public private(set) var inapplicableCommands: [InapplicableCommand] = []
  /// The number of times that this simulation has restarted because the main history was rewound or
  /// switched branches.
  package private(set) var restartCount: Int = 0
  private var cursor = HistoryCursor()

  /// A command that could not be performed in the mirrored simulation, with its step and its error.
  public struct InapplicableCommand: Hashable, Sendable {
    /// The step of the main history at which the command was given.
    public let step: Int
    public let command: Command
    public let error: CommandError
  }

  public init(_ configuration: Configuration) {
    self.configuration = configuration
    history = History(configuration)
  }

  public var world: World { history.world }

  /// Creates a simulation of another protocol, with settings comparable to `configuration`.
  ///
  /// The seed, clients and latencies are the same. So is the number of tolerated faults, if
  /// possible.
  public init(of protocol: ReplicationProtocol, beside configuration: Configuration) {
    self.init(configuration.adapted(to: `protocol`))
  }

  public var `protocol`: ReplicationProtocol { configuration.settings.protocol }

  /// Brings this simulation to the current time of `history`, performing any new commands on the
  /// way.
  ///
  /// If `history` has gone back in time or has undone a command, this simulation reruns from the
  /// beginning.
  public mutating func follow(_ history: History) {
    let commonStep = min(cursor.lastCommonStep(with: history), history.step)
    if commonStep < lastCommandStep || world.now > history.world.now { restart() }
    var cursor = cursor
    cursor.processNewSteps(of: history, atMost: nil) { traceEvents in
      for traceEvent in traceEvents {
        guard case .command(let command) = traceEvent.kind else { continue }
        lastCommandStep = traceEvent.step
        run(until: traceEvent.time)
        perform(command, at: traceEvent.step)
      }
    }
    self.cursor = cursor
    run(until: history.world.now)
  }

  /// The step of the main history at which the most recently mirrored command was given.
  private var lastCommandStep = 0

  private mutating func restart() {
    history = History(configuration)
    (inapplicableCommands, cursor, lastCommandStep) = ([], HistoryCursor(), 0)
    restartCount += 1
  }

  private mutating func run(until instant: Instant) {
    guard instant > world.now else { return }
    let duration = Duration(microseconds: instant.microseconds - world.now.microseconds)
    _ = try? history.perform(.run(duration))
  }

  private mutating func perform(_ command: Command, at step: Int) {
    do throws(CommandError) {
      // Message IDs differ between simulations, so a command that uses one cannot be mirrored.
      if case .number? = command.reference {
        throw CommandError(
          "the message number belongs to another cluster",
          help: "name the message by its type and link instead")
      }
      try history.perform(command)
    } catch {
      inapplicableCommands.append(InapplicableCommand(step: step, command: command, error: error))
    }
  }
}

extension Configuration {
  /// Returns a comparable configuration for another protocol.
  ///
  /// If possible, the new cluster is sized to tolerate the same number of faults.
  public func adapted(to protocol: ReplicationProtocol) -> Configuration {
    guard `protocol` != settings.protocol else { return self }
    let toleratedFaultCount = settings.cluster.faultsTolerated
    var newSettings = Settings(of: `protocol`, like: settings)
    // Keep the cluster size if both protocols need the same number of replicas, as VR and
    // Multi-Paxos do.
    let supportsSameClusterSizes = settings.protocol.supportedSizes == `protocol`.supportedSizes
    newSettings.cluster =
      supportsSameClusterSizes
      ? settings.cluster
      : Cluster(replicaCount: `protocol`.replicas(tolerating: toleratedFaultCount), of: `protocol`)
        ?? newSettings.cluster
    var configuration = Configuration(
      settings: newSettings, seed: seed, clientCount: clientCount, leastLatency: leastLatency,
      mostLatency: mostLatency, scheme: scheme)
    configuration.timerJitterPercent = timerJitterPercent
    return configuration
  }
}
