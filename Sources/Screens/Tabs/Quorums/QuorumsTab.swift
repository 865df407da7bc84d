internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

extension Tab {
  package static var quorums: Tab { Tab(QuorumsTab.self) }
}

/// The Quorums tab: the votes for one sequence number at each replica.
enum QuorumsTab: TabDefinition {
  static let title = "Quorums"
  static let purpose =
    "each replica's votes for one sequence number, the missing votes, and the message cost"
  static let requiresPBFT = true

  static let keys: [KeyBinding] = [
    key(
      [.up], "↑", QuorumsAction.move(-1), "seq", "show the previous sequence number"),
    key(
      [.down, .character("j")], "↓ j", QuorumsAction.move(1), "seq",
      "show the next sequence number; after the last, follow the one in progress",
      rank: 10),
    key(
      [.character("/")], "/", QuorumsAction.nextVoteStatus, "vote",
      "select and explain the next vote at the selected replica; after the last, show the missing votes",
      rank: 11
    ).named("quorums-lamp"),
  ]

  static let messageHint: String = "press / to select a vote"

  static func selection(in model: Model) -> SelectedItem {
    guard model.world.supports(.certificates) else { return .other(name: "a sequence number") }
    guard let row = model.quorums.voteStatus,
      let vote = Scene(model).quorumsContent.table.voteStatus(row, at: model.replica)
    else { return .replica(model.replica) }
    let recipient: Principal =
      if case .reply(let request) = row { .client(request.client) } else { .replica(model.replica) }
    return .copy(
      MessageCopy(id: vote.copy, kind: vote.kind, from: .replica(vote.sender), to: recipient))
  }

  static func clearSelection(_ model: inout Model) { model.quorums.voteStatus = nil }

  static func actions(in model: Model) -> [OfferedAction] {
    guard model.world.supports(.certificates) else { return [] }
    return [
      OfferedAction(
        action: .onTab(QuorumsAction.why),
        title: "Explain \(model.shownNumber.label) at \(model.replica)")
    ]
  }

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [content(for: scene.world).part(scene, bodyLayout.above)]
  }

  static func refresh(_ model: inout Model) { content(for: model.world).refresh(&model) }

  /// The implementation for the protocol of a simulation.
  static func content(for world: World) -> TabContent<QuorumsAction> {
    world.supports(.certificates) ? certificates : tallies
  }

  /// In PBFT, every replica collects votes.
  private static let certificates: TabContent<QuorumsAction> = TabContent(
    part: { .wholeTab($0, $1, draw: Scene.drawQuorumsTab, click: Scene.quorumsTarget) },
    refresh: { $0.refreshQuorumsTab() }, perform: { $0.performOnQuorums($1) },
    lines: { model, words in words.firstSequence.map(model.quorumLines) })

  /// In VR and Multi-Paxos, only the leader counts them.
  private static let tallies: TabContent<QuorumsAction> = TabContent(
    part: { scene, region in
      ScreenPart("page", region) { scene.drawTabulations(&$0, region, scene.model.tallies) }
    },
    perform: { model, action in
      guard case .move(let distance) = action else { return model.refuseRowDetails() }
      model.moveTallies(by: distance)
    },
    lines: { model, words in words.firstSequence.map(model.tallyLines) })
}

/// The plain-mode query for the votes for a sequence number.
extension QuorumsTab {
  static let queries: [TabQuery] = [
    TabQuery(
      "quorums", as: "quorums 2", ofPBFT: true, "show each replica's votes for one sequence number"
    ) { model, words in content(for: model.world).lines(model, words) },
    TabQuery(
      "cost", as: "cost [alice/1]",
      "count the message delays, messages, signatures and MACs of a request"
    ) { model, words in model.costLines(words) },
  ]
}

extension [String] {
  /// The first word as a sequence number.
  var firstSequence: SequenceNumber? {
    firstNumber.flatMap { (1...TabQuery.most).contains($0) ? SequenceNumber($0) : nil }
  }
}

extension Model {
  /// The leader's count of the votes for a sequence number.
  func tallyLines(_ n: SequenceNumber) -> [String] {
    var model: Model = self
    model.quorums.sequence = n
    return model.tallies.flatMap(\.plainLines)
  }

  /// The Quorums tab's content for one sequence number, as plain lines.
  func quorumLines(_ n: SequenceNumber) -> [String] {
    let known = QuorumTable.numbers(in: world)
    guard known[0] <= n, n <= known[known.count - 1] else {
      return [
        "\(n.label) is not in any log; choose a sequence number from \(known[0].number) to "
          + "\(known[known.count - 1].number)"
      ]
    }
    var model = plain
    model.quorums.sequence = n
    model.quorums.strays.follow(history)
    model.quorums.spending.follow(history)
    return Scene(model).plainQuorumLines
  }
}

/// What the page Quorums shows, in lines that can be read aloud: one fact each.
extension Scene {
  /// The number, what its digests stand for, then what each replica has of it and lacks.
  var plainQuorumLines: [String] {
    let content = quorumsContent
    let title = titleLines(content, width: .max, atMost: 1).flatMap { $0 }
      .map(\.text).joined().split(separator: "   ")
    return title.map { $0.split(separator: " ").joined(separator: " ") }
      + world.pbftReplicas.flatMap { spoken($0, content) }
      + content.table.replies.compactMap(quorumFormatter(content).summary)
      + ["message cost: \(spent(content)[0])"]
  }

  private func spoken(_ replica: Replica, _ content: QuorumsContent) -> [String] {
    let id: ReplicaID = replica.id
    let table = content.table
    let formatter = quorumFormatter(content)
    let lacks: String = formatter.lacks(id, of: model.shownNumber)
    guard !table.isDiscarded, table.sequence == model.shownNumber else { return [lacks] }
    let column = table.columns[id.index]
    let phase = replica.phase(of: table.sequence)
    let accepted = column.accepted.map { ", accepted \(letter($0))" } ?? ""
    let lamps = [table.proposals, table.prepares, table.commits].flatMap { block in
      block.rows.map { $0.statuses[id.index] }
    }
    if column.isDiscarded {
      return [
        "\(id) in view \(column.view.name) has discarded its messages for \(table.sequence.label)",
        lacks,
      ]
    }
    let reached = phase == .empty ? "not pre-prepared" : phase.word
    return ["\(id) in view \(column.view.name): \(reached)\(accepted)"]
      + [(table.prepares, column.prepares), (table.commits, column.commits)].map { block, tally in
        let voters = block.rows.filter { $0.statuses[id.index].state.isCounted }.map {
          "\($0.sender)"
        }
        return "\(id) has \(tally.have) of \(tally.need) \(block.voteKind.message.rawValue)s"
          + (voters.isEmpty ? "" : ", from \(voters.joined(separator: ", "))")
      }
      + lamps.filter(\.isRemarkable).map { formatter.sentence($0, at: column) } + [lacks]
  }
}

extension VoteStatus {
  /// It neither counts nor is merely awaited.
  fileprivate var isRemarkable: Bool {
    switch state {
    case .counts: second != nil
    case .otherDigest, .early, .later, .withoutRequests: true
    case .copy(let fate): ![.onItsWay, .late].contains(fate.mark)
    case .absent, .discarded, .unexpected: false
    }
  }
}
