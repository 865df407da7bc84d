/// Uses each public declaration that the library's pages show, one file for each page.
///
/// `expected.txt` is what this program printed when it was built against the last release.
@main enum ClientProgram {
  static func main() throws {
    try useManualPage()
    useReplicationPage()
    usePBFTPage()
    useCrashTolerantPage()
    try useSimulationPage()
    try useEvidencePage()
  }
}
