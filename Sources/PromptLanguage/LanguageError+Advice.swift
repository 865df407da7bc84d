internal import Language
internal import PBFT
internal import Simulation

extension LanguageError {
  /// Returns this error with a hint about the cluster setting that would add the unknown replica or
  /// client, if there is such a setting.
  func addingSettingHint(in text: String, _ context: PromptContext) -> LanguageError {
    let vocabulary: Vocabulary = context.vocabulary
    guard kind == .unknownNode, let terms = Term.split(line: text),
      let word = terms.first(where: { $0.token.column == column })?.token.text.lowercased()
    else { return self }
    var error: LanguageError = self
    if word == "admin" || terms.contains(where: { $0.text == "members" }),
      !vocabulary.hasAdministrator
    {
      let supportsReconfiguration: Bool = vocabulary.protocol.hasReconfiguration
      error.problem =
        "reconfiguration needs \(supportsReconfiguration ? "" : "PBFT and ")the setting spare="
      error.suggestions = [
        supportsReconfiguration ? context.clusterSetupCommand(changing: "spare=2") : "world spare=2"
      ]
    } else if let clientIndex = ClientID.names.firstIndex(of: String(word.prefix { $0 != "/" })) {
      error.problem += " (the setting clients=\(clientIndex + 1) adds it)"
    } else if let replica = vocabulary.replicaOutsideCluster(named: word), replica.index < 16,
      !vocabulary.hasAdministrator
    {
      error.problem += " (the setting n=\(replica.index + 1) adds it)"
    }
    return error
  }
}
