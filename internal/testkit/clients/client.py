"""Checks gql, the GraphQL client for Python, against the demo: python3 client.py [URL]"""

import datetime
import sys

from gql import Client, gql
from gql.transport.requests import RequestsHTTPTransport

server = sys.argv[1] if len(sys.argv) > 1 else "http://127.0.0.1:8080"
# The client checks queries against the schema before it sends them.
client = Client(transport=RequestsHTTPTransport(url=server + "/graphql"), fetch_schema_from_transport=True)
revenue = {"namespace": "doris://doris.shop.example:9030", "name": "internal.report.daily_revenue"}


def ask(text, **variables):
    query = gql(text)
    query.variable_values = variables
    return client.execute(query)


lineage = "query($of: NodeRef!, $asOf: DateTime) { lineage(of: $of, asOf: $asOf) { root { id name } nodes { node { id } } } }"
now = ask(lineage, of=revenue)["lineage"]
days_ago = datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(days=2)
past = ask(lineage, of={"id": now["root"]["id"]}, asOf=days_ago.isoformat())["lineage"]
assert past["root"]["id"].split("@")[0] == now["root"]["id"], past["root"]
again = ask("query($id: ID!) { node(of: {id: $id}) { id } }", id=past["root"]["id"])["node"]
assert again == {"id": past["root"]["id"]}, again
print("gql: present and past", now["root"]["id"], past["root"]["id"])

found, after = [], None
while True:
    page = ask(
        """query($after: String) { search(query: "order", kinds: [DATASTORE], first: 3, after: $after) {
             totalCount edges { node { id } } pageInfo { hasNextPage endCursor } } }""",
        after=after,
    )["search"]
    found += [edge["node"]["id"] for edge in page["edges"]]
    after = page["pageInfo"]["endCursor"]
    if not page["pageInfo"]["hasNextPage"]:
        break
assert len(set(found)) == len(found) == page["totalCount"], (found, page)
print("gql:", len(found), "data stores in pages of 3")
