package import Evidence
package import PBFT
internal import Simulation

/// Reasons in sentences: why a request waits, why a number has not come further.
extension Speaker {
  /// Why a request waits, in one line: each link of the chain with the command that helps.
  package func sentence(_ waiting: Waiting) -> String {
    "\(waiting.request) waits: \(sentence(waiting.reason))"
  }

  /// A chain in one line.
  package func sentence(_ reason: Reason) -> String {
    clauses(of: reason, under: nil).map(\.text).joined(separator: "; ")
  }

  /// The first link of a chain, with the first command that helps anywhere in it.
  package func head(_ reason: Reason) -> String {
    let head = clauses(of: Reason(reason.fact), under: nil).map(\.text).joined()
    let remedy = reason.remedies.first(where: Self.isWorthSaying)
    return head + (remedy.map { " (`\($0.text)`)" } ?? "")
  }

  /// The first link of a chain, without which view a primary is primary of.
  package func brief(_ fact: Reason.Fact) -> String {
    switch fact {
    case .requestMissing(let request, let primary, _):
      "primary \(primary) has not received \(request)"
    case .primary(let primary, _, let trouble): "primary \(primary) \(self.trouble(trouble))"
    case .notProposed(let primary, _, let n): "primary \(primary) has proposed nothing at \(n)"
    case .viewChanges(let replica, _, isPrimary: true, let have, let need):
      "\(replica) holds \(have) of \(need) VIEW-CHANGEs"
    case .election(let kind, _, let replica, let have, let need):
      "\(replica) holds \(have) of \(need) \(kind.rawValue)s"
    default: clause(fact, under: nil)
    }
  }

  /// How far the second copy of a replica has come with a request: `R0' has proposed it at n1`.
  package func sentence(_ copy: SecondCopy) -> String {
    let done =
      switch copy.progress {
      case .none, .received: "received it"
      case .reached(.prePrepared, let n) where copy.isPrimary: "proposed it at \(n)"
      case .reached(let phase, let n): "\(phase.word) it at \(n)"
      case .executed: "executed it"
      }
    return "\(copy.replica)' has \(done)"
  }

  /// A chain as lines, each cause further in than what it causes.
  package func lines(_ reason: Reason) -> [String] {
    clauses(of: reason, under: nil).map { String(repeating: "  ", count: $0.depth) + $0.text }
  }

  /// Each link of a chain once: a repeated link is left out with all its reasons.
  private func clauses(of reason: Reason, under parent: Reason.Fact?) -> [Clause] {
    var found: [Clause] = []
    add(reason, under: parent, depth: 0, to: &found)
    return found
  }

  private typealias Clause = (text: String, depth: Int, isExplained: Bool)

  private func add(
    _ reason: Reason, under parent: Reason.Fact?, depth: Int, to found: inout [Clause]
  ) {
    // The next link counts the votes, so this one need not say that the number has not come this far.
    if case .notYet(let replica, _, _) = reason.fact, reason.causes.count == 1,
      case .votes(_, _, replica, _, _) = reason.causes[0].fact
    {
      return add(reason.causes[0], under: parent, depth: depth, to: &found)
    }
    var text = clause(reason.fact, under: parent) + choice(reason)
    if let remedy = reason.remedy, Self.isWorthSaying(remedy) { text += " (`\(remedy.text)`)" }
    // A link that was only mentioned before is repeated with its causes.
    guard !found.contains(where: { $0.text == text && ($0.isExplained || reason.causes.isEmpty) })
    else { return }
    found.append((text, depth, !reason.causes.isEmpty))
    for cause in reason.causes { add(cause, under: reason.fact, depth: depth + 1, to: &found) }
  }

  /// `: any 2 of R0, R1 and R3 are enough`, where more votes are missing than it takes.
  private func choice(_ reason: Reason) -> String {
    let missing: Int
    var counter: ReplicaID?
    var causes = reason.causes
    switch reason.fact {
    case .votes(_, _, let replica, let have, let need): (missing, counter) = (need - have, replica)
    case .viewChanges(_, _, _, let have, let need):
      missing = need - have
      // Views never go back: who is beyond this one does not ask for it any more.
      causes.removeAll { if case .elsewhere = $0.fact { true } else { false } }
    default: return ""
    }
    // Two copies may be on their way from one.
    let senders = Set(causes.compactMap { Self.sender($0, to: counter) })
    guard missing > 0, senders.count > missing else { return "" }
    let list = Self.list(senders.sorted())
    return missing == 1 ? ": one of \(list) is enough" : ": any \(missing) of \(list) are enough"
  }

