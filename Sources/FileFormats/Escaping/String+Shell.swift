extension String {
  /// The text as one word of a POSIX shell, in single quotes if it needs them.
  ///
  /// A `~` does not cause quoting, so the shell may still expand it.
  package var quotedForShell: String {
    let hasOnlySafeCharacters: Bool = unicodeScalars.allSatisfy {
      $0.properties.isAlphabetic || ("0"..."9").contains($0)
        || "/._-+,:@%~".unicodeScalars.contains($0)
    }
    if hasOnlySafeCharacters, !isEmpty { return self }
    var output: String = "'"
    for scalar in unicodeScalars {
      if scalar == "'" { output += #"'\''"# } else { output.unicodeScalars.append(scalar) }
    }
    return output + "'"
  }
}
