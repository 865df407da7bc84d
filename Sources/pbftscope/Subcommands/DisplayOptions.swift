internal import ArgumentParser
internal import Cells
internal import Screens

/// The command-line options for the display and the mouse.
///
/// An omitted option takes its value from the settings file.
struct DisplayOptions: ParsableArguments {
  @Flag(
    inversion: .prefixedNo,
    help: "Read commands and print plain text, for screen readers, dumb terminals and pipes.")
  var plain: Bool?

  @Option(
    help: "dark, light, high-contrast or mono. Default: match the terminal's background.",
    completion: .theme)
  var theme: String?

  @Flag(inversion: .prefixedNo, help: "Draw with ASCII only.")
  var ascii: Bool?

  @Flag(inversion: .prefixedNo, help: "Handle mouse clicks. Turn this off to select text.")
  var mouse: Bool?

  @Flag(inversion: .prefixedNo, help: "Animate messages and timers between events.")
  var motion: Bool?

  /// Returns the preferences from the settings file, overridden by these options.
  func preferences() throws -> ResolvedPreferences {
    let file = SettingsFile()
    var displayPreferences = file.displayPreferences
    if let theme {
      guard let chosenTheme = Themes.named(theme) else {
        throw ValidationError(
          "there is no theme \"\(theme)\"; the themes are "
            + Themes.all.map(\.name).joined(separator: ", "))
      }
      displayPreferences.theme = chosenTheme
    }
    displayPreferences.isPlain = plain ?? displayPreferences.isPlain
    displayPreferences.isASCIIOnly = ascii ?? displayPreferences.isASCIIOnly
    displayPreferences.capturesMouse = mouse ?? displayPreferences.capturesMouse
    displayPreferences.isAnimated = motion ?? displayPreferences.isAnimated
    return ResolvedPreferences(
      displayPreferences: displayPreferences, settingsErrors: file.problems)
  }
}
