/// The placeholders of the patterns in `Phrasing.faultDescriptions`, which are frozen like those.
extension PlaceholderPatterns {
  static var descriptionPhrases: [Table] {
    [subjectPhrases, trafficPhrases, timingPhrases, momentPhrases]
  }

  private static let replica: String = "replica|node|server"
  private static let backup: String = "backup|follower|secondary"
  private static let backups: String = "backups|followers|secondaries"
  private static let link: String = "link|links|connection|connections|channel|cable|line"
  private static let message: String = "message|messages|msgs|packet|packets"

  private static let subjectPhrases: Table = [
    "WHO": [
      "SPECIFIC": "$1",
      "primary|leader|follower [replica] r INDEX": "R$1",
      "r INDEX primary|leader": "R$1",
      "new|next primary|leader": "$successor",
      "new|next primary|leader r INDEX": "R$1",
      "[one|any-one|some|single|another|second|different] \(backup)|\(replica) [replica|node]":
        "$backup",
      "one|another [one] \(backups)|replicas|nodes": "$backup",
      "another [one]": "$backup",
    ],
    "WHOS": [
      "WHO": "$1",
      "WHO and|& WHOS": "$1;$2",
      "WHO , WHOS": "$1;$2",
      "replicas|nodes|\(backups) LIST": "$1",
      "two|2 \(backups)|replicas|nodes|servers": "$twobackups",
      "two|2 \(backup) replicas|nodes": "$twobackups",
      "[all|every|any] [three] [other] \(backups)": "$backups",
      "all|every|any \(backup)": "$backups",
      "all|everyone [replicas|nodes] but|except primary|leader": "$backups",
      "all [four] replicas|nodes|servers": "$running",
      "every \(replica)": "$running",
    ],
    "USERS": ["CLIENT": "$1", "CLIENT and CLIENT": "$1;$2", "[all] clients": "$clients"],
    "SENDERS": ["WHOS|USERS": "$1"],
    "ANYONE": [
      "everyone|everybody|anyone|anybody [else]": "*",
      "[all|any] others|rest [cluster|network|system]": "*",
      "network|cluster": "*",
      "[all|any|every] [three] other|remaining|rest [three] \(replica)|replicas|nodes": "$replicas",
      "other three": "$replicas",
      "replicas": "$replicas",
    ],
    "PEERS": ["WHOS|USERS|ANYONE": "$1", "WHO|CLIENT or PEERS": "$1;$2"],
  ]

  private static let trafficPhrases: Table = [
    "TYPE": [
      "[all|every|each|any|first|single] [s] KINDS|KIND [\(message)|vote|votes]": "$1",
      "[all|every|each|any] response|responses|answers": "REPLY",
      "[all|every|each|any] proposal|proposals": "$proposal",
      "[all|any] votes": "$votes",
    ],
    "TYPES": [
      "TYPE": "$1",
      "TYPE and|or TYPE": "$1;$2",
      "[all|every|each|any] [network] \(message)|traffic|communication": " ",
      "everything|anything": " ",
    ],
    "ROUTE": [
      "[sent|coming|going] from|by SENDERS to PEERS": "$1>$2",
      "[sent|coming|going] from|by SENDERS": "$1>*",
      "SENDERS sends|send to PEERS": "$1>$2",
      "SENDERS sends|send": "$1>*",
      "SENDERS receives|receive": "*>$1",
      "[sent|going|addressed] to|for PEERS from SENDERS": "$2>$1",
      "[sent|going|addressed] to|for PEERS": "*>$1",
      "between SENDERS and PEERS": "$1<>$2",
      "between|among WHOS": "$1<>$1",
      "to-and-from|from-and-to|to-or-from SENDERS": "$1<>*",
      "on|over WIRE": "$1",
      "SENDERS >|->|→ PEERS": "$1>$2",
    ],
    // Messages of some kinds on some links, such as `COMMIT R1>*`.
    "STREAM": [
      "TYPES ROUTE": "$1 $2",
      "TYPES": "$1 *>*",
      "[all] USERS s replies|reply|responses|response": "REPLY *>$1",
      "[all] SENDERS s [outgoing] TYPES": "$2 $1>*",
      "[all] SENDERS s [outgoing] TYPES to|for PEERS": "$2 $1>$3",
      "[all] SENDERS s incoming TYPES": "$2 *>$1",
      "[all] outgoing TYPES [from] SENDERS": "$1 $2>*",
      "[all] incoming TYPES [to|at] SENDERS": "$1 *>$2",
      "CLIENT request|requests": "REQUEST $1>*",
    ],
    "WIRE": [
      "[all] [network] \(link) between SENDERS and PEERS": "$1<>$2",
      "[all] [network] \(link) between|among WHOS": "$1<>$1",
      "[all] [network] \(link) from SENDERS to PEERS": "$1>$2",
      "[all] [network] \(link) from SENDERS": "$1>*",
      "[all] [network] \(link) to|for|at SENDERS": "$1<>*",
      "[all] SENDERS s [network] \(link)|network to|with PEERS": "$1<>$2",
      "[all] SENDERS s [network] \(link)|network": "$1<>*",
      "[all] SENDERS s outgoing \(link)": "$1>*",
      "[all] SENDERS s incoming \(link)": "*>$1",
      "[all] \(link) ENDS": "$1",
      "ENDS [\(link)]": "$1",
      "[whole|entire] network between SENDERS and PEERS": "$1<>$2",
      "[whole|entire] network": "*>*",
      "all|every [network] \(link)": "*>*",
      "[one|single] link": "$primary<>$backup",
    ],
    "ENDS": [
      "WHO|CLIENT -|–|<>|<-> WHO|CLIENT": "$1<>$2", "WHO|CLIENT >|->|→ WHO|CLIENT": "$1>$2",
    ],
    "CLAIMS": [
      "pre-prepares|pre-prepare|prepares|proposals|requests|orders|values|things|votes|messages [messages]":
        " "
    ],
    "AUDIENCE": [
      "to [different|each] backup|backups|replica|replicas|nodes|followers": " ",
      "to WHOS": " ",
      "for|with same sequence-number [AUDIENCE]": " ",
    ],
    "FEW": [
      "only WHO": "!$1", "WHO only": "!$1", "only WHO and WHO": "!$1,$2",
      "WHO and WHO only": "!$1,$2",
    ],
    "TOFEW": ["to FEW": "$1", "only to WHO": "!$1", "only to WHO and WHO": "!$1,$2"],
    "PATH": ["STREAM|WIRE": "$1"],
    "AMOUNT": ["[by|for|with] [about|extra] TIME [delay|latency|longer|each]": "$1", "": "500ms"],
    "SHARE": ["[about] PERCENTAGE": "$1", "some": "33%", "third": "33%", "quarter": "25%"],
  ]

