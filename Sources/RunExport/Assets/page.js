// Shows the frames that PageData.swift has computed. It knows nothing about any protocol.
//
// In the data, a text, line, card or content is an index into the list of that name:
//   line     [[string, CSS classes], ...]
//   card     [title line, is crashed, status lines, sequence lines, log lines]
//   content  [name text, [[field text, value text, meaning text], ...]]
//   part     {branch, clusters: [{id: message}]}; a new part begins where a lesson goes back
//   message  [sender text, recipient text, [[step, content, verdict text], ...]]
//   frame    [part, step, milliseconds, stop, event text, awaited text, note text, [state of each cluster]]
//   state    [diagram, heading line, cards, client lines, violation text]
// An element of a diagram with data-steps="FIRST END" is shown from the step FIRST until before END.
"use strict";

const data = JSON.parse(document.getElementById("data").textContent);
const frames = data.frames.map(([part, step, time, stop, event, awaited, note, states]) => ({
  part,
  step,
  time,
  stop,
  event,
  awaited,
  note,
  states,
}));
const stopPositions = frames.flatMap((frame, index) => (frame.stop === null ? [] : [index]));
const millisecondsPerFrame = 700;

let position = 0;
let playTimer = null;
let addressTimer = null;
/** The message in the side panel: {part, cluster, id}. */
let chosen = null;
/** For each question whose answer was asked for, the student's choice, or -1. */
const guesses = new Map();

const byId = (id) => document.getElementById(id);
const text = (index) => (index === null ? "" : data.texts[index]);
const numbers = (list) => list.split(" ").map(Number);

/** Strings among the children become text nodes, so no text is ever read as markup. */
function element(tag, className, ...children) {
  const node = document.createElement(tag);
  if (className) node.className = className;
  node.append(...children);
  return node;
}

function button(label, action) {
  const node = element("button", "", label);
  node.type = "button";
  node.addEventListener("click", action);
  return node;
}

const spans = (line) => data.lines[line].map(([words, classes]) => element("span", classes, words));
const rows = (lines) => lines.map((line) => element("div", "", ...spans(line)));

// Clusters

const views = data.parts[0].clusters.map((_, index) => {
  const root = byId("cluster").content.firstElementChild.cloneNode(true);
  const view = { index, root, template: null, select: root.querySelector("select") };
  root.querySelector(".legend").append(byId(`legend-${index}`).content);
  view.select.addEventListener("change", () => showDiagram(view, Number(view.select.value)));
  root
    .querySelector(".drawing")
    .addEventListener("click", (event) => chooseMessage(view, nearestArrow(view, event)));
  root.querySelector(".drawing").addEventListener("keydown", (event) => {
    if (event.key === "Enter") chooseMessage(view, event.target);
  });
  byId("clusters").append(root);
  return view;
});

function showCluster(view) {
  const [diagram, heading, cards, clients, violation] = frames[position].states[view.index];
  view.root.querySelector(".heading").replaceChildren(...spans(heading));
  view.root.querySelector(".violation").textContent = text(violation);
  view.root.querySelector(".cards").replaceChildren(...cards.map(card));
  view.root.querySelector(".clients").replaceChildren(...rows(clients));
  listDiagrams(view, diagram);
  showDiagram(view, diagram);
}

function card(index) {
  const [title, isCrashed, status, sequences, log] = data.cards[index];
  return element(
    "div",
    isCrashed ? "card crashed" : "card",
    element("h3", "", ...spans(title)),
    element("div", "status", ...rows(status)),
    element("div", "sequences", ...rows(sequences)),
    element("div", "log", ...rows(log)),
  );
}

// Diagrams

const diagramTemplate = (view, diagram) =>
  byId(`diagram-${frames[position].part}-${view.index}-${diagram}`);

/** Offers the diagrams that have begun by now. */
function listDiagrams(view, current) {
  const { step } = frames[position];
  const options = [];
  for (let diagram = 0; diagramTemplate(view, diagram); diagram += 1) {
    const { first, titleStep, title, earlyTitle } = diagramTemplate(view, diagram).dataset;
    if (Number(first) > step && diagram !== current) continue;
    options.push(
      new Option(
        step < Number(titleStep) ? earlyTitle : title,
        diagram,
        false,
        diagram === current,
      ),
    );
  }
  view.select.replaceChildren(...options);
}

