import { useEffect, useState } from "preact/hooks";
import { call, failure } from "./api.js";

const RECONNECT_MILLIS = 2000;
/** The service sends an update every second, so a stream that is silent for this long is broken. */
const SILENCE_MILLIS = 15000;
const FLOW_POINTS_MAX = 300;

/** @typedef {{ status: "connecting" | "live" | "disconnected" | "signedOut", reason?: string, data: Partial<Cluster> }} Stream */

/**
 * @param {Partial<Cluster>} data
 * @param {Update} update
 * @returns {Partial<Cluster>}
 */
function apply(data, { cells: changed, removed, flow, ...sections }) {
  const cells = data.cells && changed.length + removed.length === 0 ? data.cells : new Map(data.cells);
  for (const name of removed) cells.delete(name);
  for (const [name, group, health, cpu, memory, gpus, pods, podCount, matched, podCapacity, unhealthy] of changed) {
    cells.set(name, { name, group, health, cpu, memory, gpus, pods, podCount, matched, podCapacity, unhealthy });
  }
  return { ...data, ...sections, cells, flow: [...(data.flow ?? []), ...flow].slice(-FLOW_POINTS_MAX) };
}

/** Redeems the token of a one-time link, if the URL has one, and removes it from the history. */
async function signIn() {
  const token = new URLSearchParams(location.hash.slice(1)).get("token") ?? "";
  const { value } = await call("POST", "session", { token });
  if (value && token) history.replaceState(null, "", location.pathname + location.search);
  return value;
}

/**
 * Asks why a stream was refused, which an EventSource does not reveal.
 * @param {string} url
 */
async function refusal(url) {
  const response = await fetch(url).catch(() => undefined);
  if (response && !response.ok) return failure(response);
  response?.body?.cancel();
  return undefined;
}

/**
 * Keeps a stream open until the signal is aborted, except in hidden tabs: browsers allow only six connections per host.
 * @param {string} url
 * @param {(change: Partial<Stream>) => void} report
 * @param {AbortSignal} signal
 */
function follow(url, report, signal) {
  /** @type {EventSource | undefined} */
  let source;
  let timer = 0;
  let attempt = 0;
  const close = () => {
    source?.close();
    clearTimeout(timer);
    return ++attempt;
  };
  /** @param {Stream["status"]} status */
  const retry = (status = "disconnected", reason = "The dashboard service does not respond.") => {
    close();
    report({ status, reason });
    timer = setTimeout(connect, RECONNECT_MILLIS);
  };
  const expectUpdate = () => {
    clearTimeout(timer);
    timer = setTimeout(retry, SILENCE_MILLIS);
  };
  async function connect() {
    const mine = close();
    if (document.hidden) return report({ status: "connecting" });
    expectUpdate();
    const session = await signIn();
    if (mine !== attempt) return;
    if (!session?.signedIn) return retry(session && "signedOut");
    let data = {};
    source = new EventSource(url);
    source.onerror = async () => {
      const reason = source?.readyState === EventSource.CLOSED ? await refusal(url) : undefined;
      if (mine === attempt) retry("disconnected", reason);
    };
    source.onmessage = (event) => {
      /** @type {Update} */
      const update = JSON.parse(event.data);
      expectUpdate();
      data = apply(data, update);
      report({ status: "live", data });
    };
  }
  document.addEventListener("visibilitychange", connect, { signal });
  signal.addEventListener("abort", close);
  connect();
}

/** @param {Route} route */
export function useStream({ group, search, namespace }) {
  const [stream, setStream] = useState(/** @type {Stream} */ ({ status: "connecting", data: {} }));
  useEffect(() => {
    const controller = new AbortController();
    follow(
      `api/stream?${new URLSearchParams({ group, search, namespace })}`,
      (change) => setStream((before) => ({ ...before, ...change })),
      controller.signal,
    );
    return () => controller.abort();
  }, [group, search, namespace]);
  return stream;
}
