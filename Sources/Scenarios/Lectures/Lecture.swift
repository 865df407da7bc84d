package import Language

/// A series of lessons and questions, each of which has a cluster of its own.
package struct Lecture: Sendable {
  package struct Part: Hashable, Sendable {
    package enum Source: Hashable, Sendable {
      case builtIn(name: String)
      case file(path: String)
    }

    package var scenario: Scenario
    /// The lesson or file that holds only this part; nil if it is written in place.
    package var source: Source?
    /// The file that its line numbers refer to.
    package var path: String

    package init(_ scenario: Scenario, source: Source? = nil, path: String = "") {
      self.scenario = scenario
      self.source = source
      self.path = path
    }

    package var title: String { scenario.title ?? "A lesson" }
  }

  package static let defaultTitle: String = "A lecture on PBFT"

  package var title: String
  package var metadata: Scenario.Metadata = Scenario.Metadata()
  package var parts: [Part]
}
