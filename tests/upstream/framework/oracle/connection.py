"""HTTP to an API server that start.sh started."""
import http.client
import re
import ssl
import time
import urllib.parse
from pathlib import Path
from typing import NamedTuple

ANSWER_SECONDS = 60
STREAM_SECONDS = 20


class Answer(NamedTuple):
    code: int
    headers: list[tuple[str, str]]
    body: bytes
    ended: bool = True  # false for a stream that the server had not ended when it was left

    def header(self, name: str) -> str | None:
        """The values of a header with commas between them."""
        values = self.all(name)
        return ", ".join(values) if values else None

    def all(self, name: str) -> list[str]:
        return [value for key, value in self.headers if key.lower() == name.lower()]


class Server:
    """One API server, as its cluster admin. Not for several threads, but for streams."""

    def __init__(self, directory: Path) -> None:
        """`directory` is start.sh's."""
        found = re.search(r'server: "?(https://[^",}\s]+)', (directory / "kubeconfig").read_text())
        if not found:
            raise SystemExit(f"{directory}/kubeconfig names no server; is it a directory of start.sh?")
        address = urllib.parse.urlsplit(found[1])
        self._host, self._port = address.hostname or "", address.port or 443
        self._tls = ssl.create_default_context(cafile=str(directory / "ca.crt"))
        self._tls.load_cert_chain(directory / "admin.crt", directory / "admin.key")
        self._open: http.client.HTTPSConnection | None = None

    def _connect(self, seconds: float) -> http.client.HTTPSConnection:
        return http.client.HTTPSConnection(self._host, self._port, context=self._tls, timeout=seconds)

    def send(self, method: str, target: str, headers: dict[str, str], body: bytes | None = None) -> Answer:
        """Sends a request over the open connection; once more when the server has closed that one meanwhile."""
        reused = self._open is not None
        connection = self._open or self._connect(ANSWER_SECONDS)
        self._open = None
        try:
            connection.request(method, target, body=body, headers=headers)
            response = connection.getresponse()
            answer = Answer(response.status, response.getheaders(), response.read())
        except (http.client.HTTPException, OSError) as failure:
            connection.close()
            if not reused and isinstance(failure, http.client.RemoteDisconnected):
                return Answer(500, [], b"")  # kube-apiserver's answer when its handler panics
            if not reused:
                raise
            return self.send(method, target, headers, body)
        if not response.will_close:
            self._open = connection
        return answer

    def stream(self, target: str, headers: dict[str, str]) -> Answer:
        """Reads until the server ends the answer, or for STREAM_SECONDS, over a connection of its own."""
        connection = self._connect(STREAM_SECONDS)
        deadline = time.monotonic() + STREAM_SECONDS
        received = bytearray()
        ended = False
        try:
            connection.request("GET", target, headers=headers)
            response = connection.getresponse()
            try:
                while time.monotonic() < deadline and not ended:
                    part = response.read1(1 << 16)
                    received += part
                    ended = not part
            except (http.client.HTTPException, OSError):
                pass
            return Answer(response.status, response.getheaders(), bytes(received), ended)
        finally:
            connection.close()
