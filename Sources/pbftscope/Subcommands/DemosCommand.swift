internal import ArgumentParser
internal import Language
internal import Platform
internal import Screens

/// `pbftscope demos`: lists or copies the built-in scenarios.
struct DemosCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "demos",
    abstract: "List the built-in demos by topic, or copy them.",
    discussion: """
      You can open a demo by its name from any folder. Copy the demos to edit them.

      EXAMPLES:
        pbftscope 2-primary-crash
        pbftscope demos --copy my-demos
      """)

  @Option(
    help: "Copy the demos into this folder, creating it if needed. Existing files are kept.",
    completion: .directory)
  var copy: String?

  func run() throws {
    guard let copy else { return try list() }
    guard !copy.isEmpty else { throw fail("--copy \"\": expected the name of a folder") }
    let missing = BuiltInScenario.all.filter { access(inside(copy, $0.file), F_OK) != 0 }
    for page in missing {
      let path = inside(copy, page.file)
      try makeFolder(folder(of: path))
      let file = try OutputFile(path, isSession: true)
      file.write(page.text)
      try file.finish()
    }
    var output = LineWriter()
    let others = BuiltInScenario.all.count - missing.count
    output.write(
      "\(missing.count) demos written" + (others == 0 ? "" : ", \(others) already existed"))
    if let first = BuiltInScenario.all.first {
      output.write("open one: pbftscope \(shellWord(inside(copy, first.file)))")
    }
    try output.finish()
  }

  /// Prints the demos under topic headings on a terminal, or with the topic at the end of each line
  /// in a pipe.
  private func list() throws {
    let pages: [BuiltInScenario] = BuiltInScenario.all
    let demos: [DemoFile] = pages.map(DemoFile.init)
    let hasHeadings: Bool = isatty(STDOUT_FILENO) == 1
    var output = LineWriter()
    if hasHeadings {
      output.write("Open a demo with `pbftscope NAME`, then press Space to go through it.")
    }
    for (group, places) in DemoGroup.sorting(demos) {
      let width: Int = places.map { pages[$0].word.count }.max() ?? 0
      if hasHeadings { output.write(lines: "\n\(group.title)") }
      for place in places {
        let line: String = pages[place].word.padded(width + 2) + demos[place].title
        output.write(hasHeadings ? "  \(line)" : "\(line)  [\(group.title)]")
      }
    }
    try output.finish()
  }
}
