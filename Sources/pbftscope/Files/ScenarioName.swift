internal import Language
internal import Platform

/// What the user means by a name: a file by its path, or a demo by its name or number.
///
/// The `.pbft` extension and a leading `demos/` can be omitted. A local file takes precedence over a
/// built-in scenario, unless it is a saved session.
struct ScenarioName {
  /// A path from which `readText` reads the scenario; the name itself if nothing matches.
  let path: String
  /// The built-in scenario, if that is what the name means.
  private(set) var builtIn: BuiltInScenario?
  /// Says which is meant, if the name fits both a built-in scenario and a different local file.
  private(set) var remark: String?

  /// `isOtherFile` recognises further files that must not stand in for a built-in scenario.
  init(_ name: String, isOtherFile: (String) -> Bool = { _ in false }) {
    let candidates: [String] = [
      name, name + scenarioExtension, "demos/\(name)\(scenarioExtension)",
    ]
    let files: [String] = candidates.filter { access($0, F_OK) == 0 }
    guard let scenario = BuiltInScenario(namedOrNumbered: name) else {
      path = files.first ?? name
      return
    }
    // With its extension, a name such as `2-primary-crash.pbft` is that of a file.
    let fileName: String? = name.hasSuffix(scenarioExtension) && name != scenario.path ? name : nil
    let local: String? = files.first {
      !isFolder($0) && !isOtherFile($0) && ($0 == fileName || !Self.isSavedSession($0))
    }
    if let local {
      path = local
      if local != fileName { remark = scenario.remark(onStandIn: local) }
      return
    }
    builtIn = scenario
    // `readText` prefers a file, so take a spelling that no file has.
    let spellings: [String] = [
      scenario.path, scenario.qualifiedName, "demos/\(scenario.qualifiedName)",
    ]
    path = spellings.first { access($0, F_OK) != 0 } ?? scenario.path
    remark = files.first { !isFolder($0) }.map {
      "\(name) is the built-in demo; for the file, write ./\($0)"
    }
  }

  /// Returns the argument that opens a file, whose name may be that of a built-in scenario.
  static func argument(forFile path: String) -> String {
    ScenarioName(path).builtIn == nil ? path : "./" + path
  }

  static func isSavedSession(_ path: String) -> Bool {
    // Reading a pipe would use it up.
    guard sizeOfRegularFile(path) != nil, let text = try? readText(path).text else { return false }
    return Session.hasSessionHeader(in: text)
  }
}

extension BuiltInScenario {
  /// Says that a local file is used instead of this scenario; nil if the file is an unchanged copy.
  func remark(onStandIn path: String) -> String? {
    guard sizeOfRegularFile(path) != nil, (try? readText(path).text) != text else { return nil }
    return "using the file \(path), not the built-in \(qualifiedName)"
  }
}

/// Returns the path of a scenario that an argument names, and says on stderr if that was ambiguous.
func resolveScenarioPath(_ name: String) -> String {
  let scenario = ScenarioName(name)
  if let remark = scenario.remark { StandardStreams.writeMessage("pbftscope: \(remark)") }
  return scenario.path
}
