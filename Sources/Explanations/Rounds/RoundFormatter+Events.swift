internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The words for each kind of event in a round.
extension RoundFormatter {
  /// Returns a clause with a subject of its own, for the events that need one.
  func wholeClause(_ group: RoundSummary.Group) -> String? {
    switch (group.first.kind, group.first.source.kind) {
    case (.requestArrival, .drop(_, _, let from, let to, _)):
      "\(from)'s REQUEST is lost, because \(to) has crashed"
    case (.command, _), (.requestArrival, _):
      Narrator(world).clauses(group.first.trace).first.map {
        $0.hasSuffix(".") ? String($0.dropLast()) : $0
      }
    case (.retransmission, .receive(_, .request(let request), let from, let to, _)):
      "\(from) relays \(request.client)'s request to \(to)"
    case (.retransmission, .receive(_, let message, _, _, _)) where group.events.count > 1:
      "resent \(message.kind.pluralName) from \(group.nodes.names) reach \(group.recipients.names)"
    case (.retransmission, .receive(_, let message, let from, let to, _)):
      "a resent \(message.kind.rawValue) from \(from) reaches \(to)"
    default: nil
    }
  }

  /// Returns what the group's nodes do, as phrases that follow their names.
  func phrases(_ group: RoundSummary.Group) -> [String] {
    let (first, isOne): (RoundEvent, Bool) = (group.first, group.nodes.count == 1)
    func verb(_ plural: String, _ singular: String? = nil) -> String {
      agreeing(plural, or: singular, with: group.nodes.count)
    }
    func sends(_ kinds: [Message.Kind]) -> [String] {
      group.kindsSent(among: kinds).prefix(1).map {
        "\(verb("send")) \(isOne ? "its " + $0.rawValue : $0.pluralName)"
      }
    }
    let (requests, view): (String, String) = (
      self.requests(of: group.events), first.view.map(formatter.label) ?? ""
    )
    let replies: [String] = group.kindsSent(among: [.reply]).map { _ in verb("reply") }
    let lastNumber: Int = group.events.compactMap(\.sequence).max()?.number ?? 0
    let ownRequests: String = isOne ? "the request" : "their requests"
    switch first.kind {
    case .request: return [requestPhrase(group)]
    case .resend where world.settings.maxOutstanding > 1:
      return ["\(verb("resend")) every request that has no result"]
    case .resend: return ["\(verb("have")) no result", "\(verb("resend")) \(ownRequests)"]
    case .repeatedResend: return ["\(verb("resend")) again"]
    case .relay:
      let startsTimers: Bool = group.events.allSatisfy {
        $0.trace.contains { if case .timerSet(_, .viewChange, _) = $0.kind { true } else { false } }
      }
      return ["\(verb("relay")) \(clientRequests(group))"]
        + (startsTimers ? [verb("start their timers", "starts its timer")] : [])
    case .repeatedReply: return ["\(verb("answer")) \(clientRequests(group))"]
    case .read: return ["\(verb("answer")) \(clientRequests(group)) without ordering"]
    case .proposal: return ["\(verb("propose")) \(proposals(group))"]
    case .withholding:
      let kinds: [Message.Kind] = [first.message?.kind].compactMap(\.self)
      let extent: String = group.kindsSent(among: kinds).isEmpty ? "" : " from some replicas"
      return ["\(verb("withhold")) \(kinds.pluralNames)\(extent)"]
    case .unusualMessage: return ["\(verb("send")) \(unusualMessages(group))"]
    case .rejection: return ["\(verb("reject")) \(rejectedMessage(first))"]
    case .acceptance:
      return ["\(verb("accept")) \(requests)"] + sends([.prepare, .prepareOk, .accepted])
    case .prepared: return ["\(verb("have")) prepared \(requests)"] + sends([.commit])
    case .tentativeExecution: return ["\(verb("execute")) \(requests) tentatively"] + replies
    case .committed where group.events.allSatisfy(wasExecutedEarlier):
      return [
        "\(verb("commit")) \(requests) without executing \(Set(group.events.map(\.sequence)).count == 1 ? "it" : "them") again"
      ]
    case .committed:
      return [
        formatter.protocol.hasBallots
          ? "\(verb("learn")) the choice of \(requests)" : "\(verb("commit")) \(requests)"
      ]
    case .executed where world.settings.executesTentatively && replies.isEmpty:
      return ["\(verb("commit")) \(requests)"]
    case .executed: return ["\(verb("execute")) \(requests)"] + replies
    case .skipped: return ["\(verb("skip")) \(requests) as already executed"]
    case .rollback: return ["\(verb("roll")) back \(requests)"]
    case .result: return resultPhrases(group)
    case .timeout:
      let sent: String? = sends(formatter.protocol.viewChangeKinds).first
      return ["\(verb("time")) out", "\(sent ?? verb("ask")) for \(view)"]
    case .regularViewChange: return ["\(verb("start")) the regular change to \(view)"]
    case .join: return ["\(verb("join")) the change to \(view)"]
    case .moveOn: return ["\(verb("ask")) for \(view)"]
    case .viewChangeVote:
      return sends([first.message?.kind].compactMap(\.self)).map { "\($0) for \(view)" }
    case .newView:
      return newViewPhrases(first, view)
        + sends([.newView, .startView]).map { $0 + reproposals(first) }
    case .viewEntry: return ["\(verb("enter")) \(view)"]
    case .checkpoint: return ["\(verb("make")) checkpoint \(lastNumber) stable"]
    case .fetch:
      let sources: [Principal] = group.events.flatMap(\.trace).compactMap(TracedMessage.init).filter
      { $0.message.kind == .fetch }.map(\.to)
      return ["\(verb("send")) a FETCH for checkpoint \(lastNumber) to \(sources.names)"]
    case .transfer:
      let senders: [Principal] = group.events.compactMap {
        $0.trace.lazy.compactMap(TracedMessage.init).first
      }.filter { $0.message.kind == .data }.map(\.from)
      let check: [String] =
        world.rulesOff.contains(.dataDigest)
        ? [] : ["\(verb("check")) its digest against the CHECKPOINTs"]
      return (senders.isEmpty ? [] : ["\(verb("get")) DATA from \(senders.names)"] + check) + [
        "\(verb("install")) the state of checkpoint \(lastNumber)"
      ]
    case .epoch: return ["\(verb("enter")) epoch \(first.view?.epoch ?? 0)"]
    case .command, .requestArrival, .retransmission: return []
    }
  }

