// This table of wordings is frozen. What it reads is applied without a question, and `what-if` must go on
// reading it in the same way. Correct a wrong reading here, but add no wording. To make the menu find
// an entry under other words, add a phrasing to the entry's `SearchWords` instead.

/// The wordings of ``FaultDescription``, in which the order of the words matters.
extension Phrasing {
  static let faultDescriptions: Phrasing = Phrasing(
    ignoring: descriptionFillers,
    [replicaDescriptions, byzantineDescriptions, reachDescriptions, messageDescriptions])

  static let descriptionFillers: Set<String> = Set(
    """
    the a an is are was were be being been gets get got becomes become turns goes go has have does \
    do can will would make of its his her their that suddenly just also too then now both simply \
    completely totally entirely very really extremely super always permanently forever keeps keep \
    starts begins up total which who maliciously deliberately silently repeatedly constantly \
    right already actually somehow badly going go comes there we please ever out kept still getting
    """.split(separator: " ").map(String.init))

  private typealias Table = KeyValuePairs<String, MatchAction>

  private static let not: String = "not|never|fails-to|refuses-to|unable-to|stops|stop"
  private static let crash: String =
    "crash|crashes|crashed|crashing|die|dies|died|dead|fail|fails|failed|failure|down|offline|"
    + "halts|stops|stopped|killed|shut-down|shuts-down|powered-off|loses-power|lose-power|"
    + "stops-working|hangs|freezes|disappears|unavailable|failing|dying|pauses|paused"
  private static let slow: String =
    "slow|slower|slowed|slowed-down|slows-down|sluggish|laggy|lags|lagging|late|delayed|congested|"
    + "overloaded"
  private static let lost: String =
    "lost|dropped|blocked|missing|discarded|vanish|disappear|cut|cut-off|severed|down|broken|"
    + "break|breaks|fail|fails|failure|dies|dead|drops|outage"
  private static let lose: String = "lose|drop|discard|block|cut|sever|break|broken|lost|dropped"
  private static let send: String =
    "send|sends|sent|sending|broadcast|broadcasts|broadcasting|feeds"
  private static let reach: String =
    "reach|reaches|arrive-at|arrives-at|makes-it-to|it-to|delivered-to|through-to|to"
  private static let receive: String = "get|gets|getting|receive|receives|receiving|see|sees"
  private static let wrong: String =
    "wrong|false|fake|bogus|incorrect|bad|invalid|garbage|forged|corrupted|made-up"
  private static let byzantine: String =
    "byzantine|malicious|evil|faulty|hacked|compromised|dishonest|traitor|traitors|rogue|arbitrarily"
  private static let lie: String = "lie|lies|lied|lying"
  private static let result: String =
    "reply|replies|result|results|answer|answers|response|responses|value"
  private static let lossy: String = "lossy|flaky|unreliable|unstable|bad|poor|dropping-out"

