internal import Language
internal import PBFT
internal import PromptLanguage
package import Simulation

/// Puts the typed numbers, nodes and directions into an entry, and finds any that it does not use.
extension MenuQuery {
  /// Returns the item with its open fields filled in, and with the operands that it has no use for.
  package func fitting(_ template: MenuItem, to selection: MenuSelection, in world: World)
    -> MenuItem
  {
    var item: MenuItem = template
    if case .messages(let fault) = item.effect {
      item.effect = .messages(completing(fault, from: selection, in: world))
    }
    guard !onlySelects else { return item }
    var unusedOperands = operands.filter { $0.roleWords.isEmpty && !uses($0, item, in: world) }
    if let index = unusedOperands.firstIndex(where: { $0.period != nil }),
      item.takesPeriod(in: world)
    {
      item.period = unusedOperands.remove(at: index).period
    }
    var unused = unusedOperands.map(\.words)
    for (before, word) in zip(words, words.dropFirst()) where word == roleWord {
      if FreeText.Operand.exclusions.contains(before) { unused.append("\(before) \(word)") }
    }
    item.unusedOperands = unused
    item.refusal = invalidOperand
    return item
  }

  /// Returns whether an item's title has a typed number, as "3 replicas" does.
  func hasNumberInTitle(_ item: MenuItem) -> Bool {
    guard !isRandom else { return false }
    if case .setting(_, let value) = item.effect, !words.isEmpty {
      return value == subject.quantity?.quantityText
    }
    guard case .number(let number, _)? = subject.quantity else { return false }
    return SearchTerms.words(in: item.title).contains("\(number)")
  }

  private func uses(_ operand: FreeText.Operand, _ item: MenuItem, in world: World) -> Bool {
    if case .messages(let fault) = item.effect {
      if operand.isView {
        return fault.extent == .inOneView && fault.view(in: world)?.name == operand.text
      }
      guard operand.qualifier != nil else { return uses(operand.value, fault) }
      guard case .allBut(let id) = fault.recipients else { return false }
      return meaning(of: operand.value) == .node(.replica(id))
    }
    if case .setting(_, let value) = item.effect { return operand.value.quantityText == value }
    guard operand.qualifier == nil else { return false }
    let arguments: [Substring] = item.commands.flatMap {
      $0.text.split(whereSeparator: " <>,/".contains)
    }
    func isAbout(_ node: Principal) -> Bool {
      // An entry that is not about the named replica may still involve it by chance.
      node == .replica(subject.replica)
        ? SearchTerms.words(in: item.title).contains(node.description.lowercased())
        : arguments.contains(node.description[...])
    }
    switch operand.value {
    case .node(let node): return isAbout(node)
    case .time, .percent: return arguments.contains { String($0) == operand.value.quantityText }
    case .number(let number, let id):
      let ownWords = SearchTerms.words(in: "\(item.title) \(item.tag) \(item.keywords)")
      let spellings = [operand.text] + QuestionText.numbers.dropFirst(number).prefix(1)
      return id.map { isAbout(.replica($0)) } == true
        || spellings.contains(where: ownWords.contains)
    case .link(let link):
      if link.from == nil, let recipient = link.to, item.namesInField(recipient) { return true }
      return item.commands.compactMap(\.linkPattern).contains {
        $0.bothWays == link.bothWays
          && ([$0.from, $0.to] == [link.from, link.to]
            || link.bothWays && [$0.to, $0.from] == [link.from, link.to])
      }
    }
  }

  private func uses(_ value: FreeText.Value, _ fault: MessageFault) -> Bool {
    switch meaning(of: value) {
    case .time(let time):
      return fault.verb == .delay
        ? fault.delay == time : fault.extent == .temporary && fault.period == time
    case .percent(let percent): return fault.extent == .atRandom && fault.percent == percent
    case .link(let link):
      return !link.bothWays && (link.from == nil || link.from == fault.sender)
        && link.to.map { fault.recipients == .only($0) } != false
    case .node(let node):
      return fault.sender == node || fault.recipients == .only(node)
    case .number: return false
    }
  }

  /// Returns what a number without a unit means for messages.
  private func meaning(of value: FreeText.Value) -> FreeText.Value {
    guard case .number(let number, let id) = value else { return value }
    return isRandom && number <= 100 ? .percent(number) : id.map { .node(.replica($0)) } ?? value
  }

  /// Fills in a general entry from the text, and what the text leaves open from the selection.
  private func completing(_ template: MessageFault, from selection: MenuSelection, in world: World)
    -> MessageFault
  {
    var fault: MessageFault = template
    if fault.extent == .always { fault.extent = fault.usualExtent(in: world) }
    let unplaced: Principal? = fillInNodes(&fault, from: selection, in: world)
    if let unplaced, fault.recipients == .anyone, isRecipient(unplaced, of: fault.kind, in: world) {
      (fault.sender, fault.recipients) = (nil, .only(unplaced))
    }
    var wanted: [MessageFault.Extent?] = []
    if case .allBut = fault.recipients { wanted.append(.inOneView) }
    for operand in operands {
      switch meaning(of: operand.value) {
      case .percent(let percent): (fault.percent, wanted) = (percent, wanted + [.atRandom])
      case .time(let time) where fault.verb == .delay: fault.delay = time
      case .time(let time): (fault.period, wanted) = (time, wanted + [.temporary])
      case .number where operand.isView: wanted.append(.inOneView)
      case .node, .link, .number: break
      }
    }
    for case let extent? in wanted + [extent] where fault.extents(in: world).contains(extent) {
      fault.extent = extent
    }
    return fault
  }

