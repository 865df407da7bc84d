package import Language
internal import Simulation

/// Why a key, a click or a line could not be carried out.
///
/// It is thrown up to the function that received the input, which passes it to `Model.report`.
package enum InputRefusal: Error, Hashable, Sendable {
  /// The line cannot be read, and the prompt points at the column.
  indirect case syntax(LanguageError)
  /// The line has to be changed, so the reason belongs at the prompt alone.
  case line(String)
  /// What the user asked for is impossible now, or has failed.
  case action(String)

  init(_ reason: String) { self = .action(reason) }

  init(_ error: CommandError) { self = .action(error.description) }

  package var reason: String {
    switch self {
    case .syntax(let error): error.message
    case .line(let reason), .action(let reason): reason
    }
  }
}
