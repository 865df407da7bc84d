internal import Language
internal import Platform
internal import Scenarios
internal import Screens

/// Lists the scenarios that the app offers: those in the opened file's folder, followed by the
/// demos.
///
/// The demos come from a `demos` folder beside the opened file or in the current folder. If there
/// is none, the built-in demos are used.
func findDemos(beside file: String?) -> [DemoFile] {
  let beside = file.map(folder(of:))
  var folders = ["demos"]
  if let beside {
    folders.insert(inside(beside, "demos"), at: 0)
    // The opened file may itself be in the demos folder or in one of its subfolders.
    folders.insert(beside, at: 0)
    if isPart(beside) { folders.insert(folder(of: beside), at: 0) }
  }
  let demos = folders.first { !pages(in: inside($0, "rules")).isEmpty }
  var found: [DemoFile] = []
  if let beside, !isPart(beside), place(beside) != demos.map(place) {
    found += read(beside, .lesson)
  }
  guard let demos else { return found + BuiltInScenario.all.map(DemoFile.init) }
  return found
    + DemoFile.Kind.allCases.flatMap {
      read($0.folder.isEmpty ? demos : inside(demos, $0.folder), $0)
    }
}

/// Whether the folder is named like a subfolder of `demos`, such as `rules`.
private func isPart(_ folder: String) -> Bool {
  DemoFile.Kind.allCases.contains { !$0.folder.isEmpty && $0.folder == lastName(of: folder) }
}

extension DemoFile {
  init(_ page: BuiltInScenario) {
    self.init(name: page.name, path: page.path, kind: page.kind, text: page.text)
  }

  /// Creates an entry from the metadata in a scenario's text; `text` is nil if the file was not
  /// read.
  fileprivate init(name: String, path: String, kind: Kind, text: String?) {
    let scenario = text.flatMap { try? Scenario(parsing: $0) }
    let isPage = scenario.map { $0.session == nil } ?? false
    self.init(
      name: name, path: path, title: scenario?.title ?? "",
      stops: isPage ? scenario?.stopCount : nil, kind: kind, topics: scenario?.about.topics ?? [],
      exercise: scenario.flatMap(ExerciseIdentity.init))
  }
}

/// Returns the path under which a file is listed among the demos, or `path` unchanged if it is not
/// listed.
func demoPath(of path: String, among demos: [DemoFile]) -> String {
  let place = SessionFile.place(of: path)
  return demos.first { SessionFile.place(of: $0.path) == place }?.path ?? path
}

/// The maximum number of scenario files listed from one folder.
private let mostPages = 200
/// The size above which a file is assumed to be a session, and is not read just to get its title.
private let longestDemo = 100_000

private func place(_ folder: String) -> String { SessionFile.place(of: folder) }

/// Returns the last component of a folder's path, resolved against the current folder.
private func lastName(of folder: String) -> String {
  URL(fileURLWithPath: folder).lastPathComponent
}

func inside(_ folder: String, _ name: String) -> String {
  folder == "." ? name : folder.hasSuffix("/") ? folder + name : "\(folder)/\(name)"
}

/// Returns the sorted names of the scenario files in a folder.
private func pages(in folder: String) -> [String] {
  let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
  return Array(
    names.filter { $0.hasSuffix(".pbft") && !$0.hasPrefix(".") }.sorted(by: comesBefore)
      .prefix(mostPages))
}

private func read(_ folder: String, _ kind: DemoFile.Kind) -> [DemoFile] {
  pages(in: folder).map { name in
    let path = inside(folder, name)
    var status = stat()
    let isShort = stat(path, &status) == 0 && status.st_size <= longestDemo
    let text = isShort && (try? SessionFile.checkHasEnd(path)) != nil ? try? readText(path) : nil
    return DemoFile(name: String(name.dropLast(5)), path: path, kind: kind, text: text)
  }
}
