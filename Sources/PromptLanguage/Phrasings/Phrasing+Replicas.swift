internal import Language

/// Other ways to type the commands that act on replicas, such as `kill R1` for `crash R1`.
extension Phrasing {
  static let replicaCommandPhrasings: [Phrasing] =
    crashPhrasings + byzantineFaultPhrasings + viewChangePhrasings

  private static let crashPhrasings: [Phrasing] = [
    Phrasing(
      "crash",
      verbs: """
        crash crashes kill stop stops halt fail fails die dies down offline shut-down power-off
        turn-off switch-off terminate destroy disable
        """, ignoring: "take bring shut go goes set",
      ["REPLICAS": "crash $1", "backup|follower": "crash $backup"]),
    Phrasing(
      "crash", verbs: "crash kill fail", ["EVERYONE": "crash $running", "-9 REPLICAS": "crash $1"]),
    Phrasing(
      "crash", verbs: "crash kill",
      [
        "REPLICA after|when|once|before|during|at REST": .error(
          "a command acts at once, so run to that point first", "run until $1 prepared 1;crash $1")
      ]),
    Phrasing(
      "crash", verbs: "pause freeze suspend hang",
      [
        "REPLICA": .error(
          "a replica can crash, or stay up and send nothing", "crash $1;silence $1")
      ]),
    Phrasing(
      "restart", verbs: "recover recovers restore repair fix heal cure reset",
      ["CRASHED": "restart $1", "BYZANTINE": "honest $1"]),
    Phrasing(
      "restart", verbs: "reboot bounce power-cycle",
      ["CRASHED": "restart $1", "REPLICA": "crash $1;restart $1"]),
    Phrasing(
      "restart",
      verbs: """
        restart restarts recover recovers revive resurrect respawn uncrash unkill wake wake-up
        start boot up online power-on turn-on switch-on enable bring-back come-back comes-back
        """, ignoring: "bring back up with set",
      [
        "REPLICAS [from-disk|from-its-disk]": "restart $1",
        "REPLICA amnesia|empty|empty-disk|no-disk|without-disk|without-state|wiped|fresh|clean":
          "restart $1 amnesia",
      ]),
    Phrasing(
      "restart", verbs: "restart recover revive",
      [
        "EVERYONE": "restart $crashed",
        "[all] crashed [replica|replicas|node|nodes]": "restart $crashed",
        "all|crashed [replicas|nodes]": .error(
          "no replica has crashed", "crash $replica;open again"),
      ]),
    Phrasing("restart", verbs: "bring", ["REPLICAS back": "restart $1"]),
    Phrasing("restart", verbs: "resume unpause", ["CRASHED": "restart $1"]),
    Phrasing(
      "restart", verbs: "amnesia wipe", ignoring: "disk of",
      ["CRASHED": "restart $1 amnesia", "REPLICA": "crash $1;restart $1 amnesia"]),
    Phrasing("corrupt", verbs: "corrupt", ignoring: "state memory of", ["REPLICAS": "corrupt $1"]),
    Phrasing(
      "misbehave", verbs: "corrupt", ignoring: "of from",
      ["REPLICA digest|digests": "misbehave $1 wrong-digest"]),
    Phrasing("twin", verbs: "twin clone", ["REPLICA": "twin $1"]),
  ]

