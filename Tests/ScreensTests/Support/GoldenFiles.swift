import Cells
import GoldenSupport
import Testing

/// Checks that a screen's text matches the named golden file.
func expectGolden(
  _ screen: CellBuffer, _ name: String, sourceLocation: SourceLocation = #_sourceLocation
) throws {
  try expectGolden(screen.text, name, sourceLocation: sourceLocation)
}

/// Checks that a text matches the named golden file.
func expectGolden(
  _ text: String, _ name: String, sourceLocation: SourceLocation = #_sourceLocation
) throws {
  try expectGolden(
    text + "\n", at: "Tests/ScreensTests/Golden/\(name).txt", sourceLocation: sourceLocation)
}
