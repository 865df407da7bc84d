internal import Cells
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
      [.enter], "Enter", QuorumsAction.why, "why",
      "explain the phase of this sequence number at the selected replica", rank: 12),
    key(
      [.character("/")], "/", QuorumsAction.nextLamp, "vote",
      "explain the next vote at the selected replica; after the last, show the missing votes",
      rank: 11
    ).named("quorums-lamp"),
  ]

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
    part: { .page($0, $1, draw: Scene.drawQuorumsTab, click: Scene.quorumsTarget) },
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
