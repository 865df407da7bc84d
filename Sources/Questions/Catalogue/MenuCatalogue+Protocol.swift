internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The items that change the protocol itself: its rules, and the cluster's size and settings.
extension MenuCatalogue {
  fileprivate static let tooShortTimeout: String = "100ms"

  var ruleItems: [MenuItem] {
    let settings: Settings = world.settings
    let rules: [Rule] = Rule.allCases.filter {
      $0.reasonCannotBeDisabled(in: settings.protocol) == nil
    }
    let questions = ruleQuestions.filter { rules.contains($0.rule) }
    return (questions.map(\.rule) + rules).uniqued().map { rule in
      let isOff = world.rulesOff.contains(rule)
      let question = questions.first { $0.rule == rule }?.title
      var entry = isOff ? item(enabling: rule) : item(disabling: rule, askedAs: question)
      let title = rule.title(under: settings)
      entry.otherNames = "\(rule.name)\n\(title)\nwithout the rule \(title)"
      entry.keywords = "\(rule.name) \(title)"
      if [.quorum, .majority, .authentic, .committed].contains(rule) {
        entry.prominence = .featured
      } else if question == nil, !isOff {
        entry.prominence = rule.feature?.isOn(in: settings) == false ? .featureOff : .specialised
      }
      return entry
    }
  }

  private func item(disabling rule: Rule, askedAs question: String?) -> MenuItem {
    let settings = world.settings
    let title = question ?? rule.effectOfDisabling ?? "the rule \(rule.name) is off"
    var entry = item(
      "a rule off", "\(title)", [.rule(rule, isOn: false)],
      words: SearchWords.byRule[rule] ?? .none,
      "Disables the rule \(rule.name), which says: \(rule.sentence(under: settings))")
    // The demo of a rule that several protocols share runs PBFT.
    let demoHasOtherProtocol = settings.protocol != .pbft && rule.applies(to: .pbft)
    if entry.situation == nil, !demoHasOtherProtocol {
      entry.demoPath = context.ruleDemoPaths[rule.name]
    }
    return entry
  }

  private func item(enabling rule: Rule) -> MenuItem {
    item(
      "a rule on", "enable the rule \(rule.name) again", [.rule(rule, isOn: true)], isRepair: true,
      "Enables the rule \(rule.name): \(rule.sentence(under: world.settings))")
  }

  /// The rules that learners ask about most, in their words.
  private var ruleQuestions: [(rule: Rule, title: String)] {
    let smaller: String =
      "a quorum is \(world.cluster.quorum - 1) instead of \(world.cluster.quorum)"
    return [
      (.quorum, smaller), (.majority, smaller),
      (.authentic, "nobody verifies signatures"),
      (.committed, "there is no commit phase"),
      (.prepareRound, "there is no PREPARE round"),
      (.prepared, "one PREPARE fewer is enough"),
      (.replyQuorum, "the client accepts a single reply"),
      (.clusterSize, "3 replicas try to tolerate one fault"),
      (.backOff, "the timeout does not double"),
      (.timeout, "backups never time out"),
      (.rebroadcast, "the client never resends its request"),
      (.relayRequest, "backups do not forward requests"),
      (.exactlyOnce, "a request may be executed again"),
      (.executeInOrder, "execution does not wait for earlier numbers"),
      (.stateTransfer, "there is no state transfer"),
      (.nullRequest, "there are no null requests"),
      (.withinWatermarks, "there are no watermarks"),
      (.primaryVotes, "a replica waits for one more PREPARE"),
      (.garbageCollection, "no checkpoint ever shortens the log"),
      (.newViewComputed, "backups trust the NEW-VIEW"),
    ]
  }

  var settingItems: [MenuItem] {
    let settings: [Setting] = Setting.all(in: world.settings.protocol).filter {
      $0 != .without && $0 != .faults
    }
    return ([.replicas] + settings).uniqued().flatMap { setting in
      // These two settings have their values only with the MACs that the set-up turns on.
      var base: Configuration = world.configuration
      if [.requests, .keyRefresh].contains(setting) { base.settings.usesMACs = true }
      let current: String = setting.text(in: base)
      let values = setting.menuValues(in: world).map(\.text).filter { $0 != current }
      // The smallest cluster that tolerates two faults stands for all sizes.
      let first = setting == .replicas ? values.filter { $0 == "7" } : []
      var items = (first + values).uniqued().map { item(setting, $0) }
      if setting == .replicas { items[0].firstPagePosition = 6 }
      return items
    }
  }