  /// A commit is mentioned only if its execution is not in the same round.
  private func wasExecutedEarlier(_ commit: RoundEvent) -> Bool {
    guard case .replica(let id)? = commit.node, let n = commit.sequence else { return false }
    return world.supports(.certificates) && world.executedDigest(at: n, by: id) == commit.digest
  }

  private func clientRequests(_ group: RoundSummary.Group) -> String {
    let requests: [RequestName] = group.events.compactMap(\.request).uniqued()
    return requests.count == 1 ? "\(requests[0].client)'s request" : "\(requests.count) requests"
  }

  private func requestPhrase(_ group: RoundSummary.Group) -> String {
    guard group.events.count == 1,
      case .observed(_, .requested(let request)) = group.first.source.kind
    else { return "\(agreeing("send", with: group.nodes.count)) \(group.events.count) requests" }
    return "asks to \(request.operation.phrase)"
  }

  private func resultPhrases(_ group: RoundSummary.Group) -> [String] {
    guard group.events.count == 1,
      case .observed(_, .accepted(_, let result, _)) = group.first.source.kind
    else {
      let count: String =
        group.events.count == group.nodes.count ? "their" : "\(group.events.count)"
      return ["\(agreeing("accept", with: group.nodes.count)) \(count) results"]
    }
    return ["accepts the result \(quoted(result))"]
  }

  /// Names the recipients too, if a sequence number was given to different requests.
  private func proposals(_ group: RoundSummary.Group) -> String {
    for n in group.events.compactMap(\.sequence).uniqued() {
      let rivals: [RoundEvent] = group.events.filter { $0.sequence == n }
      guard Set(rivals.map(\.digest)).count > 1 else { continue }
      let offers: [String] = rivals.map { event in
        let recipients: [Principal] = event.trace.compactMap {
          guard case .send(_, let message, _, let to, _) = $0.kind else { return nil }
          return message.kind == event.message?.kind && message.sequence == n
            && message.digest == event.digest ? to : nil
        }
        return "\(names([event.digest].compactMap(\.self))) to \(recipients.names)"
      }
      return "conflicting requests at \(n.label): " + offers.joined(separator: ", and ")
    }
    guard group.events.count <= 2 else { return self.requests(of: group.events) }
    return group.events.map {
      "\(names([$0.digest].compactMap(\.self))) at \($0.sequence?.label ?? "")"
    }.joinedAsList()
  }

  private func rejectedMessage(_ event: RoundEvent) -> String {
    guard case .receive(_, let message, let from, _, let result) = event.source.kind else {
      return ""
    }
    if result.rule == .newViewCurrent, let view = message.view {
      return "\(from)'s NEW-VIEW, having given up \(formatter.label(view))"
    }
    return
      "\(from)'s \(message.kind.rawValue) (\(formatter.briefReasons(rejectedBy: result.rule).first ?? "rule " + result.rule.name))"
  }

  private func newViewPhrases(_ event: RoundEvent, _ view: String) -> [String] {
    guard let count = sentNewView(event)?.viewChanges.count, count > 0 else {
      return ["starts \(view)"]
    }
    return ["starts \(view) with \(formatter.votes(count, .viewChange, for: .newView))"]
  }

  private func reproposals(_ event: RoundEvent) -> String {
    if let fates, fates.view == event.view {
      return " (\(FateFormatter(fates, formatter).decisions))"
    }
    let digests: [Digest] = sentNewView(event)?.prePrepares.map(\.digest).uniqued() ?? []
    return digests.isEmpty ? "" : " (which re-proposes \(names(digests)))"
  }

  /// A Byzantine primary may send another NEW-VIEW than the one with which it enters the view.
  private func sentNewView(_ event: RoundEvent) -> NewView? {
    for case .send(_, .newView(let newView), _, _, _) in event.trace.map(\.kind) { return newView }
    return nil
  }
}
