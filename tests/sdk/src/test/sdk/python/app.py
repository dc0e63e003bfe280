"""An application with Dapr's Python SDK that responds to calls over gRPC, calls other applications and subscribes to topics."""

import json
import os

from dapr.clients import DaprClient
from dapr.clients.grpc._response import TopicEventResponse
from dapr.ext.grpc import App, InvokeMethodRequest, InvokeMethodResponse, Rule

PUBSUB = "pubsub"
REFUSED = f"refused-by-{os.environ['APP_ID']}"

app = App()
events = []


def response(value):
    return InvokeMethodResponse(json.dumps(value), "application/json")


@app.method("hello")
def hello(request: InvokeMethodRequest) -> InvokeMethodResponse:
    return response({"said": json.loads(request.text())["text"], "by": os.environ["APP_ID"]})


@app.method("forward")
def forward(request: InvokeMethodRequest) -> InvokeMethodResponse:
    message = json.loads(request.text())
    with DaprClient() as client:
        reply = client.invoke_method(
            message["to"],
            "hello",
            json.dumps({"text": message["text"]}),
            content_type="application/json",
            http_verb="POST",
        )
    return response(json.loads(reply.text()))


@app.method("events")
def received(request: InvokeMethodRequest) -> InvokeMethodResponse:
    return response(events)


@app.subscribe(PUBSUB, "orders", dead_letter_topic=REFUSED, rule=Rule('event.type == "cancelled"', 1))
def cancelled(event):
    events.append(f"cancelled: {json.loads(event.Data())['text']}")


@app.subscribe(PUBSUB, "orders", rule=Rule("true", 2))
def placed(event):
    order = json.loads(event.Data())
    events.append(f"placed: {order['text']}")
    return TopicEventResponse(order.get("answer", "success").lower())


@app.subscribe(PUBSUB, REFUSED)
def refused(event):
    events.append(f"refused: {json.loads(event.Data())['text']}")


@app.subscribe(PUBSUB, "notes")
def noted(event):
    events.append(f"noted: {event.Data().decode()}")


@app.subscribe(PUBSUB, "readings", metadata={"rawPayload": "true"})
def read(event):
    events.append(f"read: {event.Data().decode()}")


@app.binding("tick")
def tick(request):
    if "ticked" not in events:
        events.append("ticked")


app.run(int(os.environ["APP_PORT"]), "127.0.0.1")
