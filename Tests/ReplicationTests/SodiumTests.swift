import CSodium
import Dispatch
import Testing

@testable import Replication

/// Each test runs in a new process, where `sodium_init()` returns 1 if it has been called before.
@Suite struct `Initialising libsodium` {
  @Test func `happens when several threads compute their first digest`() async {
    await #expect(processExitsWith: .success) {
      DispatchQueue.concurrentPerform(iterations: 8) { _ in
        precondition(Digest(of: []).first == 0xe3b0_c442_98fc_1c14)
      }
      #expect(sodium_init() == 1)
    }
  }

  @Test func `happens when the first use is a key pair`() async {
    await #expect(processExitsWith: .success) {
      #expect(KeyPair(seed: Array(0..<32)).publicKey.count == 32)
      #expect(sodium_init() == 1)
    }
  }

  @Test func `may be done first by the program that uses the library`() async {
    await #expect(processExitsWith: .success) {
      #expect(sodium_init() == 0)
      #expect(Digest(of: []).first == 0xe3b0_c442_98fc_1c14)
    }
  }
}
