// swift-tools-version: 6.2

import PackageDescription

/// What the build is for, where the Makefile says so: `run`, to see the screen soon, or `test`.
///
/// What is installed and measured is optimised throughout.
let purpose = Context.environment["PBFTSCOPE_BUILD"]

/// Set by `.ci/run` only, so that a new compiler's warnings break no user's or dependent's build.
let warningsAreErrors: Bool = Context.environment["PBFTSCOPE_WARNINGS"] == "error"

/// Compiler settings for every Swift target.
let strict: [SwiftSetting] =
  (warningsAreErrors ? [.treatAllWarnings(as: .error)] : []) + [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
  ]

/// What the rooms are held to.
///
/// The tests go through thousands of worlds: for them the rooms are optimised, with every assertion, and the tests
/// themselves are left as they are written. SwiftPM expects an object for each file, which `-num-threads` gives it.
let room =
  purpose == "test"
  ? strict + [
    .unsafeFlags(
      ["-O", "-whole-module-optimization", "-num-threads", "2", "-assert-config", "Debug"],
      .when(configuration: .debug))
  ]
  : strict

/// What the rooms are held to that only make pictures and words.
///
/// `make run` leaves them as they are written: the first build takes much less time, and a picture some milliseconds
/// more.
let shown =
  purpose == "run"
  ? room + [.unsafeFlags(["-Onone"], .when(configuration: .release))]
  : room

/// What the program itself is held to.
///
/// Its work is done in the rooms: the tests leave it as it is written, which is built in a quarter of the time.
let program = purpose == "test" ? strict : shown

let arguments = Target.Dependency.product(
  name: "ArgumentParser", package: "swift-argument-parser")

let package = Package(
  name: "pbftscope",
  platforms: [.macOS(.v13)],
  products: [
    .library(name: "PBFT", targets: ["PBFT"]),
    .library(name: "Simulation", targets: ["Simulation"]),
    .library(name: "Evidence", targets: ["Evidence"]),
    .executable(name: "pbftscope", targets: ["pbftscope"]),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2")
  ],
  targets: [
    .systemLibrary(
      name: "CSodium", pkgConfig: "libsodium",
      providers: [.apt(["libsodium-dev"]), .brew(["libsodium"])]),
    .target(name: "Replication", dependencies: ["CSodium"], swiftSettings: room),
    .target(name: "PBFT", dependencies: ["Replication"], swiftSettings: room),
    .target(name: "Benign", dependencies: ["PBFT"], swiftSettings: room),
    .target(name: "Simulation", dependencies: ["PBFT", "Benign"], swiftSettings: room),
    .target(name: "Evidence", dependencies: ["PBFT", "Benign", "Simulation"], swiftSettings: room),
    .target(name: "Language", dependencies: ["PBFT", "Simulation"], swiftSettings: shown),
    .target(
      name: "Explanations",
      dependencies: ["PBFT", "Benign", "Simulation", "Evidence", "Language"],
      swiftSettings: shown),
    .target(
      name: "Scenarios",
      dependencies: ["PBFT", "Benign", "Simulation", "Evidence", "Language", "Explanations"],
      swiftSettings: shown),
    .target(
      name: "Export", dependencies: ["PBFT", "Simulation", "Language", "Cells"],
      swiftSettings: room),
    .target(
      name: "Search", dependencies: ["PBFT", "Simulation"],
      swiftSettings: room),
    .target(
      name: "Teaching",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Search",
        "Export",
      ],
      swiftSettings: room),
    .target(name: "Cells", swiftSettings: room),
    .target(
      name: "Screens",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Teaching",
        "Cells",
      ],
      swiftSettings: shown),
    // Homebrew keeps its ncurses off the default search path; pkg-config locates it.
    .systemLibrary(name: "CNcurses", pkgConfig: "ncursesw", providers: [.brew(["ncurses"])]),
    .target(
      name: "CTerminal",
      dependencies: [.target(name: "CNcurses", condition: .when(platforms: [.macOS]))],
      linkerSettings: [
        .linkedLibrary("ncursesw"),
        .linkedLibrary("tinfo", .when(platforms: [.linux])),
      ]),
    .target(name: "Terminal", dependencies: ["Cells", "CTerminal"], swiftSettings: shown),
    .target(name: "Platform", swiftSettings: room),
    .executableTarget(
      name: "pbftscope",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Search",
        "Teaching", "Export", "Cells", "Screens", "Terminal", "Platform", arguments,
      ],
      swiftSettings: program, plugins: ["Embedding"]),
    // The pages under demos are part of the program.
    .plugin(name: "Embedding", capability: .buildTool(), path: "Sources/Embedding"),
    .testTarget(
      name: "ReplicationTests", dependencies: ["Replication"], swiftSettings: strict),
    .testTarget(name: "PBFTTests", dependencies: ["PBFT", "SeedSupport"], swiftSettings: strict),
    .testTarget(
      name: "SimulationTests",
      dependencies: [
        "PBFT", "Benign", "Simulation", "Evidence", "Language", "Explanations", "Scenarios",
        "Search", "Export", "SeedSupport",
      ],
      swiftSettings: strict),
    .testTarget(
      name: "SearchTests",
      dependencies: [
        "PBFT", "Simulation", "Language", "Explanations", "Scenarios", "Search", "SeedSupport",
        "pbftscope",
      ],
      swiftSettings: strict),
    .testTarget(
      name: "TeachingTests",
      dependencies: [
        "PBFT", "Simulation", "Language", "Explanations", "Scenarios", "Search", "Teaching",
        "Export", "SeedSupport",
      ],
      swiftSettings: strict),
    .testTarget(
      name: "CellsTests", dependencies: ["Cells", "SeedSupport"], swiftSettings: strict),
    .testTarget(
      name: "HouseTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Search",
        "Teaching", "Export", "Cells", "Screens", "SeedSupport", "GoldenSupport", "TmuxSupport",
        "pbftscope",
      ],
      exclude: ["Stories", "SecondProtocol/Golden", "Compatibility/engine-revision.txt"],
      swiftSettings: strict),
    .testTarget(
      name: "LanguageTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Cells",
        "Screens", "SeedSupport",
      ],
      swiftSettings: strict),
    // Draws, echoes and crashes on demand; the tests of Terminal run it in a real terminal.
    .executableTarget(
      name: "TerminalProbe", dependencies: ["Cells", "Terminal"], path: "Tests/TerminalProbe",
      swiftSettings: strict),
    .testTarget(
      name: "TerminalTests",
      dependencies: ["Cells", "Terminal", "TerminalProbe", "TmuxSupport", "pbftscope"],
      swiftSettings: strict),
    // The seeds of random runs, and how a failing one is told.
    .target(name: "SeedSupport", path: "Tests/SeedSupport", swiftSettings: strict),
    // Texts that are compared with files, and where these are.
    .target(name: "GoldenSupport", path: "Tests/GoldenSupport", swiftSettings: strict),
    // Drives a real terminal.
    .target(name: "TmuxSupport", path: "Tests/TmuxSupport", swiftSettings: strict),
    .testTarget(
      name: "ProgramTests",
      dependencies: [
        "PBFT", "Simulation", "Language", "Explanations", "Scenarios", "Cells", "Screens",
        "Terminal", "TmuxSupport", "pbftscope",
      ],
      swiftSettings: strict),
    .testTarget(
      name: "ScreensTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "Cells",
        "Screens", "SeedSupport", "GoldenSupport",
      ],
      exclude: ["Golden"], swiftSettings: strict),
  ]
)
