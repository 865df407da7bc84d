internal import CTerminal
package import Cells

/// The terminal's apparent capabilities, detected without drawing on it.
package struct TerminalInfo: Sendable {
  /// The character encoding in which the terminal is written to.
  package enum Encoding: String, Sendable {
    case utf8 = "UTF-8", latin1 = "Latin-1", ascii = "ASCII"
  }

  /// The value of TERM; empty if it is not set.
  package let name: String
  /// The related terminal type that is used instead if TERM is unknown; otherwise nil.
  package let relative: String?
  /// Whether the program uses a built-in terminal description because the system has none.
  package let isCarried: Bool
  /// The reason why the terminal cannot show the full-screen interface; nil if it can.
  package let error: ConsoleError?
  /// The terminal's size; zero if the terminal does not report it.
  package let size: Size
  /// The number of colours in the terminal's description.
  package let colours: Int
  /// The output encoding, taken from the locale.
  package let letters: Encoding
  /// Whether the terminal supports mouse reporting.
  package let hasMouse: Bool

  /// Inspects the process's controlling terminal.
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
