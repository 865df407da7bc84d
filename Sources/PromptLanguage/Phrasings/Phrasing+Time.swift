internal import Language

/// Informal wordings of the commands that run, rewind and debug the simulation, including
/// abbreviations from gdb and vim.
extension Phrasing {
  static let timelinePhrasings: [Phrasing] = rewindPhrasings + advancePhrasings + debuggingPhrasings

  /// Other ways to type commands such as `back` and `goto`, for example "rewind" or "jump to start".
  private static let rewindPhrasings: [Phrasing] = [
    Phrasing(
      "undo", verbs: "undo u", ignoring: "last command that it",
      ["": "undo", "COUNT": .error("each `undo` takes back one command", "undo;back $1")]),
    Phrasing("redo", verbs: "redo", ["": "redo"]),
    Phrasing(
      "goto", verbs: "goto go jump seek skip rewind back return move step run forward g",
      ignoring: "go back",
      [
        "to [step|event|#] NUMBER": "goto $1",
        "to [time] TIME": "goto $1",
        "to start|beginning|first-step": "goto 0",
      ]),
    Phrasing(
      "goto", verbs: "goto jump jump-to seek skip-to g",
      [
        "[step|event|#] NUMBER": "goto $1",
        "[time|t] [=] TIME": "goto $1",
        "start|beginning|begin|first|first-step": "goto 0",
        "end|last|latest|last-step|present": "goto end",
        "[next] EVENT": "next $1",
        "branch TEXT": "goto $1",
      ]),
    Phrasing("goto", verbs: "rewind beginning home first gg", ["": "goto 0"]),
    Phrasing("goto", verbs: "end last latest $", ignoring: "go to", ["": "goto end"]),
    Phrasing(
      "goto", leading: "branch checkout switch-branch",
      [
        "TEXT": .error(
          "a branch can be visited, or the present one named", "goto $1;name $1")
      ]),
    Phrasing(
      "goto", leading: "", ["NUMBER": "goto $1", "- NUMBER": "back $1", "+ NUMBER": "step $1"]),
    Phrasing(
      "back",
      verbs: """
        back backward backwards rewind prev previous reverse reverse-step reverse-next rs rn
        unstep rollback earlier
        """, ignoring: "go move jump step steps events times by to",
      ["": "back", "COUNT [event]": "back $1", "TIME": "back $1", "EVENT": "back $1"]),
    Phrasing("back", leading: "step", ["- NUMBER": "back $1"]),
    Phrasing(
      "back", verbs: "rc reverse-continue",
      ["": .error("say how far to go back", "back 1s;back view;goto 0")]),
  ]

  /// Other ways to type commands such as `step` and `run`, for example "tick" or "wait 1s".
  private static let advancePhrasings: [Phrasing] = [
    Phrasing(
      "step",
      verbs: "step steps s si stepi n ni next forward forwards fwd advance tick skip ff later",
      ignoring:
        "go move run do take step steps events ticks times by forward fast ahead single for",
      ["": "step 1", "[+|x] COUNT [event]": "step $1", "TIME": "run $1"]),
    Phrasing("next", verbs: "next", ignoring: "go jump skip run to", ["EVENT": "next $1"]),
    Phrasing(
      "run", verbs: "run wait sleep play simulate continue go", ignoring: "for simulation time",
      [
        "TIME": "run $1",
        "COUNT events|event|ticks": "step $1",
        "DECIMAL": .error("the number needs a unit", "run $1s;run $1ms;step $1"),
        "until|till|to|to-next|until-next view-change|new-view": "next view",
        "until|till|to end|done|finished|completion|quiet|quiescent|quiescence|idle":
          "run until idle",
        "all": "run until idle",
        "until|till step NUMBER": "goto $1",
        "until|till TIME": "run until time $1",
        "until|till|to [next] EVENT": "next $1",
        "until|till|to commit|committed": .error(
          "say which sequence number", "run until committed 1"),
        "until|till|to prepare|prepared": .error(
          "say which sequence number", "run until prepared 1"),
        "until|till|to execute|executed|reply": .error(
          "say which sequence number or request",
          "run until executed 1;run until $client/1 accepted"),
      ]),
    Phrasing("run", verbs: "finish settle", ["": "run until idle"]),
    Phrasing(
      "run", verbs: "until till",
      [
        "prepared|committed|executed": .error(
          "say which sequence number", "run until committed 1;run until executed 1")
      ]),
    Phrasing(
      "run",
      leading:
        "until till run-till run-to wait-until wait-for continue-until play-until step-until",
      ["REST": "run until $1"]),
    Phrasing(
      "play", verbs: "play run r go resume unpause cont c autoplay start", ignoring: "simulation",
      ["": "play"]),
    Phrasing(
      "pause", verbs: "pause stop halt freeze suspend", ignoring: "simulation running",
      ["": "pause"]),
    Phrasing("replay", verbs: "replay rerun", ignoring: "from start all", ["": "replay"]),
  ]

  private static let debuggingPhrasings: [Phrasing] = [
    Phrasing(
      "break", verbs: "delete clear remove no", ignoring: "all",
      ["break|breaks|breakpoint|breakpoints": "break off", "watch|watches": "watch off"]),
    Phrasing(
      "break", verbs: "break b br breakpoint", ignoring: "on at when set",
      [
        "view-change|new-view": .error(
          "name the view, or run to the next one", "break changing 1 at any correct;next view")
      ]),
    Phrasing("watch", leading: "unwatch", ["[all]": "watch off", "REST": "watch off $1"]),
    Phrasing(
      "break", leading: "break b br breakpoint set-breakpoint stop pause",
      ["on|at|when|if REST": "break $1"]),
    Phrasing("break", leading: "b br breakpoint set-breakpoint", ["REST": "break $1"]),
    Phrasing("watch", leading: "track monitor", ["REST": "watch $1"]),
    Phrasing("expect", leading: "assert check is verify", ["REST": "expect $1"]),
    Phrasing("why", leading: "explain why?", ["": "why", "REST": "why $1"]),
    Phrasing("note", leading: "note comment annotate bookmark", ["SENTENCE": "note $1"]),
    Phrasing("name", leading: "rename name-branch rename-branch", ["TEXT": "name $1"]),
  ]
}
