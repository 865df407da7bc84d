// swift-tools-version: 6.2

import PackageDescription

/// The kind of build that the Makefile asks for: `run` or `test`.
///
/// It is nil in every other build, so installed programs and dependent packages get SwiftPM's
/// normal optimisation and no unsafe flags.
let buildKind: String? = Context.environment["PBFTSCOPE_BUILD"]

/// Set by `.ci/run` only, so that a new compiler's warnings break no user's or dependent's build.
let warningsAreErrors: Bool = Context.environment["PBFTSCOPE_WARNINGS"] == "error"

/// Compiler settings for every Swift target.
let common: [SwiftSetting] =
  (warningsAreErrors ? [.treatAllWarnings(as: .error)] : []) + [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
  ]

/// Compiler flags that apply to only one kind of build.
func flags(_ flags: [String], in kind: String) -> [SwiftSetting] {
  buildKind == kind ? [.unsafeFlags(flags)] : []
}

/// Compiler settings for the library modules.
///
/// The tests run thousands of simulations, so `make test` optimises the libraries but keeps their
/// assertions. With `-num-threads`, whole-module optimisation writes one object file per source
/// file, as SwiftPM expects.
let library: [SwiftSetting] =
  common
  + flags(
    [
      "-O", "-whole-module-optimization", "-disable-batch-mode", "-num-threads", "2",
      "-assert-config", "Debug",
    ], in: "test"
  )

/// Settings for a library that `make run` leaves unoptimised, to shorten the first build.
///
/// Only the simulator, the search and the cell buffer are hot enough to need optimisation there.
let coldLibrary: [SwiftSetting] = library + flags(["-Onone"], in: "run")

/// Settings for the executable, which neither `make run` nor `make test` optimises.
let executable: [SwiftSetting] = common + flags(["-Onone"], in: "run")

let argumentParser: Target.Dependency = .product(
  name: "ArgumentParser", package: "swift-argument-parser")

