// swift-tools-version: 6.2

import PackageDescription

/// The purpose of the build, which decides what is optimised: `run`, `test`, `package` or `none`.
///
/// The scripts in `.ci` set it. `swift run` and `swift test` share a build, and most tests are too slow
/// without optimisation. A checkout that another package depends on gets no unsafe flags.
let buildKind: String =
  Context.environment["PBFTSCOPE_BUILD"]
  ?? (Context.packageDirectory.split(separator: "/").dropLast().last == "checkouts"
    ? "none" : "test")

/// Whether `.ci/swiftpm.sh` has chosen the faster build, which only the tested toolchain gets.
let usesIntegratedDriver: Bool = Context.environment["PBFTSCOPE_DRIVER"] == "integrated"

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
///
/// Swift Build fails if they turn on whole-module optimisation in a debug build.
func flags(_ flags: [String], in kind: String) -> [SwiftSetting] {
  buildKind == kind
    ? [.unsafeFlags(flags, .when(configuration: kind == "package" ? .release : .debug))] : []
}

/// Optimises a module of the packaged program.
///
/// The faster build passes `-Onone` after these flags, and only a frontend flag overrides that.
func packaged(with level: String) -> [SwiftSetting] {
  flags(usesIntegratedDriver ? ["-Xfrontend", level] : [level], in: "package")
}

/// Settings for the modules that handle every simulated message or every cell of a frame.
///
/// `-Osize` compiles faster than `-O`. The tests run long enough to need `-O`.
let hot: [SwiftSetting] =
  common + flags(["-Osize"], in: "run") + flags(["-O"], in: "test") + packaged(with: "-O")

/// Lets other modules inline a small module's code, for which they wait until it is optimised.
let inlined: [SwiftSetting] =
  usesIntegratedDriver
  ? flags(["-no-emit-module-separately-wmo", "-Xfrontend", "-enable-default-cmo"], in: "package")
  : []

/// Settings for the modules that compute every frame or write every line of a trace.
let warm: [SwiftSetting] = common + flags(["-Osize"], in: "test") + packaged(with: "-Osize")

/// Settings for sentences, parsers and subcommands, which compile five times as fast unoptimised.
let cold: [SwiftSetting] = common + flags(["-Onone"], in: "package")

/// Settings for the modules that only the tests use enough to need optimisation.
let hotInTests: [SwiftSetting] = cold + flags(["-Osize"], in: "test")

/// Keeps `assert` and the bounds checks of unsafe buffers in the tests of an optimised module.
let checks: [SwiftSetting] = flags(["-assert-config", "Debug"], in: "test")

