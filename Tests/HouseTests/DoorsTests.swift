import Foundation
import GoldenSupport
import Testing

/// The plan of the house: what each room may import, and what the package declares.
@Suite struct `The doors between the rooms` {
  /// Who may import what.
  ///
  /// Nothing else is imported anywhere, but for the standard library.
  static let plan: [String: Set<String>] = [
    "Replication": ["CSodium"],
    // PBFT hands on what it is written in.
    "PBFT": ["Replication"],
    "Benign": ["PBFT"],
    "Simulation": ["PBFT", "Benign"],
    "Evidence": ["PBFT", "Benign", "Simulation"],
    "Language": ["PBFT", "Benign", "Simulation", "Evidence"],
    "Search": ["PBFT", "Simulation", "Language", "Dispatch"],
    "Export": ["PBFT", "Simulation", "Language", "Cells"],
    "Teaching": [
      "PBFT", "Simulation", "Evidence", "Language", "Search", "Export", "Dispatch",
    ],
    "Cells": [],
    "Screens": ["PBFT", "Simulation", "Evidence", "Language", "Teaching", "Cells"],
    "Terminal": ["Cells", "CTerminal", "Glibc", "Musl", "Darwin"],
    "Platform": ["FoundationEssentials", "Foundation", "Glibc", "Musl"],
    "pbftscope": [
      "PBFT", "Simulation", "Evidence", "Language", "Search", "Teaching", "Export", "Cells",
      "Screens", "Terminal", "Platform", "ArgumentParser",
    ],
    // Runs while the program is built.
    "Embedding": ["Foundation", "PackagePlugin"],
  ]

  /// What comes with the toolchain and is declared nowhere.
  static let toolchain: Set<String> = [
    "Foundation", "FoundationEssentials", "FoundationXML", "Glibc", "Musl", "Darwin",
    "PackagePlugin", "Testing",
    "Dispatch",
  ]

  @Test(arguments: plan.keys.sorted())
  func `a room imports only what its door lets in`(room: String) throws {
    let allowed = Self.plan[room] ?? []
    for file in try House.swiftFiles(in: "Sources/\(room)") {
      for module in try House.imports(of: file) where !allowed.contains(module) {
        Issue.record(
          "\(file) imports \(module); \(room) may import \(allowed.sorted().joined(separator: ", "))"
        )
      }
    }
  }

  @Test func `every room of the sources is in the plan`() throws {
    let rooms = try House.folders(in: "Sources").filter {
      !["CNcurses", "CSodium", "CTerminal"].contains($0)
    }
    #expect(rooms == Self.plan.keys.sorted())
  }

  @Test func `a target declares every module that it imports, and no other`() throws {
    let declared = try House.declaredDependencies()
    #expect(
      declared.count >= 18, "Package.swift is read wrongly: it declares \(declared.keys.sorted())")
    for (target, modules) in declared.sorted(by: { $0.key < $1.key }) {
      let isForTests = ["Tests", "Probe", "Support"].contains { target.hasSuffix($0) }
      let folder = isForTests ? "Tests" : "Sources"
      if target == "CTerminal" { continue }
      var imported: Set<String> = []
      for file in try House.swiftFiles(in: "\(folder)/\(target)") {
        imported.formUnion(try House.imports(of: file))
      }
      imported.subtract(Self.toolchain)
      let undeclared = imported.subtracting(modules).sorted()
      #expect(
        undeclared == [],
        "\(target) imports \(undeclared) and does not declare it: it would not be rebuilt with it")
      let unused = modules.subtracting(imported).filter {
        $0 != "pbftscope" && $0 != "TerminalProbe"
      }
      .sorted()
      #expect(unused == [], "\(target) declares \(unused) and does not import it")
    }
  }

  @Test func `only the executable and its tests do input and output`() throws {
    for room in Self.plan.keys.sorted() where room != "pbftscope" && room != "Terminal" {
      for file in try House.swiftFiles(in: "Sources/\(room)") {
        // A `Fingerprint()` prints nothing.
        let text = try House.text(of: file).replacing("Fingerprint(", with: "")
        for word in [
          "print(", "readLine(", "Date()", "ContinuousClock", "SystemRandomNumberGenerator",
          ".random(in",
        ] {
          #expect(!text.contains(word), "\(file) uses \(word)")
        }
      }
    }
  }

  @Test func `the top level holds what the plan names`() throws {
    let names = try FileManager.default.contentsOfDirectory(atPath: Checkout.root)
      .filter { !$0.hasPrefix(".") && !$0.hasPrefix("soak-") && $0 != "Package.resolved" }
      .sorted()
    #expect(names == ["Makefile", "Package.swift", "README.md", "Sources", "Tests", "demos"])
  }

  @Test func `a file is found by its name, and no folder is a heap`() throws {
    var places: [Substring: String] = [:]
    var counts: [Substring: Int] = [:]
    for file in try House.swiftFiles(in: "Sources") + House.swiftFiles(in: "Tests") {
      let end = try #require(file.lastIndex(of: "/"))
      counts[file[..<end], default: 0] += 1
      if let other = places.updateValue(file, forKey: file[end...]) {
        Issue.record("\(file) is called like \(other)")
      }
    }
    #expect(places.count > 600)
    for (folder, count) in counts.sorted(by: { $0.key < $1.key }) where count > 30 {
      Issue.record("\(folder) holds \(count) files: expected at most 30")
    }
  }

  @Test func `a screen places facts, and works out none about the protocol`() throws {
    let files = try House.swiftFiles(in: "Sources/Screens")
    #expect(files.count > 100)
    // Thresholds, a replica's log and its VIEW-CHANGEs are read by Evidence alone.
    let reading =
      #/\.needs\b|\benteredView\b|\.log(?:\[|\.slots)|(?:own|replica|twin|\$0)\.viewChanges\b/#
    for file in files {
      for match in try House.text(of: file).matches(of: reading) {
        Issue.record("\(file) reads \(match.output): ask Evidence for what follows from it")
      }
    }
    // The same words are found where they belong.
    let facts = try House.swiftFiles(in: "Sources/Evidence").map { try House.text(of: $0) }
    #expect(facts.joined().matches(of: reading).count > 20)
  }

  @Test(arguments: ["Evidence", "Language", "Search", "Export", "Teaching", "Screens", "pbftscope"])
  func `modules above Simulation read replicas through the checked accessors`(module: String) throws
  {
    for file in try House.swiftFiles(in: "Sources/\(module)") {
      let text = try House.text(of: file)
      for unchecked in ["replicas[", "world.replicas", ".guests", "hasGuests"] {
        #expect(!text.contains(unchecked), "\(file): use summary(of:), pbft(_:) or supports(_:)")
      }
    }
  }

  @Test func `every section of the paper that the code cites exists`() throws {
    let sections = ["2", "3", "4", "4.1", "4.2", "4.3", "4.4", "4.5", "4.5.1", "4.5.2"]
    var cited = 0
    for file in try House.swiftFiles(in: "Sources") {
      for match in try House.text(of: file).matches(of: #/§(\d+(?:\.\d+)*)/#) {
        cited += 1
        let section = String(match.output.1)
        #expect(sections.contains(section), "\(file) cites §\(section)")
      }
    }
    #expect(cited > 150)
  }
}
