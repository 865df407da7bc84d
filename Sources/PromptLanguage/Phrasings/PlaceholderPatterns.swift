internal import Language
internal import PBFT
internal import Simulation

/// The wordings that placeholders such as `REPLICA` and `TIME` stand for.
///
/// The placeholders appear in the patterns that match informally worded commands (see
/// ``Phrasing``).
enum PlaceholderPatterns {
  static let patternsByPlaceholder: [String: [CommandPattern]] = {
    var patternsByName: [String: [CommandPattern]] = generatedPhrases
    let tables: [Table] = [
      namePhrases, timeAndNumberPhrases, linkPhrases, requestPhrases, settingPhrases,
    ]
    for table in tables {
      for (name, forms) in table { patternsByName[name] = forms.map(CommandPattern.init) }
    }
    return patternsByName
  }()

  typealias Table = KeyValuePairs<String, KeyValuePairs<String, MatchAction>>

  /// The ways to name replicas, clients and tabs.
  private static let namePhrases: Table = [
    // Unambiguous ways to name a replica, such as `R2` or `primary`. A bare `2` is excluded,
    // because it could be a count.
    "NAMED": ["SPECIFIC": "$1", "a|any|one backup|follower": "$backup"],
    "SPECIFIC": [
      "r INDEX": "R$1",
      "replica|node|server|machine|process|backup [number|#] [r] INDEX": "R$1",
      "[current] primary|leader|master [replica|node]": "$primary",
    ],
    "REPLICA": ["NAMED": "$1", "INDEX": "R$1"],
    "REPLICAS": [
      "REPLICA": "$1",
      "[replicas|nodes|servers] LIST": "$1",
      "[all] backups|followers": "$backups",
    ],
    // Without a separator, the items of a list must have the same form. Otherwise `crash R0 2`
    // and `crash R1 (a backup)` would each crash two replicas.
    "LIST": [
      "REPLICA|COMMALIST": "$1",
      "REPLICA|COMMALIST and|&|+ LIST": "$1;$2",
    ],
    "COMMALIST": ["SPECIFIC|NAMES|INDICES": "$1", "SPECIFIC|NAMES|INDICES , COMMALIST": "$1;$2"],
    "NAMES": ["r INDEX": "R$1", "r INDEX NAMES": "R$1;$2"],
    "INDICES": ["INDEX": "R$1", "INDEX INDICES": "R$1;$2"],
    "CLIENT": ["[client] CLIENTNAME": "$1", "client": "$client"],
    "NODE": ["REPLICA|CLIENT": "$1"],
    "EVERYONE": ["all|everyone|everybody|everything|* [replicas|nodes]": "*"],
    "OTHERS": ["EVERYONE": "*", "[all] others|rest|anyone": "*"],
    "TAB": [
      "cluster|replicas|nodes|cards|overview|main|logs|log": "cluster",
      "network|net|topology|links|graph|messages|msgs|in-flight|queue": "network",
      "diagram|phases|figure": "diagram",
      "ladder|sequence|sequence-diagram|sequence-chart|msc|trace|events": "ladder",
      "quorums|quorum|votes|certificates": "quorums",
      "view-change|view-changes": "view-change",
      "message": "message",
      "rules": "rules",
      "timeline|branches|history|tree": "timeline",
      "compare|comparison|beside": "compare",
    ],
    // If a command fails to parse, the prompt tries to rewrite these kinds of argument in standard
    // form. For example, "2 seconds" becomes "2s".
    "RESPELT": ["TIME|REPLICA|CLIENT|KIND|BEHAVIOUR|RULE|TIMER|PHASE": "$1"],
    "PHASE": ["pre-prepared": "pre-prepared"],
  ]

  private static let timeAndNumberPhrases: Table = [
    "TIME": [
      "DECIMAL ms|msec|msecs|millis|millisecond|milliseconds": "$1ms",
      "DECIMAL s|sec|secs|second|seconds": "$1s",
      "DECIMAL us|µs|μs|microsecond|microseconds": "$1us",
      "DECIMAL m|min|mins|minute|minutes": "$1m",
      "a|one second": "1s",
      "a|one minute": "1m",
    ],
    "DELAY": ["[to|=|+] TIME": "$1", "[to|=|+] MILLISECONDS": "$1ms"],
    "PERCENTAGE": ["NUMBER %|percent": "$1%", "half": "50%", "FRACTION": "$1"],
    "COUNT": [
      "NUMBER": "$1", "one|once": "1", "two|twice": "2", "three": "3", "four": "4", "five": "5",
      "ten": "10",
    ],
  ]

