// Shows the text of a lesson stop, with its question, answer or task.

/** The student's choice for each question that was answered. */
const guesses = new Map();

/** The frame of the run's last stop at or before the present one. */
const lastStopFrame = () =>
  frames[stopPositions.findLast((index) => shownRun.first <= index && index <= position)];

const guessKey = (question) => `${shownRun.first} ${question.id}`;

function isQuestionOpen() {
  const stop = data.stops[lastStopFrame()?.stop];
  return Boolean(stop?.question?.answer) && !stop.revealsAnswer;
}

/** Sets the parts of a text that are between backticks as code. */
const prose = (words) =>
  words.split(/`([^`]+)`/).map((part, index) => (index % 2 ? element("code", "", part) : part));

function showLesson() {
  const box = byId("lesson");
  const number = lastStopFrame()?.stop;
  const stop = data.stops[number];
  const isPassed = frames[position].stop === null;
  box.hidden = stopPositions.length === 0;
  box.classList.toggle("passed", isPassed);
  const isAnswerNext = isQuestionOpen() && data.stops[frames[nextStop()].stop]?.revealsAnswer;
  byId("next-stop").textContent = isAnswerNext ? "Show answer" : "Next stop";
  // Rebuilding the same stop would close its solution, and make a screen reader repeat it.
  const key = `${number} ${isQuestionOpen() && isPassed}`;
  if (box.dataset.key === key) return;
  box.dataset.key = key;
  box.scrollTop = 0;
  const place = element("span", "quiet", placeOfStop());
  if (!stop) {
    box.replaceChildren(element("p", "", "Choose Next stop to begin, or Play to watch each step."));
  } else if (stop.revealsAnswer && stop.question.answer) {
    box.replaceChildren(...answer(stop, place));
  } else if (isQuestionOpen() && isPassed) {
    // These steps show the answer, so the question is no longer asked.
    box.replaceChildren(element("p", "", place, "The run continues to the answer."));
  } else {
    box.replaceChildren(element("p", "", place, ...prose(stop.text)));
    if (stop.question) box.append(choices(stop.question));
    if (stop.task) box.append(...task(stop.task));
  }
}

function choices(question) {
  const revealing = stopPositions.find((index) => {
    const other = data.stops[frames[index].stop];
    const isInRun = shownRun.first <= index && index <= shownRun.last;
    return isInRun && other.revealsAnswer && other.question.id === question.id;
  });
  const buttons = question.choices.map((choice, index) => {
    const node = button("", () => {
      guesses.set(guessKey(question), index);
      advance(revealing);
    });
    node.append(...prose(choice));
    node.disabled = revealing === undefined;
    return node;
  });
  const remark = revealing === undefined ? "This run ends before the answer." : "";
  return element("div", "choices", ...buttons, remark);
}

/** The answer comes first, and then the text that builds on it. */
function answer(stop, place) {
  const { text: rightAnswer, right, remarks, reasons } = stop.question.answer;
  const guess = guesses.get(guessKey(stop.question));
  const result = element("b", "", right.includes(guess) ? "Correct. " : "Not quite. ");
  const heading = element("b", "", "Answer: ", ...prose(rightAnswer), ". ");
  const paragraphs = [
    ...(guess === undefined ? [] : [element("p", "", result, ...prose(remarks[guess]))]),
    element("p", "answer", heading, ...prose(reasons.join(" "))),
    element("p", "", ...prose(stop.text)),
  ];
  paragraphs[0].prepend(place);
  return paragraphs;
}

function task({ goals, solution }) {
  const list = (items) => element("ul", "", ...items.map((item) => element("li", "", ...item)));
  const folded = (label, items) =>
    items.length ? [element("details", "", element("summary", "", label), list(items))] : [];
  const commands = solution.map((command) => [element("code", "", command)]);
  return [
    list(goals.map((goal) => prose(`Goal: ${goal}`))),
    element("p", "quiet", "This page replays a fixed run, so think about how you would do it."),
    ...folded("Solution", commands),
  ];
}
