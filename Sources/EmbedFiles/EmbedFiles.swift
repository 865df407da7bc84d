import Foundation
import PackagePlugin

/// A build plugin that embeds text files in a target, as `Embedded.files`.
///
/// The executable gets the scenarios in `demos` and the hash of the current Git commit. A library
/// gets the HTML, CSS and JavaScript files in its `Assets` folder.
@main
struct EmbedFiles: BuildToolPlugin {
  func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
    let project: URL = context.package.directoryURL
    let isExecutable: Bool = target.sourceModule?.kind == .executable
    let folder: URL = project.appending(
      path: isExecutable ? "demos" : "Sources/\(target.name)/Assets")
    let fileExtensions: [String] = isExecutable ? [".pbft"] : [".html", ".css", ".js"]
    let files: [String] = try FileManager.default.subpathsOfDirectory(atPath: folder.path)
      .filter { fileExtensions.contains(where: $0.hasSuffix) }.sorted()
    let output: URL = context.pluginWorkDirectoryURL.appending(path: "Embedded.swift")
    let reflog: URL? = isExecutable ? Self.reflog(of: project) : nil
    return [
      .buildCommand(
        displayName: "Embedding \(files.count) files in \(target.name)",
        executable: URL(fileURLWithPath: "/bin/sh"),
        arguments: [
          "-c", Self.script, "sh", output.path, folder.path, isExecutable ? project.path : "",
        ]
          + files,
        inputFiles: files.map { folder.appending(path: $0) } + [reflog].compactMap { $0 },
        outputFiles: [output])
    ]
  }

  /// Returns the URL of Git's reflog for HEAD, or nil if that file does not exist.
  ///
  /// The file changes with every commit and checkout.
  private static func reflog(of project: URL) -> URL? {
    var folder = project.appending(path: ".git")
    // In a worktree, `.git` is a file that names the real Git directory: `gitdir: /…`.
    if let link = try? String(contentsOf: folder, encoding: .utf8), link.hasPrefix("gitdir: ") {
      let path = link.dropFirst(8).trimmingCharacters(in: .newlines)
      folder = URL(fileURLWithPath: path, relativeTo: project)
    }
    let reflog = folder.appending(path: "logs/HEAD")
    return FileManager.default.fileExists(atPath: reflog.path) ? reflog : nil
  }

  /// The shell script that generates the Swift file `$1` from the files in folder `$2`.
  ///
  /// If `$3` names a repository, its current commit is embedded too.
  private static let script = """
    set -eu
    output=$1; folder=$2; project=$3; shift 3
    {
      printf 'enum Embedded {\\n'
      if [ -n "$project" ]; then
        commit=$(git -C "$project" rev-parse --short=9 HEAD 2>/dev/null) || commit=
        printf '  static let commit = "%s"\\n' "$commit"
      fi
      printf '  static let files: [(path: String, text: String)] = [\\n'
      for file; do
        printf '("%s", ####\"""\\n' "$file"
        cat "$folder/$file"
        printf '\\n\"""####),\\n'
      done
      printf '  ]\\n}\\n'
    } > "$output"
    """
}
