import Testing
import TmuxSupport

@Suite(
  .enabled(
    if: HostSystem.isLinux && HostSystem.hasCommand("script"), "needs the script of util-linux"))
struct `Measuring the width of symbols` {
  /// `script` provides the terminal, and bash answers its request for the cursor's position.
  @Test(arguments: [
    (2, "  symbols    one cell wide"),
    (3, "! symbols    2 cells wide, so the screen uses ASCII by default"),
  ])
  func `doctor reports how wide the terminal draws a symbol`(column: Int, line: String) throws {
    let scratch = try ScratchDirectory()
    let output = try Program.shell(
      """
      cd '\(scratch.path)' && mkfifo replies &&
      TERM=xterm LC_ALL=C.UTF-8 script -qec "'\(Program.path)' doctor" /dev/null <> replies |
        bash -c 'read -r -d n && printf "\\033[1;\(column)R" 1<> replies; cat'
      """
    ).output
    withExtendedLifetime(scratch) { #expect(output.contains(line), "\(output)") }
  }
}
