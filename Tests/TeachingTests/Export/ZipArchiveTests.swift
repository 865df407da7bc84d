import FileFormats
import Testing

@Suite struct `A zip archive` {
  @Test func `a zip archive matches the bytes written by Python's zipfile`() {
    var archive = ZipArchive()
    archive.add("é", contents: Array("123456789".utf8))
    archive.add("ü", contents: [])
    let hexadecimal = archive.bytes.map { String(Int($0) + 256, radix: 16).dropFirst() }.joined()
    #expect(
      hexadecimal == """
        504b0304140000080000000021002639f4cb090000000900000002000000c3a93132333435363738\
        39504b03041400000800000000210000000000000000000000000002000000c3bc504b0102140314\
        0000080000000021002639f4cb0900000009000000020000000000000000000000a48100000000c3\
        a9504b01021403140000080000000021000000000000000000000000000200000000000000000000\
        00a48129000000c3bc504b0506000000000200020060000000490000000000
        """)
  }
}
