internal import Cells

/// A list whose first items have numbers, by which the user can select them.
protocol NumberedListWindow: ListWindow {
  /// The number that the latest keys have spelled; 0 after a key that is not a digit.
  var typedNumber: Int { get set }
}

extension NumberedListWindow {
  /// Selects the item whose number the user types; returns false if `key` is not a digit.
  ///
  /// A digit that would lead past the last item begins a new number.
  mutating func selectByNumber(_ key: Key, among count: Int, _ context: inout ActionContext) -> Bool
  {
    guard count > 0, case .character(let character) = key, let digit = Int(String(character))
    else {
      typedNumber = 0
      return false
    }
    let longerNumber = typedNumber * 10 + digit
    typedNumber = longerNumber <= count ? longerNumber : digit
    if (1...count).contains(typedNumber) {
      selectedItemIndex = typedNumber - 1
    } else {
      context.showError("there is no number \(typedNumber); the list goes from 1 to \(count)")
    }
    return true
  }
}
