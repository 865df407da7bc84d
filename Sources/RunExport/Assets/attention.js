// Directs the reader's attention: brings the highlighted items into view, and moves the messages.

const stage = document.querySelector("main");
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
/** CSS classes that hide more and more of what is not highlighted. */
const compactLayouts = ["fewer-parts", "fewer-lines", "small-pictures"];
let animation = null;

function showEverything() {
  stage.classList.remove(...compactLayouts);
  byId("everything").hidden = true;
}

/** The box around the highlighted items, each with the picture or table that it is in. */
function pointedBounds() {
  const boxes = [...stage.querySelectorAll(".pointed")].map((node) => {
    const whole = node.closest("#panel:has(.network), table, .diagram") ?? node;
    return whole.getBoundingClientRect();
  });
  return {
    top: Math.min(...boxes.map((box) => box.top)),
    bottom: Math.max(...boxes.map((box) => box.bottom)),
  };
}

function pointedItemsFit() {
  const { top, bottom } = pointedBounds();
  return bottom - top + 4 <= stage.clientHeight;
}

/** Scrolls to the highlighted items. If they do not fit together, hides what lies between them. */
function bringIntoView() {
  showEverything();
  if (frames[position].stop !== null) stage.scrollTop = 0;
  fitDiagram();
  views.forEach(followNewestArrow);
  if (!stage.querySelector(".pointed")) return;
  for (const layout of compactLayouts) {
    if (pointedItemsFit()) break;
    stage.classList.add(layout);
    byId("everything").hidden = false;
  }
  stage.scrollTop += pointedBounds().bottom + 2 - stage.getBoundingClientRect().bottom;
}

/** Keeps the whole diagram in view: it shrinks as long as it stays readable, and then moves to the top. */
function fitDiagram() {
  const diagram = stage.querySelector(".diagram");
  stage.classList.remove("diagram-first");
  diagram.style.maxHeight = "";
  const isMainPicture = document.body.classList.contains("in-answer") || !hasPanel();
  if (!isMainPicture || stage.querySelector(".pointed")) return;
  const readableHeight = 0.7 * diagram.viewBox.baseVal.height;
  const room = () =>
    stage.getBoundingClientRect().bottom - diagram.getBoundingClientRect().top - stage.scrollTop;
  if (room() >= diagram.clientHeight) return;
  if (room() < readableHeight) stage.classList.add("diagram-first");
  if (room() < diagram.clientHeight)
    diagram.style.maxHeight = `${Math.max(room(), readableHeight)}px`;
}

/** On a phone, a wide diagram keeps a readable size and scrolls sideways under the names of its lanes. */
function followNewestArrow(view) {
  const drawing = view.root.querySelector(".drawing");
  drawing.querySelector(".lane-names")?.remove();
  if (drawing.scrollWidth <= drawing.clientWidth) return;
  drawing.prepend(laneNames(drawing));
  const pointed = shownArrows(view).filter((arrow) => arrow.classList.contains("pointed"));
  const ends = (pointed.length ? pointed : shownArrows(view)).map(
    (arrow) => arrow.getBoundingClientRect().right,
  );
  drawing.scrollLeft += Math.max(...ends, 0) + 24 - drawing.getBoundingClientRect().right;
}

function laneNames(drawing) {
  const names = [...drawing.querySelectorAll('text[font-size="14"]')].map((label) => {
    const name = element("b", "", label.textContent);
    name.style.top = `${label.getBoundingClientRect().top - drawing.getBoundingClientRect().top}px`;
    return name;
  });
  return element("div", "lane-names", ...names);
}

function stopMessages() {
  cancelAnimationFrame(animation);
  animation = null;
}

/** Replays the messages from an earlier frame up to the present one, skipping idle time. */
function moveMessages(start) {
  const last = frames[position];
  const firstStep = Math.min(...views.map((view) => Number(view.template.dataset.first)));
  const path = frames
    .slice(start, position + 1)
    .filter((frame) => frame.part === last.part && (last.network || frame.step >= firstStep));
  const lengths = path.slice(1).map((frame, index) => Math.min(frame.time - path[index].time, 100));
  const total = lengths.reduce((sum, length) => sum + length, 0);
  if (reducedMotion.matches || total === 0) return;
  const duration = clamp(total * 12, 600, position - start > 1 ? 2500 : 600);
  const begin = performance.now();
  const draw = () => {
    let rest = (total * (performance.now() - begin)) / duration;
    let index = 0;
    while (index < lengths.length && rest >= lengths[index]) rest -= lengths[index++];
    const [frame, next] = [{ ...path[index] }, path[index + 1]];
    if (next) frame.time += ((next.time - frame.time) * rest) / lengths[index];
    for (const view of views) drawArrows(view, frame);
    if (last.network && frame.network) drawNetwork(frame, Boolean(next));
    animation = next ? requestAnimationFrame(draw) : null;
  };
  draw();
}
