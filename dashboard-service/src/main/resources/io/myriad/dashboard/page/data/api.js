import { useEffect, useState } from "preact/hooks";

/** @param {Response} response one with an error status, which may be a proxy's */
export async function failure(response) {
  /** @type {Partial<Failure>} */
  const body = await response.json().catch(() => ({}));
  return body.error ?? `The request has failed with status ${response.status}.`;
}

/**
 * Calls a route of the service, and never rejects.
 * @template {keyof Responses} R
 * @param {"GET" | "POST"} method
 * @param {R} route
 * @param {Record<string, string>} parameters
 * @returns {Promise<{ value?: Responses[R], error?: string }>}
 */
export async function call(method, route, parameters) {
  const body = new URLSearchParams(parameters);
  try {
    const response = await (method === "GET" ? fetch(`api/${route}?${body}`) : fetch(`api/${route}`, { method, body }));
    return response.ok ? { value: await response.json() } : { error: await failure(response) };
  } catch {
    return { error: "The dashboard service does not respond." };
  }
}

/**
 * Returns the latest response of a route, which is polled while the page is visible.
 * @template {keyof Responses} R
 * @param {R} route
 * @param {Record<string, string>} parameters
 */
export function usePolled(route, parameters, intervalMillis = 3000) {
  const [result, setResult] = useState(/** @type {{ value?: Responses[R], error?: string }} */ ({}));
  const json = JSON.stringify(parameters);
  useEffect(() => {
    let stopped = false;
    const poll = async () => {
      const next = stopped || document.hidden ? null : await call("GET", route, JSON.parse(json));
      if (stopped) return;
      if (next) setResult(next);
      setTimeout(poll, intervalMillis);
    };
    setResult({});
    poll();
    return () => {
      stopped = true;
    };
  }, [route, json, intervalMillis]);
  return result;
}
