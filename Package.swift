// swift-tools-version: 6.2

import Foundation
import PackageDescription

/// Compiler settings for every Swift target.
let common: [SwiftSetting] = [
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("InternalImportsByDefault"),
  .enableUpcomingFeature("MemberImportVisibility"),
]

/// Whether SwiftPM has fetched this package for another one.
///
/// That package's configuration then chooses the optimisation level, so that its debug builds are
/// quick and can be debugged. SwiftPM keeps its state file beside the folder of its checkouts.
let isDependency: Bool = {
  let parent = URL(fileURLWithPath: Context.packageDirectory).deletingLastPathComponent()
  let stateFile = parent.deletingLastPathComponent().appendingPathComponent("workspace-state.json")
  return parent.lastPathComponent == "checkouts"
    && FileManager.default.fileExists(atPath: stateFile.path)
}()

/// Compiler flags for one target; of several optimisation levels, the last one applies.
func flags(_ flags: String..., if condition: BuildSettingCondition? = nil) -> [SwiftSetting] {
  isDependency ? [] : [.unsafeFlags(flags, condition)]
}

// Optimising takes most of the build time, so each module gets only the level that it needs. The
// levels also apply to debug builds, because many tests are too slow without them.

/// For the modules that handle every simulated message or every cell of a frame.
let hot: [SwiftSetting] = common + flags("-O") + flags("-Osize", if: .when(traits: ["FastBuild"]))

/// For the soak test, which the screen never runs.
let hotUnlessFast: [SwiftSetting] = hot + flags("-Onone", if: .when(traits: ["FastBuild"]))

/// For the modules that compute every frame or write every line of a trace.
///
/// No other module gains by inlining their code, so the packaged build need not wait for it.
let warm: [SwiftSetting] =
  common + flags("-Osize", "-disable-cmo") + flags("-Onone", if: .when(traits: ["FastBuild"]))

/// For the What if menu's search, which runs after every character that is typed.
let warmInAllBuilds: [SwiftSetting] = common + flags("-Osize", "-disable-cmo")

/// For the prompt, screens and exports, which take longer to optimise than their tests gain by it.
let coldInTests: [SwiftSetting] = warm + flags("-Onone", if: .when(traits: ["TestBuild"]))

/// For sentences, parsers, subcommands and tests.
let cold: [SwiftSetting] = common + flags("-Onone")

/// For the parser, whose tests are slow without optimisation and overflow a thread's stack.
let warmInTests: [SwiftSetting] = cold + flags("-Osize", if: .when(traits: ["TestBuild"]))

/// Keeps `assert` and the bounds checks of unsafe buffers in the tests of an optimised module.
let checks: [SwiftSetting] = flags("-assert-config", "Debug", if: .when(traits: ["TestBuild"]))

