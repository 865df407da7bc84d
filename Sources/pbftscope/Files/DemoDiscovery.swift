internal import Language
internal import Platform
internal import Scenarios
internal import Screens

/// The pages that can be opened without leaving: those beside the opened file, then the demos, then those that
/// show what a rule is for.
///
/// The demos lie in `demos` beside the opened file or in the present folder; where there are none, they are those
/// that the program carries.
func findDemos(beside file: String?) -> [DemoFile] {
  let beside = file.map(folder(of:))
  var folders = ["demos"]
  if let beside {
    folders.insert(inside(beside, "demos"), at: 0)
    // Opened was one of them, or one of a folder in theirs.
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

/// Whether a folder lies in that of the demos.
private func isPart(_ folder: String) -> Bool {
  DemoFile.Kind.allCases.contains { !$0.folder.isEmpty && $0.folder == lastName(of: folder) }
}

extension DemoFile {
  init(_ page: BuiltInScenario) {
    self.init(name: page.name, path: page.path, kind: page.kind, text: page.text)
  }

  /// What a text says of itself; nil is one that cannot be read.
  fileprivate init(name: String, path: String, kind: Kind, text: String?) {
    let scenario = text.flatMap { try? Scenario(parsing: $0) }
    let isPage = scenario.map { $0.session == nil } ?? false
    self.init(
      name: name, path: path, title: scenario?.title ?? "",
      stops: isPage ? scenario?.stopCount : nil, kind: kind, topics: scenario?.about.topics ?? [],
      exercise: scenario.flatMap(ExerciseIdentity.init))
  }
}

/// How a file is named among the demos, where it is one of them.
func demoPath(of path: String, among demos: [DemoFile]) -> String {
  let place = SessionFile.place(of: path)
  return demos.first { SessionFile.place(of: $0.path) == place }?.path ?? path
}

/// More files of a folder than these are not looked at.
private let mostPages = 200
/// A longer page is a session, and is not read only for its title.
private let longestDemo = 100_000

private func place(_ folder: String) -> String { SessionFile.place(of: folder) }

/// The name of a folder, where it stands now.
private func lastName(of folder: String) -> String {
  URL(fileURLWithPath: folder).lastPathComponent
}

func inside(_ folder: String, _ name: String) -> String {
  folder == "." ? name : folder.hasSuffix("/") ? folder + name : "\(folder)/\(name)"
}

/// The names of the pages in a folder, in order.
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