function showDiagram(view, diagram) {
  const { step, time } = frames[position];
  const drawing = view.root.querySelector(".drawing");
  if (view.template !== diagramTemplate(view, diagram)) {
    view.template = diagramTemplate(view, diagram);
    drawing.replaceChildren(view.template.content.cloneNode(true));
    const svg = drawing.querySelector(".diagram");
    svg.classList.toggle("tall", svg.viewBox.baseVal.height > 420);
  }
  for (const group of drawing.querySelectorAll("[data-steps]")) {
    const [first, end = Infinity] = numbers(group.dataset.steps);
    const isShown = first <= step && step < end;
    group.classList.toggle("off", !isShown);
    if (!isShown || !group.dataset.message) continue;
    group.classList.toggle("new", first === step);
    labelArrow(view, group);
    if (group.dataset.flight) moveTip(group, time);
  }
  markChosenArrow(view);
}

/** Lets the keyboard and screen readers reach an arrow. */
function labelArrow(view, arrow) {
  if (arrow.hasAttribute("role")) return;
  arrow.setAttribute("role", "button");
  arrow.setAttribute("tabindex", "0");
  arrow.setAttribute("aria-label", messageTitle(message(view.index, arrow.dataset.message)));
}

/** Draws a message in flight as far as it has come at a time. */
function moveTip(arrow, time) {
  const line = arrow.querySelector("line");
  arrow.dataset.end ??= `${line.x2.baseVal.value} ${line.y2.baseVal.value}`;
  const [sent, due] = numbers(arrow.dataset.flight);
  const fraction = Math.min(Math.max((time - sent) / Math.max(due - sent, 1), 0.2), 0.9);
  numbers(arrow.dataset.end).forEach((end, index) => {
    const axis = "xy"[index];
    const start = line[`${axis}1`].baseVal.value;
    line.setAttribute(`${axis}2`, start + (end - start) * fraction);
    arrow.querySelector("circle").setAttribute(`c${axis}`, start + (end - start) * fraction);
  });
}

const shownArrows = (view) => [...view.root.querySelectorAll("[data-message]:not(.off)")];

/** Arrows are thin and cross each other, so a click selects the nearest one within reach. */
function nearestArrow(view, event) {
  const svg = view.root.querySelector(".diagram");
  const point = new DOMPoint(event.clientX, event.clientY).matrixTransform(
    svg.getScreenCTM().inverse(),
  );
  let nearest = null;
  let reach = 14;
  for (const arrow of shownArrows(view)) {
    const line = arrow.querySelector("line");
    const [x1, y1, x2, y2] = ["x1", "y1", "x2", "y2"].map((name) => line[name].baseVal.value);
    const along =
      ((point.x - x1) * (x2 - x1) + (point.y - y1) * (y2 - y1)) / ((x2 - x1) ** 2 + (y2 - y1) ** 2);
    const fraction = Math.min(Math.max(along, 0), 1);
    const distance = Math.hypot(
      x1 + (x2 - x1) * fraction - point.x,
      y1 + (y2 - y1) * fraction - point.y,
    );
    if (distance < reach) [nearest, reach] = [arrow, distance];
  }
  return nearest;
}

function markChosenArrow(view) {
  for (const arrow of shownArrows(view)) {
    arrow.classList.toggle(
      "chosen",
      chosen?.cluster === view.index && chosen.id === arrow.dataset.message,
    );
  }
}

// The message panel

/** A message with its states up to the present step. */
function message(cluster, id) {
  const { part, step } = frames[position];
  const [from, to, states] = data.parts[part].clusters[cluster][id];
  return { from: text(from), to: text(to), states: states.filter(([since]) => since <= step) };
}

function messageTitle({ from, to, states }) {
  return `${text(data.contents[states.at(-1)[1]][0])}, from ${from} to ${to}`;
}

function chooseMessage(view, arrow) {
  const id = arrow?.dataset.message;
  chosen = id ? { part: frames[position].part, cluster: view.index, id } : null;
  showMessage();
}

function showMessage() {
  const shown = chosen?.part === frames[position].part ? message(chosen.cluster, chosen.id) : null;
  if (!shown?.states.length) chosen = null;
  views.forEach(markChosenArrow);
  const panel = byId("message");
  panel.hidden = !chosen;
  if (!chosen) return;
  panel.querySelector("h2").textContent = messageTitle(shown);
  panel
    .querySelector("ol")
    .replaceChildren(
      ...shown.states.map(([step, , verdict], index, all) =>
        element("li", index === all.length - 1 ? "bold" : "", `Step ${step}: ${text(verdict)}`),
      ),
    );
  const [, fields] = data.contents[shown.states.at(-1)[1]];
  panel
    .querySelector("table")
    .replaceChildren(
      ...fields.map(([name, value, meaning]) =>
        element(
          "tr",
          "",
          element("th", "", text(name)),
          element("td", "", text(value), element("span", "quiet", text(meaning))),
        ),
      ),
    );
}

