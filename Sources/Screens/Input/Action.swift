package import Language
package import Simulation

/// An action that a key or a click can trigger.
package enum Action: Hashable, Sendable {
  // Time
  /// One event.
  case forward, back
  /// To the next event that is not housekeeping, or with -1 to the previous one.
  case skip(Int)
  /// To where the world opened, or from there to its start; to the end of what is known.
  case first, last
  /// To the lesson's next stop, or with -1 to the one before; without a lesson one event forward or back.
  case turn(Int)
  /// On to such a moment, or back to it.
  case next(NavigationTarget), previous(NavigationTarget)
  /// So many cells of the bar forward, or back.
  case scrub(Int)
  /// Leads to the lesson's next stop; without a lesson runs or pauses.
  case advance
  /// Back to the lesson's stop before.
  case retreat
  /// Goes on without the command that comes next, or else lists the faults that can be taken back.
  case retract
  /// The window of two branches side by side.
  case compare
  /// The window of all kinds of moments.
  case places
  /// The window of all that must never happen.
  case invariants
  /// Searches for a violation of agreement.
  case search
  /// The window of all that can be watched of the focused replica.
  case watchExpressions
  /// A question about this moment, or the line for the answer to the one that is asked.
  case ask
  /// The list of exercises.
  case exercises
  /// The line for how many hands went up.
  case hands
  /// The palette, with the beginning of a note.
  case note
  case runOrPause, runBackOrPause, runFromStart, faster, slower, nextBranch
  // Where one looks
  case focus(Int)
  case nextPane, previousPane, up, down
  case showTab(Tab)
  /// The menu of the actions for the selection.
  case actions
  /// The Message tab, for the copy with this number.
  case inspect(Int)
  case state
  /// The last event and the phases of the focused replica, with their reasons.
  case why
  // The focused replica
  /// The menu of everything bad that can be done to it.
  case faults
  case crash, restart, equivocate, silence, delay, fire
  /// The administrator asks for it as a member, or without it.
  case members
  // Clients
  case request, load
  // The selected message
  case drop, deliver, hold
  /// The same for all its copies in flight.
  case dropAll, deliverAll, holdAll
  /// Drops all its copies, and any that are sent again.
  case dropResent
  /// What only one page does; its folder says how.
  indirect case own(AnyTabAction)
  // How it looks
  /// One pane instead of all, and back.
  case zoom
  /// Fewer things that are larger, or more that are smaller.
  case bigger, smaller
  /// One line for the STATUS messages that follow one another and what answers them, or a line each.
  case foldStatus
  /// The messages in flight, the next event, the state hash and the seed.
  case details
  case theme, glyphs
  // The program
  /// Saves what is on the screen as a picture.
  case picture
  /// Gives the mouse back to the terminal, or takes it.
  case mouse
  /// Begins the tour of the first steps, or leaves it.
  case tour
  /// The help, at every mark and letter.
  case legend
  case palette, help, close, redraw, quit
}

extension Action {
  /// Whether it acts on the copies of a message.
  var isForCopies: Bool {
    switch self {
    case .deliver, .drop, .hold, .deliverAll, .dropAll, .holdAll, .dropResent: true
    default: false
    }
  }

  /// Whether it changes the simulation at whatever is selected.
  var needsSelection: Bool {
    switch self {
    case .crash, .restart, .equivocate, .silence, .delay, .fire, .members: true
    default: isForCopies
    }
  }
}

/// What the event loop must do after an input, besides drawing the next frame.
package enum UpdateEffect: Hashable, Sendable {
  case none
  /// Draw every cell again, whatever the terminal is thought to show.
  case redraw
  /// Save the session in this file.
  case save(String)
  /// Export the run to this file.
  case export(String, ExportOptions)
  /// Open the session in this file; of its lines only those before that one, if one is named.
  case load(String, toLine: Int?)
  /// Save what is on the screen, as a picture and as text.
  case picture
  /// Take the mouse, or give it back to the terminal.
  case mouse(Bool)
  /// Open this page of the language in the place of what is open.
  case open(String)
  /// Start over in a world with this configuration.
  case begin(Configuration)
  case quit
}
