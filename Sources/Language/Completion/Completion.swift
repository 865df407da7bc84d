internal import PBFT
package import Simulation

/// A suggested word for the end of a partly typed line, with its explanation.
package struct Completion: Hashable, Sendable {
  /// The complete word, including the part that has already been typed.
  package let text: String
  /// A short description of the word.
  package let explanation: String

  package init(_ text: String, _ explanation: String) {
    self.text = text
    self.explanation = explanation
  }
}

/// The cluster and the names that completion can offer.
package struct CompletionContext: Sendable {
  package private(set) var world: World
  /// The messages in flight: a number such as `#31`, with a summary.
  let messages: [Completion]
  let branchNames: [String]
  /// The scenarios that can be opened by name, each with its title.
  ///
  /// This is a function because the titles have to be read from files.
  let scenarios: @Sendable () -> [Completion]

  package init(
    _ world: World, messages: [Completion] = [], branchNames: [String] = [],
    scenarios: @autoclosure @escaping @Sendable () -> [Completion] = []
  ) {
    (self.world, self.messages) = (world, messages)
    (self.branchNames, self.scenarios) = (branchNames, scenarios)
  }

  /// The requests that are waiting for a result.
  var requests: [String] {
    world.clients.flatMap(\.unansweredRequests).map { "\(RequestName($0))" }
  }

  /// Returns whether the condition can ever hold in this cluster.
  func allows(_ condition: Condition) -> Bool { (try? world.validate(condition)) != nil }

  /// The replicas and clients of the cluster.
  var nodes: [Principal] { Vocabulary(world.configuration).principals }

  /// Returns the context of a comparable cluster that runs another protocol.
  func adapted(to other: ReplicationProtocol) -> CompletionContext {
    var (context, configuration): (CompletionContext, Configuration) = (self, world.configuration)
    configuration.scheme = .ideal
    context.world = World(configuration.adapted(to: other))
    return context
  }
}