let package = Package(
  name: "pbftscope",
  platforms: [.macOS(.v13)],
  products: [
    .library(name: "PBFT", targets: ["PBFT"]),
    .library(name: "Simulation", targets: ["Simulation", "Benign"]),
    .library(name: "Evidence", targets: ["Evidence", "Benign"]),
    .executable(name: "pbftscope", targets: ["pbftscope"]),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2")
  ],
  targets: [
    .systemLibrary(
      name: "CSodium", pkgConfig: "libsodium",
      providers: [.apt(["libsodium-dev"]), .brew(["libsodium"])]),
    .target(name: "Replication", dependencies: ["CSodium"], swiftSettings: library),
    .target(name: "PBFT", dependencies: ["Replication"], swiftSettings: library),
    .target(name: "CrashTolerant", dependencies: ["PBFT"], swiftSettings: library),
    // The former name of CrashTolerant, for dependents that import it.
    .target(name: "Benign", dependencies: ["CrashTolerant"], swiftSettings: common),
    .target(
      name: "Simulation", dependencies: ["PBFT", "CrashTolerant"], swiftSettings: library),
    .target(
      name: "Evidence", dependencies: ["PBFT", "CrashTolerant", "Simulation"],
      swiftSettings: coldLibrary),
    .target(name: "Language", dependencies: ["PBFT", "Simulation"], swiftSettings: coldLibrary),
    .target(
      name: "Explanations",
      dependencies: ["PBFT", "CrashTolerant", "Simulation", "Evidence", "Language", "Search"],
      swiftSettings: coldLibrary),
    .target(
      name: "Scenarios",
      dependencies: [
        "PBFT", "CrashTolerant", "Simulation", "Evidence", "Language", "Explanations",
      ],
      swiftSettings: coldLibrary),
    .target(
      name: "Export", dependencies: ["PBFT", "Simulation", "Language", "Cells"],
      swiftSettings: coldLibrary),
    .target(
      name: "Search", dependencies: ["PBFT", "Simulation"], swiftSettings: library),
    .target(
      name: "Teaching",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Search",
        "Export",
      ],
      swiftSettings: coldLibrary),
    .target(name: "Cells", swiftSettings: library),
    .target(
      name: "Screens",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Search",
        "Teaching", "Cells",
      ],
      swiftSettings: coldLibrary),
    .target(
      name: "Publishing",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Export",
        "Cells",
        "Screens",
      ],
      exclude: ["Assets"], swiftSettings: coldLibrary, plugins: ["EmbedFiles"]),
    // Homebrew keeps its ncurses off the default search path; pkg-config locates it.
    .systemLibrary(name: "CNcurses", pkgConfig: "ncursesw", providers: [.brew(["ncurses"])]),
    .target(
      name: "CTerminal",
      dependencies: [.target(name: "CNcurses", condition: .when(platforms: [.macOS]))],
      linkerSettings: [
        .linkedLibrary("ncursesw"),
        .linkedLibrary("tinfo", .when(platforms: [.linux])),
      ]),
    .target(name: "Terminal", dependencies: ["Cells", "CTerminal"], swiftSettings: coldLibrary),
    .target(name: "Platform", swiftSettings: coldLibrary),
    .executableTarget(
      name: "pbftscope",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Search",
        "Teaching", "Export", "Cells", "Screens", "Publishing", "Terminal", "Platform",
        argumentParser,
      ],
      // SwiftPM plans a build again only if a target's folder changes. With this link in the folder,
      // it notices a new or removed demo.
      exclude: ["demos"], swiftSettings: executable, plugins: ["EmbedFiles"]),
    // Embeds the demos and the files of the exported web page.
    .plugin(name: "EmbedFiles", capability: .buildTool(), path: "Sources/EmbedFiles"),
    .testTarget(
      name: "ReplicationTests", dependencies: ["Replication", "CSodium"], swiftSettings: common),
    .testTarget(name: "PBFTTests", dependencies: ["PBFT", "SeedSupport"], swiftSettings: common),
    .testTarget(
      name: "SimulationTests",
      dependencies: [
        "PBFT", "CrashTolerant", "Simulation", "Evidence", "Language", "Explanations", "Scenarios",
        "Search", "Export", "SeedSupport",
      ],
      swiftSettings: common),
    .testTarget(
      name: "SearchTests",
      dependencies: [
        "PBFT", "Simulation", "Language", "Explanations", "Scenarios", "Search", "SeedSupport",
        "pbftscope",
      ],
      swiftSettings: common),
    .testTarget(
      name: "TeachingTests",
      dependencies: [
        "PBFT", "Simulation", "Language", "Explanations", "Scenarios", "Search", "Teaching",
        "Export", "SeedSupport",
      ],
      swiftSettings: common),
    .testTarget(
      name: "CellsTests", dependencies: ["Cells", "SeedSupport"], swiftSettings: common),
    .testTarget(
      name: "IntegrationTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Search",
        "Teaching", "Export", "Cells", "Screens", "Publishing", "SeedSupport", "GoldenSupport",
        "TmuxSupport",
        "pbftscope",
      ],
      exclude: [
        "ScenarioFiles", "CustomProtocol/Golden", "Exports/Golden",
        "Compatibility/engine-revision.txt",
      ],
      swiftSettings: common),
    .testTarget(
      name: "LanguageTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Cells",
        "Screens", "SeedSupport",
      ],
      swiftSettings: common),
    // A program that draws, echoes keys and crashes on demand, for TerminalTests to run.
    .executableTarget(
      name: "TerminalProbe", dependencies: ["Cells", "Terminal"], path: "Tests/TerminalProbe",
      swiftSettings: common),
    .testTarget(
      name: "TerminalTests",
      dependencies: ["Cells", "Terminal", "TerminalProbe", "TmuxSupport", "pbftscope"],
      swiftSettings: common),
    // Chooses the seeds of random tests and reports a failing seed.
    .target(name: "SeedSupport", path: "Tests/SeedSupport", swiftSettings: common),
    // Compares output with golden files.
    .target(name: "GoldenSupport", path: "Tests/GoldenSupport", swiftSettings: common),
    // Runs the program in tmux.
    .target(name: "TmuxSupport", path: "Tests/TmuxSupport", swiftSettings: common),
    .testTarget(
      name: "ProgramTests",
      dependencies: [
        "PBFT", "Simulation", "Language", "Scenarios", "Cells", "Screens", "Terminal",
        "TmuxSupport", "pbftscope",
      ],
      swiftSettings: common),
    .testTarget(
      name: "ScreensTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Search",
        "Cells", "Screens", "SeedSupport", "GoldenSupport",
      ],
      exclude: ["Golden"], swiftSettings: common),
  ]
)

// `make test-one` builds only the test target that it runs.
if let selected = Context.environment["PBFTSCOPE_TEST_TARGET"] {
  package.targets.removeAll { $0.isTest && $0.name != selected }
}
