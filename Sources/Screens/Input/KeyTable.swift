internal import Cells
internal import Language
internal import Simulation

/// The default key bindings; a ``KeyMap`` is this table with the user's changes.
package enum KeyTable {
  package static let table: [KeyBinding] =
    playbackBindings + replicaBindings + messageBindings + displayBindings
    + Tab.allCases.flatMap { $0.definition.keys } + generalBindings

  private static let replicaBindings = [
    KeyBinding(
      "b", .faultMenu, "what if",
      "ask what if: any fault, a way to break safety, a new cluster",
      "type a few words, such as \"lose replies\" or \"safety\"",
      in: .replica,
      footerPriority: 0
    ).withNameInSettingsFile("faults"),
    KeyBinding(
      (0...9).map { .character(Character(String($0))) }, "0-9", .selectReplica(0), "focus",
      "select replica R0 to R9", "use Tab for higher numbers", in: .replica),
    KeyBinding(
      "c", .crash, "crash", "crash the replica", "press again to restart it", in: .replica,
      command: "crash R0", footerPriority: 2),
    KeyBinding(
      "r", .restart, "restart", "restart the replica from its disk", in: .replica,
      command: "restart R0"),
    KeyBinding(
      "d", .delay, "delay", "delay the replica's outgoing messages by 500 ms",
      "press again to restore its links", in: .replica, command: "delay R0>* 500ms",
      footerPriority: 2),
    KeyBinding(
      "e", .equivocate, "equivocate",
      "make the replica send conflicting messages to two halves of the cluster",
      "press again to stop; for a primary, this also sends two client requests; a second one colludes with the primary",
      in: .replica, command: "equivocate R0", footerPriority: 2),
    KeyBinding(
      "u", .silence, "silence", "silence the replica, so that it receives but never sends",
      "press again to stop", in: .replica, command: "silence R0", footerPriority: 11),
    KeyBinding(
      "f", .fireTimer, "fire timer", "make the replica's view-change timer expire now",
      in: .replica,
      command: "fire R0 view-change"),
    KeyBinding(
      "%", .endView, "end view", "change the view now, with the logs as they stand",
      "every replica times out, and the view's messages in flight are lost", in: .replica,
      command: "end-view"
    ).allowedToBeUnbound,
    KeyBinding(
      "&", .toggleMembership, "members",
      "request a reconfiguration that adds or removes the replica",
      in: .replica, command: "request admin members 0: +R0"),
    KeyBinding(
      "y", .explainProgress, "why",
      "explain what the selected replica is waiting for, and the last event",
      in: .replica, footerPriority: 3),
    KeyBinding(
      "k", .showReplicaState, "state",
      "show the replica's copies of the state, last replies, timers, log, disk and recent events",
      "for a client, show its view and requests", in: .replica,
      footerPriority: 12),
  ]

  private static let messageBindings = [
    KeyBinding(
      [.up], "↑", .up, "select", "select the previous message in flight", in: .message),
    KeyBinding(
      [.down, .character("j")], "↓ j", .down, "select",
      "select the next message in flight", in: .message, footerPriority: 14),
    KeyBinding(
      [.enter], "Enter", .actionsMenu, "actions",
      "list the actions for whatever is selected", "a click on it does the same",
      in: .message, footerPriority: 9),
    KeyBinding(
      "g", .deliver, "deliver", "deliver the message now",
      "on a cell of the logs, advance it to its next phase", in: .message, command: "deliver #1",
      footerPriority: 13),
    KeyBinding(
      "x", .drop, "drop", "drop the message",
      "on a cell of the logs, hold back or release its messages", in: .message, command: "drop #1",
      footerPriority: 8),
    KeyBinding(
      "w", .hold, "hold", "hold back the message", "press again to release it", in: .message,
      command: "hold #1", footerPriority: 14),
    KeyBinding(
      "G", .deliverAllCopies, "deliver all", "deliver all copies of the message that are in flight",
      "on a cell of the logs, advance its column",
      in: .message, command: "deliver each NEW-VIEW"
    ).allowedToBeUnbound,
    KeyBinding(
      "X", .dropAllCopies, "drop all", "drop all copies of the message that are in flight",
      in: .message,
      command: "drop each NEW-VIEW", footerPriority: 15
    ).allowedToBeUnbound,
    KeyBinding(
      [.control("x")], "Ctrl-X", .dropIncludingResends, "drop resent",
      "drop all copies of the message, and any that are sent again",
      in: .message
    ).allowedToBeUnbound,
    KeyBinding(
      "W", .holdAllCopies, "hold all", "hold back all copies of the message",
      "press again to release them", in: .message, command: "hold each NEW-VIEW"
    ).allowedToBeUnbound,
  ]

  private static let displayBindings =
    Tab.allCases.map { tab -> KeyBinding in
      let binding = KeyBinding(
        [.character(tab.shortcutKey)], String(tab.shortcutKey), .showTab(tab),
        tab.title, "open the \(tab.title) tab: \(tab.definition.shortDescription)", in: .display,
        footerPriority: tab == .ladder ? 17 : nil)
      return tab == .network || tab == .diagram ? binding.allowedToBeUnbound : binding
    } + [
      KeyBinding(
        "@", .listOtherTabs, "more tabs", "list the tabs that are not in the tab bar", in: .display
      )
      .allowedToBeUnbound,
      KeyBinding(
        [.tab], "Tab", .nextPane, "pane",
        "select the next pane: each replica, the messages in flight, then each client",
        in: .display),
      KeyBinding(
        [.backTab], "S-Tab", .previousPane, "pane", "select the previous pane", in: .display),
      KeyBinding(
        "z", .togglePaneZoom, "zoom",
        "zoom in on the tab; on the Cluster tab, show the state window", "Esc to go back",
        in: .display,
        footerPriority: 16
      ),
      KeyBinding(
        [.character("+"), .character("=")], "+", .enterBigMode, "bigger",
        "switch to big mode, the large display for projectors", in: .display, footerPriority: 21),
      KeyBinding("-", .leaveBigMode, "smaller", "switch back to the normal display", in: .display),
      KeyBinding(
        "!", .invariants, "invariants", "list the invariants, and when and where any was violated",
        in: .display, footerPriority: 23),
      KeyBinding(
        ";", .toggleStatusCollapsing, "STATUS",
        "collapse or expand STATUS messages and their answers on the Ladder tab and in the state window",
        in: .display),
      KeyBinding(
        "#", .toggleSimulationDetails, "details",
        "toggle details: the messages in flight, the next event, a checksum of the simulation and its random seed",
        in: .display, footerPriority: 10
      ).allowedToBeUnbound,
      KeyBinding(
        "t", .nextTheme, "theme", "switch theme: dark, light, high contrast or no colour",
        in: .display,
        footerPriority: 18),
      KeyBinding(
        "i", .toggleASCII, "ASCII", "toggle between ASCII and line-drawing characters", in: .display
      ),
      KeyBinding(
        "m", .toggleMouse, "mouse", "toggle mouse support",
        "a click selects, a right click lists actions, and the wheel scrolls; hold Shift to select text",
        in: .display),
      KeyBinding("s", .screenshot, "picture", "save a screenshot as SVG and as text", in: .display),
      KeyBinding(
        [.control("l")], "Ctrl-L", .redraw, "redraw", "redraw the screen", in: .display),
    ]

  private static let generalBindings = [
    KeyBinding(
      "n", .sendRequest, "request", "send a new client request", in: .general,
      command: "request alice append x a", footerPriority: 4),
    KeyBinding(
      "a", .toggleLoad, "auto", "start traffic, which is a request every 300 ms, and run",
      "press again to stop the traffic",
      in: .general,
      command: "load 300ms", footerPriority: 19),
    KeyBinding(
      ":", .openCommandPrompt, "cmd", "open the command prompt", in: .general, footerPriority: 6),
    KeyBinding(
      [.control("s")], "Ctrl-S", .save, "save", "save the session to a file",
      "the prompt opens with a free file name", in: .general, command: "save"
    ).allowedToBeUnbound,
    KeyBinding(
      "F", .searchForAttack, "find attack",
      "search for an attack that violates agreement, starting from this step",
      "disable a rule first; Esc stops the search",
      in: .general, command: "search violated agreement", footerPriority: 17
    ).allowedToBeUnbound,
    KeyBinding(
      "A", .quiz, "ask",
      "get a quiz question about the current step, or answer the open question",
      in: .general, footerPriority: 9),
    KeyBinding(
      "E", .exercises, "exercises", "list the exercises and select the next unsolved one",
      in: .general),
    KeyBinding(
      "H", .enterPollResults, "hands", "record how many students chose each answer", in: .general),
    KeyBinding(
      [.character("?"), .function(1)], "? F1", .help, "help", "show the main keys",
      "type to search all keys and commands",
      in: .general),
    KeyBinding(
      [.function(3), .character("K")], "K F3", .legend, "legend",
      "show the legend of symbols and abbreviations",
      in: .general),
    KeyBinding(
      [.function(2), .character("I")], "I F2", .tour, "tour", "start the five-step tour",
      "press again or Esc to leave it",
      in: .general),
    KeyBinding(
      [.escape], "Esc", .close, "close",
      "close the open window, clear the selection or the search, or go back to the Cluster tab",
      "never quits",
      in: .general),
    KeyBinding(
      [.character("q"), .control("c")], "q", .quit, "quit", "quit", "closes the open window first",
      in: .general),
  ]
}

