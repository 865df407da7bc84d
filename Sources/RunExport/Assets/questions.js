// Offers the "what if" questions of a session. The stops of their answers follow those of the lesson.

const stopAt = (index) => data.stops[frames[index].stop];
const questionPositions = stopPositions.filter((index) => stopAt(index).index === 0);
const lessonStopCount = data.stops.filter((stop) => !stop?.whatIf).length;

/** The index of the question whose answer is shown; -1 before the first. */
const currentQuestion = () => questionPositions.findLastIndex((index) => index <= position);

function placeOfStop(number) {
  const stop = data.stops[number];
  return stop?.whatIf
    ? `Question ${currentQuestion() + 1}, stop ${stop.index + 1} of ${stop.count}. `
    : `Stop ${number + 1} of ${lessonStopCount}. `;
}

function showQuestion() {
  byId("questions").selectedIndex = currentQuestion() + 1;
  document.body.classList.toggle("in-answer", currentQuestion() >= 0);
}

byId("questions").hidden = questionPositions.length === 0;
byId("questions").append(
  new Option(lessonStopCount ? "The lesson" : "Before the questions", 0),
  ...questionPositions.map(
    (index, number) => new Option(`${number + 1}. What if: ${stopAt(index).whatIf}?`, index),
  ),
);
byId("questions").addEventListener("change", (event) => {
  event.target.blur();
  go(Number(event.target.value));
});