  func item(_ setting: Setting, _ text: String) -> MenuItem {
    let suggested: Completion? = setting.menuValues(in: world).first { $0.text == text }
    // In a saved question, a semicolon separates the parts.
    let explanation: String = setting.explanation.replacing(QuestionPart.separator, with: ", ")
    let value: Completion = suggested ?? Completion(text, explanation)
    let title: String? = Self.title(setting, value.text)
    var entry: MenuItem = MenuItem(
      group: .settings, family: .setting(setting),
      title: title ?? "\(setting.keyword)=\(value.text): \(value.explanation)",
      wording: Self.sentence(setting, value.text, meaning: title ?? value.explanation),
      tag: "a new cluster",
      keywords: title == nil ? "" : "\(setting.keyword), \(value.explanation)",
      searchWords: SearchWords.byAssignment["\(setting.keyword)=\(value.text)"] ?? .none,
      explanation: "\(value.explanation.sentenceCased). This starts a new session.",
      effect: .setting(setting, value.text), situation: Situation.needed(by: [setting]),
      prominence: title == nil ? .specialised : .ordinary)
    if title == nil { entry.titleKind = .settings("\(setting.keyword)=\(value.text)") }
    if setting == .replicas, let count = Int(value.text) { entry.titleKind = .replicaCount(count) }
    switch (setting, value.text) {
    case (.replicas, "7"): entry.prominence = .featured
    case (.timeout, Self.tooShortTimeout): entry.situation = nil
    case (.requests, _), (.keyRefresh, _):
      if !world.settings.usesMACs { entry.prominence = .featureOff }
    default: break
    }
    return entry
  }

  private static func sentence(_ setting: Setting, _ value: String, meaning: String)
    -> QuestionSentence
  {
    let name = setting == .protocol ? ReplicationProtocol(rawValue: value)?.name : nil
    let field = QuestionSentence(name ?? value, for: .setting(setting, value))
    return switch setting {
    case .replicas: "the cluster has \(field) replicas"
    case .protocol: "the protocol is \(field)"
    case .checkpointInterval: "the checkpoint interval is \(field)"
    case .logSize: "the log size is \(field)"
    case .timeout: "the view-change timeout is \(field)"
    default: "\(setting.keyword)=\(field): \(meaning)"
    }
  }

  private static func title(_ setting: Setting, _ value: String) -> String? {
    switch (setting, value) {
    case (.replicas, _): "\(value) replicas"
    case (.protocol, _): "the protocol is \(ReplicationProtocol(rawValue: value)?.name ?? value)"
    case (.checkpointInterval, _): "the checkpoint interval is \(value)"
    case (.logSize, _): "the log size is \(value)"
    case (.timeout, tooShortTimeout): "the view-change timeout is too short: \(value)"
    case (.timeout, _): "the view-change timeout is \(value)"
    case (.reads, "fast"): "a read-only request is not ordered"
    case (.batch, "4"): "the primary batches requests"
    case (.clients, "6"): "many requests run at once"
    case (.rotate, "off"): nil
    case (.rotate, _): "the view changes regularly, after \(value)"
    case (.spare, "1"): "a new replica joins"
    case (.auth, "macs"): "MACs replace signatures"
    case (.tentative, "on"): "replicas execute tentatively"
    default: nil
    }
  }
}

extension Setting {
  /// Returns the values that the arrows offer.
  func menuValues(in world: World) -> [Completion] {
    switch self {
    case .replicas:
      let sizes =
        (world.settings.protocol.toleratesOnlyCrashes ? [3] : []) + [4, 5, 6, 7, 10, 13, 16]
      return sizes.map { size in
        let remark = size == sizes.last ? ", the largest here (not 100 or more)" : ""
        return Completion(
          "\(size)", "the cluster's size is \(QuestionToken.numbers[size])\(remark)")
      }
    case .timeout:
      return [Completion(MenuCatalogue.tooShortTimeout, "a request takes longer than this")]
        + suggestedValues
    default: return suggestedValues
    }
  }
}
