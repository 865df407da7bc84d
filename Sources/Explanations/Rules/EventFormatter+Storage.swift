internal import Language
package import PBFT
internal import Simulation

extension EventFormatter {
  /// What a replica writes to disk, as the object of a sentence.
  func contents(of record: StableRecord, at replica: ReplicaID) -> String {
    let digest: String = record.digest.map(name(of:)) ?? ""
    let view: String = record.view.map { label($0) } ?? ""
    let n: String = record.sequence.map { $0.label } ?? ""
    let place: String = "\(digest) at \(n) in \(view)"
    switch record {
    case .prePrepared(let own, _):
      return "its \(own.replica == replica ? "PRE-PREPARE" : "PREPARE") for \(place)"
    case .prepared: return "its prepared certificate for \(place)"
    case .committed: return "the commit of \(place)"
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

  /// What a replica writes to its disk, as the trace prints it: `its PREPARE v0 n1 A`, `its VIEW-CHANGE v1`.
  package func short(_ record: StableRecord, of replica: ReplicaID) -> String {
    let digest = record.digest.map(name(of:)) ?? ""
    let view = record.view.map(\.description) ?? ""
    let n = record.sequence.map(\.description) ?? ""
    switch record {
    case .prePrepared(let own, _):
      return "its \(own.replica == replica ? "PRE-PREPARE" : "PREPARE") \(view) \(n) \(digest)"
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
    guard let then = violation.witnesses.first, let now = violation.witnesses.last else {
      return ""
    }
    let replica = then.replica
    if violation.statement == .viewChange, let digest = then.digest {
      return "\(replica) omits \(name(of: digest)) from Q, although it pre-prepared it before"
    }
    if let kind = violation.statement {
      let then = then.digest.map(name(of:)) ?? then.result.map(written) ?? "nothing"
      let now = now.digest.map(name(of:)) ?? now.result.map(written) ?? "nothing"
      let place = kind == .reply ? violation.request.map { " to \($0)" } ?? "" : ""
      return "\(replica) sent a different \(kind.rawValue)\(place) (\(then) before, \(now) now)"
    }
    switch (then.digest, now.digest) {
    case (let then?, let now?):
      return "\(replica) supports \(name(of: now)), although it supported \(name(of: then)) before"
    case (let then?, nil):
      return "\(replica) omits \(name(of: then)), although it sent a COMMIT for it before"
    case (nil, let now?):
      return "\(replica) votes for \(name(of: now)) in a view that it had already left"
    case (nil, nil): return "\(replica) requests a lower view than the one it had reached"
    }
  }
}
