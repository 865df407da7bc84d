#if canImport(Darwin)
  internal import Darwin
#elseif canImport(Musl)
  internal import Musl
#else
  internal import Glibc
#endif

/// Runs `body` on a thread with as much stack as a main thread has, and waits for it.
///
/// On macOS, a thread of Dispatch has only 512 KiB, which a deeply nested condition overflows. If no
/// thread can be started, `body` runs on the current one.
package func withLargeStack(_ body: () -> Void) {
  withoutActuallyEscaping(body) { body in
    withUnsafePointer(to: ThreadBody(run: body)) { pointer in
      let attributes: UnsafeMutablePointer<pthread_attr_t> = .allocate(capacity: 1)
      defer { attributes.deallocate() }
      pthread_attr_init(attributes)
      defer { pthread_attr_destroy(attributes) }
      pthread_attr_setstacksize(attributes, 8 << 20)
      #if canImport(Darwin) || canImport(Musl)
        var thread: pthread_t?
      #else
        var thread: pthread_t = 0
      #endif
      let status: Int32 = pthread_create(
        &thread, attributes, { runThreadBody(at: $0) }, UnsafeMutableRawPointer(mutating: pointer))
      guard status == 0, let started = thread as pthread_t? else { return body() }
      pthread_join(started, nil)
    }
  }
}

private struct ThreadBody { let run: () -> Void }

private func runThreadBody(at pointer: UnsafeMutableRawPointer?) -> UnsafeMutableRawPointer? {
  pointer?.load(as: ThreadBody.self).run()
  return nil
}
