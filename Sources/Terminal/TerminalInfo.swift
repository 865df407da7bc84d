internal import CTerminal
package import Cells

/// The terminal's capabilities, as far as they can be detected without drawing on it.
package struct TerminalInfo: Sendable {
  /// The character encoding of the output to the terminal.
  package enum Encoding: String, Sendable {
    case utf8 = "UTF-8", latin1 = "Latin-1", ascii = "ASCII"
  }

  /// The value of TERM; empty if it is not set.
  package let name: String
  /// The terminal type used as a substitute when terminfo does not know TERM; nil if no substitute
  /// is used.
  package let fallbackTerminalType: String?
  /// Whether the program uses a built-in terminal description because the system has none.
  package let usesBuiltInTerminfo: Bool
  /// The reason why the terminal cannot show the full-screen interface; nil if it can.
  package let error: ConsoleError?
  /// The terminal's size; zero if the terminal does not report it.
  package let size: Size
  /// The number of colours that the terminal's terminfo description lists.
  package let colourCount: Int
  /// The output encoding, taken from the locale.
  package let encoding: Encoding
  /// Whether the terminal supports mouse reporting.
  package let supportsMouse: Bool

  /// Draws and erases `●`, and returns how many cells it took; nil if the terminal does not say.
  package func measureSymbolWidth() -> Int? {
    guard error == nil, encoding == .utf8, case let width = ct_symbol_width(), width > 0 else {
      return nil
    }
    return Int(width)
  }

  /// Inspects the process's controlling terminal.
  package init() {
    let name = String(cString: ct_term())
    let capabilities = ct_capabilities()
    self.name = name
    let effectiveName = String(cString: ct_term())
    fallbackTerminalType = effectiveName == name ? nil : effectiveName
    usesBuiltInTerminfo = capabilities.builtin
    error = ConsoleError(capabilities.start)
    size = Size(columns: Int(capabilities.columns), rows: Int(capabilities.rows))
    colourCount = Int(capabilities.colours)
    encoding = capabilities.utf8 ? .utf8 : capabilities.latin1 ? .latin1 : .ascii
    supportsMouse = capabilities.mouse
  }
}
