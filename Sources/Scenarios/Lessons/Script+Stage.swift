package import Language
package import PBFT

/// What a lesson turns to at a stop.
package struct Stage: Hashable, Sendable {
  package private(set) var sight: Sight?
  package private(set) var replica: ReplicaID?
  package private(set) var isBig: Bool?
  /// What is pointed at there, and not any more at the next stop.
  package private(set) var pointers: [Pointer] = []

  fileprivate mutating func take(_ statement: Script.Statement) {
    switch statement {
    case .lesson(.show(let sight)): self.sight = sight
    case .lesson(.focus(let replica)): self.replica = replica
    case .lesson(.big(let isOn)): isBig = isOn
    case .lesson(.point(let pointer?)): pointers.append(pointer)
    case .lesson(.point(nil)): pointers = []
    default: break
    }
  }
}

extension Script {
  /// The places of the lines at which a lesson waits.
  package var stops: [Int] { lines.indices.filter { lines[$0].statement.isStop } }

  /// What the lesson has turned to when it waits at a line; at the end of the page, behind the last.
  package func stage(at stop: Int) -> Stage {
    var stage = Stage()
    for (place, line) in lines.enumerated().prefix(stop + 1) {
      if place > 0, lines[place - 1].statement.isStop { stage.take(.lesson(.point(nil))) }
      stage.take(line.statement)
    }
    return stage
  }
}
