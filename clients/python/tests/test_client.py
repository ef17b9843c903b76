import io
import json
import os
import threading
import unittest
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from unittest import mock

from headwater_client import Client, Error, LineageFilter, NodePair, NodeRef, tracelog

LOST = (None, None, "")
SUCCESS = (200, {"data": {}}, "")
REGION_DOWN = {"data": None, "errors": [{"extensions": {"code": "UNAVAILABLE"}}]}


class ScriptedHandler(BaseHTTPRequestHandler):
    """Answers with the next reply of its server: a status, a body and Retry-After."""

    def do_POST(self) -> None:
        self.server.bodies.append(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.tokens.append(self.headers["Authorization"])
        self.server.asked += self.path[1]
        status, body, retry_after = self.server.replies.pop(0)
        if status:
            self.send_response_only(status)
            self.send_header("Retry-After", retry_after)
            self.send_header("Location", "/elsewhere")
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())


class RefusingHandler(BaseHTTPRequestHandler):
    """Refuses a request and closes the connection without reading the body."""

    def do_POST(self) -> None:
        self.send_response_only(401)
        self.send_header("Content-Length", "0")
        self.end_headers()


class ClientTest(unittest.TestCase):
    def script(self, *replies: tuple) -> list[str]:
        """Returns the URLs of the servers a and b, which share a list of replies."""
        self.server = server = HTTPServer(("127.0.0.1", 0), ScriptedHandler)
        server.replies, server.asked, server.tokens, server.bodies = list(replies), "", [], []
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return [f"http://127.0.0.1:{server.server_port}/{name}" for name in "ab"]

    def test_failures_that_are_not_waited_for(self) -> None:
        for replies, code in [
            ([(401, {"error": "no token"}, "")], "UNAUTHENTICATED"),
            ([(200, "a proxy", ""), (302, None, "")], "UNAVAILABLE"),
            ([(200, REGION_DOWN, ""), LOST], "UNAVAILABLE"),
            ([(429, None, "3600"), LOST], "OVERLOADED"),
            ([LOST, (429, None, "Fri, 01 Jan 2100 00:00:00 GMT")], "OVERLOADED"),
        ]:
            with self.subTest(replies):
                self.assertRaisesRegex(Error, code, Client(self.script(*replies)).query, "{ x }")
                self.assertEqual(self.server.asked, "ab"[: len(replies)])

    def test_refusal_of_a_large_request_is_read(self) -> None:
        client = Client(self.script(), retry_for=0)
        self.server.RequestHandlerClass = RefusingHandler
        self.assertRaisesRegex(Error, "UNAUTHENTICATED", client.query, "{ x }" + " " * 32_000_000)

    def test_retry_after_is_respected_and_tokens_are_renewed(self) -> None:
        client = Client(self.script((503, None, "7"), LOST, SUCCESS), token=iter(["1\n", "2", "3"]).__next__)
        with mock.patch("time.sleep") as sleep:
            client.query("{ x }")
        self.assertEqual([int(call.args[0]) for call in sleep.call_args_list], [7])
        self.assertEqual(self.server.tokens, ["Bearer 1", "Bearer 2", "Bearer 3"])

    def test_failed_server_is_avoided_and_mutations_are_sent_once(self) -> None:
        client = Client(self.script(LOST, SUCCESS, SUCCESS))
        self.assertRaises(Error, client.query, "mutation { x }")
        client.query("{ x }")
        client.query("{ x }")
        self.assertEqual(self.server.asked, "abb")

    def test_incomplete_pages_raise(self) -> None:
        page = {"data": {"search": {"nodes": [], "indexing": True, "pageInfo": {"hasNextPage": True}}}}
        client = Client(self.script((200, REGION_DOWN | page, ""), (200, page, "")))
        with self.assertRaisesRegex(Error, "UNAVAILABLE") as caught:
            client.search("x")
        self.assertTrue(caught.exception.partial.indexing)
        self.assertRaisesRegex(Error, "cannot be continued", list, client.search_pages("x"))

    def test_waiting_does_not_send_events_again(self) -> None:
        accepted, late = (200, {"summary": {"successful": 1}, "receipt": "eu@1"}, ""), (504, None, "")
        client = Client(self.script(accepted, late, late, late, (504, None, "3600")), retry_for=0)
        with self.assertRaises(Error) as caught:
            client.send_and_wait([{}])
        self.assertEqual(caught.exception.partial.receipt, "eu@1")
        self.assertEqual(self.server.bodies, [b"[{}]"] + [b"[]"] * 4)

    def test_bad_input(self) -> None:
        for urls in [[], "a:8080", "http://a:port", "http://ann:secret@a"]:
            self.assertRaises(ValueError, Client, urls)
        client = Client(self.script())
        self.assertRaisesRegex(ValueError, "time zone", client.nodes, [], as_of=datetime(2026, 3, 1))
        self.assertRaises(TypeError, client.send, {"eventType": "START"})

    @unittest.skipUnless(os.getenv("HEADWATER_TEST_SERVER"), "go test ./internal/testkit/clients provides a server")
    def test_with_server(self) -> None:
        client = Client([self.script(LOST)[0], os.environ["HEADWATER_TEST_SERVER"]])
        database = {"namespace": "mysql://db:3306"}
        a, b, c, nothing = (NodeRef(name="shop." + name, **database) for name in "abcd")

        def task(source: NodeRef, target: NodeRef) -> dict:
            sql = f"create table {target.name} as select x from {source.name}"
            return {"task": {"namespace": "jobs", "id": target.name[-1], "sql": sql, "database": database}}

        with self.assertRaisesRegex(Error, "BAD_INPUT") as caught:
            client.send_and_wait([task(a, b), {}, task(b, c)])
        sent = caught.exception.partial
        self.assertEqual((sent.accepted, sent.rejected[0].index), (2, 1))
        client.wait_settled()

        lineage = client.lineage(a, depth=1, at_least=sent.receipt, filter=LineageFilter(pass_through=False))
        self.assertEqual(lineage.edges[0].from_, lineage.roots[0].id)
        self.assertEqual((lineage.certain, lineage.doubts[0].kind), (False, "DEPTH"))
        self.assertEqual(client.lineage(a, as_of=datetime.now(UTC) - timedelta(hours=1)).edges, [])
        self.assertRaisesRegex(Error, "NOT_FOUND", client.lineage, nothing)
        self.assertEqual([page.nodes[0].distance for page in client.combined_lineage_pages([a, c], limit=1)], [0, 0, 1])
        self.assertEqual([len(page.nodes) for page in client.search_pages("", kinds=["DATASTORE"], first=2)], [2, 1])

        found, missing = client.nodes([NodeRef(name="shop.b.x"), nothing]).results
        self.assertEqual((found.node.typename, found.node.path, missing.error.code), ("Column", "x", "NOT_FOUND"))
        reaches = client.reaches([NodePair(from_=a, to=c), NodePair(from_=c, to=a)])
        self.assertEqual([(r.answer, r.distance) for r in reaches], [("YES", 2), ("NO", None)])
        self.assertEqual(client.impact(b, change="DROP").affected[0].effect, "BREAKS")

        deleted = client.query("mutation($of: NodeRef!) { deleteNode(of: $of) { position } }", {"of": c})
        node = client.nodes([c], at_least=deleted["deleteNode"]["position"]).results[0].node
        self.assertIsInstance(node.deleted_at, datetime)

        log = io.StringIO()
        app = tracelog.WSGIMiddleware(lambda *_: tracelog.read("redis://cache:6379 0") or [], log, service="orders")
        app({"REQUEST_METHOD": "GET"}, mock.Mock())
        self.assertEqual(client.send([json.loads(log.getvalue())]).accepted, 1)