  /// Whose vote is missing, where that is what a cause tells; not where it has voted otherwise.
  private static func sender(_ cause: Reason, to counter: ReplicaID?) -> ReplicaID? {
    switch cause.fact {
    // What it would vote for has not reached it.
    case .message(_, .replica(counter), .replica(let voter), _): voter
    case .message(_, .replica(let replica), _, _), .down(let replica), .recovering(let replica),
      .misbehaves(let replica, _),
      .notYet(let replica, _, _), .elsewhere(let replica, _, _), .notAsked(let replica, _),
      .awaitsNewView(let replica, _, _):
      replica
    default: nil
    }
  }

  /// Time passes whether it is said or not.
  private static func isWorthSaying(_ remedy: Command) -> Bool {
    if case .run = remedy { false } else { true }
  }

  private func clause(_ fact: Reason.Fact, under parent: Reason.Fact?) -> String {
    switch fact {
    case .replies(let client, let have, let need):
      "\(client) has \(have) of \(need) replies"
    case .requestMissing(let request, let primary, let view):
      "\(leads(primary, view)) and has not received \(request)"
    case .primary(let primary, let view, let trouble):
      "\(leads(primary, view)) and \(self.trouble(trouble))"
    case .nobodySuspects(let replicas):
      "no timer runs: \(Self.list(replicas)) \(replicas.count == 1 ? "has" : "have") not received it"
    case .message(let kind, let from, let to, let trace):
      clause(kind, from, to, trace, under: parent)
    case .down(let replica): "\(replica) is crashed"
    case .recovering(let replica): "\(replica) recovers its memory"
    case .misbehaves(let replica, let misbehaviour): "\(replica) \(verb(misbehaviour))"
    case .timer(let owner, let name, let due):
      "\(owner)'s \(name.word) timer fires at \(seconds(due))"
    case .noTimer(let owner, let name, let why): idle(owner, name, why)
    case .nothingRequested: "no client has requested anything more"
    case .ruleOff(let rule): "the rule \(rule.name) is off"
    case .apart(let replica, let peer): "\(peer) talks to the second copy of \(replica) only"
    case .epochUnknown(.replica(let replica), let epoch):
      "\(replica) has not heard of epoch \(epoch)"
    case .epochUnknown(let client, let epoch):
      "\(client) lacks the proof of epoch \(epoch), and refuses its replies"
    case .epochEnds(let replica, let epoch, let n):
      "epoch \(epoch) ends at \(n), whose checkpoint is not stable at \(replica)"
    case .hasLeft(let replica, let epoch):
      "\(replica) is not a member of epoch \(epoch), and executes nothing more"
    case .election(let kind, let view, let replica, let have, let need):
      "\(leads(replica, view)) and holds \(have) of \(need) \(kind.rawValue)s"
    case .split: "with these links nothing new can be committed"
    case .next(let due): "the next event is at \(seconds(due))"
    case .viewChanges, .notAsked, .elsewhere, .awaitsNewView, .fewActive: view(fact)
    default: number(fact)
    }
  }

  private func number(_ fact: Reason.Fact) -> String {
    switch fact {
    case .votes(let kind, let n, let replica, let have, let need):
      "\(replica) holds \(have) of \(need) \(kind.rawValue)s for \(n)"
    case .notYet(let replica, let milestone, let n):
      "\(replica) has not \(milestone.word) \(n)"
    case .votedOtherwise(let replica, let n): "\(replica) has accepted another request at \(n)"
    case .notProposed(let primary, let view, let n):
      "\(leads(primary, view)) and has proposed nothing at \(n)"
    case .requestsUnknown(let replica, let n):
      "\(replica) knows the requests of \(n) by their digest only and fetches them"
    case .waitsForLower(let replica, let n, let lower):
      "\(n) is committed at \(replica) and waits for \(lower)"
    case .decidedByOthers(let replica, let n, let epoch, let members):
      "\(Speaker.list(members)) decide on \(n): \(replica) is no member of epoch \(epoch)"
    case .windowFull(let replica, let n, let high):
      "\(n) is above H = \(high.number) of \(replica)"
    case .flowControl(let primary, let n, let executed, let assignAhead):
      "\(primary) may not propose \(n) yet: last executed \(executed.number) + W = \(assignAhead)"
    case .transfer(let replica, let n, let source, let attempt):
      "\(replica) fetches the state of \(n) from \(source), attempt \(attempt)"
    case .outdated(let replica, let n, let checkpoint, let holder, let isKnown):
      "\(holder) has discarded \(n): \(replica) needs the state of \(checkpoint), which is stable "
        + "there, or a later one"
        + (isKnown ? "" : "; too few CHECKPOINTs have reached it")
    default: ""
    }
  }

