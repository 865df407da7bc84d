import PBFT

/// Makes randomly damaged copies of sample files.
///
/// The same seed always produces the same copies.
struct FileMutator {
  private let samples: [[UInt8]]
  private var random: SplitMix64

  private static let fragmentsToInsert: [[UInt8]] =
    [
      "\"", "\\", "\\u{", "#", "\n", "\r", "\0", " ", "(", ")", "{", "}", "[", "]", ",", ":", "=",
      ">",
      "->", "|", "..", "*", "%", "/", "“", "”", "‘", "’", "→", "＞", "（", "＃", "，", "１", "\u{a0}",
      "\u{2028}", "\u{feff}", "\u{200b}", "\u{301}", "🙂", "```", "in pbft ", "not ", "1e999",
      "\\ud800",
    ].map { Array($0.utf8) } + [[0xff], [0xc3], [0xe2, 0x80], [0x93], [0xfe, 0xff]]

  private static let numberLiterals = [
    "0", "1", "2", "3", "7", "16", "-1", "255", "4000", "1000000000", "9223372036854775807",
    "-9223372036854775808", "99999999999999999999", "0.5", "1,5",
  ]

  init(_ samples: [[UInt8]], seed: UInt64) {
    self.samples = samples
    random = SplitMix64(seed)
  }

  mutating func nextFile() -> [UInt8] {
    var bytes = pick(samples)
    for _ in 0...randomInt(below: 3) where !bytes.isEmpty { damage(&bytes) }
    switch randomInt(below: 40) {
    case 0: return [0xff, 0xfe] + bytes.flatMap { [$0, 0] }.dropLast(randomInt(below: 2))
    case 1: return Array(bytes.prefix(randomInt(below: bytes.count + 1)))
    default: return bytes
    }
  }

  private mutating func damage(_ bytes: inout [UInt8]) {
    let index = randomInt(below: bytes.count)
    let otherSample = pick(samples)
    let wordRange = Self.matchingRange(in: bytes, at: index) { $0 > 0x20 }
    let lineRange = Self.matchingRange(in: bytes, at: index) { $0 != 0x0a }
    switch randomInt(below: 10) {
    case 0: bytes[index] = UInt8(randomInt(below: 256))
    case 1:
      bytes.insert(
        contentsOf: pick(Self.fragmentsToInsert), at: pick([index, wordRange.lowerBound]))
    case 2: bytes.removeSubrange(pick([wordRange, lineRange, index..<index + 1]))
    case 3:
      bytes[wordRange] =
        otherSample[
          Self.matchingRange(in: otherSample, at: randomInt(below: otherSample.count)) { $0 > 0x20 }
        ]
    case 4, 5:
      let insertedLine = otherSample[
        Self.matchingRange(in: otherSample, at: randomInt(below: otherSample.count)) { $0 != 0x0a }]
      bytes.insert(contentsOf: insertedLine + [0x0a], at: lineRange.lowerBound)
    case 6:
      let bytesToRepeat = pick([pick(Self.fragmentsToInsert), bytes[wordRange] + [0x20]])
      let copies = repeatElement(bytesToRepeat, count: pick([2, 40, 3_000]))
      bytes.insert(contentsOf: copies.joined().prefix(50_000), at: wordRange.lowerBound)
    default:
      let digits: ClosedRange<UInt8> = 0x30...0x39
      guard let digitIndex = bytes[index...].firstIndex(where: digits.contains) else { return }
      bytes[Self.matchingRange(in: bytes, at: digitIndex, digits.contains)] =
        Array(pick(Self.numberLiterals).utf8)[...]
    }
  }

  /// Returns the range of consecutive bytes around `index` that all pass `test`.
  private static func matchingRange(in bytes: [UInt8], at index: Int, _ test: (UInt8) -> Bool)
    -> Range<Int>
  {
    let start = bytes[..<index].lastIndex { !test($0) }.map { $0 + 1 } ?? 0
    return start..<(bytes[index...].firstIndex { !test($0) } ?? bytes.count)
  }

  private mutating func randomInt(below bound: Int) -> Int {
    Int.random(in: 0..<bound, using: &random)
  }

  private mutating func pick<Value>(_ values: [Value]) -> Value {
    values[randomInt(below: values.count)]
  }
}
