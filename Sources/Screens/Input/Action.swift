package import Language
package import Simulation

/// An action that a key or a click can trigger.
package enum Action: Hashable, Sendable {
  // Navigation in time
  /// Steps forward or back by exactly one event.
  case forward, back
  /// Steps to the next event that changes protocol state, or with -1 to the previous one.
  case skip(Int)
  /// `first` goes to the step at which the scenario opened, and from there to step 0; `last` goes
  /// to the last step.
  case first, last
  /// Goes to the lesson's next stop, or with -1 to the previous one; outside a lesson, steps by one
  /// event.
  case pageBy(Int)
  /// Jumps to the next or previous occurrence of a target, such as a new view.
  case next(NavigationTarget), previous(NavigationTarget)
  /// Moves this many cells along the timeline bar; a negative count moves back.
  case scrub(Int)
  /// Goes to the lesson's next stop; outside a lesson, runs or pauses.
  case advance
  /// Goes back to the lesson's previous stop.
  case retreat
  /// Continues without the next recorded command or, if none is next, lists the faults that can be
  /// undone.
  case retract
  /// Opens the window that compares two branches side by side.
  case compare
  /// Opens the menu of events to jump to.
  case jumpMenu
  /// Opens the list of invariants.
  case invariants
  /// Searches for a violation of agreement.
  case search
  /// Opens the list of the selected replica's values that can be watched.
  case watchExpressions
  /// Asks a quiz question about the current step, or prompts for the answer to the open question.
  case ask
  /// Opens the list of exercises.
  case exercises
  /// Prompts for the number of students who chose each answer.
  case showOfHands
  /// Opens the prompt to add a note to the current step.
  case note
  case runOrPause, runBackOrPause, runFromStart, faster, slower, nextBranch
  // Selection and tabs
  case focus(Int)
  case nextPane, previousPane, up, down
  case showTab(Tab)
  /// Opens the menu of actions for the selection.
  case actions
  /// Opens the Message tab for the message with this ID.
  case inspect(Int)
  case state
  /// Explains the last event and the phases that the selected replica has or has not reached.
  case why
  // Actions on the selected replica
  /// Opens the menu of faults that can be injected.
  case faults
  case crash, restart, equivocate, silence, delay, fire
  /// Requests a reconfiguration that adds or removes the selected replica.
  case members
  // Clients
  case request, load
  // Actions on the selected message
  case drop, deliver, hold
  /// Drops, delivers or holds all in-flight copies of the selected message.
  case dropAll, deliverAll, holdAll
  /// Drops all copies of the selected message, including future retransmissions.
  case dropResent
  /// An action that one particular tab defines and handles.
  indirect case tabSpecific(AnyTabAction)
  // Appearance
  /// Toggles between showing only the selected pane and showing all panes.
  case zoom
  /// Switches to the large display for projectors, or back to the normal display.
  case bigger, smaller
  /// Toggles whether consecutive STATUS messages and their responses are collapsed into one line.
  case foldStatus
  /// Toggles the display of the messages in flight, the next event, the state hash and the seed.
  case details
  case theme, glyphs
  // General actions
  /// Saves a screenshot as SVG and as text.
  case screenshot
  /// Toggles whether the program captures the mouse.
  case mouse
  /// Starts or leaves the introductory tour.
  case tour
  /// Opens the help at the legend of symbols and abbreviations.
  case legend
  case palette, help, close, redraw, quit
}

extension Action {
  /// Whether the action applies to in-flight copies of the selected message.
  var actsOnMessage: Bool {
    switch self {
    case .deliver, .drop, .hold, .deliverAll, .dropAll, .holdAll, .dropResent: true
    default: false
    }
  }

  /// Whether the action changes the simulation and needs a selected replica or message.
  var needsSelection: Bool {
    switch self {
    case .crash, .restart, .equivocate, .silence, .delay, .fire, .members: true
    default: actsOnMessage
    }
  }
}

/// What the event loop must do after an input, besides drawing the next frame.
package enum UpdateEffect: Hashable, Sendable {
  case none
  /// Repaint the whole screen, including cells that seem unchanged.
  case redraw
  /// Save the session in this file.
  case save(String)
  /// Export the run to this file.
  case export(String, ExportOptions)
  /// Load the session in this file, stopping before line `toLine` if that is given.
  case load(String, toLine: Int?)
  /// Save a screenshot as SVG and as text.
  case screenshot
  /// Turn mouse capture on or off.
  case mouse(Bool)
  /// Replace the current session with the scenario of this name or path.
  case open(String)
  /// Replace the current session with a new cluster of this configuration.
  case startCluster(Configuration)
  case quit
}
