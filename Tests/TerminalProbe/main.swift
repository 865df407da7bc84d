// A helper program that the Terminal tests run in a real terminal. It draws a test screen and logs
// its input. Typing certain capital letters makes it crash, exit or hang.

import Cells
import Terminal

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

let options = Set(CommandLine.arguments.dropFirst())

do {
  try start()
} catch {
  printToStandardError("probe: \(error)\n")
  exit(1)
}

func start() throws(ConsoleError) {
  var console = try Console(mouse: !options.contains("--no-mouse"))
  let reason = options.contains("--bench") ? benchmark(&console) : run(&console)
  if let reason { printToStandardError("saved on \(reason)\n") }
  console.close()
  reason?.terminateProcess()
}

/// Runs the input loop.
///
/// Returns the reason if a signal ended the loop, or nil if the user pressed q.
func run(_ console: inout Console) -> QuitReason? {
  var log: [String] = []
  var isHung = false
  while true {
    let frame = draw(
      size: console.size, glyphs: console.glyphs, colourDepthName: "\(console.depth)", log: log)
    console.present(frame, theme: rainbowTheme)
    // Simulate a hung program that ignores all input.
    while isHung { _ = usleep(1000) }
    for input in console.wait() {
      switch input {
      case .quit(let reason):
        appendToInputLog("quit \(reason)")
        return reason
      case .key(.character("q")): return nil
      case .key(.character("H")): isHung = true
      case .key(.character("m")): console.setMouseEnabled(false)
      case .key(.character("M")): console.setMouseEnabled(true)
      case .key(.control("l")): console.setNeedsFullRedraw()
      case .key(.character("t")): log.append("waited \(console.wait(milliseconds: 50))")
      case .key(.character(let letter)) where letter.isUppercase: simulateFailure(letter)
      default: break
      }
      log.append(describe(input))
      appendToInputLog(describe(input))
    }
  }
}

/// Crashes, exits or prints a warning, depending on `letter`.
func simulateFailure(_ letter: Character) {
  switch letter {
  case "F": fatalError("the probe fell over")
  case "T": printToStandardError("\(Int.max - options.count + Int(getpid()))")
  case "S": UnsafeMutablePointer<Int>(bitPattern: 8)?.pointee = 1
  case "O": _ = overflowStack(0)
  case "A": abort()
  case "E": exit(3)
  case "W": printToStandardError("a warning\n")
  default: break
  }
}

func overflowStack(_ depth: Int) -> Int { depth < 0 ? 0 : overflowStack(depth + 1) + depth }

/// Appends a line to the file named by `--record`, for tests that cannot read the screen.
func appendToInputLog(_ line: String) {
  guard let index = CommandLine.arguments.firstIndex(of: "--record") else { return }
  let file = open(CommandLine.arguments[index + 1], O_WRONLY | O_CREAT | O_APPEND, 0o600)
  (line + "\n").withCString { _ = write(file, $0, strlen($0)) }
  close(file)
}

func printToStandardError(_ text: String) {
  text.withCString { _ = write(STDERR_FILENO, $0, strlen($0)) }
}
