internal import Language
internal import PBFT
internal import Simulation

/// The items that change the protocol itself: its rules, and the cluster's size and settings.
extension MenuCatalogue {
  private static let tooShortTimeout: String = "100ms"

  var ruleItems: [MenuItem] {
    let settings: Settings = world.settings
    let demosByName: [String: DemoFile] = Dictionary(
      demos.filter { $0.kind == .rule }.map { ($0.name, $0) }
    ) { first, _ in first }
    let rules: [Rule] = Rule.allCases.filter {
      $0.reasonCannotBeDisabled(in: settings.protocol) == nil
    }
    let questions: [(rule: Rule, title: String, keywords: String)] = ruleQuestions.filter {
      rules.contains($0.rule)
    }
    return (questions.map(\.rule) + rules).uniqued().map { rule in
      let isOff: Bool = world.rulesOff.contains(rule)
      let question: (rule: Rule, title: String, keywords: String)? = questions.first {
        $0.rule == rule
      }
      // The demo of a rule that several protocols share runs PBFT.
      let demo: DemoFile? =
        isOff || settings.protocol != .pbft && rule.applies(to: .pbft)
        ? nil : demosByName[rule.name]
      var entry: MenuItem = item(
        isOff ? "a rule on" : "a rule off",
        isOff
          ? "enable the rule \(rule.name) again"
          : question?.title ?? "without the rule \"\(rule.title(under: settings))\"",
        [.rule(rule, isOn: isOff)],
        needs: isOff ? nil : [Rule.quorum: .equivocation, .authentic: .impersonation][rule],
        words:
          "\(rule.name) no disable \(question == nil ? "" : "without") \(question?.keywords ?? "")",
        "\(isOff ? "Enables" : "Disables") the rule \(rule.name): \(rule.sentence(under: settings))"
      )
      (entry.demoPath, entry.isSpecialised) = (demo?.path, question == nil && !isOff)
      return entry
    }
  }

  /// The rules that learners ask about most, in their words.
  private var ruleQuestions: [(rule: Rule, title: String, keywords: String)] {
    let smaller: String =
      "a quorum is \(world.cluster.quorum - 1) instead of \(world.cluster.quorum)"
    return [
      (.quorum, smaller, "f+1 2f smaller size majority"), (.majority, smaller, "smaller size"),
      (.authentic, "nobody verifies signatures", "signatures unsigned authentication cryptography"),
      (.committed, "there is no commit phase", "skip only two phases"),
      (.prepared, "one PREPARE fewer is enough", "skip phase"),
      (.replyQuorum, "the client accepts a single reply", "one first trusts"),
      (.clusterSize, "3 replicas try to tolerate one fault", "three only 2f+1 3f"),
      (.backOff, "the timeout does not double", "exponential backoff fixed"),
      (.timeout, "backups never time out", "view change"),
      (.rebroadcast, "the client never resends its request", "retransmits retry"),
      (.relayRequest, "backups do not forward requests", "never"),
      (.exactlyOnce, "a request may be executed again", "timestamps"),
      (.executeInOrder, "execution does not wait for earlier numbers", "execute"),
      (.stateTransfer, "there is no state transfer", ""),
      (.nullRequest, "there are no null requests", ""),
      (.withinWatermarks, "there are no watermarks", ""),
      (
        .primaryVotes, "a replica waits for one more PREPARE",
        "unanimous every everyone 3f+1 larger quorum"
      ),
      (.garbageCollection, "no checkpoint ever shortens the log", "never discarded grows"),
      (.newViewComputed, "backups trust the NEW-VIEW", "verify unchecked"),
    ]
  }

  var settingItems: [MenuItem] {
    let settings: [Setting] = Setting.all(in: world.settings.protocol).filter {
      $0 != .without && $0 != .faults
    }
    return featureItems
      + ([.replicas] + settings).uniqued().flatMap { setting in
        let current: String = setting.text(in: world.configuration)
        return values(of: setting).filter { $0.text != current }.map { value in
          let title: String? = Self.title(setting, value.text)
          let setUp: (situation: Situation, lines: [String])? = Self.setUp(setting, value.text)
          return MenuItem(
            title: title ?? "\(setting.keyword)=\(value.text): \(value.explanation)",
            tag: "a new cluster",
            keywords: title == nil ? "" : "\(setting.keyword) \(value.explanation)",
            explanation:
              "\(value.explanation.sentenceCased). This starts a new session, with one request.",
            effect: .cluster("\(setting.keyword)=\(value.text)", then: setUp?.lines ?? []),
            situation: setUp?.situation,
            isSpecialised: title == nil)
        }
      }
  }

  /// Settings that show nothing without requests of a certain kind.
  private var featureItems: [MenuItem] {
    guard world.supports(.certificates) else { return [] }
    let others: [String] = ["bob", "carol", "dave"].map { "request \($0) append x \($0.prefix(1))" }
    return [
      (
        "a read-only request is not ordered", "reads fast get", "reads=fast clients=2",
        ["run 1s", "request bob get x"]
      ),
      (
        "the primary batches requests", "many throughput", "W=1 batch=4 clients=4",
        others
      ),
      ("many requests run at once", "clients parallel pipeline", "clients=4", others),
      (
        "a new replica joins", "add membership reconfiguration", "n=4 spare=1",
        ["request admin members 0: +R4"]
      ),
    ].map { title, keywords, settings, lines in
      MenuItem(
        title: title, tag: "a new cluster", keywords: keywords,
        explanation: "This starts a new session.", effect: .cluster(settings, then: lines))
    }
  }

  private func values(of setting: Setting) -> [Completion] {
    switch setting {
    case .replicas:
      let names: [Int: String] = [
        3: "three", 4: "four", 5: "five", 6: "six", 7: "seven", 10: "ten", 13: "thirteen",
        16: "sixteen",
      ]
      return names.sorted(by: <).filter {
        $0.key > 3 || world.settings.protocol.toleratesOnlyCrashes
      }.map {
        Completion(
          "\($0.key)",
          "the cluster's size is \($0.value)"
            + ($0.key == 16 ? ", the largest here (not 100 or more)" : ""))
      }
    case .timeout:
      return [Completion(Self.tooShortTimeout, "a request takes longer than this")]
        + setting.suggestedValues
    default: return setting.suggestedValues
    }
  }

  /// Returns what must follow a new cluster's first request for a setting to matter.
  private static func setUp(_ setting: Setting, _ value: String) -> (
    situation: Situation, lines: [String]
  )? {
    if setting == .timeout, value != tooShortTimeout { return (.viewChange, ["crash R0"]) }
    guard setting == .checkpointInterval, let interval = Int(value), interval > 1 else {
      return nil
    }
    return (.checkpoint, (2...interval).map { "request alice append x \($0)" })
  }

  private static func title(_ setting: Setting, _ value: String) -> String? {
    switch (setting, value) {
    case (.replicas, _): "\(value) replicas"
    case (.protocol, _): "the protocol is \(ReplicationProtocol(rawValue: value)?.name ?? value)"
    case (.checkpointInterval, _): "the checkpoint interval is \(value)"
    case (.logSize, _): "the log size is \(value)"
    case (.timeout, tooShortTimeout): "the view-change timeout is too short: \(value)"
    case (.timeout, _): "the view-change timeout is \(value)"
    case (.auth, "macs"): "MACs replace signatures"
    case (.tentative, "on"): "replicas execute tentatively"
    default: nil
    }
  }
}
