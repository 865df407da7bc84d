internal import PBFT
internal import Simulation

extension Completer {
  /// Returns the completions for a command such as `misbehave R0 withhold COMMIT to R1,R2 n 1..3 v
  /// 0`.
  func faultCompletions(_ rest: [String]) -> [Completion] {
    guard let nodeName = rest.first else { return replicaAndClientCompletions }
    if clientCompletions.contains(where: { $0.text == nodeName.lowercased() }) {
      return clientFaultCompletions(rest)
    }
    guard rest.count > 1 else {
      return FaultKind.allCases.map { Completion($0.keyword, $0.title) }
    }
    let name = rest[1].lowercased()
    guard let kind = FaultKind.allCases.first(where: { $0.keyword == name }) else { return [] }
    let arguments = rest.dropFirst(2).map { $0.lowercased() }
    guard let firstArgument = arguments.first else {
      return parameterCompletions(of: kind)
        + (needsParameter(kind) ? [] : faultScopeCompletions(after: []))
    }
    let parameterKeywords: [String] =
      if case .words(let parameterKeywords) = kind.parameterForm { parameterKeywords } else { [] }
    let hasParameter = needsParameter(kind) || parameterKeywords.contains(firstArgument)
    return faultScopeCompletions(after: Array(arguments.dropFirst(hasParameter ? 1 : 0)))
  }

  private func needsParameter(_ kind: FaultKind) -> Bool {
    switch kind.parameterForm {
    case .none, .words: false
    default: true
    }
  }

  private func parameterCompletions(of kind: FaultKind) -> [Completion] {
    let help = kind.parameterHelp
    switch kind.parameterForm {
    case .none: return []
    case .message: return messageKindCompletions
    case .client: return clientCompletions.map { Completion($0.text, help) }
    case .time: return ["500ms", "1s", "1.8s"].map { Completion($0, help) }
    case .count: return ["2", "3", "10"].map { Completion($0, help) }
    case .view: return ["v1", "v2", "v5"].map { Completion($0, help) }
    case .replica: return replicaCompletions.map { Completion($0.text, help) }
    case .words(let words): return words.map { Completion($0, help) }
    }
  }

  /// Completes a partly typed list, such as `R1,`, with each name that it does not contain yet.
  func commaSeparatedCompletions(from names: [Completion]) -> [Completion] {
    guard let lastCommaIndex = partialWord.lastIndex(of: ",") else { return names }
    let typedPrefix = String(partialWord[...lastCommaIndex])
    let listedNames = typedPrefix.lowercased().split(separator: ",").map(String.init)
    return names.filter { !listedNames.contains($0.text.lowercased()) }
      .map { Completion(typedPrefix + $0.text, $0.explanation) }
  }

  /// Returns the completions for the clauses that limit a fault, as in `to R1,R2 n 1..3 v 0`.
  private func faultScopeCompletions(after words: [String]) -> [Completion] {
    switch words.last {
    case "to": return commaSeparatedCompletions(from: replicaAndClientCompletions)
    case "n": return ["1", "1..3"].map { Completion($0, "these sequence numbers") }
    case "v": return ["0", "0..2"].map { Completion($0, "these views") }
    default:
      var completions: [Completion] = []
      if !words.contains("to"), !words.contains("n"), !words.contains("v") {
        completions.append(Completion("to", "for these recipients only: to R1,R2"))
      }
      if !words.contains("n"), !words.contains("v") {
        completions.append(Completion("n", "at these sequence numbers only: n 1..3"))
      }
      if !words.contains("v") {
        completions.append(Completion("v", "in these views only: v 0..2"))
      }
      return completions
    }
  }
}
