internal import Language

/// Alternative ways to type general commands, such as `exit` for `quit`.
extension Phrasing {
  static let generalCommandPhrasings: [Phrasing] = helpPhrasings + fileAndLessonPhrasings

  private static let helpPhrasings: [Phrasing] = [
    Phrasing(
      "help", leading: "h ? --help -h man usage info-help",
      ["": "help", "REST": "help $1"]),
    Phrasing("help", leading: "how-to how-do-i what-is", ["TEXT": "help $1"]),
    Phrasing("help", leading: "", ["TEXT ?|--help|-h": "help $1"]),
    Phrasing("help", verbs: "commands", ignoring: "list show all", ["": "help commands"]),
    Phrasing("help", verbs: "keys keybindings shortcuts", ignoring: "list show", ["": "help"]),
    Phrasing("tour", verbs: "tour tutorial", ignoring: "start show", ["": "tour"]),
    Phrasing("quit", verbs: "quit q qa qall quitall exit bye logout zq", ["": "quit"]),
    Phrasing("wq", verbs: "wq wqa x xa zz save-and-quit save-and-exit", ["": "wq"]),
    Phrasing(
      "save", leading: "wq", ["FILE": .error("save first, and then quit", "save $1")]),
  ]

  private static let exportExamples: String = "export \"run.html\";export \"figure.svg\""

  /// Alternative ways to type the commands for files, lessons, workloads and quizzes, such as
  /// `screenshot` for `picture`.
  private static let fileAndLessonPhrasings: [Phrasing] = [
    Phrasing(
      "export", leading: "export",
      [
        "[as|to] svg": .error(
          "this could be a figure or a screenshot", "export \"figure.svg\";picture")
      ]),
    Phrasing(
      "picture", verbs: "picture screenshot snapshot shot capture svg",
      ignoring: "take save export",
      ["": "picture"]),
    Phrasing(
      "export", leading: "export",
      [
        "[run|session|lesson]": .error("name the file", exportExamples),
        "[as|to] html": .error("name the file", "export \"run.html\""),
        "[as|to] mermaid": .error("name the file", "export \"run.mmd\""),
        "[as|to] plantuml": .error("name the file", "export \"run.puml\""),
        "[as|to] cast": .error("name the file", "export \"run.cast\""),
        "as|to|-o REST": "export $1",
      ]),
    Phrasing("redraw", verbs: "redraw refresh cls clear-screen", ["": "redraw"]),
    Phrasing(
      "save", leading: "save w saveas",
      [
        "[session]": .error("name the file", "save \"session.pbft\""),
        "[session|scenario|state] [as|to] FILE": "save $1",
      ]),
    Phrasing(
      "request", leading: "write",
      [
        "": .error("name the file", "save \"session.pbft\""),
        "TEXT": .error("this could write a key or a file", "request $client put $1 1;save $1"),
      ]),
    Phrasing(
      "demos", verbs: "demos lessons scenarios examples menu ls",
      ignoring: "list show open", ["": "demos"]),
    Phrasing("demos", verbs: "show tab page", ["start": "demos"]),
    Phrasing("exercises", verbs: "exercises", ignoring: "list show open", ["": "exercises"]),
    Phrasing(
      "open", verbs: "exercise ex task", ignoring: "open load start go to",
      ["NUMBER": "open exercises/$1"]),
    Phrasing(
      "open", leading: "",
      [
        "[open|load|start|run|play] lesson|demo|scenario|example TEXT": "open $1",
        "e|edit|source|open-file|open-session TEXT": "open $1",
      ]),
    Phrasing(
      "load", verbs: "load auto-requests workload requests", ignoring: "send every each start",
      ["TIME": "load $1", "stop|off|no": "load off"]),
    Phrasing(
      "load", leading: "load",
      [
        "on": .error("say how often a request is sent", "load 300ms"),
        "DECIMAL": .error("this could be an interval or a lesson", "load $1ms;open $1"),
        "session|file FILE": "load $1",
        "TEXT": "open $1",
      ]),
    Phrasing(
      "reset", verbs: "reset restart reload start-over start-again clear",
      ["simulation|sim|scenario|lesson|demo|cluster|session|exercise|world": "open again"]),
    Phrasing("reset", verbs: "reset", ["all|everything": "open again"]),
    Phrasing("reset", verbs: "start-over start-again reload reopen", ["": "open again"]),
    Phrasing("reset", leading: "", ["e !": "open again"]),
    Phrasing(
      "restart", leading: "",
      [
        "restart": .error(
          "this could restart a replica or everything", "restart $down;open again"),
        "clear|new": .error("this could start again or repair the network", "open again;heal"),
      ]),
    Phrasing("ask", verbs: "quiz question", ignoring: "me ask", ["": "ask"]),
    Phrasing("hint", verbs: "hint hints clue", ignoring: "show give me next", ["": "hint"]),
    Phrasing("solution", verbs: "solution", ignoring: "show", ["": "solution"]),
  ]
}
