import { h } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { navigate } from "../data/route.js";

/** Each search opens a new stream, so it waits for a pause in typing. */
const PAUSE_MILLIS = 250;

/** @param {{ search: string }} props */
export function Search({ search }) {
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  const timer = useRef(0);
  useEffect(() => {
    if (input.current && !timer.current) input.current.value = search;
  }, [search]);
  const onInput = () => {
    clearTimeout(timer.current);
    timer.current = setTimeout(() => {
      timer.current = 0;
      navigate({ search: input.current?.value ?? "" }, true);
    }, PAUSE_MILLIS);
  };
  return h("input", {
    id: "search",
    ref: input,
    type: "search",
    maxLength: 400,
    spellcheck: false,
    "aria-label": "Search",
    placeholder: "Search name, status or label",
    onInput,
  });
}
