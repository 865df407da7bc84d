internal import PBFT
package import Simulation

/// Compares a cluster's settings with their defaults.
extension Configuration {
  /// The settings that differ from the defaults of this protocol, and the protocol unless it is PBFT.
  package var changedSettings: [Setting] {
    var defaults: Configuration = Configuration()
    defaults.settings = Settings(of: settings.protocol, like: defaults.settings)
    return Setting.allCases.filter {
      guard let value = $0.serialisedValue(in: self) else { return false }
      return $0 == .protocol || value != $0.serialisedValue(in: defaults)
    }
  }

  /// Returns those of the changed settings that another cluster does not share.
  package func changedSettings(since other: Configuration) -> [Setting] {
    changedSettings.filter { $0.text(in: self) != $0.text(in: other) }
  }

  /// Returns some settings as they are typed, such as `n=7 batch=4`.
  package func text(of settings: [Setting]) -> String {
    settings.map { "\($0.keyword)=\($0.text(in: self))" }.joined(separator: " ")
  }

  /// Returns the cluster with some settings at their defaults; nil if that is this one or invalid.
  package func resetting(_ reset: [Setting]) -> Configuration? {
    let changed: [Setting] = changedSettings
    guard changed.contains(where: reset.contains) else { return nil }
    let kept: [Setting] = changed.filter { !reset.contains($0) }
    var result: Configuration? =
      kept.isEmpty
      ? Configuration() : try? Configuration(parsing: text(of: kept), base: Configuration())
    result?.settings.emulatedRelease = settings.emulatedRelease
    return result
  }
}
