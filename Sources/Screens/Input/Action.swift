package import Language
package import Questions
package import Scenarios
package import Simulation

/// An action that a key or a click can trigger.
package enum Action: Hashable, Sendable {
  // Navigation in time
  /// Steps forward or back by exactly one event.
  case forward, back
  /// Steps forward (1) or back (-1), skipping routine events such as STATUS messages.
  case stepToSignificantEvent(Int)
  /// Jumps to the start or the end of the history.
  ///
  /// A saved session may open partway through its history. From a later step, `goToStart` first
  /// returns to that point, and goes to step 0 when repeated.
  case goToStart, goToEnd
  /// Goes to the next (1) or previous (-1) point at which the lesson waits; outside a lesson, steps
  /// by one event.
  case pageUpOrDown(Int)
  /// Jumps to the next or previous event of a given kind, such as the start of a view.
  case next(NavigationTarget), previous(NavigationTarget)
  /// Moves through the history by this many screen columns of the timeline bar; a negative count
  /// moves back.
  case moveOnTimeline(Int)
  /// Does the current ``SpaceJob``, which is usually to run or to pause.
  case continueOrPause
  /// Goes back to the previous stop of a lesson or an answer; elsewhere, acts as `listFaults`.
  case goBackInLesson
  /// Takes back the user's last command or question or, in the past, the command that comes next.
  case undo
  /// Opens the list from which the user picks an earlier fault to replay the run without.
  case listFaults
  /// Starts a new session as the program does without a file, and keeps this one to return to.
  case startOver
  /// Opens or closes the window that compares two branches side by side.
  case compareBranches
  /// Opens or closes the menu of events to jump to.
  case toggleJumpMenu
  /// Opens the list of invariants.
  case invariants
  /// Runs until the result is known, and states it.
  case outcome
  /// Opens the list of the open outcome's remedy and turning points.
  case listTurningPoints
  /// Swaps the open outcome's two quorums with the picture whose place they take.
  case swapQuorums
  /// Opens the list of lessons and questions.
  case listParts
  /// Searches for faults that would make correct replicas disagree.
  case searchForAttack
  /// Opens a list of the selected replica's variables, from which the user can choose one to watch.
  case chooseVariableToWatch
  /// Shows a new quiz question or, if one is still unanswered, prompts for its answer.
  case quiz
  /// Opens the list of exercises.
  case exercises
  /// Prompts the teacher to enter how many students chose each answer to a quiz question.
  case enterPollResults
  /// Opens the prompt to add a note to the current step.
  case addNote
  case runOrPause, runBackOrPause, runFromStart, faster, slower, nextBranch
  // Selection and tabs
  case selectReplica(Int)
  case nextPane, previousPane, up, down
  case showTab(Tab)
  /// Opens the list of the tabs that are not in the bar.
  case listOtherTabs
  /// Opens the menu of actions for the selection.
  case actionsMenu
  /// Opens the Message tab for the message with this ID.
  case inspectMessage(Int)
  case showReplicaState
  /// Opens or closes the window that explains the selected replica's progress through the protocol
  /// phases.
  case explainProgress
  // Actions on the selected replica
  /// Opens the What if menu.
  case faultMenu
  case crash, restart, equivocate, silence, delay, fireTimer
  /// Requests a reconfiguration that adds or removes the selected replica.
  case toggleMembership
  /// Times out every replica, and opens the View change tab.
  case endView
  // Client requests
  case sendRequest, toggleLoad
  // Actions on the selected message
  case drop, deliver, hold
  /// Drops, delivers or holds back the selected message for every recipient that it has not reached
  /// yet.
  case dropAllCopies, deliverAllCopies, holdAllCopies
  /// Drops the selected message for every recipient, and also drops any retransmission of it.
  case dropIncludingResends
  /// An action that one particular tab defines and handles.
  indirect case tabSpecific(AnyTabAction)
  // Appearance
  /// Zooms in on the tab or out again; on the Cluster tab, acts as `showReplicaState`.
  case togglePaneZoom
  /// Switches to big mode (the enlarged layout for projectors), or back to the normal layout.
  case enterBigMode, leaveBigMode
  /// Collapses consecutive STATUS messages and their responses into one line, or expands them
  /// again.
  ///
  /// A STATUS message reports a replica's progress.
  case toggleStatusCollapsing
  /// Toggles the display of the messages in flight, the next event, the state hash and the seed.
  case toggleSimulationDetails
  case nextTheme, toggleASCII
  // General actions
  /// Opens the prompt with `save` and a free file name.
  case save
  /// Saves a screenshot as SVG and as text.
  case screenshot
  /// Toggles whether the program captures the mouse.
  case toggleMouse
  /// Starts or leaves the introductory tour.
  case tour
  /// Opens the legend of symbols and abbreviations.
  case legend
  case openCommandPrompt, help, close, redraw, quit
}

extension Action {
  /// Whether the action works in every window.
  var isGlobal: Bool {
    switch self {
    case .close, .quit, .help, .legend, .openCommandPrompt, .nextTheme, .toggleASCII, .redraw,
      .toggleMouse, .screenshot, .save:
      true
    default: false
    }
  }

  /// Whether the action applies to the selected in-flight message.
  var actsOnMessage: Bool {
    switch self {
    case .deliver, .drop, .hold, .deliverAllCopies, .dropAllCopies, .holdAllCopies,
      .dropIncludingResends:
      true
    default: false
    }
  }

  /// Whether the action changes the simulation and needs a selected replica or message.
  var needsSelection: Bool {
    switch self {
    case .crash, .restart, .equivocate, .silence, .delay, .fireTimer, .toggleMembership: true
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
  /// Find a free file name, and open the prompt to save the session there.
  case promptToSave
  /// Export the run to this file.
  case export(String, ExportOptions)
  /// Load the session in this file, stopping before line `toLine` if that is given.
  case load(String, toLine: Int?)
  /// Save a screenshot as SVG and as text.
  case screenshot
  /// Turn mouse capture on or off.
  case setMouseCapture(Bool)
  /// Replace the current session with the scenario of this name or path.
  case open(String)
  /// Replace the current session with a part of the list.
  case openPart(PartList.Place)
  /// Read the open lecture or lesson again, and return to the current part and stop.
  case reload
  /// Replace the current session with a new cluster of this configuration.
  case startCluster(Configuration)
  /// Answer a question in a new session, and keep the current one to return to.
  case askInNewSession(NewSession)
  /// Start the session with which the program starts, and keep the current one to return to.
  case startOver
  /// Return to the session that a question or `startOver` has replaced.
  case returnToEarlierSession
  /// Reverse `returnToEarlierSession`.
  case returnToLaterSession
  case quit
}
