internal import Language

/// Other ways to type the network commands; for example, `isolate R1` means `cut R1<>*`.
extension Phrasing {
  static let networkCommandPhrasings: [Phrasing] =
    delayPhrasings + lossPhrasings + linkRepairPhrasings + messagePhrasings

  private static let networkFillerWords: String =
    "link links connection connections channel network net traffic message messages msg msgs "
    + "packet packets on of "

  private static let delayPhrasings: [Phrasing] = [
    Phrasing(
      "heal", verbs: "undelay remove-delay clear-delay no-delay stop-delaying",
      ignoring: networkFillerWords,
      ["CONNECTION": "heal $1"]),
    Phrasing(
      "delay", verbs: "delay delays slow slow-down lag latency throttle",
      ignoring: networkFillerWords + "set add by for with down all",
      [
        "TRAFFIC DELAY": "delay $1 $2",
        "TIME TRAFFIC": "delay $2 $1",
        "TIME": "delay *>* $1",
        "TRAFFIC": .error("say how long the delay is", "delay $1 500ms"),
        "TRAFFIC DECIMAL": .error("the delay needs a unit", "delay $1 $2s;delay $1 $2ms"),
      ]),
    Phrasing(
      "jitter", verbs: "jitter reorder", ignoring: networkFillerWords + "set add by for with all",
      [
        "TRAFFIC DELAY": "jitter $1 $2",
        "TIME TRAFFIC": "jitter $2 $1",
        "TIME": "jitter *>* $1",
        "TRAFFIC": .error("say how long the longest delay is", "jitter $1 50ms"),
      ]),
  ]

  private static let lossPhrasings: [Phrasing] = [
    Phrasing(
      "lose", verbs: "lose loss lossy drop drops discard flaky",
      ignoring: networkFillerWords + "set add with rate at all =",
      [
        "TRAFFIC PERCENTAGE": "lose $1 $2", "PERCENTAGE TRAFFIC": "lose $2 $1",
        "PERCENTAGE": "lose *>* $1",
        "ARROW NUMBER": .error("a share is a percentage", "lose $1 $2%"),
      ]),
    // As in its canonical form, `lose` acts on the link. `lose the COMMIT` names one message.
    Phrasing(
      "lose", leading: "",
      [
        "[please|now|just|first|next] lose KIND FLOW [please|now|again]": "lose $1 $2"
      ]),
    Phrasing(
      "drop", verbs: "drop drops discard lose", ignoring: networkFillerWords,
      [
        "MANY FLOW": "cut $1 $2",
        "FLOW MANY": "cut $2 $1",
        "MANY": "cut $1 *>*",
        "MESSAGE": "drop $1",
        "[all|every|everything] ARROW": "cut $1",
        "[all] NODE [,] NODE": "cut $1>$2",
        "all|messages|traffic NODE": "cut $1>*",
        "NODE messages|traffic": "cut $1>*",
        "NODE": .error("this could drop its messages or crash it", "cut $1>*;crash $1"),
        "all|everything": .error(
          "this could drop a message in flight, or all later ones", "drop $next;cut *>*"),
      ]),
    Phrasing(
      "cut", verbs: "isolate isolated cut-off unplug disconnect partition-off", ignoring: "set",
      [
        "NODE [from] [OTHERS|network|cluster]": "cut $1<>*"
      ]),
    Phrasing(
      "cut", verbs: "cut disconnect sever unlink block", ignoring: networkFillerWords + "off all",
      ["[KIND|KINDS] CONNECTION": "cut $1 $2", "KIND|KINDS": "cut $1 *>*"]),
    Phrasing(
      "cut", verbs: "link connection",
      ["break|kill|fail|down|remove|disable CONNECTION": "cut $1", "CONNECTION down|off": "cut $1"]),
    Phrasing(
      "partition", verbs: "partition split separate isolate netsplit split-brain divide",
      ignoring: "network cluster into create replicas nodes",
      [
        "NODE from NODE": "cut $1<>$2",
        "GROUPS": "partition $1",
        "in-half|in-two|halves": "partition $halves",
        "NODE from|vs|versus OTHERS": "cut $1<>*",
        "REPLICA [and] REPLICA": .error(
          "the two could be in one group, or apart", "partition $1,$2;cut $1<>$2"),
      ]),
  ]

  private static let linkRepairPhrasings: [Phrasing] = [
    Phrasing(
      "heal",
      verbs: """
        heal reconnect connect uncut unblock unpartition unisolate unsplit rejoin merge mend repair
        fix restore relink
        """, ignoring: networkFillerWords + "partition partitions split",
      ["[EVERYONE]": "heal", "[KIND|KINDS] CONNECTION": "heal $1 $2"]),
    Phrasing(
      "heal", verbs: "reset clear remove end stop undo", ignoring: "all",
      ["network|net|links|partition|partitions": "heal", "link|connection CONNECTION": "heal $1"]),
    Phrasing("heal", verbs: "partition", ["off|none": "heal"]),
    Phrasing(
      "heal", verbs: "link connection", ["up CONNECTION": "heal $1", "CONNECTION up|on": "heal $1"]),
    Phrasing(
      "heal", verbs: "reset clear remove", ignoring: "all",
      [
        "delay|delays|faults": .error(
          "`heal` removes every network fault, and replicas recover one by one",
          "heal;restart $crashed;honest $byzantine")
      ]),
  ]

  private static let messagePhrasings: [Phrasing] = [
    Phrasing(
      "deliver", verbs: "deliver", ignoring: networkFillerWords,
      [
        "MANY FLOW": "deliver each $1 $2",
        "MANY": "deliver each $1",
        "MESSAGE": "deliver $1",
        "all|everything": .error(
          "`deliver` takes one message, and `run` delivers them all", "run until idle;deliver $next"
        ),
      ]),
    Phrasing(
      "release", verbs: "release unhold", ignoring: networkFillerWords, ["MESSAGE": "release $1"]),
    Phrasing(
      "hold", verbs: "hold hold-back", ignoring: networkFillerWords,
      [
        "MANY FLOW": "hold every $1 $2", "MANY": "hold every $1 *>*", "MESSAGE": "hold $1",
        "[all] FLOW": "hold $1",
      ]),
    Phrasing(
      "duplicate", verbs: "duplicate dup copy", ignoring: networkFillerWords,
      [
        "TRAFFIC PERCENTAGE": "duplicate $1 $2", "PERCENTAGE TRAFFIC": "duplicate $2 $1",
        "MESSAGE": "duplicate $1",
      ]),
    Phrasing("alter", leading: "tamper modify", ["REST": "alter $1"]),
    Phrasing("forge", leading: "fake spoof", ["REST": "forge $1"]),
    Phrasing(
      "delay", verbs: "", ignoring: networkFillerWords,
      ["NODE >|<> NODE": .error("say what happens to the link", "delay $1>$2 500ms;cut $1<>$2")]),
  ]
}