/// Settings for the test targets, with which the compiler expands each test macro only once.
let tests: [SwiftSetting] =
  common + (usesIntegratedDriver ? flags(["-no-emit-module-separately-wmo"], in: "test") : [])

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
      providers: [.apt(["libsodium-dev"]), .yum(["libsodium-devel"]), .brew(["libsodium"])]),
    .target(name: "Replication", dependencies: ["CSodium"], swiftSettings: hot + checks + inlined),
    .target(name: "PBFT", dependencies: ["Replication"], swiftSettings: hot + checks),
    .target(name: "CrashTolerant", dependencies: ["PBFT"], swiftSettings: hot),
    // The former name of CrashTolerant, for dependents that import it.
    .target(name: "Benign", dependencies: ["CrashTolerant"], swiftSettings: common),
    .target(
      name: "Simulation", dependencies: ["PBFT", "CrashTolerant"], swiftSettings: hot),
    .target(
      name: "Evidence", dependencies: ["PBFT", "CrashTolerant", "Simulation"],
      swiftSettings: warm),
    .target(
      name: "Language", dependencies: ["PBFT", "Simulation"], swiftSettings: hotInTests),
    .target(
      name: "PromptLanguage", dependencies: ["PBFT", "Simulation", "Language"],
      swiftSettings: hotInTests),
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
    .target(
      name: "Search", dependencies: ["PBFT", "Simulation"], swiftSettings: hot),
    .target(
      name: "Teaching",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
        "Search", "FileFormats",
      ],
      swiftSettings: cold),
    .target(name: "Cells", swiftSettings: hot + inlined),
    .target(
      name: "Screens",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
        "Search", "AttackExplanations", "Teaching", "Cells",
      ],
      swiftSettings: warm),
    .target(
      name: "RunExport",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "Explanations", "Scenarios", "FileFormats",
        "Cells", "Screens",
      ],
      exclude: ["Assets"], swiftSettings: cold, plugins: ["EmbedFiles"]),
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
      swiftSettings: common + packaged(with: "-O")),
    .target(name: "Platform", swiftSettings: common),
    .executableTarget(
      name: "pbftscope",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
        "Search", "AttackExplanations", "Teaching", "FileFormats", "Cells", "Screens", "RunExport",
        "Terminal",
        "Platform",
        argumentParser,
      ],
      // SwiftPM plans a build again only if a target's folder changes. With this link in the folder,
      // it notices a new or removed demo.
      exclude: ["demos"], swiftSettings: cold, plugins: ["EmbedFiles"]),
    // Embeds the demos and the files of the exported web page.
    .plugin(name: "EmbedFiles", capability: .buildTool(), path: "Sources/EmbedFiles"),
    .testTarget(
      name: "ReplicationTests", dependencies: ["Replication", "CSodium"], swiftSettings: tests),
    .testTarget(name: "PBFTTests", dependencies: ["PBFT", "SeedSupport"], swiftSettings: tests),
    .testTarget(
      name: "SimulationTests",
      dependencies: [
        "PBFT", "CrashTolerant", "Simulation", "Evidence", "Language", "Explanations", "Scenarios",
        "Search", "FileFormats", "SeedSupport",
      ],
      swiftSettings: tests),
    .testTarget(
      name: "SearchTests",
      dependencies: [
        "PBFT", "Simulation", "Language", "Explanations", "Scenarios", "Search",
        "AttackExplanations", "SeedSupport", "pbftscope",
      ],
      swiftSettings: tests),
    .testTarget(
      name: "TeachingTests",
      dependencies: [
        "PBFT", "Simulation", "Language", "Explanations", "Scenarios", "Search", "Teaching",
        "FileFormats", "SeedSupport",
      ],
      swiftSettings: tests),
    .testTarget(
      name: "CellsTests", dependencies: ["Cells", "SeedSupport"], swiftSettings: tests),
    .testTarget(
      name: "IntegrationTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
        "Search", "Teaching", "FileFormats", "Cells", "Screens", "RunExport", "SeedSupport",
        "GoldenSupport",
        "TmuxSupport", "pbftscope",
      ],
      exclude: [
        "ScenarioFiles", "CustomProtocol/Golden", "Exports/Golden",
        "Compatibility/engine-revision.txt",
      ],
      swiftSettings: tests),
    .testTarget(
      name: "LanguageTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
        "Cells", "Screens", "SeedSupport",
      ],
      swiftSettings: tests),
    // A program that draws, echoes keys and crashes on demand, for TerminalTests to run.
    .executableTarget(
      name: "TerminalProbe", dependencies: ["Cells", "Terminal"], path: "Tests/TerminalProbe",
      swiftSettings: common),
    .testTarget(
      name: "TerminalTests",
      dependencies: ["Cells", "Terminal", "TerminalProbe", "TmuxSupport", "pbftscope"],
      swiftSettings: tests),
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
        "TmuxSupport", "pbftscope", argumentParser,
      ],
      swiftSettings: tests),
    .testTarget(
      name: "ScreensTests",
      dependencies: [
        "PBFT", "Simulation", "Evidence", "Language", "PromptLanguage", "Explanations", "Scenarios",
        "Search", "Cells", "Screens", "SeedSupport", "GoldenSupport",
      ],
      exclude: ["Golden"], swiftSettings: tests),
  ]
)

// `make test-one` builds only the test target that it runs.
if let selected = Context.environment["PBFTSCOPE_TEST_TARGET"] {
  package.targets.removeAll { $0.isTest && $0.name != selected }
}

// IntegrationTests runs the program without importing it. `make test` builds the program anyway, so
// this large target need not wait for it.
if usesIntegratedDriver {
  package.targets.first { $0.name == "IntegrationTests" }?.dependencies.removeAll {
    if case .byNameItem("pbftscope", _) = $0 { true } else { false }
  }
}

/// The names of the targets that the named target depends on, directly or not.
func allDependencies(of name: String, in targets: [Target]) -> Set<String> {
  var names: Set<String> = []
  for case .byNameItem(let direct, _) in targets.first(where: { $0.name == name })?.dependencies
    ?? []
  where names.insert(direct).inserted {
    names.formUnion(allDependencies(of: direct, in: targets))
  }
  return names
}

// The integrated driver rebuilds a target only for a change in a direct dependency, but
// the layout of a type can also change with an indirect one.
if usesIntegratedDriver {
  for target in package.targets {
    var indirect = allDependencies(of: target.name, in: package.targets)
    for case .byNameItem(let direct, _) in target.dependencies { indirect.remove(direct) }
    target.dependencies += indirect.sorted().map { .byName(name: $0) }
  }
}
