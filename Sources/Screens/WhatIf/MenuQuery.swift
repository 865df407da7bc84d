internal import PBFT
internal import Simulation

/// The text typed into the What if menu, divided into words to search for and the nodes that it names.
struct MenuQuery {
  private(set) var words: [String] = []
  /// The roles named after "to" or "from", which only rank the matches.
  private(set) var roles: [String] = []
  private(set) var subject: MenuCatalogue.Subject
  private var sender: Principal?
  private var hasExplicitSender: Bool = false
  private var recipients: MessageFault.Recipients?
  private var extent: MessageFault.Extent?
  private var percent: Int?
  private var delay: Duration?

  /// "A backup" and "the primary" name a replica too, unless the words before them mean another.
  init(_ text: String, about selected: MenuCatalogue.Subject, in world: World) {
    subject = selected
    if selected.isNamed { sender = .replica(selected.replica) }
    let nodes: [Principal] =
      world.machines.map(Principal.replica) + world.clients.map { .client($0.id) }
    let extents: [String: MessageFault.Extent] = ["once": .once, "always": .always]
    // Without its hyphen, "pre-p" cannot be told from the start of "prepare".
    let typed: [String] = SearchTerms.words(in: text).filter { $0 != "the" }.map {
      $0 == "prep" && text.lowercased().contains("prep") ? "prepa" : $0
    }
    let isRandom: Bool = typed.contains { $0.count >= 3 && "random".hasPrefix($0) }
    // In "the primary deceives a backup", the first role is the subject.
    var hasSubject: Bool = false
    for (index, word) in typed.enumerated() {
      let before: String? = typed[..<index].last { $0 != "a" && $0 != "one" }
      var node: Principal? = nodes.first { $0.description.lowercased() == word }
      let number: Int = Int(word.prefix(while: \.isNumber).prefix(6)) ?? 0
      if let named = extents[word] {
        extent = named
      } else if (1...100).contains(number),
        text.contains("\(word)%") || isRandom && word == "\(number)"
      {
        percent = number
        words.append("percent")
      } else if number > 0, ["\(number)s", "\(number)ms"].contains(word) {
        delay = word == "\(number)s" ? .seconds(number) : .milliseconds(number)
        words.append(word)
      } else if node == nil {
        node =
          ["new", "next"].contains(before)
          ? nil : replica(inRole: word, world).map(Principal.replica)
        if node == nil || !["to", "from"].contains(before) {
          words.append(word)
        } else {
          roles.append(word)
        }
      }
      guard let node else { continue }
      if case .replica(let id) = node, before == "but" {
        recipients = .allBut(id)
      } else if before == "to" {
        recipients = .only(node)
      } else if !hasSubject || words.last != word {
        hasSubject = true
        (sender, hasExplicitSender) = (node, before == "from")
        switch node {
        case .replica(let id): (subject.replica, subject.isNamed) = (id, words.last != word)
        case .client(let id): subject.client = id
        }
      }
    }
  }

  private func replica(inRole word: String, _ world: World) -> ReplicaID? {
    guard word.count >= 4 else { return nil }
    if ["primary", "leader"].contains(where: { $0.hasPrefix(word) }) {
      return world.currentPrimary
    }
    guard ["backup", "follower"].contains(where: { $0.hasPrefix(word) }) else { return nil }
    return subject.replica == world.currentPrimary
      || world.isCrashed(subject.replica) && !subject.isNamed ? world.lastBackup : subject.replica
  }

  /// Whether a replica that is named without "from" or "to" is meant to receive the messages.
  private func isRecipient(_ id: ReplicaID, of kind: Message.Kind?, in world: World) -> Bool {
    let fromPrimary: [Message.Kind?] = [world.settings.protocol.proposalKind, .newView, .startView]
    return kind == .request || fromPrimary.contains(kind) && id != world.currentPrimary
      || kind != .reply
        && words.contains { word in ["miss", "get", "receiv"].contains(where: word.hasPrefix) }
  }

  /// Fills in a general entry from the text, and what the text leaves open from the selection.
  ///
  /// The primary is selected from the start, so a search for a kind of message is not limited to it.
  func completing(_ template: MessageFault, from selection: SelectedItem, in world: World)
    -> MessageFault
  {
    var fault: MessageFault = template
    if fault.extent == .always {
      fault.extent =
        percent != nil && fault.extents(in: world).contains(.atRandom)
        ? .atRandom : fault.usualExtent(in: world)
    }
    (fault.percent, fault.delay) = (percent ?? fault.percent, delay ?? fault.delay)
    switch selection {
    case .replica(let id) where words.isEmpty: fault.sender = .replica(id)
    case .replica(let id)
    where id != world.currentPrimary && !world.isCrashed(id) && sender == nil && recipients == nil:
      fault.sender = .replica(id)
    case .client(let id): fault.sender = .client(id)
    case .link(let pair): (fault.sender, fault.recipients) = (pair.first, .only(pair.second))
    case .message, .messageCopy:
      let copies: [MessageCopy] = selection.copies
      guard fault.kind == nil || fault.kind == copies[0].kind else { break }
      (fault.kind, fault.sender, fault.extent) = (copies[0].kind, copies[0].from, .once)
      if copies.count == 1 { fault.recipients = .only(copies[0].to) }
    case .replica, .other: break
    }
    (fault.sender, fault.recipients) = (sender ?? fault.sender, recipients ?? fault.recipients)
    if case .replica(let id)? = fault.sender, fault.recipients == .anyone, !hasExplicitSender,
      !selection.isTraffic, isRecipient(id, of: fault.kind, in: world)
    {
      (fault.sender, fault.recipients) = (nil, .only(.replica(id)))
    }
    if case .client(let id)? = fault.sender, fault.kind == .reply {
      (fault.sender, fault.recipients) = (nil, .only(.client(id)))
    }
    if case .allBut = fault.recipients, fault.extents(in: world).contains(.inOneView) {
      fault.extent = .inOneView
    }
    if let extent, fault.extents(in: world).contains(extent) { fault.extent = extent }
    return fault
  }
}
