package import Cells
internal import Evidence
internal import Simulation

/// The size of the screen, and how much is shown on it.
package struct Display: Sendable {
  package internal(set) var size: Size = .zero
  /// Whether the program runs in the line-based `--plain` mode, whose hints name commands instead
  /// of keys.
  package var isPlainMode: Bool = false
  /// Whether the user asked for big mode, the enlarged layout for projectors.
  package internal(set) var wantsBigMode: Bool = false
  /// Whether the user wants extra details, such as the state hash and the seed.
  var showsDetails: Bool = false
  /// Whether the user wants to see each replica's stored values; nil leaves that to the lesson.
  var wantsValues: Bool?
  /// What the user wants below the logs of the Cluster tab; nil leaves that to the lesson.
  var chosenPicture: ClusterPicture?
  var diagramAxis: MessageDiagram.Axis = .phases
  /// Whether the tab has the rows of the list below it; never true on the Cluster tab.
  package internal(set) var isZoomed: Bool = false
  /// Whether consecutive STATUS messages and their answers are collapsed into one line.
  package internal(set) var collapsesStatusMessages: Bool = true
  /// Whether the screen is drawn for a recording, whose viewer cannot press keys.
  var isForRecording: Bool = false
  /// The user's own `pictureFlags`, while those of a stop's `screen` line stand in their place.
  var flagsOfUser: Set<ShownScreen.Flag>?

  /// A copy with only the settings that are kept when another scenario is opened.
  var copyForNewScenario: Display {
    var own: Display = self
    own.pictureFlags = flagsOfUser ?? pictureFlags
    return Display(
      size: size, isPlainMode: isPlainMode, wantsBigMode: wantsBigMode,
      showsDetails: own.showsDetails, chosenPicture: own.chosenPicture)
  }

  /// Whether big mode (the enlarged layout for projectors) is on, by the user's choice or because
  /// the normal layout does not fit.
  package var isBigMode: Bool { wantsBigMode || isBigModeForced }

  /// Whether the terminal is large enough to draw a tab at all.
  var meetsMinimumSize: Bool { fits(minimumBigModeSize) }
  /// Whether the terminal is too small for the normal layout, but large enough for big mode.
  ///
  /// Big mode is designed for large fonts on a projector, so it needs fewer rows and columns.
  var isBigModeForced: Bool { meetsMinimumSize && !fits(minimumScreenSize) }

  /// Whether the screen has room for tall logs, and for a second picture on the View change tab.
  var isLarge: Bool { fits(Size(columns: 100, rows: 34)) && !isBigMode && !isZoomed }

  private func fits(_ minimum: Size) -> Bool {
    size.columns >= minimum.columns && size.rows >= minimum.rows
  }
}
