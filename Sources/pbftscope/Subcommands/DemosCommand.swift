internal import ArgumentParser
internal import Language
internal import Platform
internal import Screens

/// `pbftscope demos`: lists or copies the built-in scenarios.
struct DemosCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "demos",
    abstract: "List or search the built-in demos, or copy them.",
    discussion: """
      You can open a demo by its name from any folder. Copy the demos to edit them.

      EXAMPLES:
        pbftscope 2-primary-crash
        pbftscope demos why does the timeout double
        pbftscope demos --copy my-demos
      """)

  @Argument(help: "A question or keywords. The best lessons are listed first.")
  var words: [String] = []

  // The folder to copy the demos into, or nil to list them instead.
  @Option(
    help: "Copy the demos into this folder, creating it if needed. Existing files are kept.",
    completion: .directory)
  var copy: String?

  func run() throws {
    guard let copy else { return try words.isEmpty ? list() : search() }
    guard words.isEmpty else { throw fail("--copy copies every demo; leave out the search words") }
    guard !copy.isEmpty else { throw fail("--copy \"\": expected the name of a folder") }
    let missingDemos: [BuiltInScenario] = BuiltInScenario.all.filter {
      access(joinPath(copy, $0.relativePath), F_OK) != 0
    }
    for scenario in missingDemos {
      let path = joinPath(copy, scenario.relativePath)
      try makeFolder(folder(of: path))
      let file = try OutputFile(path, isSession: true)
      file.write(scenario.text)
      try file.finishAndReport()
    }
    var output = LineWriter()
    let existingCount = BuiltInScenario.all.count - missingDemos.count
    output.write(
      "\(missingDemos.count) demos written"
        + (existingCount == 0 ? "" : ", \(existingCount) already existed"))
    if let first = BuiltInScenario.all.first {
      output.write("open one: pbftscope \(shellQuoted(joinPath(copy, first.relativePath)))")
    }
    try output.finish()
  }

  /// Prints the list of demos.
  ///
  /// On a terminal the demos are grouped under topic headings; otherwise each line ends with its
  /// topic.
  private func list() throws {
    let scenarios: [BuiltInScenario] = BuiltInScenario.all
    let demos: [DemoFile] = scenarios.map(DemoFile.init)
    let hasHeadings: Bool = isatty(STDOUT_FILENO) == 1
    var output = LineWriter()
    if hasHeadings {
      output.write("Open a demo with `pbftscope NAME`, then press Space to go through it.")
    }
    for (group, indices) in DemoGroup.nonEmptyGroups(of: demos) {
      let width: Int = indices.map { scenarios[$0].qualifiedName.count }.max() ?? 0
      if hasHeadings { output.write(lines: "\n\(group.title)") }
      for index in indices {
        let line: String = scenarios[index].qualifiedName.padded(width + 2) + demos[index].title
        output.write(hasHeadings ? "  \(line)" : "\(line)  [\(group.title)]")
      }
    }
    try output.finish()
  }
}

extension DemosCommand {
  /// Prints the demos that match the search words, and exits with 1 if there are none.
  private func search() throws {
    let scenarios: [BuiltInScenario] = BuiltInScenario.all
    let demos: [DemoFile] = scenarios.map(DemoFile.init)
    let query: String = words.joined(separator: " ")
    let indices: [Int] = CourseSearch(demos).matches(query)
    guard let width = indices.map({ scenarios[$0].qualifiedName.count }).max() else {
      StandardStreams.writeMessage(
        "pbftscope: no demo matches \(quoted(query)); try other words, or `pbftscope demos` for the whole list"
      )
      throw ExitCode(1)
    }
    var output: LineWriter = LineWriter()
    for index in indices {
      output.write(scenarios[index].qualifiedName.padded(width + 2) + demos[index].title)
    }
    try output.finish()
  }
}
