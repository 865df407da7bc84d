import Foundation
import GoldenSupport

/// Lists and reads this repository's source files, manual pages and demos.
enum RepositoryFiles {
  static func path(_ name: String) -> String { Checkout.path(name) }

  static func text(of name: String) throws -> String { try Checkout.text(of: name) }

  /// Returns the paths of all Swift files below a folder, sorted and relative to the repository
  /// root.
  static func swiftFiles(in folder: String) throws -> [String] {
    try FileManager.default.subpathsOfDirectory(atPath: path(folder))
      .filter { $0.hasSuffix(".swift") }.sorted().map { "\(folder)/\($0)" }
  }

  static func entryNames(in folder: String) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: path(folder)).sorted()
  }

  /// Returns the modules that a file imports.
  static func imports(of file: String) throws -> [String] {
    // Build the regex outside the loop, because compiling it takes longer than matching it.
    let pattern =
      #/\s*(?:@\w+ )?(?:public |internal |package |private |fileprivate )?(?:@\w+ )?import (?:struct |class |enum |func )?(\w+)/#
    return try text(of: file).utf8.split(separator: UInt8(ascii: "\n")).compactMap { bytes in
      let line = String(Substring(bytes))
      // Searching a string is slow without optimisation, and this searches all of `Sources`.
      guard strstr(line, "import ") != nil else { return nil }
      return line.prefixMatch(of: pattern).map { String($0.output.1) }
    }
  }

  /// Returns the dependencies that Package.swift declares for each target.
  static func declaredDependencies() throws -> [String: Set<String>] {
    let moduleByVariableName = ["argumentParser": "ArgumentParser"]
    var dependenciesByTarget: [String: Set<String>] = [:]
    let text = try text(of: "Package.swift")
    let pattern =
      #/\.(?:target|executableTarget|testTarget)\(\s*name: "(\w+)"(?:,\s*dependencies: \[([^\]]*)\])?/#
    for match in text.matches(of: pattern) {
      let list = match.output.2 ?? ""
      dependenciesByTarget[String(match.output.1)] = Set(
        list.split(separator: ",").compactMap { item in
          let word = item.trimmingCharacters(in: .whitespacesAndNewlines)
          if word.isEmpty { return nil }
          return moduleByVariableName[word]
            ?? word.trimmingCharacters(in: CharacterSet(charactersIn: "\""))
        })
    }
    return dependenciesByTarget
  }

  /// Returns the paths of the README and the manual's pages, relative to the repository root.
  static func manualPaths() throws -> [String] {
    let folder = ManualPage.folder
    return ["README.md"] + (try entryNames(in: folder).map { "\(folder)/\($0)" })
  }

  /// Returns the paths of the scenarios directly in `demos`, sorted and relative to the repository
  /// root.
  static func demos() throws -> [String] {
    try entryNames(in: "demos").filter { $0.hasSuffix(".pbft") }.map { "demos/\($0)" }
  }

  static func lectures() throws -> [String] {
    try entryNames(in: "demos/lectures").map { "demos/lectures/\($0)" }
  }

  /// Returns the paths of the exercises, sorted and relative to the root.
  static func exercises() throws -> [String] {
    try entryNames(in: "demos/exercises").map { "demos/exercises/\($0)" }
  }

  /// Returns the paths of the demos that disable a rule, sorted and relative to the root.
  static func disabledRuleDemos() throws -> [String] {
    try entryNames(in: "demos/rules").filter { $0.hasSuffix(".pbft") }.map { "demos/rules/\($0)" }
  }
}
