import Evidence
import Explanations
import Language
import PBFT
import Simulation

/// Reads a round's sentence and a diagram, and looks for each of their claims in the raw trace.
struct RoundJudge {
  private let world: World
  private let formatter: EventFormatter
  private let (past, recent): ([TraceEvent], [TraceEvent.Kind])
  private let check: (String, Bool) -> Void

  init(_ history: History, since first: Int, check: @escaping (String, Bool) -> Void) {
    (world, formatter, self.check) = (history.world, EventFormatter(history.world), check)
    past = Array(history.traceEvents(in: 1...history.step).joined())
    recent = past.filter { $0.step >= first }.map(\.kind.unwrappingTwin)
  }

  private var nodes: [Principal] {
    world.machines.map(Principal.replica) + world.clients.map { .client($0.id) }
  }

  func checkSentence(_ sentence: String) {
    for part in sentence.dropLast().split(separator: "; ") {
      let clause = String(
        part.replacing(
          #/^After [\d.]+ m?s, |^in between, |^before the wait, |the forged /#, with: ""))
      if let match = clause.wholeMatch(
        of: #/(one|\d+) (\S+).* (?:is|are) (lost|held back|delayed)/#)
      {
        checkMessages(Int(match.1) ?? 1, match.2, fate: match.3)
      } else if clause.contains("no correct replica executes") {
        let verb = clause.hasSuffix("except tentatively") ? "executes finally" : "executes"
        check(
          "failed views",
          world.correctReplicas.allSatisfy { facts(at: .replica($0))[verb] == nil })
      } else if let match = clause.wholeMatch(of: #/(?:[Aa]ll )?(\d+) replicas (.*)/#) {
        checkClaims(match.2, of: nodes, count: Int(match.1) ?? 0)
      } else if let match = clause.wholeMatch(of: #/((?:(?:R\d+|alice|bob)(?:, | and )?)+) (.*)/#) {
        let names = match.1.split { !$0.isLetter && !$0.isNumber }
        let subjects = nodes.filter { names.contains($0.description[...]) }
        checkClaims(match.2, of: subjects, count: subjects.count)
      }
    }
  }

  private func checkMessages(_ count: Int, _ name: Substring, fate: Substring) {
    let affected = past.suffix(recent.count).count { event in
      guard let kind = event.kind.messageWithID?.message.kind,
        [kind.rawValue, kind.pluralName].contains(String(name))
      else { return false }
      return switch event.kind {
      case .drop: fate == "lost"
      case .hold: fate == "held back"
      case .send(_, _, _, _, let arrival?):
        fate == "delayed" && arrival > event.time + world.configuration.mostLatency
      default: false
      }
    }
    check(String(fate), affected >= count)
  }

  private static let letters = #"((?:[A-Z]\b(?:, | and )?)+)"#
  /// For each verb, the pattern of a claim; its group lists the objects.
  private nonisolated(unsafe) static let claims = [
    ("accepts", "accepts? " + letters), ("prepares", "(?:has|have) prepared " + letters),
    ("executes", "executes? " + letters), ("commits", "commits? " + letters),
    ("proposes", "(?:^| )proposes " + letters), ("holds", "^holds? " + letters),
    ("times out", "times? (out)"), ("resends", "resends? (?:the|their) (request)"),
    ("sends", "sends? (?:its )?([A-Z-]{5,})"), ("withholds", "withholds? ([A-Z-]{5,})"),
    ("replies", "and (repl)(?:y|ies)"), ("relays", "(relay)"),
    ("starts timer", "starts? (?:its|their) (timer)"),
    ("rejects", "rejects? \\w+'s ([A-Z-]+)"), ("result", "accepts the result \"(\\w+)\""),
    ("starts", "(?:starts|enters?) (?:view|ballot) ([\\d.]+)"),
    ("joins", "joins? the change to view (\\d+)"), ("stays", "still in \\w+ ([\\d.]+)"),
    ("has not", "not (?:executed|committed) " + letters), ("lacks", "no proposal for seq (\\d+)"),
    ("has not prepared", "not prepared " + letters), ("stable", "checkpoint (\\d+) stable"),
  ].map { ($0, try? Regex($1)) }

  private func checkClaims(_ text: Substring, of subjects: [Principal], count: Int) {
    checkVoteCounts(in: text, of: subjects, count: count)
    let known = subjects.map(facts)
    for (verb, pattern) in Self.claims {
      guard let pattern else { return check("pattern of " + verb, false) }
      for match in text.matches(of: pattern) {
        let objects = (match.output[1].substring ?? "").split { ", ".contains($0) }.filter {
          $0 != "and"
        }
        check(
          verb,
          known.count { $0[verb, default: []].isSuperset(of: objects.map(String.init)) } >= count)
      }
    }
  }

  /// Checks that the nodes have sent or received the votes that they are said to hold.
  private func checkVoteCounts(in text: Substring, of subjects: [Principal], count: Int) {
    let f = world.cluster.faultsTolerated
    for match in text.matches(of: #/(\d+) [A-Za-z -]+ \((2f|2f \+ 1|f \+ 1)\)/#) {
      check("formula", Int(match.1) == ["2f": 2 * f, "2f + 1": 2 * f + 1, "f + 1": f + 1][match.2])
    }
    if text.contains("from a correct replica") {
      check("guarantee", world.machines.count(where: world.isFaulty) <= f)
    }
    for match in text.matches(
      of: #/(?:holds? (?:the proposal and )?|\()(\d+) (PREPARE-OK|PREPARE|COMMIT|VIEW-CHANGE)/#)
    {
      let holders = subjects.filter { node in
        let votes = past.filter { $0.kind.participant == node }.compactMap(
          \.kind.messageWithID?.message
        ).filter { $0.kind.rawValue == match.2 }
        let own = world.machines.filter(world.isFaulty).map(Principal.replica).filter { $0 == node }
        return Dictionary(grouping: votes, by: { $0.kind == .viewChange ? nil : $0.digest }).values
          .contains {
            Set($0.map(\.author) + own).count >= Int(match.1) ?? .max
          }
      }
      check("votes", holders.count >= count)
    }
  }

  /// Returns the objects for which each verb is true of a node.
  private func facts(at node: Principal) -> [String: Set<String>] {
    var facts: [String: Set<String>] = [:]
    func add(_ verb: String, _ object: String) { facts[verb, default: []].insert(object) }
    func add(_ verb: String, _ digest: Digest) { add(verb, formatter.name(of: digest)) }
    for event in recent {
      switch event {
      case .observed(node, .phase(let phase, _, _, let digest, _)):
        add(
          phase == .prepared
            ? "prepares" : [.committed, .chosen].contains(phase) ? "commits" : "accepts", digest)
      case .observed(node, .executedBatch(_, let digest)):
        add("executes", digest)
        add("executes finally", digest)
        add("commits", digest)
      case .observed(node, .executedTentatively(let execution)):
        add("executes", execution.batch.digest)
      case .observed(node, .view(let view, let isActive, _)):
        add(isActive ? "starts" : "joins", view.name)
      case .observed(node, .accepted(_, let result, _)): add("result", result)
      case .observed(node, .stable(let proof, _, _)): add("stable", "\(proof.sequence.number)")
      case .timerFired(node, .viewChange): add("times out", "out")
      case .timerFired(node, .retry): add("resends", "request")
      case .timerSet(node, .viewChange, _): add("starts timer", "timer")
      case .drop(_, let message, node, _, .withheld): add("withholds", message.kind.rawValue)
      case .receive(_, let message, _, node, let result) where result.verdict == .refused:
        add("rejects", message.kind.rawValue)
      case .send(_, let message, node, _, _):
        add("sends", message.kind.rawValue)
        if message.kind == .reply { add("replies", "repl") }
        if message.kind == .request { add("relays", "relay") }
        if message.kind.role(in: formatter.protocol) == .propose, let digest = message.digest {
          add("proposes", digest)
        }
      default: break
      }
    }
    guard case .replica(let id) = node else { return facts }
    add("stays", world.summary(of: id).view.name)
    for n in (1...world.lastSequence.number + 1).map(SequenceNumber.init) {
      guard let digest = world.digest(at: n, of: id) else {
        add("lacks", "\(n.number)")
        continue
      }
      add("holds", digest)
      if world.lastExecuted(of: id) < n { add("has not", digest) }
      if !world.hasReached(.prepared, n, at: id) { add("has not prepared", digest) }
    }
    return facts
  }

  /// Checks that the summary has each correct replica that asked for a view.
  func checkViewChanges(in round: Round) {
    let groups = RoundSummary(round, in: world).groups
    for case .observed(.replica(let id), .view(let view, false, _)) in recent
    where !world.isFaulty(id) {
      check(
        "view change", groups.contains { $0.first.view == view && $0.nodes.contains(.replica(id)) })
    }
  }

  func checkArrows(of diagram: MessageDiagram) {
    let eventsByID = Dictionary(grouping: past) { $0.kind.messageWithID?.id }
    var arrivals: [Int: MessageDiagram.Arrow] = [:]
    let isWhole = if case .wholeRequest = diagram.depictedPart { true } else { false }
    for arrow in diagram.arrows {
      guard let events = eventsByID[arrow.id], let last = events.last else {
        return check("arrow", false)
      }
      let hasSameFate =
        switch last.kind.unwrappingTwin {
        case .receive(_, _, arrow.from, _, _):
          arrow.status.hasArrived && arrow.arrivalTime == last.time
        case .drop(_, _, arrow.from, _, let loss): arrow.status == .lost(loss)
        default: arrow.status.isPending
        }
      check(
        "arrow",
        hasSameFate && events[0].time == arrow.sendTime && last.kind.recipient == arrow.to
          && last.kind.messageWithID?.message.kind == arrow.message.kind)
      guard isWhole, let column = diagram.column(of: arrow) else { continue }
      check(
        "heading",
        diagram.columns[column].kind
          == (arrow.message.replyKind == .tentative ? .commit : arrow.message.kind))
      if arrow.status.hasArrived { arrivals[last.step] = arrow }
      if let cause = arrivals[events[0].step] {
        check(
          "order",
          diagram.span(of: cause, on: .phases).upperBound
            <= diagram.span(of: arrow, on: .phases).lowerBound)
      }
    }
    for (index, column) in diagram.columns.enumerated() {
      guard case .wait(let duration) = column.content else { continue }
      let before = diagram.arrows.filter { diagram.column(of: $0) ?? 0 < index }.map(\.sendTime)
        .max()
      let after = diagram.arrows.filter { diagram.column(of: $0) ?? 0 > index }.map(\.sendTime)
        .min()
      if let before, let after { check("wait", before + duration <= after) }
    }
  }
}
