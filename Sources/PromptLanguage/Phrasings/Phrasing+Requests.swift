internal import Language

/// Ways to send a request; if the line names no client, the first client sends it.
extension Phrasing {
  static let requests: [Phrasing] = [
    Phrasing(
      "request", leading: "",
      [
        "[SEND] [from|as] CLIENT [SEND] OPERATION": "request $2 $4",
        "[SEND] OPERATION from|as|by CLIENT": "request $3 $2",
        "[SEND] OPERATION": "request $client $2",
        "SEND [from|as|by] CLIENT": "request $2 append x a",
        "CLIENT SEND": "request $1 append x a",
        "SEND [to-primary|to-the-primary]": "request $client append x a",
        "[send|submit|issue|make] REPEATS [client] requests|request":
          "request $client append x a$1",
        "[SEND] put TEXT SENTENCE": .unclear(
          "a value of several words needs quotation marks", "request $client put $2 $3"),
      ]),
    Phrasing("request", leading: "request req send submit", ["QUOTED": "request $client $1"]),
  ]
}
