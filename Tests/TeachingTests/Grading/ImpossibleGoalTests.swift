import Language
import Teaching
import Testing

@Suite struct `An exercise with a goal that cannot fail` {
  @Test func `an exercise with an impossible condition is rejected, naming the missing setting`()
    throws
  {
    let scenario = try Scenario(
      parsing: "task \"Wait.\"\ngoal time 1s\nkeep not R1 rolled-back 1\n")
    let error = #expect(throws: LanguageError.self) { try Exercise(scenario) }
    #expect(error?.problem.contains("it needs tentative=on") == true)
  }
}
