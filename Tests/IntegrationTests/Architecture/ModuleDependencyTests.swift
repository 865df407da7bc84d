import Foundation
import Testing

/// Checks what each module imports and reads, and that Package.swift declares its imports.
@Suite struct `Module boundaries` {
  /// The modules that each module may import, apart from the standard library.
  static let allowedImports: [String: Set<String>] = [
    "Replication": ["CSodium"],
    // PBFT re-exports Replication.
    "PBFT": ["Replication"],
    "CrashTolerant": ["PBFT"],
    "Benign": ["CrashTolerant"],
    "Simulation": ["PBFT", "CrashTolerant"],
    "Evidence": ["PBFT", "CrashTolerant", "Simulation"],
    "Language": ["PBFT", "Simulation"],
    "Search": ["PBFT", "Simulation", "Dispatch"],
    "Explanations": ["PBFT", "CrashTolerant", "Simulation", "Evidence", "Language", "Search"],
    "Scenarios": ["PBFT", "CrashTolerant", "Simulation", "Evidence", "Language", "Explanations"],
    "Export": ["PBFT", "Simulation", "Language", "Cells"],
    "Teaching": [
      "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Search", "Export",
      "Dispatch",
    ],
    "Cells": [],
    "Screens": [
      "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Search",
      "Teaching", "Cells",
    ],
    "Publishing": [
      "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Export", "Cells",
      "Screens",
    ],
    "Terminal": ["Cells", "CTerminal", "Glibc", "Musl", "Darwin"],
    "Platform": ["FoundationEssentials", "Foundation", "Glibc", "Musl"],
    "pbftscope": [
      "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Search",
      "Teaching", "Export", "Cells",
      "Screens", "Publishing", "Terminal", "Platform", "ArgumentParser",
    ],
    // A build plugin.
    "EmbedFiles": ["Foundation", "PackagePlugin"],
  ]

  /// The modules that come with the toolchain, which Package.swift does not declare.
  static let toolchain: Set<String> = [
    "Foundation", "FoundationEssentials", "FoundationXML", "Glibc", "Musl", "Darwin",
    "PackagePlugin", "Testing",
    "Dispatch",
  ]

  @Test(arguments: allowedImports.keys.sorted())
  func `a module imports only what it is allowed to`(module: String) throws {
    let allowed = Self.allowedImports[module] ?? []
    for file in try RepositoryFiles.swiftFiles(in: "Sources/\(module)") {
      for imported in try RepositoryFiles.imports(of: file) where !allowed.contains(imported) {
        Issue.record(
          "\(file) imports \(imported); \(module) may import \(allowed.sorted().joined(separator: ", "))"
        )
      }
    }
  }

  @Test func `every Swift module has a list of allowed imports`() throws {
    let modules = try RepositoryFiles.folders(in: "Sources").filter {
      !["CNcurses", "CSodium", "CTerminal"].contains($0)
    }
    #expect(modules == Self.allowedImports.keys.sorted())
  }

  @Test func `a target declares every module that it imports, and no other`() throws {
    let declared = try RepositoryFiles.declaredDependencies()
    #expect(
      declared.count >= 18, "Package.swift was parsed wrongly: found \(declared.keys.sorted())")
    for (target, modules) in declared.sorted(by: { $0.key < $1.key }) {
      let isForTests = ["Tests", "Probe", "Support"].contains { target.hasSuffix($0) }
      let folder = isForTests ? "Tests" : "Sources"
      if target == "CTerminal" { continue }
      var imported: Set<String> = []
      for file in try RepositoryFiles.swiftFiles(in: "\(folder)/\(target)") {
        imported.formUnion(try RepositoryFiles.imports(of: file))
      }
      imported.subtract(Self.toolchain)
      let undeclared = imported.subtracting(modules).sorted()
      #expect(
        undeclared == [],
        "\(target) imports \(undeclared) without declaring it, so it would not be rebuilt after a change there"
      )
      let unused = modules.subtracting(imported).filter {
        $0 != "pbftscope" && $0 != "TerminalProbe"
      }
      .sorted()
      #expect(unused == [], "\(target) declares \(unused) and does not import it")
    }
  }

  @Test func `only the executable and Terminal use input, output, clocks or system randomness`()
    throws
  {
    for module in Self.allowedImports.keys.sorted()
    where module != "pbftscope" && module != "Terminal" {
      for file in try RepositoryFiles.swiftFiles(in: "Sources/\(module)") {
        // `Fingerprint(` contains `print(`.
        let text = try RepositoryFiles.text(of: file).replacing("Fingerprint(", with: "")
        for word in [
          "print(", "readLine(", "Date()", "ContinuousClock", "SystemRandomNumberGenerator",
          ".random(in",
        ] {
          #expect(!text.contains(word), "\(file) uses \(word)")
        }
      }
    }
  }

  @Test func `only the file that initialises libsodium imports it`() throws {
    let files = try RepositoryFiles.swiftFiles(in: "Sources/Replication").filter {
      try RepositoryFiles.imports(of: $0).contains("CSodium")
    }
    #expect(files == ["Sources/Replication/Signing/Sodium.swift"])
  }

  @Test func `file names are unique`() throws {
    var places: [Substring: String] = [:]
    for file in try RepositoryFiles.swiftFiles(in: "Sources")
      + RepositoryFiles.swiftFiles(in: "Tests")
    {
      let end = try #require(file.lastIndex(of: "/"))
      if let other = places.updateValue(file, forKey: file[end...]) {
        Issue.record("\(file) has the same name as \(other)")
      }
    }
    #expect(places.count > 600)
  }

  @Test func `the Screens module gets protocol facts from Evidence`() throws {
    let files = try RepositoryFiles.swiftFiles(in: "Sources/Screens")
    #expect(files.count > 100)
    // Only Evidence reads thresholds, a replica's log and its VIEW-CHANGE messages.
    let reading =
      #/\.needs\b|\benteredView\b|\.log(?:\[|\.slots)|(?:own|replica|twin|\$0)\.viewChanges\b/#
    for file in files {
      for match in try RepositoryFiles.text(of: file).matches(of: reading) {
        Issue.record("\(file) reads \(match.output): derive this in Evidence")
      }
    }
    // The pattern must still match the code that it is meant to find.
    let facts = try RepositoryFiles.swiftFiles(in: "Sources/Evidence").map {
      try RepositoryFiles.text(of: $0)
    }
    #expect(facts.joined().matches(of: reading).count > 20)
  }

  @Test(arguments: [
    "Evidence", "Language", "Explanations", "Scenarios", "Search", "Export", "Teaching", "Screens",
    "Publishing", "pbftscope",
  ])
  func `modules above Simulation read replicas through the checked accessors`(module: String) throws
  {
    for file in try RepositoryFiles.swiftFiles(in: "Sources/\(module)") {
      // The drawings have `nodes` too; any other use is taken for `World.nodes`.
      let text = try RepositoryFiles.text(of: file)
        .replacing(#/(layout|diagram|places)\.nodes/#, with: "")
      for unchecked in ["replicas[", "world.replicas", ".nodes", "usesOtherProtocol"] {
        #expect(!text.contains(unchecked), "\(file): use summary(of:), pbft(_:) or supports(_:)")
      }
    }
  }
}