  private static let recover: String =
    "recovers|recover|restarts|restart|reboots|reboot|comes-back|come-back|coming-back|returns|rejoins|resumes|heals|"
    + "reconnects|restored|restarted|healed|repaired"

  /// Each value is a line that `FaultDescription` reads.
  private static let timingPhrases: Table = [
    "TIMING": [
      "for|during [first|next] TIME": "for $1",
      "until [t] [=] TIME": "until $1",
      "from|between [t] [=] TIME to|until|and [t] [=] TIME": "after $1;until $2",
      "and|but|then [later] [it] \(recover) [up|online] at [t] [=] TIME": "until $1",
      "for while|bit|moment|some-time|long-time": "for",
      "temporarily|briefly": "for",
      "and|then [later] reconnect|restart|restore|heal|bring it|them [back] [up] at [t] [=] TIME":
        "until $1",
      "and|then [later] reconnect|restart|restore|heal|bring it|them [back] [up] [after] TIME [later]":
        "for $1",
      "and|then [later] reconnect|restart|restore|heal|bring|let it|them [back|continue] [later]":
        "for",
      "and|but|then [later] [it] \(recover) [up|online] [later]": "for",
      "and|but|then [later] [it] \(recover) [up|online] [after] TIME [later]": "for $1",
      "after|at [t|time] [=] TIME": "after $1",
      "TIME later": "after $1",
      "later|afterwards": "moment now",
      "from|at start|beginning": "moment now",
      "immediately|right-away|at-once|at-the-same-time|simultaneously": "moment now",
      "before [it] [can] sending|sends|send KIND|anything": "moment now",
      "before pre-prepare|proposing|it-prepares": "moment now",
      "[right] after [it] [sending|sends|sent|broadcasting] [first] pre-prepare|pre-prepares|proposing":
        "moment afterProposal",
      "[right] after [it] [sending|sends|sent] prepare|prepares|commit|commits [phase]":
        "moment duringRequest",
      "in|during prepare|commit phase": "moment duringRequest",
      "[after-prepare-but|after-prepares-but|after-the-prepares-but] before commit|commits|committing [phase]":
        "moment duringRequest",
      "between prepare and commit [phase|phases]": "moment duringRequest",
      "in-the-middle|during|halfway|midway|mid [through] [request|protocol|way]":
        "moment duringRequest",
      "[right] after [it] [executing|executed|executes] [first|one] request [commits|completes]":
        "moment afterRequest",
      "in-the-middle|during|in|mid view-change": "moment duringViewChange",
      "as-soon-as|before|when|while [it] takes-over|taking-over": "moment duringViewChange",
    ]
  ]
}
