public import PBFT

/// A simulation of another protocol that receives the same commands as a history, at the same
/// virtual times.
///
/// Its state depends only on the path to the history's current moment, so going back or switching
/// branches restores it as it was.
public struct MirroredSimulation: Sendable {
  public let configuration: Configuration
  /// Its present moment is that of the history beside it.
  public private(set) var history: History
  /// The commands that mean nothing in it, and why.
  public private(set) var foreign: [InapplicableCommand] = []
  /// How often it has started again because the history that it follows went back.
  package private(set) var restarts: Int = 0
  private var trail = HistoryCursor()

  /// A command that could not be performed in the mirrored simulation, with its step and its error.
  public struct InapplicableCommand: Hashable, Sendable {
    /// The step of the history at which it was given.
    public let step: Int
    public let command: Command
    public let refusal: CommandError
  }

  public init(_ configuration: Configuration) {
    self.configuration = configuration
    history = History(configuration)
  }

  public var world: World { history.world }

  /// The world of the same seed, clients and links whose replicas go by another protocol and stand as many faults.
  public init(of protocol: ReplicationProtocol, beside configuration: Configuration) {
    self.init(configuration.playing(`protocol`))
  }

  public var `protocol`: ReplicationProtocol { configuration.settings.protocol }

  /// Goes to the present moment of a history.
  ///
  /// What has been done since it did so last is done here too; where the history has gone back, it begins once more.
  public mutating func follow(_ history: History) {
    let known = min(trail.common(with: history), history.step)
    if known < last || world.now > history.world.now { begin() }
    var trail = trail
    trail.follow(history, atMost: nil) { traceEvents in
      for traceEvent in traceEvents {
        guard case .command(let command) = traceEvent.kind else { continue }
        last = traceEvent.step
        pass(until: traceEvent.time)
        perform(command, at: traceEvent.step)
      }
    }
    self.trail = trail
    pass(until: history.world.now)
  }

  /// The step of the last command that it knows of.
  private var last = 0

  private mutating func begin() {
    history = History(configuration)
    (foreign, trail, last) = ([], HistoryCursor(), 0)
    restarts += 1
  }

  private mutating func pass(until instant: Instant) {
    guard instant > world.now else { return }
    let duration = Duration(microseconds: instant.microseconds - world.now.microseconds)
    _ = try? history.perform(.run(duration))
  }

  private mutating func perform(_ command: Command, at step: Int) {
    do throws(CommandError) {
      // A number names a copy of another world.
      if case .number? = command.reference {
        throw CommandError(
          "the message number belongs to another cluster",
          help: "name the message by its type and link instead")
      }
      try history.perform(command)
    } catch {
      foreign.append(InapplicableCommand(step: step, command: command, refusal: error))
    }
  }
}

extension Configuration {
  /// The same for replicas that go by another protocol and stand as many faults.
  public func playing(_ protocol: ReplicationProtocol) -> Configuration {
    guard `protocol` != settings.protocol else { return self }
    let faults = settings.cluster.faultsTolerated
    var own = Settings(of: `protocol`, like: settings)
    // Protocols that allow the same sizes tolerate the same number of faults at each.
    let isAlike = settings.protocol.sizes == `protocol`.sizes
    own.cluster =
      isAlike
      ? settings.cluster
      : Cluster(replicaCount: `protocol`.replicas(tolerating: faults), of: `protocol`)
        ?? own.cluster
    var other = Configuration(
      settings: own, seed: seed, clientCount: clientCount, leastLatency: leastLatency,
      mostLatency: mostLatency, scheme: scheme)
    other.timerSpread = timerSpread
    return other
  }
}
