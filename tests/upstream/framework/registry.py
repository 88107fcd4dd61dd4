#!/usr/bin/env python3
"""A read-only OCI registry on the loopback that serves the images of a node's containerd, for pods that always pull theirs.

  registry.py PORT SOCKET ROOT     containerd's socket and root directory

containerd uses it as the mirror of all registries, and names the original one in the parameter `ns`.
"""
import http.server
import re
import shutil
import subprocess
import sys
import urllib.parse
from pathlib import Path

REQUEST = re.compile(r"/v2/(?P<name>[\w./-]+)/(?P<kind>manifests|blobs)/(?P<reference>[\w.:-]+)")
DIGEST = re.compile(r"sha256:([0-9a-f]{64})")


class Registry(http.server.BaseHTTPRequestHandler):
    """The pull endpoints of the OCI distribution API."""

    socket_path = ""
    blobs = Path()

    def find(self) -> tuple[str, str] | None:
        """The media type and digest of what is requested."""
        url = urllib.parse.urlsplit(self.path)
        request = REQUEST.fullmatch(url.path)
        if not request:
            return None
        if request["kind"] == "blobs":
            return "application/octet-stream", request["reference"]
        wanted = f"{dict(urllib.parse.parse_qsl(url.query)).get('ns')}/{request['name']}:{request['reference']}"
        listing = subprocess.run(["ctr", "--address", self.socket_path, "--namespace", "k8s.io", "images", "list"],
                                 check=True, capture_output=True, text=True).stdout
        for name, media_type, digest, *_ in map(str.split, listing.splitlines()[1:]):
            if name == wanted or digest == request["reference"]:
                return media_type, digest
        return None

    def do_GET(self) -> None:
        media_type, digest = self.find() or ("", "")
        valid = DIGEST.fullmatch(digest)
        if not valid or not (blob := self.blobs / valid[1]).is_file():
            self.send_error(404)
            return
        self.send_response(200)
        self.send_header("Content-Type", media_type)
        self.send_header("Content-Length", str(blob.stat().st_size))
        self.send_header("Docker-Content-Digest", digest)
        self.end_headers()
        if self.command == "GET":
            with blob.open("rb") as content:
                shutil.copyfileobj(content, self.wfile)

    do_HEAD = do_GET


def main(port: str, socket_path: str, root: str) -> None:
    """Serves until the process is ended."""
    Registry.socket_path = socket_path
    Registry.blobs = Path(root) / "io.containerd.content.v1.content/blobs/sha256"
    http.server.ThreadingHTTPServer(("127.0.0.1", int(port)), Registry).serve_forever()


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
