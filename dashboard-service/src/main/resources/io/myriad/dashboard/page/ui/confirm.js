import { h } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

/**
 * A modal question. Cancel has the focus, so that a repeated Enter changes nothing.
 * @param {{ title: string, text: string, verb: string, answer: (confirmed: boolean) => void }} props
 */
export function Confirm({ title, text, verb, answer }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useLayoutEffect(() => dialog.current?.showModal(), []);
  return h(
    "dialog",
    {
      ref: dialog,
      role: "alertdialog",
      "aria-label": title,
      onClose: () => answer(Boolean(dialog.current?.returnValue)),
    },
    h("h2", null, title),
    h("p", null, text),
    h(
      "form",
      { method: "dialog", class: "controls" },
      h("button", null, "Cancel"),
      h("button", { class: "danger", value: "confirmed" }, verb),
    ),
  );
}
