internal import Cells
internal import Simulation

/// The keys of time: every verb forward with its twin backward.
extension KeyTable {
  static let time = [
    KeyBinding(
      [.character(" ")], "space", .advance, "run",
      "run or pause", "in a lesson, go to the next stop",
      in: .time, rank: 1),
    KeyBinding(
      [.backspace], "Bksp", .retreat, "stop back", "go back to the lesson's previous stop",
      in: .time),
    KeyBinding(
      [.right], "→", .skip(1), "forward", "step to the next event that changes protocol state",
      "skips replicas' status reports, duplicates and deliveries to crashed replicas", in: .time,
      rank: 0),
    KeyBinding(
      [.left], "←", .skip(-1), "backward",
      "step back to the previous event that changed protocol state", in: .time, rank: 5),
    KeyBinding(
      [.character("l")], "l", .forward, "step", "step forward exactly one event", in: .time,
      command: "step 1"
    ).optional,
    KeyBinding(
      [.character("h")], "h", .back, "back", "step back exactly one event", in: .time,
      command: "back"
    )
    .optional,
    KeyBinding(
      [.pageDown], "PgDn", .turn(1), "next page",
      "step forward one event", "in a lesson, go to the next stop",
      in: .time),
    KeyBinding(
      [.pageUp], "PgUp", .turn(-1), "page back",
      "step back one event", "in a lesson, go to the previous stop", in: .time),
    KeyBinding(
      [.character("]")], "]", .next(.phase), "phase",
      "jump to the next phase of a request", in: .time, command: "next phase", rank: 7),
    KeyBinding(
      [.character("[")], "[", .previous(.phase), "phase back", "jump to the previous phase",
      in: .time, command: "back phase", rank: 15),
    KeyBinding(
      [.character("}")], "}", .next(.event), "event",
      "jump to the next major event: a view change, fault, timeout, rejected message, "
        + "stable checkpoint, state transfer or invariant violation",
      in: .time,
      command: "next event",
      rank: 10),
    KeyBinding(
      [.character("{")], "{", .previous(.event), "event back", "jump to the previous major event",
      in: .time, command: "back event", rank: 16),
    KeyBinding(
      [.character(")")], ")", .next(.view), "view", "jump to the start of the next view",
      in: .time,
      command: "next view",
      rank: 20),
    KeyBinding(
      [.character("(")], "(", .previous(.view), "view back", "jump back to the start of a view",
      in: .time, command: "back view"),
    KeyBinding(
      [.character(">")], ">", .scrub(1), "scrub",
      "move one column forward on the timeline at the bottom",
      in: .time),
    KeyBinding(
      [.character("<")], "<", .scrub(-1), "scrub back",
      "move one column back on the timeline at the bottom",
      in: .time),
    KeyBinding(
      [.character("p")], "p", .places, "places",
      "open the jump menu, which counts the events of each kind", in: .time, rank: 12),
    KeyBinding(
      [.character("'")], "'", .watchExpressions, "values",
      "list the selected replica's variables, such as its view, to watch one or find its changes",
      in: .time, command: "watch R1 view", rank: 22),
    KeyBinding(
      [.home], "Home", .first, "start",
      "go to the step at which the scenario opened", "press again for step 0", in: .time,
      command: "goto 0"),
    KeyBinding(
      [.end], "End", .last, "end", "go to the last step simulated so far", in: .time,
      command: "goto end"
    ),
    KeyBinding(
      [.character(".")], ".", .runOrPause, "run/pause", "run the simulation",
      "press again to pause; a lesson pauses at its next stop", in: .time, command: "run 1s"),
    KeyBinding(
      [.character(",")], ",", .runBackOrPause, "run back",
      "run backwards or pause", "a breakpoint set with :break stops a run in either direction",
      in: .time),
    KeyBinding(
      [.function(5)], "F5", .runFromStart, "replay", "replay from the start, or start the lesson",
      "press twice to restart a lesson", in: .time),
    KeyBinding([.character("*")], "*", .faster, "faster", "run faster", in: .time),
    KeyBinding([.character("_")], "_", .slower, "slower", "run slower", in: .time),
    KeyBinding(
      [.character("\"")], "\"", .note, "note", "add a note to the current step", in: .time),
    KeyBinding(
      [.character("v")], "v", .compare, "compare",
      "compare two branches of the history side by side", in: .time,
      rank: 13),
    KeyBinding(
      [.character("o")], "o", .nextBranch, "other branch",
      "switch to the next branch", "going back and doing something different creates a branch",
      in: .time),
  ]
}
