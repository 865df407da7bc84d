internal import PBFT
package import Simulation

extension TimeCommand {
  /// The line of the language that says this; parsed again, it gives the same.
  package var text: String {
    switch self {
    case .forward(let count): "step \(count)"
    case .back(1): "back"
    case .back(let count): "back \(count)"
    case .backFor(let time): "back \(time.text)"
    case .backUntil(let condition): "back until \(condition.text)"
    case .next(let landmark): "next \(landmark.text)"
    case .previous(let landmark): "back \(landmark.text)"
    case .goTo(nil, nil): "goto end"
    // A branch may be called like a time.
    case .goTo(nil, let name?):
      TimeLiteral.microseconds(name) == nil ? "goto \(name)" : "goto end of \(name)"
    case .goToTime(let instant): "goto \(instant.text)"
    case .goTo(let step?, nil): "goto \(step)"
    case .goTo(let step?, let name?): "goto \(step) of \(name)"
    case .name(let name): "name \(name)"
    case .note(let text): "note \(quoted(text))"
    case .breakAt(let condition): "break \(condition.text)"
    case .breakOff(nil): "break off"
    case .breakOff(let condition?): "break off \(condition.text)"
    case .watch(let watchExpression): "watch \(watchExpression.text)"
    case .watchOff(nil): "watch off"
    case .watchOff(let watchExpression?): "watch off \(watchExpression.text)"
    case .forget(let name): "forget \(name)"
    }
  }
}
