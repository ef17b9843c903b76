"""Sends requests to one of several servers, and repeats those that fail."""

import gzip
import json
import random
import ssl
import time
import urllib.request
import zlib
from collections.abc import Callable, Sequence
from contextlib import suppress
from email.utils import parsedate_to_datetime
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from typing import Any
from urllib.parse import urlsplit

# The pause after all servers have failed doubles from FIRST_PAUSE to MAX_PAUSE seconds.
FIRST_PAUSE = 0.2
MAX_PAUSE = 5.0
# How many seconds a server waits for the graph to settle before it answers 504.
SERVER_WAIT = 30.0
# The statuses of a server that is unreachable or busy, so that it is worth waiting for.
TEMPORARY = {None, 408, 429, 502, 503, 504}
# The codes for responses without one. Those of other statuses get UNAVAILABLE.
STATUS_CODES = {
    400: "BAD_INPUT",
    401: "UNAUTHENTICATED",
    403: "FORBIDDEN",
    413: "BAD_INPUT",
    429: "OVERLOADED",
    500: "INTERNAL",
}


class _Connection(HTTPConnection):
    """Reads the response even if the server has stopped reading the request, as it does when it refuses a large one."""

    def request(self, *args: Any, **kwargs: Any) -> None:
        self.connect()
        with suppress(ConnectionError, ssl.SSLEOFError):  # without a response, reading fails too
            super().request(*args, **kwargs)


class _SecureConnection(_Connection, HTTPSConnection):
    pass


class _Handler(urllib.request.HTTPHandler):
    """Opens http and https URLs with these connections."""

    def __init__(self, context: ssl.SSLContext) -> None:
        super().__init__()
        self._context = context

    def http_open(self, req: urllib.request.Request) -> HTTPResponse:
        return self.do_open(_Connection, req)

    def https_open(self, req: urllib.request.Request) -> HTTPResponse:
        return self.do_open(_SecureConnection, req, context=self._context)

    https_request = urllib.request.HTTPHandler.http_request


class Error(Exception):
    """A failure that a server has reported, or the lack of a server that responds."""

    def __init__(self, code: str, message: str) -> None:
        super().__init__(code, message)
        self.code = code
        """One of the codes of the GraphQL API, such as NOT_FOUND, BAD_INPUT or UNAVAILABLE."""
        self.message = message
        self.status: int | None = None
        """The HTTP status, if there was a response."""
        self.retry_after = 0.0
        """How many seconds the server has asked the client to wait."""
        self.extensions: dict[str, Any] = {}
        """The extensions of the first GraphQL error, such as the candidates for an ambiguous name."""
        self.partial: Any = None
        """The part of the result that the server has sent, if any, in the type that the method returns."""

    def __str__(self) -> str:
        return f"{self.code}: {self.message}"


