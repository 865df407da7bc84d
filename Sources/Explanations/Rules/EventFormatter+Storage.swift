internal import Language
package import PBFT
internal import Simulation

extension EventFormatter {
  /// Describes a record that a replica writes to disk, as a noun phrase such as `its VIEW-CHANGE
  /// for view 1`.
  func contents(of record: StableRecord, at replica: ReplicaID) -> String {
    let digest: String = record.digest.map(name(of:)) ?? ""
    let view: String = record.view.map { label($0) } ?? ""
    let n: String = record.sequence.map { $0.label } ?? ""
    let slot: String = "\(digest) at \(n) in \(view)"
    switch record {
    case .prePrepared(let prePrepare, _):
      return "its \(prePrepare.replica == replica ? "PRE-PREPARE" : "PREPARE") for \(slot)"
    case .prepared: return "its prepared certificate for \(slot)"
    case .committed: return "the commit of \(slot)"
    case .viewChange: return "its VIEW-CHANGE for \(view)"
    case .newView: return "the NEW-VIEW for \(view)"
    case .checkpoint: return "the state of its checkpoint at \(n)"
    case .stable: return "the stable checkpoint at \(n)"
    case .epoch(let proof): return "the proof of epoch \(proof.members.epoch)"
    case .benign(let record): return contents(of: record)
    case .decided: return "the decision for \(digest) at \(n)"
    }
  }

  private func contents(of record: CrashTolerantRecord) -> String {
    switch record {
    case .entry(let entry):
      "\(name(of: entry.batch.digest)) at \(entry.sequence.label) in \(label(entry.ballot))"
        + (entry.isChosen ? " (chosen)" : "")
    case .end(let n): "the end of its log (\(n.label))"
    case .view(let view, let isNormal, _):
      `protocol`.hasBallots
        ? "its promise for ballot \(view.name)"
        : "its \(isNormal ? "entry into" : "change to") \(label(view))"
    case .executed(let n): "its execution of \(n.label)"
    case .recovery(let nonce): "its recovery nonce \(nonce)"
    }
  }

  /// Labels a record that a replica writes to disk, in the trace's notation, as in `its PREPARE v0
  /// n1 A`.
  package func short(_ record: StableRecord, of replica: ReplicaID) -> String {
    let digest = record.digest.map(name(of:)) ?? ""
    let view = record.view.map(\.description) ?? ""
    let n = record.sequence.map(\.description) ?? ""
    switch record {
    case .prePrepared(let prePrepare, _):
      return
        "its \(prePrepare.replica == replica ? "PRE-PREPARE" : "PREPARE") \(view) \(n) \(digest)"
    case .prepared: return "prepared \(view) \(n) \(digest)"
    case .committed: return "committed \(view) \(n) \(digest)"
    case .viewChange: return "its VIEW-CHANGE \(view)"
    case .newView: return "the NEW-VIEW \(view)"
    case .checkpoint: return "the state of its CHECKPOINT \(n)"
    case .stable: return "the stable checkpoint \(n)"
    case .epoch(let proof): return "the proof of epoch \(proof.members.epoch)"
    case .benign(let record): return short(record)
    case .decided: return "decided \(n) \(digest)"
    }
  }

  private func short(_ record: CrashTolerantRecord) -> String {
    switch record {
    case .entry(let entry):
      "\(name(of: entry.batch.digest)) at \(entry.sequence) \(entry.ballot)"
        + (entry.isChosen ? ", chosen" : "")
    case .end(let n): "that its log ends at \(n)"
    case .view(let view, let isNormal, _):
      `protocol`.hasBallots
        ? "its promise of ballot \(view.name)" : "\(isNormal ? "" : "its change to ")\(view)"
    case .executed(let n): "its execution of \(n)"
    case .recovery(let nonce): "its recovery \(nonce)"
    }
  }

  /// Describes how a restarted replica contradicts a message that it sent before the restart.
  func contradiction(_ violation: Violation) -> String {
    guard let earlier = violation.witnesses.first, let later = violation.witnesses.last else {
      return ""
    }
    let replica = earlier.replica
    if violation.statement == .viewChange, let digest = earlier.digest {
      return "\(replica) omits \(name(of: digest)) from Q, although it pre-prepared it before"
    }
    if let kind = violation.statement {
      let earlier = earlier.digest.map(name(of:)) ?? earlier.result.map(quotedIfNeeded) ?? "nothing"
      let later = later.digest.map(name(of:)) ?? later.result.map(quotedIfNeeded) ?? "nothing"
      let requestSuffix = kind == .reply ? violation.request.map { " to \($0)" } ?? "" : ""
      return
        "\(replica) sent a different \(kind.rawValue)\(requestSuffix) (\(earlier) before, \(later) now)"
    }
    switch (earlier.digest, later.digest) {
    case (let earlier?, let later?):
      return
        "\(replica) supports \(name(of: later)), although it supported \(name(of: earlier)) before"
    case (let earlier?, nil):
      return "\(replica) omits \(name(of: earlier)), although it sent a COMMIT for it before"
    case (nil, let later?):
      return "\(replica) votes for \(name(of: later)) in a view that it had already left"
    case (nil, nil): return "\(replica) requests a lower view than the one it had reached"
    }
  }
}
