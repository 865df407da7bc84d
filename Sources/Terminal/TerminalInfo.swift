internal import CTerminal
package import Cells

/// The terminal's apparent capabilities, detected without drawing on it.
package struct TerminalInfo: Sendable {
  /// The character encoding in which the terminal is written to.
  package enum Encoding: String, Sendable {
    case utf8 = "UTF-8", latin1 = "Latin-1", ascii = "ASCII"
  }

  /// What TERM says; empty where it says nothing.
  package let name: String
  /// The terminal that it is drawn on as, where its own name is not known here.
  package let relative: String?
  /// The description is one that the program carries, for the system has none.
  package let isCarried: Bool
  /// Why no picture can be drawn on it; nil where one can.
  package let error: ConsoleError?
  /// Its columns and rows; none where it does not tell.
  package let size: Size
  /// How many colours its description has.
  package let colours: Int
  /// How it is written to, as the locale says.
  package let letters: Encoding
  /// Whether it is asked to report the mouse.
  package let hasMouse: Bool

  /// Looks at the terminal that the process was started from.
  package init() {
    let name = String(cString: ct_term())
    let survey = ct_capabilities()
    self.name = name
    let used = String(cString: ct_term())
    relative = used == name ? nil : used
    isCarried = survey.builtin
    error = ConsoleError(survey.start)
    size = Size(columns: Int(survey.columns), rows: Int(survey.rows))
    colours = Int(survey.colours)
    letters = survey.utf8 ? .utf8 : survey.latin1 ? .latin1 : .ascii
    hasMouse = survey.mouse
  }
}
