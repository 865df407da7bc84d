internal import Language
internal import PBFT
internal import Simulation

/// The cluster in which a question that names its size is asked.
struct SizedCluster {
  let replicaCount: Int
  /// The cluster to start; nil if the present one has that size.
  let configuration: Configuration?
  let context: QuestionContext

  /// - Throws: `LanguageError` if the protocol cannot run with that many replicas.
  init(replicaCount: Int, from present: QuestionContext) throws(LanguageError) {
    self.replicaCount = replicaCount
    if replicaCount == present.world.cluster.replicaCount {
      configuration = nil
    } else {
      configuration = try Configuration(
        parsing: "n=\(replicaCount)", base: present.world.configuration)
    }
    context = configuration.map(QuestionContext.init(newCluster:)) ?? present
  }

  func query(_ text: String) -> MenuQuery {
    MenuQuery(text, about: MenuCatalogue.Subject(replica: context.replica), in: context.world)
  }
}
