internal import PBFT
internal import Simulation

/// Fills the fields of the general entry, which loses, delays, holds or duplicates messages.
extension FieldFiller {
  private enum End { case sender, recipient }

  mutating func fillGeneralEntry(_ template: MessageFault) {
    // An outage is of the whole network.
    guard template.extent != .temporary else { return }
    guard !template.sparesOne || rest.contains(where: { $0.means("only") }) else { return }
    let tokens = rest
    var fault = template
    if fault.verb == .delay, let delay = takeDelay() { fault.delay = delay }
    // A variant for one kind of message has that kind among its words.
    let named = template.kind == nil ? takeKinds() : []
    if take(words: "message traffic everything anything") { hasMessages = true }
    let kinds: [Message.Kind?] = named.isEmpty ? [template.kind] : named
    let ends = takeEnds(for: kinds[0], among: tokens, fault: &fault)
    fault.recipients = ends[0].recipients
    let hasBothEnds = ends.allSatisfy { $0.sender != nil && $0.recipients != .anyone }
    let extent = takeExtent(&fault, among: tokens, hasBothEnds: hasBothEnds)
    let view: Int? = take { if case .view(let number) = $0.value { number } else { nil } }
    rows = kinds.flatMap { kind in
      ends.map { sender, recipients in
        var row = fault
        row.kind = kind
        row.sender = sender
        row.recipients = recipients
        row.fixedView = view.map { View($0, in: world.members.epoch) }
        let wanted = view != nil || row.sparesOne && extent == nil ? .inOneView : extent
        let usual = template.extent == .always ? row.usualExtent(in: world) : template.extent
        row.extent = wanted.flatMap { row.extents(in: world).contains($0) ? $0 : nil } ?? usual
        return [.messages(.verb, row)]
      }
    }
    // Only the messages of a view carry its number.
    if view != nil, extent == .atRandom || kinds.contains(where: { !world.carriesView($0) }) {
      isDoubtful = true
    }
    if rows.count > Self.maxRows {
      rows = [rows[0]]
      rest = tokens
    }
  }

  private mutating func takeExtent(
    _ fault: inout MessageFault, among tokens: [QuestionToken], hasBothEnds: Bool
  ) -> MessageFault.Extent? {
    if fault.extents(in: world).contains(.atRandom) {
      let percent = take(\.percent)
      let isLoss = tokens.contains { $0.word == "loss" }
      if take(words: "random some") || percent != nil || isLoss {
        fault.percent = percent ?? fault.percent
        if percent == nil { amountCount += 1 }
        if !(1...100).contains(fault.percent) {
          problem = "\(fault.percent)% is not a valid share; type 1 to 100"
        }
        take(words: "all probability rate")
        return .atRandom
      }
    }
    if take(words: "once") { return .once }
    let isForever = take(words: "all any always")
    guard fault.extent == .always else { return nil }
    if isForever || tokens.contains(where: { $0.means("never") }) { return .always }
    let noun = tokens.first { !$0.messageNames.isEmpty || $0.means("message") }
    guard fault.verb != .delay, let noun else { return nil }
    if noun.word.hasSuffix("s") { return fault.sparesOne ? nil : .always }
    let isOne =
      take(words: "first next")
      || take { $0.number == 1 || $0.word == "single" ? true : nil } != nil
    guard isOne || noun.leadIn.contains("a") else {
      // A lost NEW-VIEW is resent, so it is missed only if it is lost throughout its view.
      let isNewView = noun.messageNames == world.newViewKind.map { [.kind($0)] }
      return noun.leadIn.contains("the") && !isNewView && !fault.sparesOne ? .once : nil
    }
    // "Once" affects all such messages of a round, which may be more than the one that is meant.
    if !hasBothEnds, !noun.messageNames.isEmpty { isDoubtful = true }
    return .once
  }

