internal import PBFT
package import Simulation

extension Command {
  /// The command in scenario syntax, which parses back to the same command.
  package var text: String {
    switch self {
    case .step: "step"
    case .run(let time): "run \(time.text)"
    case .runUntil(let condition, nil): "run until \(condition.text)"
    case .runUntil(let condition, let time?): "run until \(condition.text) within \(time.text)"
    case .deliver(let message): "deliver \(message.text)"
    case .drop(let message): "drop \(message.text)"
    case .duplicate(let message): "duplicate \(message.text)"
    case .hold(let message): "hold \(message.text)"
    case .release(let message): "release \(message.text)"
    case .alter(let message, let alteration): "alter \(message.text) \(alteration.text)"
    case .each(let action, let pattern): "\(action.rawValue) each \(pattern.text)"
    case .ifAny(let command): "\(command.text) if any"
    case .among(let protocols, let command): "\(Language.protocolPrefix(protocols)) \(command.text)"
    case .request(let client, let operation): "request \(client) \(operation.text)"
    case .load(let interval): "load \(interval?.text ?? "off")"
    case .crash(let replica): "crash \(replica)"
    case .restart(let replica): "restart \(replica)"
    case .restartEmpty(let replica): "restart \(replica) amnesia"
    case .corruptState(let replica): "corrupt \(replica)"
    case .fire(let principal, let timer): "fire \(principal) \(timer.keyword)"
    case .advance(let replica, let phase, let n):
      "advance \(replica?.description ?? "all") \(phase.name) \(n.number)"
    case .endView: "end-view"
    case .spreadTimers(let time):
      time > .seconds(0) ? "timers spread \(time.text)" : "timers tie"
    case .delay(let link, let time): "delay \(link.text) \(time.text)"
    case .jitter(let link, let time): "jitter \(link.text) \(time.text)"
    case .holdLink(let link):
      link.filter.kind == nil ? "hold \(link.text)" : "hold every \(link.text)"
    case .cut(let link): "cut \(link.text)"
    case .lose(let link, let percent): "lose \(link.text) \(percent)%"
    case .duplicateLink(let link, let percent): "duplicate \(link.text) \(percent)%"
    case .heal(nil): "heal"
    case .heal(let link?): "heal \(link.text)"
    case .partition(let groups): "partition " + groups.map(Self.groupText).joined(separator: " | ")
    case .timeout(let replica, let time): "timeout \(replica) \(time.text)"
    case .rule(let rule, let isOn): "rule \(rule.name) \(isOn ? "on" : "off")"
    case .twin(let replica, []): "twin \(replica)"
    case .twin(let replica, let groups):
      "twin \(replica) " + groups.map(Self.groupText).joined(separator: " | ")
    case .silence(let replica): "silence \(replica)"
    case .equivocate(let replica, let equivocation): "equivocate \(replica)\(equivocation.text)"
    case .misbehave(let replica, let fault): "misbehave \(replica) \(fault.text)"
    case .honest(let replica): "honest \(replica)"
    case .misbehaveClient(let client, let fault): "misbehave \(client) \(fault.text)"
    case .honestClient(let client): "honest \(client)"
    case .forge(let forgery): "forge \(forgery.text)"
    }
  }

  private static func groupText(_ members: [Principal]) -> String {
    members.map(\.description).joined(separator: " ")
  }
}

extension Equivocation {
  /// The arguments of `equivocate` after the replica's name, each preceded by a space.
  fileprivate var text: String {
    let parts = shares.map { share in
      " \(share.request)>" + share.replicas.map(\.description).joined(separator: ",")
    }
    if let deceivedReplica { return " against \(deceivedReplica)" }
    return parts.joined() + (votes ? " votes" : "") + (colludingPrimary.map { " with \($0)" } ?? "")
  }
}

extension Forgery {
  /// The forgery in scenario syntax, such as `R0>R1 as R2 COMMIT v0 n1 A`.
  package var text: String {
    "\(from)>\(to) " + (claim.map { "as \($0) " } ?? "") + content.text
  }
}

