import Testing

@testable import Replication

/// Checks the signature and digest implementations against published test vectors.
///
/// The Ed25519 vectors are from RFC 8032, section 7.1.
@Suite struct `Cryptographic test vectors` {
  @Test(arguments: [
    (
      "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60",
      "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a", "",
      "e5564300c360ac729086e2cc806e828a84877f1eb8e5d974d873e065224901555fb8821590a33bacc61e39701cf9b46bd25bf5f0595bbe24655141438e7a100b"
    ),
    (
      "4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb",
      "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c", "72",
      "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00"
    ),
    (
      "c5aa8df43f9f837bedb7442f31dcb7b166d38535076f094b85ce3a2e0b4458f7",
      "fc51cd8e6218a1a38da47ed00230f0580816ed13ba3303ac5deb911548908025", "af82",
      "6291d657deec24024827e69c3abe01a30ce548a284743a445e3680d7db5ac3ac18ff9b538d16f290ae67f760984dc6594a7c15e9716ed28dc027beceea1ec40a"
    ),
  ])
  func `signatures match the Ed25519 test vectors in RFC 8032`(
    _ seed: String, _ publicKey: String, _ message: String, _ signature: String
  ) {
    let keys = KeyPair(seed: bytes(fromHex: seed))
    #expect(keys.publicKey == bytes(fromHex: publicKey))
    #expect(keys.signature(over: bytes(fromHex: message)) == bytes(fromHex: signature))
    #expect(
      KeyPair.verifies(
        bytes(fromHex: signature), over: bytes(fromHex: message), under: keys.publicKey))
    #expect(
      !KeyPair.verifies(
        bytes(fromHex: signature), over: bytes(fromHex: message) + [0], under: keys.publicKey))
    #expect(
      !KeyPair.verifies(
        bytes(fromHex: signature).dropLast(), over: bytes(fromHex: message), under: keys.publicKey))
    #expect(!KeyPair.verifies([], over: bytes(fromHex: message), under: keys.publicKey))
    for index in 0..<64 {
      var corruptedSignature = bytes(fromHex: signature)
      corruptedSignature[index] ^= 1
      #expect(
        !KeyPair.verifies(corruptedSignature, over: bytes(fromHex: message), under: keys.publicKey),
        "byte \(index) was changed")
    }
  }

  @Test(arguments: [
    ("", "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"),
    ("abc", "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"),
    (
      "abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq",
      "248d6a61d20638b8e5c026930c3e6039a33ce45964ff2167f6ecedd419db06c1"
    ),
    (
      String(repeating: "a", count: 1_000_000),
      "cdc76e5c9914fb9281a1c7e284d73e67f1809a48a497200e046d39ccc7112cd0"
    ),
  ])
  func `digests match the SHA-256 test vectors for FIPS 180-4`(_ text: String, _ digest: String) {
    #expect(Digest(of: Array(text.utf8)).description == digest)
  }

  private func bytes(fromHex digits: String) -> [UInt8] {
    let digits = Array(digits)
    return stride(from: 0, to: digits.count, by: 2).compactMap {
      UInt8(String(digits[$0...$0 + 1]), radix: 16)
    }
  }
}
