"""The client, with the methods that are not generated."""

import re
import ssl
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ._codec import decode, encode
from ._queries import Queries
from ._transport import Error, Transport

BATCH_PATH = "/api/v1/lineage/batch"


@dataclass(frozen=True, kw_only=True, slots=True)
class EventProblem:
    """A fault in an event."""

    index: int = 0
    """The position of the event in its batch, from 0."""
    path: str | None = None
    """The JSON path of an ignored part."""
    reason: str


@dataclass(frozen=True, kw_only=True, slots=True)
class SendResult:
    """What has become of a batch of events."""

    receipt: str | None
    """For the argument `at_least` of queries, which then wait until they see the accepted events."""
    accepted: int
    """The number of events that are on the server's disk."""
    rejected: list[EventProblem]
    """The first 1,000 invalid events."""
    warnings: list[EventProblem]
    """The first 1,000 parts of accepted events that were ignored."""


class Client(Queries):
    """Talks to one of several equivalent servers. Its methods block, and threads may share it.

    :param urls: Servers that can replace each other, such as all gateways, or all copies of one region. The client
        begins with the first, and stays with a server until it fails.
    :param token: A bearer token, or a function that returns one before each attempt.
    :param timeout: For how many seconds a server may be silent. It should exceed the server's time limit for queries.
    :param retry_for: For how many seconds a request is repeated while all servers are unreachable or busy. With 0, each
        server is tried once.
    :param ssl_context: For a private certificate authority, or a client certificate.
    """

    def __init__(
        self,
        urls: str | Sequence[str],
        *,
        token: str | Callable[[], str] | None = None,
        timeout: float = 15,
        retry_for: float = 30,
        ssl_context: ssl.SSLContext | None = None,
    ) -> None:
        self._transport = Transport([urls] if isinstance(urls, str) else urls, token, timeout, retry_for, ssl_context)

    def query(self, document: str, variables: Mapping[str, object] | None = None) -> dict[str, Any]:
        """Runs any GraphQL document and returns its data.

        A document with the word "mutation" is sent only once, since a failed attempt may have made its change.
        """
        body = encode({"query": document, "variables": variables})
        return self._transport.post("/graphql", body, once=bool(re.search(r"\bmutation\b", document)))

    def send(self, events: Iterable[Mapping[str, object]]) -> SendResult:
        """Sends OpenLineage events or other messages in one batch, and returns once they are on disk.

        The client's URLs must be those of a region or a single server, since gateways take no events. If some events
        are invalid, the others are stored, and an Error with the code BAD_INPUT has the result in `partial`. A retry
        may deliver an event twice, which does not change the lineage.
        """
        if isinstance(events, Mapping | str | bytes):
            raise TypeError("events must be a list of events, even if there is only one")
        try:
            return _send_result(self._transport.post(BATCH_PATH, encode(list(events))))
        except Error as error:
            if error.partial is not None:
                error.partial = _send_result(error.partial)
            raise

    def send_and_wait(self, events: Iterable[Mapping[str, object]], *, timeout: float = 300) -> SendResult:
        """Like `send`, but also waits until the region has worked out all that follows from the accepted events.

        If the waiting fails or takes more than `timeout` seconds, the Error has the result in `partial`.
        """
        try:
            result = self.send(events)
        except Error as error:
            if error.partial is not None:
                self._wait_for(error.partial, timeout)
            raise
        self._wait_for(result, timeout)
        return result

    def _wait_for(self, result: SendResult, timeout: float) -> None:
        # An empty batch waits for the earlier ones, so a long wait does not send the events again.
        try:
            self._transport.post(BATCH_PATH + "?wait=settled", b"[]", wait=timeout)
        except Error as error:
            error.partial = result
            raise

    def wait_settled(self, *, timeout: float = 300) -> None:
        """Waits until queries see all acknowledged events and all that follows from them.

        At a gateway that covers all regions. Raises an Error if it takes more than `timeout` seconds.
        """
        self._transport.post("/graphql?wait=settled", encode({"query": "{__typename}"}), wait=timeout)


def _send_result(response: Mapping[str, Any]) -> SendResult:
    return SendResult(
        receipt=response.get("receipt"),
        accepted=response["summary"]["successful"],
        rejected=decode(list[EventProblem], response.get("failed_events") or []),
        warnings=decode(list[EventProblem], response.get("warnings") or []),
    )
