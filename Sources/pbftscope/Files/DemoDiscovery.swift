internal import Language
internal import Platform
internal import Scenarios
internal import Screens

/// Lists the scenarios that the app offers: those in the opened file's folder, followed by the
/// demos.
///
/// The demos come from the first of these folders that has scenarios in a `rules` subfolder:
/// - the opened file's folder (or its parent, for a file in a subfolder such as `rules`)
/// - a `demos` folder beside the opened file
/// - `./demos`
///
/// If none does, the built-in demos are used.
func findDemos(beside file: String?) -> [DemoFile] {
  let openedFileFolder = file.map(folder(of:))
  var candidateFolders = ["demos"]
  if let openedFileFolder {
    candidateFolders.insert(joinPath(openedFileFolder, "demos"), at: 0)
    // The opened file may itself be in the demos folder or in one of its subfolders.
    candidateFolders.insert(openedFileFolder, at: 0)
    if isDemoSubfolder(openedFileFolder) {
      candidateFolders.insert(folder(of: openedFileFolder), at: 0)
    }
  }
  let demosFolder = candidateFolders.first { !scenarioFileNames(in: joinPath($0, "rules")).isEmpty }
  var siblingScenarios: [DemoFile] = []
  if let openedFileFolder, !isDemoSubfolder(openedFileFolder),
    resolvedFolder(openedFileFolder) != demosFolder.map(resolvedFolder)
  {
    siblingScenarios += readDemoFiles(openedFileFolder, .lesson)
  }
  guard let demosFolder else { return siblingScenarios + BuiltInScenario.all.map(DemoFile.init) }
  return siblingScenarios
    + DemoFile.Kind.allCases.flatMap {
      readDemoFiles($0.folder.isEmpty ? demosFolder : joinPath(demosFolder, $0.folder), $0)
    }
}

/// Whether the folder is named like a subfolder of `demos`, such as `rules`.
private func isDemoSubfolder(_ folder: String) -> Bool {
  DemoFile.Kind.allCases.contains { !$0.folder.isEmpty && $0.folder == lastComponent(of: folder) }
}

extension DemoFile {
  init(_ scenario: BuiltInScenario) {
    self.init(name: scenario.name, path: scenario.path, kind: scenario.kind) { scenario.text }
  }
}

/// Returns the path under which `demos` lists the file at `path`, or `path` itself if the file is
/// not listed.
func demoPath(of path: String, among demos: [DemoFile]) -> String {
  let resolvedPath = SessionFile.absolutePath(of: path)
  return demos.first { SessionFile.absolutePath(of: $0.path) == resolvedPath }?.path ?? path
}

/// The maximum number of scenario files listed from one folder.
private let maxScenariosPerFolder = 200
/// The size of the largest file that is read to find its title.
///
/// Larger files are assumed to be saved sessions, and are listed without a title.
private let maxDemoBytes = 100_000

private func resolvedFolder(_ folder: String) -> String { SessionFile.absolutePath(of: folder) }

/// Returns the folder's name; for `.`, this is the name of the working directory.
private func lastComponent(of folder: String) -> String {
  URL(fileURLWithPath: folder).lastPathComponent
}

func joinPath(_ folder: String, _ name: String) -> String {
  folder == "." ? name : folder.hasSuffix("/") ? folder + name : "\(folder)/\(name)"
}

/// Returns the sorted names of a folder's scenario files, up to `maxScenariosPerFolder` of them.
private func scenarioFileNames(in folder: String) -> [String] {
  let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
  return Array(
    names.filter { $0.hasSuffix(".pbft") && !$0.hasPrefix(".") }.sortedByNumber { $0 }
      .prefix(maxScenariosPerFolder))
}

private func readDemoFiles(_ folder: String, _ kind: DemoFile.Kind) -> [DemoFile] {
  scenarioFileNames(in: folder).map { name in
    let path = joinPath(folder, name)
    return DemoFile(name: String(name.dropLast(5)), path: path, kind: kind) {
      var status = stat()
      let isSmallEnoughToRead = stat(path, &status) == 0 && status.st_size <= maxDemoBytes
      return isSmallEnoughToRead && (try? SessionFile.rejectSpecialFile(path)) != nil
        ? try? readText(path).text : nil
    }
  }
}
