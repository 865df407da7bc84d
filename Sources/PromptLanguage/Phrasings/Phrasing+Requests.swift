internal import Language

/// Other ways to type the `request` command, such as `alice put x 1`.
///
/// If the user names no client, the first client sends the request.
extension Phrasing {
  static let requestPhrasings: [Phrasing] = [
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
        "[SEND] put TEXT SENTENCE": .error(
          "a value of several words needs quotation marks", "request $client put $2 $3"),
      ]),
    Phrasing("request", leading: "request req send submit", ["QUOTED": "request $client $1"]),
  ]
}
