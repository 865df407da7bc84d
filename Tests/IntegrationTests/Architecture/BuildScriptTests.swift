import Testing
import TmuxSupport

/// Runs a copy of the scripts, without execute bits and in a path with a space, against mock tools.
@Suite(.enabled(if: HostSystem.hasCommand("make"), "needs make"))
struct `The build scripts on other systems` {
  private let scratch: ScratchDirectory

  init() throws {
    scratch = try ScratchDirectory()
    let result = try Program.shell(
      """
      copy='\(scratch.path)/a copy' && mkdir -p "$copy/Sources/A" "$copy/Tests" \(scratch.path)/bin &&
      cp -R Makefile .gitattributes .ci .packaging "$copy" && cd "$copy" && touch Sources/A/A.swift &&
      chmod a-x .ci/* .packaging/* &&
      for tool in awk cat cksum comm cut date dirname find grep head ln make mkdir mktemp paste rm sed sh sleep sort tee touch wc xargs
      do ln -s "$(command -v $tool)" ../bin/$tool; done
      """)
    try #require(result.status == 0, "\(result.output)")
    try mock("id", "echo 0")
    try mock("uname", "echo Linux")
    try mock("pbftscope", "echo started")
  }

  private func mock(_ name: String, _ script: String = "") throws {
    _ = try scratch.script("echo \(name) \"$@\" >> \(scratch.path)/calls\n\(script)", "bin/\(name)")
  }

  private func mockSwift(_ version: String, target: String = "x86_64-unknown-linux-gnu") throws {
    try mock("pkg-config")
    try mock(
      "swift",
      """
      case $* in
        --version) echo 'Swift version \(version) (swift-\(version)-RELEASE)'; echo 'Target: \(target)' ;;
        *--show-bin-path*) echo \(scratch.path)/bin ;;
        *--help-hidden*) echo native ;;
      esac
      """)
  }

  private func run(_ line: String) throws -> (status: Int32, output: String, calls: String) {
    let result = try Program.shell(
      "cd '\(scratch.path)/a copy' && env -i PATH=\(scratch.path)/bin \(line)")
    return (result.status, result.output, try scratch.text(of: "calls"))
  }

