internal import PBFT
internal import Simulation

/// The text typed into the What if menu, divided into words to search for and the nodes that it names.
struct MenuQuery {
  private(set) var words: [String] = []
  private(set) var subject: MenuCatalogue.Subject
  private var sender: Principal?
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
    let typed: [String] = SearchTerms.words(in: text).filter { $0 != "the" }
    for (index, word) in typed.enumerated() {
      let before: String? = typed[..<index].last { $0 != "a" && $0 != "one" }
      var node: Principal? = nodes.first { $0.description.lowercased() == word }
      let number: Int = Int(word.prefix(while: \.isNumber).prefix(6)) ?? 0
      if let named = extents[word] {
        extent = named
      } else if (1...100).contains(number), text.contains("\(word)%") {
        percent = number
        words.append("percent")
      } else if number > 0, ["\(number)s", "\(number)ms"].contains(word) {
        delay = word == "\(number)s" ? .seconds(number) : .milliseconds(number)
        words.append(word)
      } else if node == nil {
        node =
          ["new", "next"].contains(before)
          ? nil : replica(inRole: word, world).map(Principal.replica)
        if node == nil || !["to", "from"].contains(before) { words.append(word) }
      }
      guard let node else { continue }
      if case .replica(let id) = node, before == "but" {
        recipients = .allBut(id)
      } else if before == "to" {
        recipients = .only(node)
      } else {
        sender = node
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

  /// Fills in a general entry from the text, and what the text leaves open from the selection.
  ///
  /// The primary is selected from the start, so a search for a kind of message is not limited to it.
  func completing(_ template: MessageFault, from selection: SelectedItem, in world: World)
    -> MessageFault
  {
    var fault: MessageFault = template
    if fault.extent == .always {
      fault.extent =
        percent != nil && fault.verb == .lose ? .atRandom : fault.usualExtent(in: world)
    }
    (fault.percent, fault.delay) = (percent ?? fault.percent, delay ?? fault.delay)
    switch selection {
    case .replica(let id) where words.isEmpty: fault.sender = .replica(id)
    case .replica(let id)
    where id != world.currentPrimary && !world.isCrashed(id) && sender == nil && recipients == nil:
      let isOnlyReceived: Bool = [
        .request, world.settings.protocol.proposalKind, .newView, .startView,
      ].contains(fault.kind)
      if isOnlyReceived {
        fault.recipients = .only(.replica(id))
      } else {
        fault.sender = .replica(id)
      }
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