extension Forgery.Content {
  /// The forged message in scenario syntax, such as `COMMIT v0 n1 A`.
  package var text: String {
    switch self {
    case .request(let name): "REQUEST \(name)"
    case .prePrepare(let view, let n, let digest): "PRE-PREPARE \(view) \(n) \(digest.text)"
    case .prepare(let view, let n, let digest): "PREPARE \(view) \(n) \(digest.text)"
    case .commit(let view, let n, let digest): "COMMIT \(view) \(n) \(digest.text)"
    case .checkpoint(let n, let digest): "CHECKPOINT \(n) \(digest.text)"
    case .reply(let view, let name, let result): "REPLY \(view) \(name) \(quotedIfNeeded(result))"
    case .viewChange(let view, let checkpoint, let proofs):
      "VIEW-CHANGE \(view)" + (checkpoint?.text ?? "")
        + proofs.map { " prepared \($0.sequence) \($0.view) \($0.digest.text)" }.joined()
    case .newView(let view, let members, let omitsPrePrepares):
      "NEW-VIEW \(view)" + Self.fromClause(members) + (omitsPrePrepares ? " empty" : "")
    case .status(let view): "STATUS \(view)"
    case .fetch(let n, let digest): "FETCH \(n) \(digest.text)"
    case .data(let n, let digest): "DATA \(n) \(digest.text)"
    case .dataState(let n): "DATA state \(n)"
    case .decided(let n, let digest): "DECIDED \(n) \(digest.text)"
    case .told(let kind, let fields): "\(kind.rawValue) \(fields.text)"
    case .epoch(let epoch, let members, let signers):
      "EPOCH \(epoch)" + members.map { " \($0)" }.joined() + Self.fromClause(signers)
    }
  }

  /// Returns a clause such as ` from R0 R1 R2`; empty if there are no members.
  fileprivate static func fromClause(_ members: [ReplicaID]) -> String {
    (members.isEmpty ? "" : " from") + members.map { " \($0)" }.joined()
  }
}

extension Forgery.CrashTolerantFields {
  /// The fields of a forged VR or Multi-Paxos message in scenario syntax, such as `v1 n1 alice/1`.
  fileprivate var text: String {
    let words =
      ["\(view)"] + (sequence.map { ["\($0)"] } ?? []) + (logView.map { ["of", "\($0)"] } ?? [])
      + digests.map(\.text)
    return words.joined(separator: " ")
  }
}

extension Forgery.ClaimedCheckpoint {
  /// The claimed checkpoint in scenario syntax, with a leading space.
  ///
  /// The form is `stable SEQUENCE DIGEST`, followed by `from SIGNERS` if any signers are listed.
  fileprivate var text: String {
    " stable \(sequence) \(digest.text)" + Forgery.Content.fromClause(signers)
  }
}

extension ViewChangeSet.Entry {
  /// The entry in scenario syntax: a sequence number such as `2`, or a sender such as `R3`.
  var text: String {
    switch self {
    case .number(let n): "\(n.number)"
    case .replica(let replica): replica.description
    }
  }
}

extension Alteration {
  /// The alteration in scenario syntax, such as `view 3` or `repeat 500ms`.
  package var text: String {
    switch self {
    case .view(let view): "view \(view.name)"
    case .sequence(let n): "n \(n.number)"
    case .digest(let name): "digest \(name.text)"
    case .sender(let replica): "sender \(replica)"
    case .result(let result): "result \(quotedIfNeeded(result))"
    case .withheld: "drop"
    case .repeated(let duration): "repeat \(duration.text)"
    case .repeatedSigner: "repeat-signer"
    case .stale: "stale"
    case .corrupt: "corrupt"
    case .entry(let viewChangeSet, let entry, let entryAlteration):
      "\(viewChangeSet.rawValue) \(entry.text) \(entryAlteration.text)"
    }
  }
}

extension TimeCommand {
  /// The canonical text, which parses back to the same command.
  package var text: String {
    switch self {
    case .forward(let count): "step \(count)"
    case .back(1): "back"
    case .back(let count): "back \(count)"
    case .backFor(let time): "back \(time.text)"
    case .backUntil(let condition): "back until \(condition.text)"
    case .next(let target): "next \(target.text)"
    case .previous(let target): "back \(target.text)"
    case .goTo(nil, nil): "goto end"
    // If a branch's name looks like a time, such as `2s`, print `goto end of 2s`, because `goto 2s`
    // would jump to that time.
    case .goTo(nil, let name?):
      TimeLiteral.microseconds(name) == nil ? "goto \(name)" : "goto end of \(name)"
    case .goToTime(let instant): "goto \(instant.text)"
    case .goTo(let step?, nil): "goto \(step)"
    case .goTo(let step?, let name?): "goto \(step) of \(name)"
    case .name(let name): "name \(name)"
    case .note(let text): "note \(quoted(text))"
    case .breakAt(let condition): "break \(condition.text)"
    case .breakOff(nil): "break off"
    case .breakOff(let condition?): "break off \(condition.text)"
    case .watch(let watchExpression): "watch \(watchExpression.text)"
    case .watchOff(nil): "watch off"
    case .watchOff(let watchExpression?): "watch off \(watchExpression.text)"
    case .forget(let name): "forget \(name)"
    }
  }
}
