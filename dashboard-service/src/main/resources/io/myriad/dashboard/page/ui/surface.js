// What a canvas cannot take from style sheets: its size and the theme's colors.
import { createContext } from "preact";
import { useContext, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";

export const Theme = createContext("light");

/** Returns a reference for an element, its size, and a function that reads the theme's CSS variables. */
export function useSurface() {
  const ref = useRef(/** @type {HTMLDivElement | null} */ (null));
  const [size, setSize] = useState({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const element = /** @type {HTMLElement} */ (ref.current);
    const observer = new ResizeObserver(() => setSize({ width: element.clientWidth, height: element.clientHeight }));
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  const theme = useContext(Theme);
  const css = useMemo(() => {
    const style = getComputedStyle(document.documentElement);
    /** @type {Record<string, string>} */
    const known = {};
    return (/** @type {string} */ name) => (known[name] ??= style.getPropertyValue(`--${name}`));
  }, [theme]);
  return { ref, ...size, css };
}
