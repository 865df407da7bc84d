// Re-exports the system APIs that the executable needs: files, the environment and the C library.
//
// On Linux it uses FoundationEssentials, because full Foundation's locale data would make a
// standalone binary four times as large. Apple platforms ship all of Foundation, so the binary
// needs no copy.

#if canImport(FoundationEssentials)
  @_exported public import FoundationEssentials
#else
  @_exported public import Foundation
#endif

#if canImport(Glibc)
  @_exported public import Glibc
#elseif canImport(Musl)
  @_exported public import Musl
#endif
