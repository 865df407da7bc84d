extension Model {
  /// Applies the user's display and input preferences, except `isASCIIOnly`.
  package mutating func applyPreferences(_ displayPreferences: DisplayPreferences) {
    if let theme = displayPreferences.theme { preferences.theme = theme }
    preferences.themeFollowsTerminal = displayPreferences.theme == nil
    preferences.showsAnimations = displayPreferences.isAnimated ?? true
    preferences.capturesMouse = displayPreferences.capturesMouse ?? true
    preferences.speed = displayPreferences.playbackSpeed ?? .normal
    preferences.keys = displayPreferences.keys
  }
}