// The lesson

/** The frame of the last stop at or before the present one. */
const lastStopFrame = () => frames[stopPositions.findLast((index) => index <= position)];

function isQuestionOpen() {
  const stop = data.stops[lastStopFrame()?.stop];
  return Boolean(stop?.question?.answer) && !guesses.has(stop.question.id);
}

function showLesson() {
  const box = byId("lesson");
  const number = lastStopFrame()?.stop;
  const stop = data.stops[number];
  box.hidden = stopPositions.length === 0;
  box.classList.toggle("passed", frames[position].stop === null);
  showTab(frames[position].stop);
  // Rebuilding the same stop would close its hints, and make a screen reader repeat it.
  const key = `${number} ${isQuestionOpen()}`;
  if (box.dataset.key === key) return;
  box.dataset.key = key;
  if (!stop) {
    box.replaceChildren(
      element(
        "p",
        "",
        "This lesson pauses at stops to explain the run. Choose Next stop to begin, or Play to watch each step. Other keys and tabs that it mentions are those of the PBFTScope program.",
      ),
    );
    return;
  }
  const place = element("span", "quiet", `Stop ${number + 1} of ${data.stops.length}. `);
  box.replaceChildren(element("p", "", place, stop.revealsAnswer ? stop.question.text : stop.text));
  if (stop.question) box.append(...question(stop));
  if (stop.task) box.append(...task(stop.task));
}

function question(stop) {
  const { id, choices, answer } = stop.question;
  const reveal = (guess) => {
    guesses.set(id, guess);
    // The answer describes the run as it is at the stop that reveals it.
    const revealing = stopPositions.find((index) => {
      const other = data.stops[frames[index].stop];
      return other.revealsAnswer && other.question.id === id;
    });
    go(Math.max(revealing ?? 0, position));
  };
  const buttons = choices.map((choice, index) => button(choice, () => reveal(index)));
  if (isQuestionOpen()) {
    const giveUp = button("Show the answer", () => reveal(-1));
    const reminder = "This stop explains the answer, once you ask for it.";
    return [
      element("div", "choices", ...buttons, giveUp),
      element("p", "quiet", stop.revealsAnswer ? reminder : ""),
    ];
  }
  for (const node of buttons) node.disabled = true;
  const list = element("div", "choices", ...buttons);
  if (!answer) return [list, element("p", "quiet", "This run ends before the answer.")];
  const guess = guesses.get(id);
  for (const index of answer.right) buttons[index].className = "right";
  const isWrong = guess >= 0 && !answer.right.includes(guess);
  if (isWrong) buttons[guess].className = "wrong";
  const result = guess < 0 ? "" : isWrong ? "Not quite. " : "Correct. ";
  const explanation = [...answer.reasons, stop.revealsAnswer ? stop.text : ""].join(" ");
  return [
    list,
    element("p", "", element("b", "", result), answer.remarks[guess] ?? ""),
    element("p", "answer", element("b", "", `Answer: ${answer.text}. `), explanation),
  ];
}

function task({ goals, hints, solution }) {
  const list = (items) => element("ul", "", ...items.map((item) => element("li", "", item)));
  const folded = (label, items) =>
    items.length ? [element("details", "", element("summary", "", label), list(items))] : [];
  return [
    list(goals.map((goal) => `Goal: ${goal}`)),
    ...folded("Hints", hints),
    ...folded("Solution", solution),
    element(
      "p",
      "quiet",
      "This page only replays the run. To give commands yourself, open the lesson in PBFTScope.",
    ),
  ];
}

/** Shows the table that the lesson's text refers to, as the program draws it. */
function showTab(stop) {
  const template = byId(`tab-${stop}`);
  byId("tab").hidden = !template;
  if (!template) return;
  byId("tab").querySelector("summary").textContent = template.dataset.title;
  byId("tab").querySelector("div").replaceChildren(template.content.cloneNode(true));
}

// Moving through the run

const nextStop = () => stopPositions.find((index) => index > position) ?? frames.length - 1;
const previousStop = () => stopPositions.findLast((index) => index < position) ?? 0;

