// An application with Dapr's JavaScript SDK that responds to calls, calls other applications and subscribes to topics.
import { CommunicationProtocolEnum, DaprServer, HttpMethod } from "@dapr/dapr";

const grpc = process.env.PROTOCOL === "grpc";
const protocol = grpc ? CommunicationProtocolEnum.GRPC : CommunicationProtocolEnum.HTTP;
const server = new DaprServer({
  serverHost: "127.0.0.1",
  serverPort: process.env.APP_PORT,
  communicationProtocol: protocol,
  clientOptions: {
    daprHost: "127.0.0.1",
    daprPort: grpc ? process.env.DAPR_GRPC_PORT : process.env.DAPR_HTTP_PORT,
    communicationProtocol: protocol,
  },
});

await server.invoker.listen(
  "hello",
  async ({ body }) => ({ said: JSON.parse(body).text, by: process.env.APP_ID }),
  { method: HttpMethod.POST },
);
await server.invoker.listen(
  "forward",
  async ({ body }) => {
    const { to, text } = JSON.parse(body);
    return await server.client.invoker.invoke(to, "hello", HttpMethod.POST, { text });
  },
  { method: HttpMethod.POST },
);

const PUBSUB = "pubsub";
const refused = `refused-by-${process.env.APP_ID}`;
const events = [];
const note = (name) => async (data) => {
  events.push(`${name}: ${data.text ?? data}`);
};

await server.pubsub.subscribeWithOptions(PUBSUB, "orders", {
  route: { rules: [{ match: 'event.type == "cancelled"', path: "cancelled" }], default: "placed" },
  deadLetterTopic: refused,
});
server.pubsub.subscribeToRoute(PUBSUB, "orders", "cancelled", note("cancelled"));
server.pubsub.subscribeToRoute(PUBSUB, "orders", "placed", async (order) => {
  await note("placed")(order);
  return order.answer; // RETRY, DROP or undefined
});
await server.pubsub.subscribe(PUBSUB, refused, note("refused"));
await server.pubsub.subscribeBulk(PUBSUB, "notes", note("noted"), { maxAwaitDurationMs: 100 });
await server.pubsub.subscribe(PUBSUB, "readings", note("read"), "", { rawPayload: true });
await server.binding.receive("tick", async () => {
  if (!events.includes("ticked")) {
    events.push("ticked");
  }
});
await server.invoker.listen("events", async () => events, { method: HttpMethod.POST });
await server.start();
console.log("listening");
