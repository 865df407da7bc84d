package import Simulation

/// What help, completion and the manual say about one keyword of the language.
package struct CommandGuide: Sendable {
  /// The heading under which help and the manual list a command.
  package enum Topic: String, Sendable, CaseIterable {
    case running = "Running"
    case replicas = "Replicas"
    case byzantine = "Byzantine"
    case network = "Network"
    case messages = "Single messages"
    case timeTravel = "Time travel"
    case questions = "Questions"
    case display = "Display"
    case teaching = "Teaching"
    case program = "Program"
    case lessonLines = "Lesson lines"
    case exerciseLines = "Exercise lines"
  }

  /// The keyword, such as `crash` or `not yet`.
  package let name: String
  /// The syntax, one line for each form.
  package private(set) var syntax: [String]
  /// What the keyword does, short enough for the list of completions.
  package private(set) var summary: String
  /// Further sentences for help and the manual.
  package let details: String?
  /// Examples separated by `;`, with variables such as `$replica` that the cluster fills in.
  package private(set) var exampleTemplate: String
  /// The commands after which the first example works, in the same notation.
  package let setUpTemplate: String
  package let requirement: Requirement?
  /// The command's topic; nil for a condition or a keyword within a command.
  package var topic: Topic?
  /// Whether the command works at the prompt but not in a file.
  package var isInteractive: Bool = false

  /// Whether the line works in a file but not at the prompt.
  package var isFileOnly: Bool { topic == .lessonLines || topic == .exerciseLines }

  package var takesArguments: Bool { syntax != [name] }

  /// The completion for the keyword; nil if it cannot be typed at the prompt of this cluster.
  package func completion(in world: World) -> Completion? {
    isFileOnly || requirement?.isMet(in: world) == false ? nil : Completion(name, summary)
  }

  /// Adds another meaning of the same keyword, such as `load FILE` to `load TIME`.
  package mutating func merge(_ other: CommandGuide) {
    syntax += other.syntax
    summary += ", or " + other.summary
    exampleTemplate += ";" + other.exampleTemplate
  }
}

extension CommandGuide {
  /// Describes a word that the prompt reads before the grammar.
  package init(word: String, syntax: String, summary: String, topic: Topic) {
    self.init(
      name: word, syntax: [syntax], summary: summary, details: nil, exampleTemplate: "",
      setUpTemplate: "", requirement: nil, topic: topic, isInteractive: true)
  }
}
