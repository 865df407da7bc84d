import Foundation
import Testing

/// Checks what each module imports, and that Package.swift declares its imports.
@Suite struct `Module boundaries` {
  /// The modules that each module may import, apart from the standard library.
  static let allowedImports: [String: Set<String>] = [
    "Replication": ["CSodium"],
    // PBFT re-exports Replication.
    "PBFT": ["Replication"],
    "CrashTolerant": ["PBFT"],
    // The C library starts the threads of `withLargeStack`.
    "Simulation": ["PBFT", "CrashTolerant", "Glibc", "Musl", "Darwin"],
    "Evidence": ["PBFT", "CrashTolerant", "Simulation"],
    "Language": ["PBFT", "Simulation"],
    "PromptLanguage": ["PBFT", "Simulation", "Language"],
    "Search": ["PBFT", "Simulation", "Dispatch"],
    "SoakTest": ["PBFT", "Simulation", "Search"],
    "Explanations": ["PBFT", "CrashTolerant", "Simulation", "Evidence", "Language"],
    "AttackExplanations": ["PBFT", "Simulation", "Evidence", "Language", "Explanations", "Search"],
    "Scenarios": [
      "PBFT", "CrashTolerant", "Simulation", "Evidence", "Language", "PromptLanguage",
      "Explanations",
    ],
    "FileFormats": ["PBFT", "Simulation", "Language", "Cells"],
    "Teaching": [
      "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
      "Search", "FileFormats", "Questions", "Dispatch",
    ],
    "Questions": [
      "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
    ],
    "Cells": [],
    "Screens": [
      "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
      "Search", "AttackExplanations", "Teaching", "Questions", "Cells", "Dispatch",
    ],
    "RunExport": [
      "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "FileFormats",
      "Questions", "Cells", "Screens",
    ],
    "Terminal": ["Cells", "CTerminal", "Glibc", "Musl", "Darwin"],
    "Platform": ["FoundationEssentials", "Foundation", "Glibc", "Musl"],
    "pbftscope": [
      "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
      "Search", "SoakTest", "AttackExplanations", "Teaching", "FileFormats", "Questions", "Cells",
      "Screens", "RunExport", "Terminal", "Platform", "ArgumentParser", "Dispatch",
    ],
    // A build plugin.
    "EmbedFiles": ["Foundation", "PackagePlugin"],
  ]

  /// The modules that come with the toolchain, which Package.swift does not declare.
  static let toolchainModules: Set<String> = [
    "Foundation", "FoundationEssentials", "FoundationXML", "Glibc", "Musl", "Darwin",
    "PackagePlugin", "Testing", "Dispatch",
  ]

  @Test(arguments: allowedImports.keys.sorted())
  func `a module imports only what it is allowed to`(module: String) throws {
    let allowedModules = Self.allowedImports[module] ?? []
    for file in try RepositoryFiles.swiftFiles(in: "Sources/\(module)") {
      for imported in try RepositoryFiles.imports(of: file) where !allowedModules.contains(imported)
      {
        Issue.record(
          "\(file) imports \(imported); \(module) may import \(allowedModules.sorted().joined(separator: ", "))"
        )
      }
    }
  }

  @Test func `every Swift module has a list of allowed imports`() throws {
    let modules = try RepositoryFiles.entryNames(in: "Sources").filter {
      !["CSodium", "CTerminal", "Manual"].contains($0)
    }
    #expect(modules == Self.allowedImports.keys.sorted())
  }

  @Test func `a target declares every module that it imports, and no other`() throws {
    let dependenciesByTarget = try RepositoryFiles.declaredDependencies()
    #expect(
      dependenciesByTarget.count >= 18,
      "Package.swift was parsed wrongly: found \(dependenciesByTarget.keys.sorted())")
    for (target, modules) in dependenciesByTarget.sorted(by: { $0.key < $1.key }) {
      let isForTests = ["Tests", "Probe", "Support"].contains { target.hasSuffix($0) }
      let folder = isForTests ? "Tests" : "Sources"
      if target == "CTerminal" { continue }
      var importedModules: Set<String> = []
      for file in try RepositoryFiles.swiftFiles(in: "\(folder)/\(target)") {
        importedModules.formUnion(try RepositoryFiles.imports(of: file))
      }
      importedModules.subtract(Self.toolchainModules)
      let undeclaredModules = importedModules.subtracting(modules).sorted()
      #expect(
        undeclaredModules == [],
        "\(target) imports \(undeclaredModules) without declaring it, so it would not be rebuilt after a change there"
      )
      let unusedModules = modules.subtracting(importedModules).filter {
        $0 != "pbftscope" && $0 != "TerminalProbe"
      }
      .sorted()
      #expect(unusedModules == [], "\(target) declares \(unusedModules) and does not import it")
    }
  }

  @Test func `libsodium is imported only by Sodium.swift`() throws {
    let files = try RepositoryFiles.swiftFiles(in: "Sources/Replication").filter {
      try RepositoryFiles.imports(of: $0).contains("CSodium")
    }
    #expect(files == ["Sources/Replication/Signing/Sodium.swift"])
  }

  @Test func `no two Swift files in Sources and Tests have the same name`() throws {
    var pathsByName: [Substring: String] = [:]
    for file in try RepositoryFiles.swiftFiles(in: "Sources")
      + RepositoryFiles.swiftFiles(in: "Tests")
    {
      let lastSlashIndex = try #require(file.lastIndex(of: "/"))
      if let otherPath = pathsByName.updateValue(file, forKey: file[lastSlashIndex...]) {
        Issue.record("\(file) has the same name as \(otherPath)")
      }
    }
  }
}
