internal import Language

extension String {
  /// The characters with which a spreadsheet starts a formula, and their full-width forms.
  private static let formulaPrefixes: Set<Unicode.Scalar> = Set("=+-@＝＋－＠".unicodeScalars)

  /// The text escaped as a single-line CSV field.
  ///
  /// An apostrophe is inserted before leading white space, and before a character that a
  /// spreadsheet could read as the start of a formula. A formula may also follow a semicolon or
  /// tab, because some spreadsheets start a new cell there.
  package var escapedForCSV: String {
    var field: String.UnicodeScalarView = String.UnicodeScalarView()
    var (mayStartCell, needsQuotes): (Bool, Bool) = (true, false)
    for scalar in escapingControlCharacters.unicodeScalars {
      let isLeadingBlank: Bool = field.isEmpty && scalar.properties.isWhitespace
      if isLeadingBlank || (mayStartCell && Self.formulaPrefixes.contains(scalar)) {
        field.append("'")
      }
      let isSeparator: Bool = scalar == ";" || scalar == "\t"
      mayStartCell =
        isSeparator
        || (mayStartCell && !isLeadingBlank && (scalar == "\"" || scalar.properties.isWhitespace))
      needsQuotes = needsQuotes || isSeparator || scalar == "," || scalar == "\""
      if scalar == "\"" { field.append(scalar) }
      field.append(scalar)
    }
    return needsQuotes ? "\"\(String(field))\"" : String(field)
  }
}