  private func view(_ fact: Reason.Fact) -> String {
    switch fact {
    case .viewChanges(let replica, let view, let isPrimary, let have, let need):
      (isPrimary ? "\(leads(replica, view)) and" : "\(replica)")
        + " holds \(have) of \(need) VIEW-CHANGEs"
        + (isPrimary ? "" : " for view \(view.name) or above")
    case .notAsked(let replica, let view): "\(replica) has not asked for view \(view.name)"
    case .elsewhere(let replica, let view, let isActive): whereabouts(replica, view, isActive)
    case .awaitsNewView(let replica, let view, let primary):
      "\(replica) waits for \(primary)'s NEW-VIEW of view \(view.name)"
    case .fewActive(let view, let have, let need):
      "\(have) of \(need) replicas work in \(viewWord) \(view.name)"
    default: ""
    }
  }

  /// What a view is called: each proposer of Multi-Paxos has ballots of its own.
  package var viewWord: String { `protocol` == .paxos ? "ballot" : "view" }

  private func leads(_ primary: ReplicaID, _ view: View) -> String {
    `protocol` == .paxos
      ? "\(primary) owns ballot \(view.name)" : "\(primary) is primary of view \(view.name)"
  }

  private func whereabouts(_ replica: ReplicaID, _ view: View, _ isActive: Bool) -> String {
    "\(replica) is \(isActive ? "in" : "changing to") \(viewWord) \(view.name)"
  }

  private func trouble(_ trouble: Reason.Trouble) -> String {
    switch trouble {
    case .crashed: "is crashed"
    case .recovering: "is recovering, which needs the log of another primary"
    case .steppedDown: "has stepped down"
    case .misbehaves(let misbehaviour): verb(misbehaviour)
    case .elsewhere(let view, let isActive):
      "is \(isActive ? "in" : "changing to") \(viewWord) \(view.name)"
    }
  }

  private func idle(_ owner: Principal, _ name: TimerName, _ why: Reason.Idleness) -> String {
    let timer = "\(owner)'s \(name.word) timer does not run"
    return switch why {
    case .rests(let rest): "\(timer): \(self.why(rest))"
    case .unaware: "\(timer): \(owner) knows of nothing that it lacks"
    }
  }

  /// Why a view-change timer does not run: `no request waits there`.
  package func why(_ rest: TimerState.Rest) -> String {
    let f = cluster.faultsTolerated
    let fewer = f == 1 ? "nobody else ask" : "fewer than f = \(f) others ask"
    return switch rest {
    case .leads: "it leads, and has heard \(fewer) for a higher view"
    case .nothingWaits: "no request waits there"
    case .earlierRequestMissing: "an earlier request of the same client has not arrived"
    case .nothingProposed: "nothing that waits there is proposed, and timer-on-request is off"
    case .transfers: "it fetches a state"
    case .fewViewChanges(_, let need): "it starts with \(need) VIEW-CHANGEs"
    case .unset: "it ran out without effect, or nothing has set it since a rule was switched"
    }
  }

  /// A missing message: only `R2's` where the kind of message has been said.
  private func clause(
    _ kind: Message.Kind, _ from: Principal, _ to: Principal, _ trace: Reason.Trace,
    under parent: Reason.Fact?
  ) -> String {
    let what =
      Self.isSaid(kind, by: parent) ? "\(from)'s" : "\(kind.rawValue) from \(from) to \(to)"
    return switch trace {
    case .copy(.onItsWay(let due), let id): "\(what) arrives as #\(id ?? 0) at \(seconds(due))"
    case .copy(.held, let id): "\(what) is held as #\(id ?? 0)"
    case .copy(.judged(let finding), _): "\(what) is refused: \(sentence(finding))"
    case .copy: "\(what) is lost"
    case .heldOnLink: "\(what) is held on link \(from)>\(to)"
    case .cut(let ofSome):
      "\(what) is lost on link \(from)>\(to), which "
        + (ofSome ? "lets no such \(kind.rawValue) through" : "is cut")
    case .lossy(let percent, let ofSome):
      "\(what) is lost on link \(from)>\(to), which loses \(percent)%"
        + (ofSome ? " of such \(kind.rawValue)s" : "")
    }
  }

  private static func isSaid(_ kind: Message.Kind, by parent: Reason.Fact?) -> Bool {
    switch parent {
    case .votes(kind, _, _, _, _): true
    case .viewChanges: kind == .viewChange
    case .awaitsNewView: kind == .newView
    case .replies: kind == .reply
    default: false
    }
  }
}