  /// Takes the nodes, and returns the sender and the recipients of each row.
  private mutating func takeEnds(
    for kind: Message.Kind?, among tokens: [QuestionToken], fault: inout MessageFault
  ) -> [(sender: Principal?, recipients: MessageFault.Recipients)] {
    var senders: [Principal?]?
    var recipients: [MessageFault.Recipients]?
    for (index, token) in tokens.enumerated() where rest.contains(token) {
      guard let phrase = phrase(in: token), !phrase.nodes.isEmpty || phrase.problem != nil else {
        continue
      }
      let nodes: [Principal?] = phrase.isEveryone ? [nil] : phrase.nodes
      if phrase.role == .between {
        guard phrase.references.count == 2, nodes.count == 2, senders == nil, recipients == nil
        else { continue }
        senders = [nodes[0]]
        recipients = [.only(phrase.nodes[1])]
        fault.isBothWays = true
      } else if phrase.role == .except {
        guard recipients == [.anyone], let spared = phrase.replicas else { continue }
        recipients = allBut(spared, from: senders)
      } else if isOwnerOfLink(phrase, among: tokens) {
        senders = nodes
        fault.isBothWays = true
      } else if end(of: phrase, at: index, among: tokens, kind: kind) == .sender {
        guard senders == nil else { continue }
        senders = nodes
      } else if fault.sparesOne {
        guard recipients == nil, let spared = phrase.replicas else { continue }
        recipients = allBut(spared, from: senders)
      } else {
        guard recipients == nil else { continue }
        recipients = nodes.map { $0.map(MessageFault.Recipients.only) ?? .anyone }
      }
      _ = take { $0 == token ? true : nil }
    }
    if problem != nil { return [(nil, .anyone)] }
    if take(words: "mutually") { fault.isBothWays = true }
    if senders != nil || recipients != nil { take(words: "outgoing incoming") }
    let pairs = (senders ?? [nil]).flatMap { sender in
      (recipients ?? [fault.recipients]).map { (sender: sender, recipients: $0) }
    }
    let links = pairs.filter { $0.sender.map(MessageFault.Recipients.only) != $0.recipients }
    if links.isEmpty { problem = "a node sends no messages to itself" }
    return links.isEmpty ? pairs : links
  }

  /// "R2's link" has both directions.
  private func isOwnerOfLink(_ phrase: NodePhrase, among tokens: [QuestionToken]) -> Bool {
    let isOnlyNode = tokens.count { $0.phrase != nil } == 1
    return isOnlyNode && [.plain, .owner].contains(phrase.role)
      && tokens.contains { $0.means("link") }
      && !tokens.contains { $0.means("outgoing incoming") }
  }

  /// After "from" or "to", a number is a replica's.
  private func phrase(in token: QuestionToken) -> NodePhrase? {
    guard let number = token.number, ["from", "to"].contains(token.preposition) else {
      return token.phrase
    }
    return NodePhrase(
      references: [.replica(number)], role: token.preposition == "to" ? .to : .from,
      nodes: world.machines.filter { $0.index == number }.map(Principal.replica))
  }

  private func allBut(_ spared: [ReplicaID], from senders: [Principal?]?)
    -> [MessageFault.Recipients]
  {
    let others = world.machines.filter { !spared.contains($0) && senders != [.replica($0)] }
    return spared.count == 1 || others.isEmpty
      ? [.allBut(spared[0])] : others.map { .only(.replica($0)) }
  }

  /// Decides by the preposition, else by the verb, else by who usually gets such messages.
  private mutating func end(
    of phrase: NodePhrase, at index: Int, among tokens: [QuestionToken], kind: Message.Kind?
  ) -> End {
    if phrase.role == .to || ["at", "for"].contains(tokens[index].preposition) {
      return .recipient
    }
    if phrase.role == .from { return .sender }
    let before = tokens[..<index]
    let after = tokens[(index + 1)...].prefix { $0.phrase == nil || $0.isPronoun }
    let verbBefore = before.last { !$0.means("only") }
    if verbBefore?.means("reach arrive") == true { return .recipient }
    if verbBefore?.means("receive") == true { return .sender }
    if after.contains(where: { $0.means("receive ignore incoming") || $0.word.hasPrefix("miss") }) {
      return .recipient
    }
    if after.contains(where: { $0.means("send reach outgoing") }) { return .sender }
    let isRecipient = phrase.nodes.allSatisfy { world.isUsualRecipient($0, of: kind) }
    // "R2 drops commits" and "loss on R2" do not say in which direction.
    let hasOwnMessages = phrase.role == .owner && tokens[index].preposition != "on"
    let isAboutOwn = hasOwnMessages || after.contains(where: \.isPronoun)
    if !isAboutOwn, !isRecipient, !item.delaysMessages { isDoubtful = true }
    return isRecipient ? .recipient : .sender
  }
}

extension MenuItem {
  fileprivate var delaysMessages: Bool {
    if case .messages(let fault) = effect { fault.verb == .delay } else { false }
  }
}

extension World {
  fileprivate func carriesView(_ kind: Message.Kind?) -> Bool {
    MessageFault(kind: kind).view(in: self) != nil
  }
}
