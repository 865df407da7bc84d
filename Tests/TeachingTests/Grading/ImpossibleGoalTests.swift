import Language
import Teaching
import Testing

@Suite struct `An exercise with a condition that can never hold` {
  @Test
  func `an exercise with a "rolled-back" condition fails to load if tentative execution is off`()
    throws
  {
    let scenario = try Scenario(
      parsing: "task \"Wait.\"\ngoal time 1s\nkeep not R1 rolled-back 1\n")
    let error = #expect(throws: LanguageError.self) { try Exercise(scenario) }
    #expect(error?.problem.contains("it needs tentative=on") == true)
  }
}
