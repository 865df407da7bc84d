package import Evidence
internal import Language
internal import PBFT

/// Puts the overlap of two quorums into words, for a picture or in place of one.
package struct OverlapFormatter {
  private let overlap: QuorumOverlap
  private let formatter: EventFormatter

  package init(_ overlap: QuorumOverlap, _ formatter: EventFormatter) {
    (self.overlap, self.formatter) = (overlap, formatter)
  }

  package var title: String {
    let place: String = "at \(overlap.sequence.label)"
    switch overlap.subject {
    case .conflictingProposals:
      let names: String = [overlap.first, overlap.second].map(requestName).joinedAsList()
      return overlap.isGuaranteed
        ? "Why \(names) cannot both prepare \(place)" : "The votes for \(names) \(place)"
    case .disagreement(let first, let second):
      if case .certificate = overlap.first.kind {
        return "Why \([first, second].allNames) prepare differently \(place)"
      }
      return "Why \([first, second].allNames) disagree \(place)"
    case .viewChange(let keeps, let digest):
      return
        "Why \(formatter.label(overlap.second.view)) \(keeps ? "keeps" : "drops") \(formatter.name(of: digest)) \(place)"
    }
  }

  package func label(of quorum: QuorumOverlap.Quorum) -> String {
    let (name, view): (String, String) = (requestName(quorum), formatter.label(quorum.view))
    return switch quorum.kind {
    case .votes: "votes for \(name) in \(view)"
    case .prepared: "prepared \(name) in \(view)"
    case .certificate(_, let id): "votes that let \(id) prepare \(name) in \(view)"
    case .execution(_, let id) where quorum.lacksCommits:
      "had prepared \(name) when \(id) executed it"
    case .execution(_, let id) where formatter.protocol.hasCertificates:
      "COMMITs that let \(id) execute \(name)"
    case .execution(_, let id): "votes for \(name), which \(id) executed"
    case .viewStart: "\(formatter.protocol.viewChangeVoteKind.pluralName) that start \(view)"
    }
  }

  /// What follows from the picture.
  package var conclusion: String {
    if overlap.isFailure { return failure }
    let (name, size): (String, Int) = (requestName(overlap.first), overlap.cluster.quorum)
    let tolerated: Int = overlap.cluster.byzantineFaultsTolerated
    switch overlap.subject {
    case .viewChange(true, _) where overlap.shared.count > tolerated && overlap.isGuaranteed:
      return tolerated == 0
        ? "A replica in both reports \(name) to the new \(formatter.terms.primary)."
        : "The overlap is larger than f = \(tolerated), so a correct replica in it reports \(name)."
    case .viewChange(true, _):
      return
        "The new \(formatter.terms.primary) cannot rule out that \(name) has \(decided), so it keeps \(name)."
    case .viewChange:
      return dropping(name) + (overlap.isOrderedAnew ? " \(name) is then proposed again." : "")
    case .conflictingProposals, .disagreement:
      return overlap.isGuaranteed
        ? "Two quorums of \(size) would share a correct replica, which votes once in a \(formatter.terms.view)."
        : "Safety needs a correct replica in both quorums, which votes once in a \(formatter.terms.view)."
    }
  }

  private var decided: String { formatter.protocol.hasBallots ? "been chosen" : "committed" }

  /// A committed request has prepared at f + 1 correct replicas, and every quorum has one of them (§4.5.1).
  private func dropping(_ name: String) -> String {
    guard overlap.isGuaranteed else {
      return
        "The new \(formatter.terms.view) takes it that \(name) has not \(decided), which is not guaranteed here."
    }
    if overlap.sharesCorrectReplica {
      return "The other reports show that \(name) cannot have \(decided). So dropping it is safe."
    }
    return
      "Had \(name) \(decided), a correct replica in this quorum would have reported it. So dropping it is safe."
  }

  private var failure: String {
    let quorums: [QuorumOverlap.Quorum] = [overlap.first, overlap.second]
    let (forged, repeated): ([ReplicaID], [ReplicaID]) = (
      quorums.flatMap(\.impersonated), quorums.flatMap(\.repeated)
    )
    var sentences: [String] = []
    if !forged.isEmpty { sentences.append("Votes were forged in the name of \(forged.allNames).") }
    if !repeated.isEmpty {
      sentences.append("One quorum counts \(repeated.allNames) more than once.")
    }
    if overlap.hasAmbiguousDigest {
      sentences.append("Both quorums voted for one digest, but it stood for different requests.")
    } else if overlap.sharesCorrectReplica {
      let result: String =
        overlap.second.kind == .viewStart
        ? "but \(formatter.label(overlap.second.view)) still starts without \(requestName(overlap.first))"
        : "so a correct replica has counted for both"
      sentences.append("The quorums share \(overlap.shared.allNames), \(result).")
    } else {
      sentences.append(
        overlap.shared.isEmpty
          ? "The quorums share no replica."
          : "The quorums share only Byzantine \(overlap.shared.allNames).")
    }
    for quorum in overlap.laterExecutions {
      guard case .execution(_, let id) = quorum.kind else { continue }
      sentences.append(
        "\(id) executes \(requestName(quorum)) later, in \(formatter.label(quorum.view)).")
    }
    let isIncomplete: Bool = quorums.contains { overlap.emptyPlaces(in: $0) > 0 }
    if !overlap.disabledRules.isEmpty {
      let names: [String] = overlap.disabledRules.map(\.name)
      sentences.append(
        "Disabled \(noun("rule", for: names.count)): \(names.joinedAsList())"
          + (isIncomplete ? " (\(overlap.cluster.quorum) votes required)." : "."))
    } else if isIncomplete {
      sentences.append("The protocol requires \(overlap.cluster.quorum) in each.")
    }
    return sentences.joined(separator: " ")
  }

  /// The whole picture as one paragraph.
  package var paragraph: String {
    let rows: [String] = [overlap.first, overlap.second].map {
      "\(label(of: $0).sentenceCased): \($0.members.isEmpty ? "none" : $0.members.allNames)"
        + (overlap.emptyPlaces(in: $0) > 0 && !overlap.isFailure
          ? " (\(overlap.isGuaranteed ? "a quorum is" : "the protocol requires") \(overlap.cluster.quorum))."
          : ".")
    }
    let shared: [String] =
      overlap.isFailure || overlap.shared.isEmpty ? [] : ["In both: \(overlap.shared.allNames)."]
    return (["\(title)."] + rows + shared + [conclusion]).joined(separator: " ")
  }

  /// What a correct replica in both quorums would have done; nil if there is one.
  package var missingSafeguard: String? {
    guard !overlap.sharesCorrectReplica, !overlap.hasAmbiguousDigest else { return nil }
    return overlap.second.kind == .viewStart
      ? "A correct replica in both quorums would have reported the request to the new \(formatter.terms.primary)."
      : "A correct replica in both quorums would have voted for only one request."
  }

  private func requestName(_ quorum: QuorumOverlap.Quorum) -> String {
    quorum.digest.map(formatter.name) ?? ""
  }
}
