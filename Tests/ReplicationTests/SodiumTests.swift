import CSodium
import Dispatch
import Testing

@testable import Replication

/// Checks that libsodium is initialised on first use.
///
/// Initialisation happens once per process, so each test runs in a new process. `sodium_init()`
/// returns 1 if libsodium is already initialised.
@Suite struct `Initialising libsodium` {
  @Test func `libsodium initialises correctly when several threads first use it at the same time`()
    async
  {
    await #expect(processExitsWith: .success) {
      DispatchQueue.concurrentPerform(iterations: 8) { _ in
        precondition(Digest(of: []).firstWord == 0xe3b0_c442_98fc_1c14)
      }
      #expect(sodium_init() == 1)
    }
  }

  @Test func `creating the first key pair initialises libsodium`() async {
    await #expect(processExitsWith: .success) {
      #expect(KeyPair(seed: Array(0..<32)).publicKey.count == 32)
      #expect(sodium_init() == 1)
    }
  }

  @Test func `digests work if the host program has already initialised libsodium`() async {
    await #expect(processExitsWith: .success) {
      #expect(sodium_init() == 0)
      #expect(Digest(of: []).firstWord == 0xe3b0_c442_98fc_1c14)
    }
  }
}
