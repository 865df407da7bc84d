// `Benign` is the former name of `CrashTolerant`. This module keeps `import Benign` working.
@_exported public import CrashTolerant
