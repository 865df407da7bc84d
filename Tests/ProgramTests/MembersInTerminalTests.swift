import Cells
import Testing
import TmuxSupport

extension RealProgram {
  /// On a screen of 80x24, event by event over the beginning of an epoch.
  @Suite struct `Other members, step by step` {
    @Test(arguments: [
      ("two-changes", "epoch 1 n=5"), ("primary-leaves", "epoch 1 n=4"),
      ("all-replaced", "epoch 1 n=4"),
    ])
    func `forwards and backwards`(story: String, after: String) async throws {
      var twin = try await Twin.started(
        demo: "Tests/HouseTests/Stories/members-\(story).pbft", columns: 80, rows: 24)
      try twin.press(.character(" "), "Space")
      try await twin.agree()
      try twin.type(":back view")
      try twin.press(.enter, "Enter")
      #expect(try await twin.agree().replacing("e1 ", with: "epoch 1 ").contains(after))
      for _ in 0..<12 {
        try twin.press(.left, "Left")
        try await twin.agree()
      }
      #expect(try await twin.agree().contains("0 n=4"))
      for _ in 0..<24 {
        try twin.press(.right, "Right")
        try await twin.agree()
      }
      #expect(try await twin.agree().replacing("e1 ", with: "epoch 1 ").contains(after))
    }
  }
}
