// Re-exports the system APIs that the executable needs: files, the environment and the C library.
//
// On Linux this module uses FoundationEssentials, because full Foundation's locale data would make
// a standalone binary four times as large. On Apple platforms, Foundation is part of the system and
// adds nothing to the binary.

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
