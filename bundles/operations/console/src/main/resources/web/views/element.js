import { get } from "../core/api.js";
import { exact, h } from "../core/dom.js";
import { count, duration } from "../core/format.js";
import { displayName } from "../core/names.js";
import { Resource } from "../core/resource.js";
import { numberParameter } from "../core/route.js";
import { contentViewer } from "../parts/content.js";
import { drawer } from "../parts/drawer.js";
import { blockerLink, stateBadge, typedHeaders } from "../parts/element-columns.js";
import { fetched } from "../parts/loaded.js";
import { DEFAULT_PRIORITY } from "../parts/offer.js";
import { stackTraceViewer } from "../parts/stack-trace.js";
import { facts } from "../parts/widgets.js";
import { elementActions } from "./element-actions.js";
import { cancelJobButton } from "./jobs.js";

/** @import {Child} from "../core/dom.js" */
/** @import {Context, QueueElement} from "../core/types.js" */

/**
 * Shows the element that the parameter `element` names.
 * @param {Context} context
 */
export function elementPanel(context) {
  /** @type {Resource<{element: QueueElement, stackTrace: () => Child, content: () => Child}>} */
  const resource = new Resource(draw);
  const panel = drawer("element");

  function draw() {
    const sequence = numberParameter("element");
    panel.show(sequence === undefined ? undefined : `Element ${sequence} of ${displayName(context.name)}`, () =>
      fetched(resource, context.changed, ({ element, stackTrace, content }) => [
        facts(describe(element)),
        element.reason &&
          h(
            "div.stack",
            null,
            h("h3", null, reasonTitle(element)),
            h("pre.content.reason", { tabindex: 0, role: "group", "aria-label": reasonTitle(element) }, element.reason),
          ),
        Object.keys(element.headers).length > 0 &&
          h("div.stack.headers", null, h("h3", null, "Headers"), facts(typedHeaders(element))),
        content(),
        stackTrace(),
        h(
          "div.row",
          null,
          elementActions(context, [element], panel.close),
          cancelJobButton(context, element, panel.close),
        ),
      ]),
    );
  }

  return {
    dispose: panel.dispose,
    /** @param {boolean} again */
    read(again) {
      const sequence = numberParameter("element");
      resource.follow(sequence?.toString(), again, async () => {
        const element = await get("element", { queue: context.name, sequence });
        const { stackTrace } =
          element.reason || element.state === "DEAD"
            ? await get("element/stack-trace", { queue: context.name, sequence })
            : { stackTrace: "" };
        return {
          element,
          stackTrace: stackTraceViewer(element, stackTrace, draw),
          content: contentViewer("Content", element.content, draw),
        };
      });
      draw();
    },
  };
}

/** @param {QueueElement} element */
const reasonTitle = ({ state }) => (state === "DEAD" ? "Reason" : "Last error");

/** @param {QueueElement} element */
function describe(element) {
  const { state, attempts, ageMillis, remainingMillis, node, orderingKey, holder, heldMillis } = element;
  /** @type {[string, Child][]} */
  const rows = [
    ["State", stateBadge(element)],
    ["Message type", element.messageType],
    ["Attempts", count(attempts)],
    [state === "DEAD" ? "Failed" : "Offered", ageMillis >= 0 && `${duration(ageMillis)} ago`],
    [state === "DELAYED" ? "Due" : "Lease ends", remainingMillis >= 0 && `in ${duration(remainingMillis)}`],
    ["Blocked by", blockerLink(element)],
    ["Priority", element.priority !== DEFAULT_PRIORITY && String(element.priority)],
    ["Time to live", element.ttlMillis >= 0 && duration(element.ttlMillis)],
    ["Ordering key", exact(orderingKey)],
    ["Job ID", exact(element.jobId)],
    [state === "IN_FLIGHT" ? "Held by" : "Last held by", holder ? `${holder} on ${node}` : node],
    ["Held for", heldMillis >= 0 && duration(heldMillis)],
  ];
  return rows.filter(([, value]) => value);
}
