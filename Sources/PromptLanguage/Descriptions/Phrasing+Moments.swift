/// The wordings of ``FaultMoment``.
///
/// The first line of a template is the event, and the second says what it is about.
extension Phrasing {
  static let moments: Phrasing = Phrasing(
    ignoring: descriptionFillers.union(["had"]), [requestMoments, viewChangeMoments, otherMoments])

  private static let sent: String = "sent|sends|send|broadcast|broadcasts|multicast|multicasts"
  private static let received: String = "accepted|accepts|received|receives|got|gets|seen|sees"
  private static let expired: String = "expire|expires|expired|fire|fires|fired|run-out|runs-out"

  private static let requestMoments: KeyValuePairs<String, MatchAction> = [
    "ACTOR \(received) pre-prepare|proposal [for] [TOPIC]": "reached $1 pre-prepared;$2",
    "ACTOR MILESTONE [TOPIC]": "reached $1 $2;$3",
    "TOPIC REACHED at|by|on ACTOR": "reached $3 $2;$1",
    "TOPIC REACHED [everywhere]": "reached all $2;$1",
    "ACTOR proposed|proposes [TOPIC]": "sent $1 $proposal;$2",
    "ACTOR replied|replies": "reached $1 executed",
    "ACTOR \(sent) [first] KIND|KINDS [message|messages] [for] [TOPIC]": "sent $1 $2;$3",
    "ACTOR s KIND|KINDS [message] [sent]": "sent $1 $2",
    "its|his|her|sending|broadcasting KIND|KINDS [message|messages] [sent]": "sent it $1",
    "[first] KIND [message] sent|broadcast": "sent any $1",
    "preparing [TOPIC]": "reached it prepared;$1",
    "committing [TOPIC]": "reached it committed;$1",
    "executing [TOPIC]": "reached it executed;$1",
  ]

  private static let viewChangeMoments: KeyValuePairs<String, MatchAction> = [
    "ACTOR timed-out|times-out|time-out": "timeout $1",
    "ACTOR [s] [view-change] timer|timers \(expired)": "timeout $1",
    "[view-change] timers|timeouts \(expired)": "timeout all",
    "[first] [view-change] timer|timeout \(expired)": "timeout any",
    "view-change starts|begins|started|begun": "timeout any",
    "ACTOR entered|enters|enter|in [new|next] view": "entered $1",
    "ACTOR entered|enters|enter|in view NUMBER": "entered $1;view $2",
    "ACTOR \(received) new-view [message]": "entered $1",
    "ACTOR taken-over|takes-over|took-over": "entered $1",
    "new-view [message]": "entered any",
    "view-change [complete|completes|completed|finishes|finished|over|done|ends]": "entered all",
  ]

  private static let otherMoments: KeyValuePairs<String, MatchAction> = [
    "[first|next] checkpoint [become] stable": "stable any",
    "[first|next] checkpoint [become] stable at|on ACTOR": "stable $1",
    "checkpoint NUMBER [become] stable": "stable any;sequence $1",
    "checkpoint NUMBER [become] stable at|on ACTOR": "stable $2;sequence $1",
    "[first|next] stable checkpoint": "stable any",
    "ACTOR stable checkpoint": "stable $1",
    "CLIENT [\(received)] [first] result|answer": "result;client $1",
    "CLIENT resent|resends|retransmitted|retransmits|retried|retries|timed-out|times-out [request]":
      "resent;client $1",
    "TIME passed": "passed $1",
  ]
}

extension PlaceholderPatterns {
  static let momentPhrases: Table = [
    "ACTOR": [
      "only|just WHO": "only:$1",
      "only|just it": "only:it",
      "only|just one": "only:$backup",
      "WHO alone": "only:$1",
      "one|any|some|first replica|node": "any",
      "someone|anyone": "any",
      "all|every [correct|other] [replica|replicas|node|nodes|backup|backups|followers]": "all",
      "everyone|everybody|replicas|backups|followers": "all",
      "WHO": "$1",
      "it|he|she": "it",
    ],
    "REACHED": [
      "pre-prepared|pre-prepares": "pre-prepared", "prepared|prepares": "prepared",
      "committed|commits": "committed", "executed|executes": "executed", "logged|logs": "logged",
      "accepted|accepts": "accepted", "chosen": "chosen",
    ],
    "MILESTONE": [
      "REACHED": "$1", "prepare": "prepared", "commit": "committed", "execute": "executed",
    ],
    "TOPIC": [
      "seq|sequence-number|n NUMBER": "sequence $1", "view NUMBER": "view $1",
      "[request] LETTER": "letter $1", "request": " ",
    ],
  ]
}