  private static let linkPhrases: Table = [
    "ARROW": [
      "[from] NODE [to|>|->] NODE both-ways|both-directions|bidirectional": "$1<>$2",
      "[from] NODE|EVERYONE >|->|-->|=>|to NODE|OTHERS": "$1>$2",
      "NODE|EVERYONE <>|<->|<-->|<=>|-|-- NODE|OTHERS": "$1<>$2",
      "NODE <|<-|← NODE|OTHERS": "$2>$1",
      "between NODE [and|,] NODE|OTHERS": "$1<>$2",
      "NODE and NODE": "$1<>$2",
      "to NODE from NODE": "$2>$1",
      "to-and-from|from-and-to NODE": "$1<>*",
      "from|outgoing|outgoing-from|sent-by NODE": "$1>*",
      "to|into|incoming|incoming-to NODE": "*>$1",
    ],
    // In a plain pair of nodes such as `R1 R2`, the first is the sender and the second is the
    // recipient.
    "FLOW": ["ARROW": "$1", "NODE [,] NODE": "$1>$2", "NODE": "$1>*", "EVERYONE": "*>*"],
    // Here a plain pair of nodes such as `R1 R2` means both directions of the link.
    "CONNECTION": ["ARROW": "$1", "NODE [,|from|with] NODE|OTHERS": "$1<>$2", "NODE": "$1<>*"],
    "TRAFFIC": ["[KIND|KINDS] FLOW": "$1 $2", "FLOW KIND|KINDS": "$2 $1", "KIND|KINDS": "$1 *>*"],
    "MESSAGE": [
      "[#|number] NUMBER": "#$1",
      "next|first|one|this": "$next",
      "[next|first|one] KIND FLOW": "$1 $2",
      "FLOW KIND": "$2 $1",
      "[next|first|one] KIND": "$1 *>*",
    ],
    // Wordings that refer to several messages of one kind.
    "MANY": [
      "[all|every] KINDS": "$1", "all|every KIND": "$1", "KIND messages|msgs|packets": "$1",
    ],
  ]

  private static let requestPhrases: Table = [
    "OPERATION": [
      "put|write|store|insert|update TEXT [=|to] TEXT": "put $1 $2",
      "set KEY [=|to] TEXT": "put $1 $2",
      "KEY =|:= TEXT": "put $1 $2",
      "get|read|lookup TEXT": "get $1",
      "delete|del|unset KEY": "delete $1",
      "append TEXT to TEXT": "append $2 $1",
      "append TEXT [=] TEXT": "append $1 $2",
      "add NUMBER to KEY": "add $2 $1",
      "add|increment|incr|inc KEY [by] TEXT": "add $1 $2",
      "KEY += TEXT": "add $1 $2",
      "increment|incr|inc KEY": "add $1 1",
      "KEY ++": "add $1 1",
    ],
    "SEND": [
      "[send|sends|submit|submits|issue|make|new|inject] [a] [new] [client] request|requests|req":
        "send",
      "send|sends|submit|submits|issue|propose|invoke|execute|exec|do": "send",
    ],
  ]

  private static let settingPhrases: Table = [
    "ASSIGNMENTS": ["ASSIGNMENT": "$1", "ASSIGNMENT [and] ASSIGNMENTS": "$1 $2"],
    "ASSIGNMENT": [
      "SETTING [=|to] TIME|PERCENTAGE|TEXT": "$1=$2",
      "NUMBER replicas|nodes|servers": "n=$1",
      "NUMBER clients": "clients=$1",
    ],
    "SETTING": [
      "replicas|nodes|servers|size|cluster-size": "n",
      "faults": "f",
      "checkpoint|checkpoint-interval|checkpoint-period": "K",
      "log-size": "L",
      "timeout|view-change-timeout|view-timeout": "T",
      "batch-size": "batch",
      "spares": "spare",
      "SETTINGNAME": "$1",
    ],
    "ONOFF": [
      "[=] on|true|yes|1|enable|enabled": "on", "[=] off|false|no|0|disable|disabled": "off",
    ],
    "THEME": [
      "dark|black|night": "dark", "light|white|bright|day": "light",
      "high-contrast|contrast|hc": "high-contrast",
      "mono|monochrome|no-colour|no-color|no-colours|no-colors|bw": "mono",
    ],
    "SWITCH": [
      "ascii": "ascii", "mouse": "mouse", "motion|animation|animations|animate": "motion",
      "details|detail|verbose": "details", "big|large|projector|presentation": "big",
    ],
    "PACE": [
      "0.2|1/5|slowest": "x1/5", "0.5|.5|1/2|half|slow": "x1/2", "1|normal|default": "x1",
      "2|double|fast": "x2", "6": "x6", "75|max|fastest": "x75",
    ],
  ]

  /// Patterns that are computed rather than written out, such as one for each message kind and each
  /// setting.
  private static let generatedPhrases: [String: [CommandPattern]] = {
    func patterns(_ names: [String], spelt: (String) -> String = { $0 }) -> [CommandPattern] {
      names.map { CommandPattern(spelt($0.lowercased()), .commands($0)) }
    }
    let kinds: [String] = Message.Kind.allCases.map(\.rawValue)
    return [
      "KIND": patterns(kinds),
      "KINDS": patterns(kinds) { $0 == "reply" ? "replies" : $0 + "s" },
      "BEHAVIOUR": patterns(FaultKind.allCases.map(\.keyword)),
      // All Byzantine behaviours except `slow`, which is ambiguous because it can also mean a link
      // delay.
      "ATTACK": patterns(FaultKind.allCases.filter { $0 != .slow }.map(\.keyword)),
      "PROTOCOL": patterns(ReplicationProtocol.allCases.map(\.rawValue)),
      "FRACTION": (1...99).map {
        CommandPattern(
          "0." + TimeLiteral.fractionDigits($0, places: 2, atLeast: 1), .commands("\($0)%"))
      },
      "TABNUMBER": TabSelection.tabNames.enumerated().map {
        CommandPattern("\($0 + 1)", .commands($1))
      },
      "RULE": patterns(Rule.allCases.map(\.name)),
      "TIMER": patterns(TimerName.allCases.map(\.keyword)),
      "SETTINGNAME": patterns(Setting.allCases.map(\.keyword)),
      "EVENT": patterns((NavigationTarget.withoutArguments + [.round]).map(\.keyword)) + [
        CommandPattern("view-change|new-view", "view")
      ],
    ]
  }()
}
