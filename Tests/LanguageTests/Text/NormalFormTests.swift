import Testing

@testable import Language

@Suite struct `Unicode normalisation form C` {
  @Test(arguments: [
    ("\u{1E0B}\u{323}", "\u{1E0D}\u{307}"), ("q\u{307}\u{323}", "q\u{323}\u{307}"),
    ("a\u{305}\u{301}", "a\u{305}\u{301}"), ("a\u{316}\u{301}", "\u{E1}\u{316}"),
    ("\u{958}", "\u{915}\u{93C}"), ("\u{2126}\u{301}", "\u{38F}"), ("\u{344}", "\u{308}\u{301}"),
    ("\u{B47}\u{B3E}", "\u{B4B}"), ("\u{B47}\u{301}\u{B3E}", "\u{B47}\u{301}\u{B3E}"),
    ("\u{AC00}\u{11A8}\u{11A8}", "\u{AC01}\u{11A8}"), ("\u{FB01}\u{301}", "\u{FB01}\u{301}"),
  ])
  func `marks are ordered, and composed unless blocked or excluded`(text: String, expected: String)
  {
    #expect(Array(normalisedToNFC(text).utf8) == Array(expected.utf8))
  }

  @Test func `every scalar that decomposes stays equivalent, and changes only if it is excluded`() {
    let scalars = (0xC0...0x2FA1D as ClosedRange<UInt32>).compactMap(Unicode.Scalar.init)
    let wrongScalars = scalars.filter { scalar in
      // Older systems do not know the newest scalars.
      guard let age = scalar.properties.age, age.major <= 14 else { return false }
      guard !scalar.properties.isUnifiedIdeograph else { return false }
      // The accent makes the normaliser take its full path.
      let result = normalisedToNFC("e\u{301} \(scalar)")
      let unchanged = "\u{E9} \(scalar)"
      return result != unchanged
        || result.utf8.elementsEqual(unchanged.utf8) == scalar.properties.isFullCompositionExclusion
    }
    #expect(wrongScalars == [])
  }
}