  private static let replicaDescriptions: Table = [
    "[new|next] primary|leader \(crash) during|in view-change":
      "crash $successor;moment duringViewChange",
    "new|next primary|leader \(crash)": "crash $successor;moment duringViewChange",
    "new|next primary|leader silent": "silence $successor;moment duringViewChange",
    "WHOS \(crash)": "crash $1",
    "crash|kill|stop|pause|shut-down|dead|crashed|failed WHOS": "crash $1",
    "we lose WHOS": "crash $1",
    "can [cluster|system|pbft|it] survive|tolerate|handle WHOS \(crash)": "crash $1",
    "one crashed|dead replica|backup|node": "crash $backup",
    "take WHOS down|offline": "crash $1",
    "USERS \(crash)": "cut $1<>*",
    "WHOS [stays|falls|remains] silent|mute|quiet|unresponsive": "silence $1",
    "silent|mute|silence|unresponsive WHOS": "silence $1",
    "WHOS \(not) respond|responds|responding|answering|talking|participating [anyone]":
      "silence $1",
    "WHOS \(not) \(send) [any|all] [messages|anything]": "silence $1",
    "WHOS sends|send|does|says nothing [at-all]": "silence $1",
    "WHOS \(not) vote|votes|voting": "misbehave $1 withhold $votes",
    "WHOS \(not) says|say anything|word": "silence $1",
    "WHOS dark": "silence $1",
    "WHO restarts|reboots|recovers|comes-back [with|and] empty|wiped|no|without disk|state|log|memory":
      "restart $1 amnesia",
    "WHO [restarts-and|reboots-and] loses|forgets|forgotten|lost [all|whole] disk|state|log|memory|everything":
      "restart $1 amnesia",
    "WHOS [s] [view-change] timer|timers fires|expires|expire [way] [early|prematurely]":
      "fire $1 view-change",
    "WHOS times-out|time-out early|prematurely": "fire $1 view-change",
    "WHOS [wrongly|falsely] suspects|suspect [correct] primary|leader": "fire $1 view-change",
    "WHOS [responds|runs|sends] \(slow) AMOUNT": "delay $1>* $2",
    "WHOS responds|runs|sends|replies slowly AMOUNT": "delay $1>* $2",
    "WHOS TIME slow|slower|late|delay|latency|lag": "delay $1>* $2",
    "WHOS takes|take TIME to respond|answer|send [anything]": "delay $1>* $2",
    "SENDERS slow|laggy link|links|connection|network AMOUNT": "delay $1<>* $2",
    "SENDERS \(lossy) link|links|connection|network": "lose $1<>* 33%",
    "slow|slow-down|delay|laggy WHOS AMOUNT": "delay $1>* $2",
  ]

