internal import PBFT
internal import Simulation

/// Prints rounds and the stops of an answer in plain mode.
extension Model {
  /// The sentence of the round or stop that has just been reached, or else the outcome.
  var roundLines: [String] {
    guard let round = shownRound else { return [] }
    guard let answer = presentation.answer, answer.stops[answer.index].step == history.step else {
      return ["step \(history.step), \(world.now.roundedSecondsText) s: \(round.sentences[0])"]
    }
    let lines: [String] =
      answer.index == answer.stops.count - 1
      ? answer.outcome.resultLines(exactTimeFormatter) : [round.sentences[0]]
    return ["# stop \(answer.index + 1) of \(answer.stops.count): \(lines[0])"] + lines.dropFirst()
      + (answer.index == 0 ? ["press Enter for the next stop, or type `previous`"] : [])
  }
}
