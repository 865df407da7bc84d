import Foundation
import PackagePlugin

/// A build plugin that embeds the scenarios in `demos`, and the current commit, in the executable.
@main
struct EmbedDemos: BuildToolPlugin {
  func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
    let project = context.package.directoryURL
    let demos = project.appending(path: "demos")
    let pages = try FileManager.default.subpathsOfDirectory(atPath: demos.path)
      .filter { $0.hasSuffix(".pbft") }.sorted()
    let output = context.pluginWorkDirectoryURL.appending(path: "Embedded.swift")
    let journal = Self.journal(of: project)
    return [
      .buildCommand(
        displayName: "Embedding \(pages.count) demos",
        executable: URL(fileURLWithPath: "/bin/sh"),
        arguments: ["-c", Self.script, "sh", output.path, project.path] + pages,
        inputFiles: pages.map { demos.appending(path: $0) } + [journal].compactMap { $0 },
        outputFiles: [output])
    ]
  }

  /// What changes with every commit and checkout; nil where the project came without its history.
  private static func journal(of project: URL) -> URL? {
    var folder = project.appending(path: ".git")
    // Of a worktree this is a file that says where its own part of the history is: `gitdir: /…`.
    if let link = try? String(contentsOf: folder, encoding: .utf8), link.hasPrefix("gitdir: ") {
      let path = link.dropFirst(8).trimmingCharacters(in: .newlines)
      folder = URL(fileURLWithPath: path, relativeTo: project)
    }
    let journal = folder.appending(path: "logs/HEAD")
    return FileManager.default.fileExists(atPath: journal.path) ? journal : nil
  }

  /// Writes one Swift file: `$1` is its path, `$2` the project, the rest are the pages.
  private static let script = """
    set -eu
    output=$1; project=$2; shift 2
    commit=$(git -C "$project" rev-parse --short=9 HEAD 2>/dev/null) || commit=
    {
      printf 'enum Embedded {\\n  static let commit = "%s"\\n' "$commit"
      printf '  static let pages: [(path: String, text: String)] = [\\n'
      for page; do
        printf '("%s", ####\"""\\n' "$page"
        cat "$project/demos/$page"
        printf '\\n\"""####),\\n'
      done
      printf '  ]\\n}\\n'
    } > "$output"
    """
}