  private static let byzantineDescriptions: Table = [
    "two|2 replicas|nodes \(byzantine)|collude":
      "equivocate $primary;equivocate $successor with $primary",
    "two|2 \(byzantine) replicas|nodes [collude]":
      "equivocate $primary;equivocate $successor with $primary",
    "WHO and WHO [byzantine-and] collude|colluding|conspire": "equivocate $1;equivocate $2 with $1",
    "WHO colludes|colluding with WHO": "equivocate $2;equivocate $1 with $2",
    "WHOS [acts|behaves] \(byzantine)|maliciously|equivocates|equivocate|equivocating|two-faced":
      "equivocate $1",
    "[one] \(byzantine)|equivocating|two-faced WHOS": "equivocate $1",
    "WHOS \(send)|proposes|gives [two] conflicting|different|contradictory|inconsistent CLAIMS [AUDIENCE]":
      "equivocate $1",
    "WHOS tells different backups|replicas different things": "equivocate $1",
    "WHO tells WHOS one-thing and WHOS another|something-else": "equivocate $1",
    "WHO \(send) one request|pre-prepare|thing to WHOS and another|different [one|request] to WHOS":
      "equivocate $1",
    "WHO invents|makes-up|forges|fabricates request|requests [nobody-sent]":
      "misbehave $1 invent-request",
    "WHO proposes \(wrong) request|requests": "misbehave $1 invent-request",
    "WHO assigns|gives|uses same sequence-number to|for two [different] requests": "equivocate $1",
    "WHO gives|assigns two [different] requests same sequence-number": "equivocate $1",
    "WHOS \(lie)": "misbehave $1 lie-to-clients",
    "WHOS \(lie) to clients|client": "misbehave $1 lie-to-clients",
    "WHOS \(lie) to clients|client about \(result)": "misbehave $1 lie-to-clients",
    "WHOS \(lie) to USERS [about] [\(result)]": "misbehave $1 lie-to-clients to $2",
    "WHOS \(lie) in|about \(result)": "misbehave $1 lie-to-clients",
    "lying WHOS": "misbehave $1 lie-to-clients",
    "WHOS \(send)|returns|return|returned|gives|give|replies-with|reply-with [them] [same] \(wrong) \(result) [to-clients|to-the-client|to-the-clients]":
      "misbehave $1 lie-to-clients",
    "WHOS \(send)|returns|return|gives [same] \(wrong) \(result) to USERS":
      "misbehave $1 lie-to-clients to $2",
    "WHOS \(send)|gives|give|tells USERS [same] \(wrong) \(result)":
      "misbehave $1 lie-to-clients to $2",
    "WHOS \(send) \(wrong) votes|prepares|commits|prepare|commit [messages]":
      "misbehave $1 wrong-votes",
    "WHOS votes|vote for|with \(wrong)|different digest|request|value": "misbehave $1 wrong-votes",
    "WHOS \(send) votes|prepares|commits|prepare|commit [messages] with|for \(wrong) digest|digests":
      "misbehave $1 wrong-votes",
    "WHOS \(lie) in|about votes|prepares|commits|digest": "misbehave $1 wrong-votes",
    "WHO \(send) pre-prepare|pre-prepares with \(wrong) digest": "misbehave $1 wrong-digest",
    "WHO puts \(wrong) digest in pre-prepare|pre-prepares": "misbehave $1 wrong-digest",
    "WHO ignores|ignore|censors|censor|ignoring|censoring CLIENT [s] [request|requests]":
      "misbehave $1 censor $2",
    "WHO ignores|censors CLIENT [s] [request|requests] but serves|handles|orders|not CLIENT [s]":
      "misbehave $1 censor $2",
    "WHO ignores|censors [all] request|requests from CLIENT": "misbehave $1 censor $2",
    "WHO \(not) order|orders|propose|proposes CLIENT s request|requests": "misbehave $1 censor $2",
    "WHO \(not) proposing|propose|proposes [anything]": "misbehave $1 withhold $proposal",
    "WHOS \(not) \(send) TYPE": "misbehave $1 withhold $2",
    "WHOS \(not) \(send) TYPE to SENDERS": "misbehave $1 withhold $2 to $3",
    "WHOS withholds|withhold|withholding|sends-no TYPE": "misbehave $1 withhold $2",
    "WHOS withholds|withhold TYPE from SENDERS": "misbehave $1 withhold $2 to $3",
    "WHOS never replies|reply": "misbehave $1 withhold REPLY",
    "WHOS \(not) reply|replies|replying|answers|answer to clients": "misbehave $1 withhold REPLY",
    "WHOS \(not) reply|replies|replying|answers|answer [to] CLIENT":
      "misbehave $1 withhold REPLY to $2",
    "WHOS [prepares-but] refuses-to-prepare|never-prepares|not-prepare":
      "misbehave $1 withhold PREPARE",
    "WHOS [prepares-but] refuses-to-commit|never-commits|not-commit":
      "misbehave $1 withhold COMMIT",
    "WHO impersonates|pretends-to-be|spoofs r INDEX": "misbehave $1 forge-sender R$2",
    "WHO forges|forged|fakes messages from|in|as WHO [s] [name]": "misbehave $1 forge-sender $2",
    "WHOS asks-for|asking-for|demands|demanding|spams|spamming|requesting view-change|view-changes [messages] [for-no-reason]":
      "misbehave $1 ask-for-view",
    "can|could WHO force|trigger|cause view-change [alone|by-itself|on-its-own]":
      "misbehave $1 ask-for-view",
    "WHOS \(send) \(wrong) checkpoint|checkpoints [messages|digest]":
      "misbehave $1 wrong-checkpoints",
    "WHOS \(send) checkpoint|checkpoints [messages] with \(wrong) [state] [digest|hash]":
      "misbehave $1 wrong-checkpoints",
    "WHOS \(lie) about what it prepared [in|during] [view-change]": "misbehave $1 invent-proofs",
    "WHO \(send) \(wrong) new-view [message]": "misbehave $1 omit-in-new-view",
    "WHOS \(send) \(wrong) view-change [message|messages]": "misbehave $1 invent-proofs",
    "WHOS \(lie) in|during view-change [message]": "misbehave $1 invent-proofs",
    "CLIENT \(send)|resends [same] request twice|again": "duplicate REQUEST $1>* 100%",
    "CLIENT \(send) duplicate request|requests": "duplicate REQUEST $1>* 100%",
  ]

