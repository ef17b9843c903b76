"""Sends runs with OpenLineage's client and its default retries, and prints the table of each one that was acknowledged."""

import itertools
import sys
import time

from openlineage.client import OpenLineageClient
from openlineage.client.event_v2 import InputDataset, Job, OutputDataset, Run, RunEvent, RunState
from openlineage.client.transport.http import HttpConfig, HttpTransport
from openlineage.client.uuid import generate_new_uuid

client = OpenLineageClient(transport=HttpTransport(HttpConfig(url=sys.argv[1])))
for i in itertools.islice(itertools.count(), 1_000_000):
    table = f"python_{i}"
    event = RunEvent(
        eventType=RunState.COMPLETE,
        eventTime=time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()),
        run=Run(runId=str(generate_new_uuid())),
        job=Job(namespace="jobs", name=table),
        inputs=[InputDataset(namespace="db", name="hub")],
        outputs=[OutputDataset(namespace="db", name=table)],
    )
    try:
        client.emit(event)
        print(table, flush=True)
    except BrokenPipeError:
        break
    except OSError:
        print("failed", flush=True)
    time.sleep(0.05)
