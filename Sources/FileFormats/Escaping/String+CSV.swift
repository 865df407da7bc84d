internal import Language

extension String {
  /// The characters with which a spreadsheet starts a formula, and their full-width forms.
  private static let formulaSigns: Set<Unicode.Scalar> = Set("=+-@＝＋－＠".unicodeScalars)

  /// The text as one field on one line, with an apostrophe before anything that could start a formula.
  ///
  /// Some spreadsheets split rows at semicolons or tabs, so a cell can also start after those.
  package var escapedForCSV: String {
    var field: String.UnicodeScalarView = String.UnicodeScalarView()
    var (mayStartCell, needsQuotes): (Bool, Bool) = (true, false)
    for scalar in escapingControls.unicodeScalars {
      let isLeadingBlank: Bool = field.isEmpty && scalar.properties.isWhitespace
      if isLeadingBlank || (mayStartCell && Self.formulaSigns.contains(scalar)) {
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