  private static let reachDescriptions: Table = [
    "WHOS \(not) reach|hear|see|contact|talk-to|communicate-with each-other|one-another":
      "cut $1<>$1",
    "WHO|CLIENT and WHO|CLIENT \(not) reach|hear|talk|communicate [to|with] [each-other]":
      "cut $1<>$2",
    "WHO|CLIENT and WHO|CLIENT lose|lost connection|contact|link": "cut $1<>$2",
    "SENDERS \(not) reach|contact|send-to|send-messages-to PEERS": "cut $1>$2",
    "SENDERS \(not) talk|talking|communicate|connect to|with PEERS": "cut $1<>$2",
    "SENDERS \(not) hear|hears|hearing|\(receive) [anything] [from] PEERS": "cut $2>$1",
    "nobody|no-one hear|hears|hears-from SENDERS": "cut $1>*",
    "nobody|no-one reach|reaches SENDERS": "cut *>$1",
    "neither|no client reach|reaches WHOS": "cut $clients>$1",
    "WHO only talks|sends [messages] to WHO": "cut $1>!$2",
    "WHO talks|sends [messages] TOFEW": "cut $1>$2",
    "SENDERS loses|lose|lost connection|contact|link|connectivity to|with PEERS": "cut $1<>$2",
    "SENDERS loses|lose|lost [network] connection|connectivity|network": "cut $1<>*",
    "SENDERS cut-off|isolated|disconnected|partitioned|separated|unreachable|unplugged [away|off]":
      "cut $1<>*",
    "SENDERS cut-off|isolated|disconnected|partitioned|separated|split [away|off] from PEERS":
      "cut $1<>$2",
    "isolate|disconnect|unplug|cut-off SENDERS": "cut $1<>*",
    "cut SENDERS off": "cut $1<>*",
    "cut SENDERS off from PEERS": "cut $1<>$2",
    "isolate|disconnect|separate|cut-off|partition SENDERS [away] from PEERS": "cut $1<>$2",
    "[network] partition|split separates|isolates|between SENDERS from|and PEERS": "cut $1<>$2",
    "SENDERS send [messages] but not receive|hear [anything|any]": "cut *>$1",
    "SENDERS receive|hear|receives [messages|everyone] but not send [anything|any]": "cut $1>*",
    "WHO hear|hears everyone|everybody but nobody|no-one hear|hears WHO": "cut $2>*",
    "WHO send-to|reach WHO but WHO not send|reach|reply|answer back": "cut $3>$1",
    "[network|cluster] splits|split|partitions|partitioned|partition [in|into] [half|two] [halves]":
      "partition $halves",
    "[network|cluster] [splits|split|partition] 2 - 2 [network] [split|partition]":
      "partition $halves",
    "network|cluster splits|split|partitions|partitioned [in|into|with] [two] [groups|halves] GROUPS":
      "partition $1",
    "[network] partition GROUPS": "partition $1",
    "split|partition|divide cluster|network|replicas [in|into] [two|half] [groups|halves] GROUPS":
      "partition $1",
    "split|partition|divide cluster|network|replicas in|into half|two [halves]":
      "partition $halves",
    "[network] partition isolates|cuts-off SENDERS": "cut $1<>*",
  ]

