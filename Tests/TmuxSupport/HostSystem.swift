internal import Foundation

/// What the system that runs the tests provides.
public enum HostSystem {
  #if os(Linux)
    public static let isLinux: Bool = true
  #else
    public static let isLinux: Bool = false
  #endif

  /// The folder for temporary files: `TMPDIR` if it is short and needs no quoting, or else `/tmp`.
  ///
  /// Tests put these paths into shell commands, expect them to fit on one row of the screen, and
  /// use them for sockets, whose paths are limited to 104 bytes on macOS.
  public static let temporaryFolder: String = {
    let folder = ProcessInfo.processInfo.environment["TMPDIR"] ?? ""
    return folder.utf8.count <= 16 && folder.wholeMatch(of: #/(/[A-Za-z0-9_-]+)+/#) != nil
      ? folder : "/tmp"
  }()

  /// Whether there is a device on which every write fails as on a full disk.
  public static let hasFullDevice: Bool = access("/dev/full", W_OK) == 0

  /// A redirection that leaves standard error open but makes every write to it fail.
  public static let failingStandardError: String = hasFullDevice ? "2>/dev/full" : "2</dev/null"

  /// Whether temporary files can have names that are not UTF-8, or that differ only in case.
  public static let allowsAnyFileName: Bool = succeeds(
    #"""
    folder=$(mktemp -d \#(temporaryFolder)/pbftscope-XXXXXX) && trap 'rm -r "$folder"' EXIT &&
    mkdir "$folder/a" "$folder/A" "$folder/$(printf '\374')"
    """#)

  /// Returns whether a program is on the search path.
  public static func hasCommand(_ name: String) -> Bool { succeeds("command -v \(name)") }

  /// Returns a shell prefix that ends a command, with a non-zero status, if it runs for too long.
  public static func timeLimit(seconds: Int) -> String {
    // macOS has Perl but no `timeout`.
    (hasCommand("timeout") ? "timeout" : "perl -e 'alarm shift; exec @ARGV or die'") + " \(seconds)"
  }

  private static func succeeds(_ line: String) -> Bool { (try? runShell(line).status) == 0 }
}