class Transport:
    """Posts JSON. Client describes the arguments."""

    def __init__(
        self,
        urls: Sequence[str],
        token: str | Callable[[], str] | None,
        timeout: float,
        retry_for: float,
        ssl_context: ssl.SSLContext | None,
    ) -> None:
        if not urls:
            raise ValueError("urls is empty")
        if timeout <= 0:
            raise ValueError("timeout must be positive")
        for i, url in enumerate(urls):
            parts = urlsplit(url)
            if parts.scheme not in ("http", "https") or not parts.hostname or set(url) & set("@?# ") or parts.port == 0:
                raise ValueError(f"urls[{i}] is not a URL like https://lineage.example:8080")
        self._urls = [url.rstrip("/").removesuffix("/graphql") for url in urls]
        self._token, self._timeout, self._retry_for = token, timeout, retry_for
        # The index of the URL that the next request tries first. If threads race for it, one tries a server in vain.
        self._current = 0

        # The default opener would follow redirects, and take the token along.
        self._opener = urllib.request.OpenerDirector()
        self._opener.add_handler(urllib.request.ProxyHandler())
        self._opener.add_handler(_Handler(ssl_context or ssl.create_default_context()))

    def post(self, path: str, body: bytes, *, once: bool = False, wait: float | None = None) -> dict[str, Any]:
        """Returns the data of a GraphQL response, or the result of a batch.

        `once` is set if repeating the request is not safe. `wait` is the time limit of a request that the server holds
        until the graph has settled.
        """
        deadline = time.monotonic() + (self._retry_for if wait is None else wait)
        backoff = FIRST_PAUSE
        while True:
            try:
                return self._try_all(path, body, once, None if wait is None else deadline)
            except Error as error:
                pause = error.retry_after + random.uniform(backoff / 2, backoff)
                if once or error.status not in TEMPORARY or time.monotonic() + pause > deadline:
                    raise
            time.sleep(pause)
            backoff = min(2 * backoff, MAX_PAUSE)

    def _try_all(self, path: str, body: bytes, once: bool, wait_until: float | None) -> dict[str, Any]:
        """Tries each server until one answers."""
        failures = []
        first, count = self._current, len(self._urls)
        for i in range(1 if once else count):
            timeout = self._timeout
            if wait_until is not None:
                timeout = min(timeout + SERVER_WAIT, max(wait_until - time.monotonic(), FIRST_PAUSE))
            at = (first + i) % count
            try:
                return self._try(self._urls[at] + path, body, timeout)
            except Error as error:
                if error.partial is not None or (error.status not in TEMPORARY and error.code != "UNAVAILABLE"):
                    raise
                failures.append(error)
            if self._current == at:
                self._current = (at + 1) % count

        # The most telling failure is the one with the longest Retry-After, or else one with a response.
        raise max(failures, key=lambda failure: (failure.retry_after, failure.status is not None))

    def _try(self, url: str, body: bytes, timeout: float) -> dict[str, Any]:
        headers = {"Content-Type": "application/json", "Accept-Encoding": "gzip"}
        token = (self._token() if callable(self._token) else self._token or "").strip()
        if not token.isprintable():  # the error of http.client would quote it
            raise ValueError("the token has a line break or another control character")
        if token:
            headers["Authorization"] = "Bearer " + token
        try:
            with self._opener.open(urllib.request.Request(url, body, headers), timeout=timeout) as response:
                text = response.read()
            if response.headers.get("Content-Encoding") == "gzip":
                text = gzip.decompress(text)
        except (OSError, HTTPException, EOFError, zlib.error) as cause:
            raise Error("UNAVAILABLE", f"no response from {url}: {cause}") from cause
        return _parse_response(url, response.status, response.headers.get("Retry-After", ""), text)


def _parse_response(url: str, status: int, retry_after: str, text: bytes) -> dict[str, Any]:
    """Decodes a body, and raises an Error unless it reports a full success."""
    try:
        parsed = json.loads(text)
    except ValueError:  # such as the page of a proxy
        parsed = None
    code = STATUS_CODES.get(status, "UNAVAILABLE")
    match parsed:
        case {"errors": [{"extensions": dict(extensions)}, *_] as errors}:
            error = Error(extensions.get("code", code), "; ".join(e.get("message", "") for e in errors))
            error.extensions, error.partial = extensions, parsed.get("data")
        case {"summary": {"failed": failed, "received": received}, "failed_events": [first, *_]}:
            message = f"the server rejected {failed} of {received} events, first the one at index {first['index']}"
            error = Error("BAD_INPUT", f"{message}: {first['reason']}")
            error.partial = parsed
        case {"data": dict(data)} if status == 200 and not parsed.get("errors"):
            return data
        case {"summary": dict()} if status == 200:
            return dict(parsed)
        case {"error": str(message)}:
            error = Error(code, message)
        case _:
            error = Error(code, f"unexpected response from {url} with status {status}: {text[:200]!r}")
    error.status, error.retry_after = status, _parse_retry_after(retry_after)
    raise error


def _parse_retry_after(value: str) -> float:
    """Parses a number of seconds or a date. Returns 0 for anything else."""
    try:
        seconds = float(value) if value.isdigit() else parsedate_to_datetime(value).timestamp() - time.time()
    except ValueError:
        return 0
    return max(seconds, 0)