  private static let messageDescriptions: Table = [
    "PATH \(lost)": "cut $1",
    "\(lose) PATH": "cut $1",
    "network loses|drops STREAM": "cut $1",
    "WIRE loses|drops TYPES": "cut $2 $1",
    "TYPES \(lost) ROUTE": "cut $1 $2",
    "STREAM \(not) arrive|arrives|arriving|through|delivered": "cut $1",
    "no|none STREAM arrive|arrives|through|delivered [at-all]": "cut $1",
    "SENDERS s TYPES \(not) \(reach) PEERS": "cut $2 $1>$3",
    "TYPES from SENDERS \(not) \(reach) PEERS": "cut $1 $2>$3",
    "TYPES \(not) \(reach) PEERS": "cut $1 *>$2",
    "none|no SENDERS s TYPES \(reach) PEERS": "cut $2 $1>$3",
    "none|no TYPES \(reach) PEERS": "cut $1 *>$2",
    "SENDERS \(not) \(receive) TYPES": "cut $2 *>$1",
    "SENDERS \(not) \(receive) TYPES from SENDERS": "cut $2 $3>$1",
    "SENDERS \(not) \(receive) SENDERS s TYPES": "cut $3 $2>$1",
    "SENDERS misses|miss|gets-no|receives-no TYPES": "cut $2 *>$1",
    "SENDERS misses|miss|gets-no|receives-no TYPES from SENDERS": "cut $2 $3>$1",
    "SENDERS drops|ignores|discards TYPES [it] from WHOS": "cut $2 $3>$1",
    "WHOS drops|discards [all] outgoing TYPES": "cut $2 $1>*",
    "WHOS drops|discards|ignores [all] incoming TYPES": "cut $2 *>$1",
    "WHOS drops|discards|ignores TYPES it receives": "cut $2 *>$1",
    "nobody|no-one \(receive) TYPE": "cut $1 *>*",
    "FEW \(receive) TYPE": "cut $2 *>$1",
    "TYPE reaches|reach FEW": "cut $1 *>$2",
    "TYPE only reaches|reach WHO": "cut $1 *>!$2",
    "WHO \(send) TYPE TOFEW": "cut $2 $1>$3",
    "WHO only \(send) TYPE to WHO": "cut $2 $1>!$3",
    "primary|leader \(send) pre-prepare [message] TOFEW and|before|then \(crash)":
      "cut PRE-PREPARE $primary>$1;moment beforeLastProposal",
    "primary|leader \(crash) after sending pre-prepare [message] TOFEW":
      "cut PRE-PREPARE $primary>$1;moment beforeLastProposal",
    "SHARE STREAM [randomly] \(lost) [at-random|randomly]": "lose $2 $1",
    "[randomly] \(lose) SHARE STREAM": "lose $2 $1",
    "WIRE randomly loses|drops TYPES": "lose $2 $1 33%",
    "WIRE [randomly] loses|drops|losing|dropping SHARE TYPES [at-random|randomly]": "lose $3 $1 $2",
    "SENDERS loses|drops SHARE TYPES": "lose $3 $1>* $2",
    "SHARE [packet|message] loss [on-the-network|everywhere]": "lose *>* $1",
    "[high] packet|message loss": "lose *>* 33%",
    "SHARE [packet|message] loss ROUTE": "lose $2 $1",
    "WIRE SHARE [packet|message] loss": "lose $1 $2",
    "WIRE \(lossy)": "lose $1 33%",
    "\(lossy) WIRE": "lose $1 33%",
    "PATH [arrive|arrives] \(slow) AMOUNT": "delay $1 $2",
    "PATH [arrive|arrives] TIME slow|slower|late|delay|latency|lag": "delay $1 $2",
    "TYPES delayed|late ROUTE AMOUNT": "delay $1 $2 $3",
    "slow|slow-down|delay|delayed|late|laggy PATH AMOUNT": "delay $1 $2",
    "PATH take|takes|adds [extra] TIME [longer|to-arrive|latency|delay]": "delay $1 $2",
    "PATH high|huge|long latency|delay|delays": "delay $1 500ms",
    "high|huge|long|big latency|delay|delays on|for PATH": "delay $1 500ms",
    "high|huge latency": "delay *>* 500ms",
    "PATH delay|latency TIME": "delay $1 $2",
    "[add|put] TIME [extra] delay|latency|lag to|on|for PATH": "delay $2 $1",
    "[add|put] TIME [extra] delay|latency|lag ROUTE": "delay $2 $1",
    "STREAM duplicated|twice|sent-twice|arrive-twice|arrives-twice|delivered-twice|shows-up-twice":
      "duplicate $1 100%",
    "duplicate|duplicated STREAM": "duplicate $1 100%",
    "network duplicates STREAM": "duplicate $1 100%",
    "network delivers STREAM twice": "duplicate $1 100%",
    "STREAM [arrive|delivered|show-up] reordered|out-of-order": "jitter $1 300ms",
    "network reorders STREAM": "jitter $1 300ms",
  ]
}
