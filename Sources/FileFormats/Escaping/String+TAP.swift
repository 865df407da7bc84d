internal import Language

extension String {
  /// The text as the description of a test in the Test Anything Protocol.
  ///
  /// It stays on one line and cannot start a `# TODO` or `# SKIP` directive, which would turn a
  /// failure into a pass.
  package var escapedForTAP: String {
    var output: String = ""
    for scalar in escapingControlCharacters.unicodeScalars {
      if scalar == "\\" || scalar == "#" { output += "\\" }
      output.unicodeScalars.append(scalar)
    }
    return output
  }
}