function show(index) {
  position = Math.min(Math.max(index, 0), frames.length - 1);
  const frame = frames[position];
  showLesson();
  views.forEach(showCluster);
  showMessage();
  byId("note").textContent = frame.note === null ? "" : `Note: ${text(frame.note)}`;
  // With several clusters, the sentence is about the first, whose heading starts with its name.
  byId("event").textContent =
    (views.length > 1 ? document.querySelector(".heading span").textContent : "") +
    text(frame.event);
  // The text about what the cluster is waiting for could reveal the answer.
  byId("awaited").textContent = isQuestionOpen() ? "" : text(frame.awaited);
  const branch = data.parts.some((part) => part.branch !== data.parts[0].branch)
    ? ` on ${data.parts[frame.part].branch}`
    : "";
  const label = `Step ${frame.step}${branch}, ${(frame.time / 1000).toFixed(2)} s`;
  byId("position").textContent = label;
  byId("slider").value = position;
  byId("slider").setAttribute("aria-valuetext", label);
  for (const id of ["back", "previous-stop"]) byId(id).disabled = position === 0;
  for (const id of ["forward", "next-stop", "play"])
    byId(id).disabled = position === frames.length - 1;
}

function go(index) {
  pause();
  show(index);
  if (frames[position].stop !== null) byId("lesson").scrollIntoView({ block: "nearest" });
  // Browsers limit how often a page may change its address.
  clearTimeout(addressTimer);
  addressTimer = setTimeout(() => history.replaceState(null, "", address(frames[position])), 400);
}

const address = (frame) =>
  frame.stop === null
    ? `#step-${frame.step}${frame.part ? `-${frame.part}` : ""}`
    : `#stop-${frame.stop + 1}`;

/** Goes to #stop-N, or to the first frame at or after #step-N. */
function followAddress() {
  const exact = frames.findIndex((frame) => address(frame) === location.hash);
  const step = Number(/^#step-(\d+)/.exec(location.hash)?.[1] ?? 0);
  const later = frames.findIndex((frame) => frame.step >= step);
  pause();
  show(exact >= 0 ? exact : later >= 0 ? later : frames.length - 1);
}

function pause() {
  clearInterval(playTimer);
  playTimer = null;
  byId("play").textContent = "Play";
}

function togglePlay() {
  if (playTimer) return go(position);
  const end = nextStop();
  const advance = () => (position + 1 < end ? show(position + 1) : go(end));
  byId("play").textContent = "Pause";
  playTimer = setInterval(advance, millisecondsPerFrame);
  advance();
}

function setTheme(isDark) {
  document.documentElement.dataset.theme = isDark ? "dark" : "light";
  byId("theme").textContent = isDark ? "Light theme" : "Dark theme";
}

const actions = {
  back: () => go(position - 1),
  forward: () => go(position + 1),
  "previous-stop": () => go(previousStop()),
  "next-stop": () => go(nextStop()),
  play: togglePlay,
  close: () => chooseMessage(null, null),
  theme: () => setTheme(document.documentElement.dataset.theme !== "dark"),
};
const keys = {
  ArrowLeft: actions.back,
  ArrowRight: actions.forward,
  PageUp: stopPositions.length ? actions["previous-stop"] : actions.back,
  PageDown: stopPositions.length ? actions["next-stop"] : actions.forward,
  " ": stopPositions.length ? actions["next-stop"] : togglePlay,
  Home: () => go(0),
  End: () => go(frames.length - 1),
  p: togglePlay,
  P: togglePlay,
  Escape: actions.close,
};

for (const [id, action] of Object.entries(actions)) {
  byId(id).addEventListener("click", (event) => {
    // After a mouse click, Space should mean what the page says, not repeat the button.
    if (event.detail > 0) event.currentTarget.blur();
    action();
  });
}
document.addEventListener("keydown", (event) => {
  const isOwnKey = event.key === " " && event.target.matches?.("button, select, summary");
  if (!Object.hasOwn(keys, event.key) || isOwnKey || event.ctrlKey || event.altKey || event.metaKey)
    return;
  event.preventDefault();
  keys[event.key]();
});
byId("slider").max = frames.length - 1;
byId("slider").addEventListener("input", (event) => go(Number(event.target.value)));
for (const index of stopPositions) {
  const tick = element("span", "tick");
  tick.style.left = `calc(7px + (100% - 16px) * ${index / Math.max(frames.length - 1, 1)})`;
  byId("track").append(tick);
}
for (const id of ["previous-stop", "next-stop", "stop-keys"])
  byId(id).hidden = stopPositions.length === 0;
byId("clusters").classList.toggle("compared", views.length > 1);
const darkScheme = matchMedia("(prefers-color-scheme: dark)");
darkScheme.addEventListener("change", () => setTheme(darkScheme.matches));
setTheme(darkScheme.matches);
addEventListener("hashchange", followAddress);
followAddress();