  /// Sets the sender and the recipients, and returns the sender if nothing says that it is one.
  ///
  /// The primary is selected from the start, so a search for a kind of message is not limited to it.
  private func fillInNodes(
    _ fault: inout MessageFault, from selection: MenuSelection, in world: World
  ) -> Principal? {
    var (sender, recipients): (Principal?, MessageFault.Recipients?) = (nil, nil)
    var named: [Principal] = []
    for operand in operands {
      switch meaning(of: operand.value) {
      case .link(let link):
        (sender, recipients) = (link.from ?? sender, link.to.map { .only($0) } ?? recipients)
      case .node(.replica(let id)) where operand.isExcluded && !words.contains("from"):
        recipients = .allBut(id)
      // In "to R1, R2", R2 is not the sender.
      case .node(let node): if sender == nil, recipients == nil { named.append(node) }
      case .time, .percent, .number: break
      }
    }
    if roleWord != nil || subject.isNamed && named.isEmpty && sender == nil && recipients == nil {
      named.insert(.replica(subject.replica), at: 0)
    }
    switch selection {
    case .replica(let id)
    where onlySelects
      || id != world.currentPrimary && world.correctReplicas.contains(id) && recipients == nil:
      fault.sender = .replica(id)
    case .client(let id): fault.sender = .client(id)
    case .link(let first, let second): (fault.sender, fault.recipients) = (first, .only(second))
    case .message(let kind, let from, let to):
      guard fault.kind == nil || fault.kind == kind else { break }
      fault.kind = kind
      fault.sender = from
      fault.extent = .once
      if let to { fault.recipients = .only(to) }
    case .replica, .nothing: break
    }
    let ends: [Principal] = [sender].compactMap(\.self) + named
    fault.sender = ends.first ?? fault.sender
    fault.recipients = recipients ?? ends.dropFirst().first.map { .only($0) } ?? fault.recipients
    return sender == nil && !selection.isTraffic ? fault.sender : nil
  }

  /// Whether a node that is named without "from" or "to" is meant to receive the messages.
  private func isRecipient(_ node: Principal, of kind: Message.Kind?, in world: World) -> Bool {
    guard case .replica(let id) = node else { return kind == .reply }
    let fromPrimary: [Message.Kind?] = [world.settings.protocol.proposalKind, .newView, .startView]
    return kind == .request || fromPrimary.contains(kind) && id != world.currentPrimary
      || kind != .reply
        && words.contains { word in ["miss", "get", "receiv"].contains(where: word.hasPrefix) }
  }
}

extension MenuItem {
  /// Returns whether a field of the line has a node as the recipient of what its replica sends.
  fileprivate func namesInField(_ recipient: Principal) -> Bool {
    (wording?.values ?? []).contains { value in
      switch value {
      case .peer(let id), .backup(let id): .replica(id) == recipient
      case .target(let target): target.recipients == [recipient]
      default: false
      }
    }
  }
}

extension FreeText.Operand {
  fileprivate static let exclusions: [String] = ["but", "except", "not", "besides", "than"]

  var isView: Bool { if case .number = value { precedingWord == "view" } else { false } }
  var sender: Principal? { if case .link(let link) = value { link.from } else { nil } }

  var isExcluded: Bool {
    guard let precedingWord else { return false }
    return Self.exclusions.contains(precedingWord)
  }

  /// The operand as a sentence would have it.
  fileprivate var words: String {
    guard case .link(let link) = value, !link.bothWays else {
      return [qualifier, text].compactMap(\.self).joined(separator: " ")
    }
    let ends = [link.from.map { "from \($0)" }, link.to.map { "to \($0)" }]
    return ends.compactMap(\.self).joined(separator: " ")
  }

  /// The time for which the fault is to last, as in "for 5 s".
  fileprivate var period: Duration? {
    guard case .time(let time) = value, precedingWord == "for" else { return nil }
    return time
  }

  /// The word before the operand, if it changes the meaning and so must not be skipped.
  fileprivate var qualifier: String? {
    var words: [String?] = ["after", "before", "until", "every", "or"]
    if case .time = value { words += ["in", "at", "from", "within"] }
    return isExcluded || words.contains(precedingWord) ? precedingWord : nil
  }
}

extension FreeText.Value {
  /// A number, time or share as a command prints it.
  var quantityText: String? {
    switch self {
    case .number(let number, _): "\(number)"
    case .time(let time): time.text
    case .percent(let percent): "\(percent)%"
    case .node, .link: nil
    }
  }
}
