"""A client for the data-lineage service headwater.

    client = Client(["https://g1:8080", "https://g2:8080"], token=token)
    lineage = client.lineage(NodeRef(name="crm.users"), direction="DOWNSTREAM")

An answer can be incomplete without an error: check its attributes `certain`, `doubts` and `gaps`.
"""

from ._client import Client as Client
from ._client import EventProblem as EventProblem
from ._client import SendResult as SendResult
from ._transport import Error as Error
from ._types import *  # noqa: F403
