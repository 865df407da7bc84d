// swift-tools-version: 6.2

import PackageDescription

// A dependent package; `.ci/check-client` builds and runs it.
let package = Package(
  name: "Client",
  platforms: [.macOS(.v13)],
  dependencies: [.package(url: Context.environment["PBFTSCOPE_URL"] ?? "", from: "1.0.0")],
  targets: [
    .executableTarget(
      name: "Client",
      dependencies: ["PBFT", "Simulation", "Evidence"].map {
        .product(name: $0, package: "pbftscope")
      },
      path: "Sources")
  ]
)