let argumentParser: Target.Dependency = .product(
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
  traits: [
    .trait(name: "FastBuild", description: "Leaves the screen unoptimised, as `make run` does."),
    .trait(
      name: "TestBuild",
      description: "Keeps assertions, and optimises the parsers instead of the screens."),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2")
  ],
  targets: [
    // libsodium comes from the system, because compiling it takes minutes.
    .systemLibrary(
      name: "CSodium", pkgConfig: "libsodium",
      providers: [.apt(["libsodium-dev"]), .yum(["libsodium-devel"]), .brew(["libsodium"])]),
    .target(name: "Replication", dependencies: ["CSodium"], swiftSettings: hot + checks),
    .target(name: "PBFT", dependencies: ["Replication"], swiftSettings: hot + checks),
    .target(name: "CrashTolerant", dependencies: ["PBFT"], swiftSettings: hot),
    .target(
      name: "Simulation", dependencies: ["PBFT", "CrashTolerant"], swiftSettings: hot),
    .target(
      name: "Evidence", dependencies: ["PBFT", "CrashTolerant", "Simulation"],
      swiftSettings: warm),
    .target(
      name: "Language", dependencies: ["PBFT", "Simulation"], swiftSettings: warmInTests),
    .target(
      name: "PromptLanguage", dependencies: ["PBFT", "Simulation", "Language"],
      swiftSettings: coldInTests),
    .target(
      name: "Explanations",
      dependencies: ["PBFT", "CrashTolerant", "Simulation", "Evidence", "Language"],
      swiftSettings: cold),
    .target(
      name: "AttackExplanations",
      dependencies: ["PBFT", "Simulation", "Evidence", "Language", "Explanations", "Search"],
      swiftSettings: cold),
    .target(
      name: "Scenarios",
      dependencies: [
        "PBFT", "CrashTolerant", "Simulation", "Evidence", "Language", "PromptLanguage",
        "Explanations",
      ],
      swiftSettings: cold),
    .target(
      name: "FileFormats", dependencies: ["PBFT", "Simulation", "Language", "Cells"],
      swiftSettings: warm),
    .target(name: "Search", dependencies: ["PBFT", "Simulation"], swiftSettings: hot),
    .target(
      name: "SoakTest", dependencies: ["PBFT", "Simulation", "Search"], swiftSettings: hotUnlessFast
    ),
    .target(
      name: "Teaching",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
        "Search", "FileFormats", "Questions",
      ],
      swiftSettings: cold),
    .target(
      name: "Questions",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
      ],
      swiftSettings: warmInAllBuilds),
    .target(name: "Cells", swiftSettings: hot),
    .target(
      name: "Screens",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
        "Search", "AttackExplanations", "Teaching", "Questions", "Cells",
      ],
      swiftSettings: coldInTests),
    .target(
      name: "RunExport",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "FileFormats",
        "Questions", "Cells", "Screens",
      ],
      exclude: ["Assets"], swiftSettings: coldInTests, plugins: ["EmbedFiles"]),
    // macOS uses its own ncurses, because Homebrew's headers clash with those in the Darwin module.
    // Only macros on the command line reach the headers of a module.
    .target(
      name: "CTerminal",
      cSettings: [
        .define("NCURSES_WIDECHAR", to: "1"),
        .define("_XOPEN_SOURCE_EXTENDED", .when(platforms: [.macOS])),
        .define("_DARWIN_UNLIMITED_SELECT", .when(platforms: [.macOS])),
      ],
      linkerSettings: [
        .linkedLibrary("ncurses", .when(platforms: [.macOS])),
        .linkedLibrary("ncursesw", .when(platforms: [.linux])),
        .linkedLibrary("tinfo", .when(platforms: [.linux])),
      ]),
    .target(
      name: "Terminal", dependencies: ["Cells", "CTerminal"],
      swiftSettings: warm),
    .target(name: "Platform", swiftSettings: common),
    .executableTarget(
      name: "pbftscope",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
        "Search", "SoakTest", "AttackExplanations", "Teaching", "FileFormats", "Questions", "Cells",
        "Screens",
        "RunExport", "Terminal", "Platform", argumentParser,
      ],
      // SwiftPM plans a build again only if a target's folder changes. With this link in the folder,
      // it notices a new or removed demo.
      exclude: ["demos"], swiftSettings: cold, plugins: ["EmbedFiles"]),
    // Embeds the demos and the files of the exported web page.
    .plugin(name: "EmbedFiles", capability: .buildTool(), path: "Sources/EmbedFiles"),
    .testTarget(
      name: "ReplicationTests", dependencies: ["Replication", "CSodium"], swiftSettings: cold),
    .testTarget(name: "PBFTTests", dependencies: ["PBFT", "SeedSupport"], swiftSettings: cold),
    .testTarget(
      name: "SimulationTests",
      dependencies: [
        "PBFT", "CrashTolerant", "Simulation", "Evidence", "Language", "Explanations", "Scenarios",
        "Search", "SoakTest", "FileFormats", "SeedSupport",
      ],
      swiftSettings: cold),
    .testTarget(
      name: "SearchTests",
      dependencies: [
        "PBFT", "Simulation", "Language", "Explanations", "Scenarios", "Search", "SoakTest",
        "AttackExplanations", "SeedSupport", "pbftscope",
      ],
      swiftSettings: cold),
    .testTarget(
      name: "TeachingTests",
      dependencies: [
        "PBFT", "Simulation", "Language", "Explanations", "Scenarios", "SoakTest", "Teaching",
        "FileFormats", "SeedSupport",
      ],
      swiftSettings: cold),
    .testTarget(
      name: "CellsTests", dependencies: ["Cells", "SeedSupport"], swiftSettings: cold),
    .testTarget(
      name: "IntegrationTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
        "Search", "SoakTest", "Teaching", "FileFormats", "Questions", "Cells", "Screens",
        "RunExport",
        "SeedSupport", "GoldenSupport", "TmuxSupport", "pbftscope",
      ],
      exclude: [
        "ScenarioFiles", "CustomProtocol/Golden", "Exports/Golden",
        "Compatibility/engine-revision.txt",
      ],
      swiftSettings: cold),
    .testTarget(
      name: "LanguageTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
        "Cells", "Screens", "SeedSupport",
      ],
      swiftSettings: cold),
    // A program that draws, echoes keys and crashes on demand, for TerminalTests to run.
    .executableTarget(
      name: "TerminalProbe", dependencies: ["Cells", "Terminal"], path: "Tests/TerminalProbe",
      swiftSettings: cold),
    .testTarget(
      name: "TerminalTests",
      dependencies: ["Cells", "Terminal", "TerminalProbe", "TmuxSupport", "pbftscope"],
      swiftSettings: cold),
    // Chooses the seeds of random tests and reports a failing seed.
    .target(name: "SeedSupport", path: "Tests/SeedSupport", swiftSettings: cold),
    // Compares output with golden files.
    .target(name: "GoldenSupport", path: "Tests/GoldenSupport", swiftSettings: cold),
    // Runs the program in tmux.
    .target(name: "TmuxSupport", path: "Tests/TmuxSupport", swiftSettings: cold),
    .testTarget(
      name: "ProgramTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Scenarios", "Teaching", "Questions", "Cells",
        "Screens", "Terminal", "SeedSupport", "TmuxSupport", "pbftscope", argumentParser,
      ],
      swiftSettings: cold),
    .testTarget(
      name: "ScreensTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
        "Search", "SoakTest", "Questions", "Cells", "Screens", "SeedSupport", "GoldenSupport",
      ],
      exclude: ["Golden"], swiftSettings: cold),
  ]
)
