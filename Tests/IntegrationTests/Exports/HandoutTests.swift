import Foundation
import Testing

@Suite struct `A handout gives no solution away` {
  @Test(arguments: ["o.html", "o.cast"])
  func `by a hint or by the remedy for a wait`(file: String) throws {
    let scratch = try ScratchDirectory()
    try scratch.createFiles(["input": "\nhint\nhint\nhint\nexport shown-\(file)\n"])
    #expect(
      try scratch.run("exercises/2 --plain < input").output.contains("reconnect the two sides"))
    _ = try scratch.run("export exercises/02-two-two-partition --from 70 -o \(file)")
    for text in try [file, "shown-" + file].map(scratch.text) {
      #expect(text.contains("partitioned") && !text.contains(":heal"))
      #expect(!text.contains("Neither"))
    }
  }
}
