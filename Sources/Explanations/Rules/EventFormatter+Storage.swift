internal import Language
package import PBFT
internal import Simulation

extension EventFormatter {
  /// Describes a record that a replica writes to disk, as a noun phrase such as `its VIEW-CHANGE
  /// for view 1`.
  func recordDescription(of record: StableRecord, at replica: ReplicaID) -> String {
    let digestLabel: String = record.digest.map(name(of:)) ?? ""
    let viewLabel: String = record.view.map { label($0) } ?? ""
    let sequenceLabel: String = record.sequence.map { $0.label } ?? ""
    let proposalText: String = "\(digestLabel) at \(sequenceLabel) in \(viewLabel)"
    switch record {
    case .prePrepared(let prePrepare, _):
      return "its \(prePrepare.replica == replica ? "PRE-PREPARE" : "PREPARE") for \(proposalText)"
    case .prepared: return "its prepared certificate for \(proposalText)"
    case .committed: return "the commit of \(proposalText)"
    case .viewChange: return "its VIEW-CHANGE for \(viewLabel)"
    case .newView: return "the NEW-VIEW for \(viewLabel)"
    case .checkpoint: return "the state of its checkpoint at \(sequenceLabel)"
    case .stable: return "the stable checkpoint at \(sequenceLabel)"
    case .epoch(let proof): return "the proof of epoch \(proof.members.epoch)"
    case .benign(let record): return recordDescription(of: record)
    case .decided: return "the decision for \(digestLabel) at \(sequenceLabel)"
    }
  }

  private func recordDescription(of record: CrashTolerantRecord) -> String {
    switch record {
    case .entry(let entry):
      "\(name(of: entry.batch.digest)) at \(entry.sequence.label) in \(label(entry.ballot))"
        + (entry.isChosen ? " (chosen)" : "")
    case .end(let n): "the end of its log (\(n.label))"
    case .view(let view, let hasEnteredView, _):
      `protocol`.hasBallots
        ? "its promise for ballot \(view.name)"
        : "its \(hasEnteredView ? "entry into" : "change to") \(label(view))"
    case .executed(let n): "its execution of \(n.label)"
    case .recovery(let nonce): "its recovery nonce \(nonce)"
    }
  }

  /// Labels a record that a replica writes to disk, in the trace's notation, as in `its PREPARE v0
  /// n1 A`.
  package func shortLabel(_ record: StableRecord, of replica: ReplicaID) -> String {
    let digestLabel = record.digest.map(name(of:)) ?? ""
    let viewLabel = record.view.map(\.description) ?? ""
    let sequenceLabel = record.sequence.map(\.description) ?? ""
    switch record {
    case .prePrepared(let prePrepare, _):
      return
        "its \(prePrepare.replica == replica ? "PRE-PREPARE" : "PREPARE") \(viewLabel) \(sequenceLabel) \(digestLabel)"
    case .prepared: return "prepared \(viewLabel) \(sequenceLabel) \(digestLabel)"
    case .committed: return "committed \(viewLabel) \(sequenceLabel) \(digestLabel)"
    case .viewChange: return "its VIEW-CHANGE \(viewLabel)"
    case .newView: return "the NEW-VIEW \(viewLabel)"
    case .checkpoint: return "the state of its CHECKPOINT \(sequenceLabel)"
    case .stable: return "the stable checkpoint \(sequenceLabel)"
    case .epoch(let proof): return "the proof of epoch \(proof.members.epoch)"
    case .benign(let record): return shortLabel(record)
    case .decided: return "decided \(sequenceLabel) \(digestLabel)"
    }
  }

  private func shortLabel(_ record: CrashTolerantRecord) -> String {
    switch record {
    case .entry(let entry):
      "\(name(of: entry.batch.digest)) at \(entry.sequence) \(entry.ballot)"
        + (entry.isChosen ? ", chosen" : "")
    case .end(let n): "that its log ends at \(n)"
    case .view(let view, let hasEnteredView, _):
      `protocol`.hasBallots
        ? "its promise of ballot \(view.name)" : "\(hasEnteredView ? "" : "its change to ")\(view)"
    case .executed(let n): "its execution of \(n)"
    case .recovery(let nonce): "its recovery \(nonce)"
    }
  }

  /// Describes how a restarted replica contradicts a message that it sent before the restart.
  func contradictionDescription(_ violation: Violation) -> String {
    guard let earlierEvidence = violation.witnesses.first,
      let laterEvidence = violation.witnesses.last
    else {
      return ""
    }
    let replica = earlierEvidence.replica
    if violation.contradictingMessageKind == .viewChange, let digest = earlierEvidence.digest {
      return "\(replica) omits \(name(of: digest)) from Q, although it pre-prepared it before"
    }
    if let kind = violation.contradictingMessageKind {
      let earlierContent =
        earlierEvidence.digest.map(name(of:)) ?? earlierEvidence.result.map(quotedIfNeeded)
        ?? "nothing"
      let laterContent =
        laterEvidence.digest.map(name(of:)) ?? laterEvidence.result.map(quotedIfNeeded) ?? "nothing"
      let requestSuffix = kind == .reply ? violation.request.map { " to \($0)" } ?? "" : ""
      return
        "\(replica) sent a different \(kind.rawValue)\(requestSuffix) (\(earlierContent) before, \(laterContent) now)"
    }
    switch (earlierEvidence.digest, laterEvidence.digest) {
    case (let earlierDigest?, let laterDigest?):
      return
        "\(replica) supports \(name(of: laterDigest)), although it supported \(name(of: earlierDigest)) before"
    case (let earlierDigest?, nil):
      return "\(replica) omits \(name(of: earlierDigest)), although it sent a COMMIT for it before"
    case (nil, let laterDigest?):
      return "\(replica) votes for \(name(of: laterDigest)) in a view that it had already left"
    case (nil, nil): return "\(replica) requests a lower view than the one it had reached"
    }
  }
}
