internal import Evidence
internal import PBFT

/// A selectable item of the view-change table.
enum ViewChangeItem: Hashable, Sendable {
  case delivery(ViewChangeTable.RowID, ViewChangeTable.Column)
  case sequence(SequenceNumber)
  /// The requests in the new view, which `g` takes through their phases.
  case resumption
}

extension ViewChangeTable {
  typealias Step = (item: ViewChangeItem, isPending: Bool)

  /// The items that the user can select, in the order by which a session stores the selection.
  var items: [ViewChangeItem] {
    ordered(messages(from: members[0])) + (showsResumption ? [.resumption] : [])
  }

  /// Returns the items in navigation order: what is to be delivered, sequence numbers, the rest.
  func items(from replica: ReplicaID) -> [ViewChangeItem] { ordered(steps(from: replica)) }

  private func ordered(_ steps: [Step]) -> [ViewChangeItem] {
    steps.filter(\.isPending).map(\.item) + sequences.map(ViewChangeItem.sequence)
      + steps.filter { !$0.isPending }.map(\.item)
  }

  /// Returns the resumed requests and all messages, as pending if the view change still needs them.
  func steps(from replica: ReplicaID) -> [Step] {
    let deliveries: [Step] = messages(from: replica).map { item, isPending in
      guard case .delivery(.viewChange, let column) = item else { return (item, isPending) }
      return (item, isPending && needsViewChanges(in: column))
    }
    return (showsResumption ? [(.resumption, resumption?.nextMessages != nil)] : []) + deliveries
  }

  /// After a PBFT NEW-VIEW is sent, only a backup that cannot verify its V needs VIEW-CHANGEs.
  private func needsViewChanges(in column: Column) -> Bool {
    guard !derivations.isEmpty, newViewRows[0].status == .sent else { return true }
    return newViewRows.contains { $0.deliveries[column]?.record.status.category == .kept }
  }

  /// Returns the cells of the NEW-VIEW, and then those of the VIEW-CHANGEs column by column.
  ///
  /// The NEW-VIEW's row starts at the copy for `replica`, and each column at the message from it.
  private func messages(from replica: ReplicaID) -> [Step] {
    let groups: [(rows: [Row], columns: [Column])] = [
      (newViewRows, deliveryColumns.rotated { $0.recipient == replica }),
      (viewChangeRows.rotated { $0.sender == replica }, deliveryColumns),
    ]
    return groups.flatMap { rows, columns in
      columns.flatMap { column in
        rows.filter { $0.hasSentMessage(in: column) }.map { row in
          let item: ViewChangeItem = .delivery(row.id, column)
          guard let delivery = row.deliveries[column] else { return (item, false) }
          return (item, delivery.record.status.isPending || delivery.needsAcknowledgement)
        }
      }
    }
  }
}

extension Array {
  func rotated(toStartAt isFirst: (Element) -> Bool) -> [Element] {
    let index: Int = firstIndex(where: isFirst) ?? 0
    return Array(self[index...] + self[..<index])
  }
}

extension ViewChangeTable.Row {
  func hasSentMessage(in column: ViewChangeTable.Column) -> Bool {
    deliveries[column].map { ![.unsent, .own].contains($0.record.status) } ?? false
  }
}