  private static let byzantineFaultPhrasings: [Phrasing] = [
    Phrasing(
      "equivocate", verbs: "equivocate equivocates equivocating equivocation equiv double-propose",
      ignoring: "byzantine byz misbehave malicious faulty set start", ["REPLICAS": "equivocate $1"]),
    Phrasing(
      "silence", verbs: "silence silent mute mutes quiet",
      ignoring: "byzantine byz misbehave malicious faulty set go goes",
      ["REPLICAS": "silence $1", "CLIENT": "misbehave $1 mute"]),
    Phrasing(
      "honest",
      verbs: """
        honest correct good benign loyal normal behave unsilence unmute unbyzantine non-byzantine
        not-byzantine non-faulty stop-lying stop-misbehaving stop-equivocating
        """, ignoring: "set turn mark as =",
      ["REPLICAS|CLIENT": "honest $1", "EVERYONE": "honest $byzantine"]),
    Phrasing(
      "misbehave",
      verbs: """
        misbehave misbehaves byzantine byz malicious faulty fault evil bad traitor dishonest liar
        lie lies lying cheat compromise adversary attack rogue
        """, ignoring: "set turn mark as go goes with inject =",
      [
        "REPLICA BEHAVIOUR [KIND|CLIENT|TIME]": "misbehave $1 $2 $3",
        "REPLICA to clients|client": "misbehave $1 lie-to-clients",
        "REPLICA off|false|no": "honest $1",
        "REPLICA [is|on|true|lie|lies]": .error(
          "say how the replica misbehaves", "equivocate $1;silence $1;misbehave $1 lie-to-clients"),
      ]),
    Phrasing(
      "misbehave", verbs: "",
      [
        "NAMED withhold|withholds KIND|KINDS": "misbehave $1 withhold $2",
        "NAMED censor|censors CLIENT": "misbehave $1 censor $2",
        "NAMED ATTACK": "misbehave $1 $2",
        "ATTACK REPLICA": "misbehave $2 $1",
      ]),
  ]

  private static let viewChangePhrasings: [Phrasing] = [
    Phrasing(
      "fire", verbs: "view-change vc",
      ignoring: "force trigger start begin initiate cause do request fire at on by from timer",
      [
        "REPLICAS": "fire $1 view-change",
        "force|trigger|start|begin|initiate|cause|do|request|fire|make|now":
          "fire $suspecting view-change",
        "": .error(
          "this could start a view change or show one", "force view change;show view-change"),
      ]),
    Phrasing(
      "fire",
      verbs: """
        change-view new-view change-primary change-leader new-primary new-leader next-primary
        next-leader rotate-primary rotate-leader replace-primary replace-leader switch-primary
        switch-leader depose-primary suspect-primary elect election reelect failover
        """, ignoring: "force trigger start elect new leader primary",
      ["": "fire $suspecting view-change"]),
    Phrasing(
      "fire", verbs: "change rotate replace depose suspect",
      ["view|primary|leader": "fire $suspecting view-change"]),
    Phrasing(
      "fire", verbs: "fire expire expires times-out force-timeout trigger-timeout suspects",
      ignoring: "timer timers timeout at on of",
      [
        "NODE TIMER": "fire $1 $2", "TIMER NODE": "fire $2 $1", "CLIENT": "fire $1 retry",
        "REPLICAS [primary|leader]": "fire $1 view-change",
      ]),
    Phrasing(
      "fire", verbs: "primary leader", ignoring: "set elect to =",
      ["REPLICA": .error("only a view change gives another primary", "force view change")]),
    Phrasing("fire", verbs: "retry retries retransmit resend", ["CLIENT": "fire $1 retry"]),
    Phrasing(
      "timeout", verbs: "timeout", ignoring: "set of for at on",
      [
        "REPLICA DELAY": "timeout $1 $2",
        "REPLICA": .error(
          "a timer can expire now, or get a new timeout", "fire $1 view-change;timeout $1 500ms"),
        "DELAY": .error(
          "a timeout is set for one replica, or for a new cluster", "timeout $replica $1;world T=$1"
        ),
      ]),
    Phrasing(
      "rule", verbs: "rule disable enable turn switch", ignoring: "rule",
      ["RULE ONOFF": "rule $1 $2", "ONOFF RULE": "rule $2 $1"]),
    Phrasing("rule", verbs: "disable without", ignoring: "rule", ["RULE": "rule $1 off"]),
    Phrasing("rule", verbs: "enable", ignoring: "rule", ["RULE": "rule $1 on"]),
    Phrasing(
      "request", leading: "add join",
      [
        "NAMED": "request admin members $epoch: +$1",
        "[a] [new] replica|node|server": "request admin members $epoch: +$spare",
      ]),
    Phrasing("request", leading: "remove evict", ["NAMED": "request admin members $epoch: -$1"]),
  ]
}
