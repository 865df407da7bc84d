internal import Platform

/// The memory use of this process.
enum MemoryUsage {
  /// The resident memory in bytes; nil on systems without `/proc/self/status`.
  static var residentBytes: Int? {
    guard let status = try? String(contentsOfFile: "/proc/self/status", encoding: .utf8),
      let line = status.split(separator: "\n").first(where: { $0.hasPrefix("VmRSS:") }),
      let kilobytes = line.split(whereSeparator: \.isWhitespace).dropFirst().first
    else { return nil }
    return Int(kilobytes).map { $0 * 1_024 }
  }
}