  @Test(arguments: ["6.2.1", "6.3.1", "6.4"])
  func `make run is the same on every toolchain`(version: String) throws {
    try mockSwift(version)
    let result = try run("make run")
    #expect(result.status == 0 && result.output.hasSuffix("started\n"), "\(result.output)")
    #expect(
      result.calls.contains(
        "swift build --product pbftscope -c release --scratch-path .build/run -debug-info-format none --traits FastBuild\n"
      ))
  }

  @Test func `uninstalling honours DESTDIR`() throws {
    let root = scratch.path
    for prefix in ["usr", "stage\(root)/usr"] {
      try scratch.createFiles([
        "\(prefix)/bin/pbftscope": "", "\(prefix)/share/doc/pbftscope/installed": "bin/pbftscope\n",
      ])
    }
    let result = try Program.shell("make uninstall PREFIX=\(root)/usr DESTDIR=\(root)/stage")
    #expect(result.status == 0, "\(result.output)")
    #expect((try? scratch.text(of: "usr/bin/pbftscope")) != nil)
    #expect((try? scratch.text(of: "stage\(root)/usr/bin/pbftscope")) == nil)
  }

  @Test func `a release is refused unless its tag is the program's version`() throws {
    let version = try #require(Program.run("--version").output.firstMatch(of: #/[\d.]+/#)).output
    let tag = (version.split(separator: ".") + ["0"]).prefix(3).joined(separator: ".")
    let statuses = try [tag, "v" + tag, "0.9.0", "0.10", ""].map {
      try Program.shell("sh .ci/check-tag '\($0)'").status
    }
    #expect(statuses == [0, 1, 1, 1, 1])
  }

  @Test func `the optimised tests run with the stack of a thread on macOS`() throws {
    try mockSwift("6.4")
    try mock("pbftscopePackageTests.xctest", "ulimit -s")
    #expect(try run("sh -c 'ulimit -S -s 4096; sh .ci/test'").output == "512\n")
    #expect(try run("sh -c 'ulimit -S -s 4096; sh .ci/test test-one'").output == "4096\n")
  }

  @Test(arguments: [
    ("apt-get", "install -y procps\n"), ("dnf", "dnf install -y procps-ng\n"),
    ("pacman", "pacman -S --needed --noconfirm procps-ng\n"),
  ])
  func `a missing package is installed under its name on that system`(manager: String, call: String)
    throws
  {
    try mock(manager)
    let result = try run("sh .ci/set-up tmux")
    #expect(result.status == 0 && result.calls.contains(call), "\(result)")
  }

  @Test func `a Mac needs only libsodium, and is pointed to Homebrew for it`() throws {
    try mock("uname", "echo Darwin")
    let line = "sh .ci/set-up ncurses binutils sodium"
    let failure = try run(line)
    #expect(
      failure.status == 1
        && failure.output.hasSuffix("(https://brew.sh), and then: brew install libsodium\n"))
    try mock("brew")
    let result = try run(line)
    #expect(result.status == 0)
    #expect(
      result.calls.split(separator: "\n").filter { $0.contains("install") } == [
        "brew install -q libsodium"
      ])
  }

  @Test(arguments: [
    ("/Library/Developer/CommandLineTools", true), ("/Applications/Xcode.app", false),
  ])
  func `a Mac without Xcode gets the search paths for Swift Testing`(
    folder: String, needsPaths: Bool
  ) throws {
    try mockSwift("6.3.1", target: "arm64-apple-macosx26.0")
    try mock("xcode-select", "echo \(folder)")
    let result = try run("sh .ci/test")
    #expect(result.status == 0 && result.calls.contains("swift test --skip-build"), "\(result)")
    #expect(result.calls.contains("Library/Developer/Frameworks") == needsPaths)
  }

  /// Mocks a test program that passes one test, and then runs `ending` in one of the groups.
  private func mockTests(ending: String = ":") throws {
    try mockSwift("6.4")
    try mock(
      "pbftscopePackageTests.xctest",
      """
      echo "✔ Test \\"scale ${PBFT_SCALE-unset}\\" passed after ${#4}.5 seconds."
      case $4 in ^IntegrationTests) \(ending) ;; esac
      echo '✔ Test run with 1 test passed after 99 seconds.'
      """)
  }

  @Test(arguments: [("test", "unset"), ("test-long", "100")])
  func `passing tests print only their closing lines, and the rest goes to a log`(
    target: String, scale: String
  ) throws {
    try mockTests()
    let result = try run("make --old-file=build-tests \(target)")
    let closingLine = "✔ Test run with 1 test passed after 99 seconds.\n"
    #expect(result.status == 0)
    #expect(
      result.output == String(repeating: closingLine, count: 4)
        + "pbftscope: the full log is in .build-test/test.log\n")
    let log = try scratch.text(of: "a copy/.build-test/test.log")
    #expect(log.ranges(of: "\"scale \(scale)\" passed").count == 4, "\(log)")
  }

  @Test(arguments: [false, true])
  func `make test prints a failure or a crash with its details, and runs the other groups`(
    crashes: Bool
  ) throws {
    // As an argument, this text would be logged and taken for a real failure.
    let failure =
      crashes
      ? "A.swift:1: Fatal error: wrong\nthe backtrace"
      : "✘ Test \"A\" recorded an issue at A.swift:1:1: wrong\n↳ the screen"
    try mockTests(ending: "printf '%s\\n' '\(failure)'; exit 1")
    let result = try run("make --old-file=build-tests test")
    #expect(result.status != 0 && !result.output.contains("scale"), "\(result.output)")
    for text in [failure, "integration-tests] Error", "the tests failed"] {
      #expect(result.output.contains(text), "\(result.output)")
    }
    #expect(result.output.ranges(of: "Test run with").count == 3)
  }

  @Test func `make slowest-tests runs one test at a time, and lists the slowest first`() throws {
    try mockTests()
    let result = try run("make --old-file=build-tests slowest-tests")
    let seconds = result.output.matches(of: #/([\d.]+) s  "scale/#).compactMap { Double($0.1) }
    #expect(seconds.count == 4 && seconds == seconds.sorted(by: >), "\(result.output)")
    #expect(result.calls.ranges(of: "--no-parallel").count == 4)
  }

  private func runTestOne(_ variables: String, testCount: Int = 1, status: Int = 0) throws -> (
    status: Int32, output: String, calls: String
  ) {
    for tool in ["tmux", "pgrep"] { try mock(tool) }
    try mockSwift("6.4")
    try mock(
      "pbftscopePackageTests.xctest",
      "echo 'Test run with \(testCount) tests ended.'; exit \(status)")
    try scratch.createFiles(["calls": ""])
    return try run("sh -c \"mkdir -p Tests/ATests Tests/BTests; make test-one \(variables)\"")
  }

  @Test func `make test-one runs the matching tests in a debug build`() throws {
    let result = try runTestOne("TARGET=ATests FILTER='a b|c'")
    #expect(result.status == 0 && result.output.contains("1 tests ended"), "\(result.output)")
    for call in [
      "swift build --build-tests -c debug", #"swift-testing --filter ^ATests\..*(a b|c)"#,
    ] {
      #expect(result.calls.contains(call), "\(result.calls)")
    }
  }

  @Test func `make test-one fails if a test fails, or if none matches`() throws {
    let failed = try runTestOne("TARGET=ATests", status: 1)
    #expect(failed.status != 0 && failed.output.contains("the tests failed"))
    // Without a match, `swift test` exits with 0, and the test program itself with 69.
    for status in [0, 69] {
      let empty = try runTestOne("TARGET=ATests FILTER=x", testCount: 0, status: status)
      #expect(empty.status != 0 && empty.output.contains("no test of ATests matches 'x'"))
    }
  }

  @Test(arguments: ["", "TARGET=A"])
  func `make test-one lists the targets if it is not given one`(variables: String) throws {
    let result = try runTestOne(variables)
    #expect(result.status != 0 && result.output.contains("set TARGET to one of: ATests BTests\n"))
  }

  @Test func `without static libraries, installing links dynamically and packing stops`() throws {
    try mockSwift("6.4")
    try mock("swiftc", #"mkdir -p swift_static; echo '"runtimeResourcePath": "swift"'"#)
    try mock("clang", "echo missing.a")
    let packing = try run("sh .packaging/build --portable")
    #expect(packing.status == 1 && packing.output.contains("an archive needs libncursesw.a"))
    let result = try run("sh .packaging/build")
    #expect(result.status == 0 && result.output.contains("linking dynamically"), "\(result)")
    #expect(
      result.calls.contains("--static-swift-stdlib --build-system native")
        && !result.calls.contains("defsym"))
  }

  @Test(arguments: ["6.3.1", "6.4"])
  func
    `the packaged build uses the integrated driver only where tested, and then starts afresh after a change`(
      version: String
    ) throws
  {
    try mockSwift(version)
    try mock("swiftc")
    try mock("clang", "echo missing.a")
    func keepsObjects(after change: String) throws -> Bool {
      let build = "sh .packaging/build", folder = ".build/package/build"
      return try run(
        "sh -ec '\(build); mkdir -p \(folder)/A; \(change); \(build); test -e \(folder)/A'"
      ).status == 0
    }
    #expect(try keepsObjects(after: "true"))
    #expect(try keepsObjects(after: "echo x > Sources/A/A.swift") == (version == "6.4"))
    #expect(
      try scratch.text(of: "calls").contains("--use-integrated-swift-driver") == (version != "6.4"))
  }

  @Test func `a checkout keeps LF line endings even if Git is set to convert them`() throws {
    let result = try Program.shell(
      """
      cd '\(scratch.path)/a copy' && git init -q && git add -A &&
      git -c core.autocrlf=true checkout-index -a --prefix=../clone/ &&
      cmp Makefile ../clone/Makefile && cmp .ci/build ../clone/.ci/build
      """)
    #expect(result.status == 0, "\(result.output)")
  }
}
