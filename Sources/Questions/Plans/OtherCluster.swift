internal import Language
internal import PBFT
internal import Simulation

/// The cluster that a question describes in words such as "with 7 replicas".
struct OtherCluster: Hashable, Sendable {
  let configuration: Configuration
  /// The settings in which it differs from the present cluster.
  let settings: [Setting]

  /// Applies entries for settings; nil if they change nothing.
  ///
  /// - Throws: `LanguageError` if no cluster can have these settings.
  init?(_ items: [MenuItem], from present: Configuration) throws(LanguageError) {
    var assignments: [String] = []
    var named: [Setting] = []
    for case .setting(let setting, let value) in items.map(\.effect) {
      assignments.append("\(setting.keyword)=\(value)")
      named.append(setting)
    }
    let changed = try Configuration(parsing: assignments.joined(separator: " "), base: present)
    configuration = changed
    settings = named.uniqued().filter { $0.text(in: changed) != $0.text(in: present) }
    if settings.isEmpty { return nil }
  }

  var assignments: String { configuration.text(of: settings) }

  var questionPart: QuestionPart { QuestionPart(settings, of: configuration) }

  var words: String {
    settings == [.replicas]
      ? "\(configuration.settings.cluster.replicaCount) replicas" : assignments
  }
}