/// The bindings that run the simulation and move through its history.
extension KeyTable {
  static let playbackBindings = [
    KeyBinding(
      [.character(" ")], "space", .continueOrPause, "run",
      "run or pause; on an idle cluster, send a request first",
      "in a lesson or on an outcome, go to the next stop",
      in: .playback, footerPriority: 1),
    KeyBinding(
      [.backspace], "Bksp", .goBackInLesson, "stop back",
      "list the faults, to replay the run without one",
      "in a lesson or an answer, go to the previous stop",
      in: .playback),
    KeyBinding(
      [.right], "→", .stepToSignificantEvent(1), "forward",
      "step to the next event that changes protocol state",
      "skips replicas' status reports, duplicates and deliveries to crashed replicas",
      in: .playback,
      footerPriority: 0),
    KeyBinding(
      [.left], "←", .stepToSignificantEvent(-1), "backward",
      "step back to the previous event that changed protocol state", in: .playback,
      footerPriority: 5),
    KeyBinding(
      [.character("Z"), .shiftRight], "Z S-→", .next(.round), "round",
      "go to the end of the next round", "S- is Shift", in: .playback, command: "next round",
      footerPriority: 0
    ).allowedToBeUnbound,
    KeyBinding(
      [.character("Y"), .shiftLeft], "Y S-←", .previous(.round), "round back",
      "go back to the previous round", in: .playback, command: "back round"
    ).allowedToBeUnbound,
    KeyBinding(
      "J", .listParts, "questions", "list the lessons and questions, to play or edit them",
      in: .playback, command: "parts"
    ).allowedToBeUnbound,
    KeyBinding(
      "O", .outcome, "outcome", "run until the result is known, and state it", in: .playback,
      command: "outcome", footerPriority: 0
    ).allowedToBeUnbound,
    KeyBinding(
      "l", .forward, "step", "step forward exactly one event", in: .playback, command: "step 1"
    ).allowedToBeUnbound,
    KeyBinding("h", .back, "back", "step back exactly one event", in: .playback, command: "back")
      .allowedToBeUnbound,
    KeyBinding(
      [.pageDown, .control("n")], "PgDn Ctrl-N", .pageUpOrDown(1), "next page",
      "go to a lesson's or an answer's next stop, or step forward",
      in: .playback),
    KeyBinding(
      [.pageUp, .control("p")], "PgUp Ctrl-P", .pageUpOrDown(-1), "page back",
      "go to a lesson's or an answer's previous stop, or step back", in: .playback),
    KeyBinding(
      "]", .next(.phase), "phase", "jump to the next phase of a request", in: .playback,
      command: "next phase", footerPriority: 7),
    KeyBinding(
      "[", .previous(.phase), "phase back", "jump to the previous phase", in: .playback,
      command: "back phase", footerPriority: 15),
    KeyBinding(
      "}", .next(.event), "event",
      "jump to the next major event: a view change, fault, timeout, rejected message, "
        + "stable checkpoint, state transfer or invariant violation", in: .playback,
      command: "next event", footerPriority: 10),
    KeyBinding(
      "{", .previous(.event), "event back", "jump to the previous major event", in: .playback,
      command: "back event", footerPriority: 16),
    KeyBinding(
      ")", .next(.view), "view", "jump to the start of the next view", in: .playback,
      command: "next view", footerPriority: 20),
    KeyBinding(
      "(", .previous(.view), "view back", "jump back to the start of a view", in: .playback,
      command: "back view"),
    KeyBinding(
      ">", .moveOnTimeline(1), "scrub", "move one column forward on the timeline at the bottom",
      in: .playback),
    KeyBinding(
      "<", .moveOnTimeline(-1), "scrub back", "move one column back on the timeline at the bottom",
      in: .playback
    ),
    KeyBinding(
      "p", .toggleJumpMenu, "places", "open the jump menu, which counts the events of each kind",
      in: .playback,
      footerPriority: 12),
    KeyBinding(
      "'", .chooseVariableToWatch, "values",
      "list the selected replica's variables, such as its view, to watch one or find its changes",
      in: .playback, command: "watch R1 view", footerPriority: 22),
    KeyBinding(
      [.home, .control("a")], "Home Ctrl-A", .goToStart, "start",
      "go to the step at which the scenario opened", "press again for step 0", in: .playback,
      command: "goto 0"),
    KeyBinding(
      [.end, .control("e")], "End Ctrl-E", .goToEnd, "end", "go to the last step simulated so far",
      in: .playback,
      command: "goto end"
    ),
    KeyBinding(
      ".", .runOrPause, "run/pause", "run the simulation",
      "press again to pause; a lesson pauses at its next stop", in: .playback, command: "run 1s",
      footerPriority: 1),
    KeyBinding(
      ",", .runBackOrPause, "run back", "run backwards or pause",
      "a breakpoint set with :break stops a run in either direction", in: .playback),
    KeyBinding(
      [.function(5), .character("P")], "P F5", .runFromStart, "replay",
      "replay from the start, or start the lesson",
      "press twice to restart a lesson", in: .playback),
    KeyBinding("*", .faster, "faster", "raise the speed of a run", in: .playback),
    KeyBinding("_", .slower, "slower", "lower the speed of a run", in: .playback),
    KeyBinding("\"", .addNote, "note", "add a note to the current step", in: .playback),
    KeyBinding(
      [.character("U"), .delete], "U Del", .undo, "undo",
      "undo your last command or question or, in the past, the command that comes next",
      ":redo brings it back", in: .playback, command: "undo", footerPriority: 0
    ).withNameInSettingsFile("take-back").allowedToBeUnbound,
    KeyBinding(
      [.control("r")], "Ctrl-R", .startOver, "new session", "start over with a new cluster",
      "undo returns to this one", in: .playback, command: "new-session", footerPriority: 0
    ).allowedToBeUnbound,
    KeyBinding(
      "v", .compareBranches, "compare", "compare the logs of two branches of the history",
      in: .playback,
      footerPriority: 13),
    KeyBinding(
      "o", .nextBranch, "other branch", "switch to the next branch",
      "going back and doing something different creates a branch", in: .playback),
  ]
}
