internal import Language
internal import PBFT
internal import Simulation

extension Configuration {
  /// Disables the rules named by `--without`; each element is a rule name or a comma-separated list
  /// of names.
  mutating func disableRules(_ names: [String]) throws {
    for name in names {
      do throws(LanguageError) {
        let parsedConfiguration = try Configuration(parsing: "without=\(name)", base: self)
        for rule in parsedConfiguration.settings.rulesOff.rules { settings.rulesOff.insert(rule) }
      } catch {
        throw fail("--without: \(error.message)")
      }
    }
  }
}
