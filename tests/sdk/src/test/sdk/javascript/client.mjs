// Checks that Dapr's JavaScript SDK works with a runtime. Prints a line for each successful check, and exits after a failed one.
import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { CommunicationProtocolEnum, DaprClient, HttpMethod, StateConcurrencyEnum } from "@dapr/dapr";

const grpc = process.env.PROTOCOL === "grpc";
const STORE = "statestore";
const PUBSUB = "pubsub";
const apps = process.env.APPS.split(",");
const client = new DaprClient({
  daprHost: "127.0.0.1",
  daprPort: grpc ? process.env.DAPR_GRPC_PORT : process.env.DAPR_HTTP_PORT,
  communicationProtocol: grpc ? CommunicationProtocolEnum.GRPC : CommunicationProtocolEnum.HTTP,
});
const run = process.env.RUN;
const key = (name) => `${run}-${name}`;
const firstWrite = { concurrency: StateConcurrencyEnum.CONCURRENCY_FIRST_WRITE };

async function check(description, action) {
  await action();
  console.log(`ok - ${description}`);
}

// Throws if a write failed. The SDK throws errors only over gRPC, and returns them over HTTP.
async function ensureWritten(promise) {
  const { error } = await promise;
  if (error) {
    throw error;
  }
}

async function etagOf(name) {
  const [item] = await client.state.getBulk(STORE, [key(name)]);
  return item.etag;
}

await check("health", async () => assert.equal(await client.health.isHealthy(), true));

await check("state: save and get", async () => {
  await ensureWritten(client.state.save(STORE, [{ key: key("one"), value: { n: 1 } }]));
  assert.deepEqual(await client.state.get(STORE, key("one")), { n: 1 });
});

await check("state: missing key", async () => {
  assert.equal(await client.state.get(STORE, key("none")), "");
});

await check("state: bulk", async () => {
  await ensureWritten(
    client.state.save(STORE, [
      { key: key("b1"), value: "first" },
      { key: key("b2"), value: "second" },
    ]),
  );
  const items = await client.state.getBulk(STORE, [key("b1"), key("b2")]);
  const values = Object.fromEntries(items.map((item) => [item.key, item.data]));
  assert.deepEqual(values, { [key("b1")]: "first", [key("b2")]: "second" });
});

await check("state: delete", async () => {
  await ensureWritten(client.state.delete(STORE, key("one")));
  assert.equal(await client.state.get(STORE, key("one")), "");
});

await check("state: transaction", async () => {
  await ensureWritten(client.state.save(STORE, [{ key: key("t1"), value: "old" }]));
  await client.state.transaction(STORE, [
    { operation: "delete", request: { key: key("t1") } },
    { operation: "upsert", request: { key: key("t2"), value: "new" } },
  ]);
  assert.equal(await client.state.get(STORE, key("t1")), "");
  assert.equal(await client.state.get(STORE, key("t2")), "new");
});

await check("state: accepts the current ETag, rejects an outdated one", async () => {
  const name = key("e");
  await ensureWritten(client.state.save(STORE, [{ key: name, value: "1" }]));
  const old = await etagOf("e");
  await ensureWritten(client.state.save(STORE, [{ key: name, value: "2", etag: old, options: firstWrite }]));
  await assert.rejects(ensureWritten(client.state.save(STORE, [{ key: name, value: "3", etag: old, options: firstWrite }])));
  await assert.rejects(ensureWritten(client.state.delete(STORE, name, { etag: old, ...firstWrite })));
  assert.equal(String(await client.state.get(STORE, name)), "2");
  await ensureWritten(client.state.delete(STORE, name, { etag: await etagOf("e"), ...firstWrite }));
});

await check("state: unknown store", async () => {
  await assert.rejects(client.state.get("nope", "k"), /state store nope is not found/);
});

await check("secrets: one and all", async () => {
  assert.deepEqual({ ...(await client.secret.get("secrets", "greeting")) }, { greeting: "hello" });
  assert.ok("greeting" in (await client.secret.getBulk("secrets")));
});

await check("metadata: get and set", async () => {
  await client.metadata.set(key("colour"), "blue");
  const metadata = await client.metadata.get();
  assert.equal(metadata.id, process.env.RUNTIME_ID);
  assert.equal(metadata.extended[key("colour")], "blue");
  assert.ok(metadata.components.some((component) => component.name === STORE));
});

for (const app of apps) {
  await check(`invoke: ${app}`, async () => {
    const response = await client.invoker.invoke(app, "hello", HttpMethod.POST, { text: "hi" });
    assert.deepEqual(response, { said: "hi", by: app });
  });
  for (const other of apps) {
    await check(`invoke: ${app} calls ${other}`, async () => {
      const response = await client.invoker.invoke(app, "forward", HttpMethod.POST, { to: other, text: "hi" });
      assert.deepEqual(response, { said: "hi", by: other });
    });
  }
}

// Waits until each application has got the expected events, and verifies that it got none of them twice.
async function assertReceived(...expected) {
  const deadline = Date.now() + 90_000;
  for (const app of apps) {
    let events = [];
    while (events.length < expected.length && Date.now() < deadline) {
      await setTimeout(20);
      const all = await client.invoker.invoke(app, "events", HttpMethod.POST, {});
      events = all.filter((event) => expected.includes(event)).sort();
    }
    assert.deepEqual(events, expected.sort(), `events of ${app}`);
  }
}

const publish = (topic, data, options) => ensureWritten(client.pubsub.publish(PUBSUB, topic, data, options));

await check("events: an object", async () => {
  await publish("orders", { text: key("order") }, { metadata: { ttlInSeconds: "600" } });
  await assertReceived(`placed: ${key("order")}`);
});

await check("events: to another route by their type", async () => {
  await publish("orders", { text: key("order") }, { metadata: { "cloudevent.type": "cancelled" } });
  await assertReceived(`cancelled: ${key("order")}`);
});

await check("events: text", async () => {
  await publish("notes", key("note"));
  await assertReceived(`noted: ${key("note")}`);
});

await check("events: bytes without a CloudEvent", async () => {
  const options = { contentType: "application/octet-stream", metadata: { rawPayload: "true" } };
  await publish("readings", key("reading"), options);
  await assertReceived(`read: ${key("reading")}`);
});

await check("events: several with one call", async () => {
  const { failedMessages } = await client.pubsub.publishBulk(PUBSUB, "notes", [key("first"), key("second")]);
  assert.deepEqual(failedMessages, []);
  await assertReceived(`noted: ${key("first")}`, `noted: ${key("second")}`);
});

await check("events: dead letters, at once or after two retries", async () => {
  await publish("orders", { text: key("dropped"), answer: "DROP" });
  await assertReceived(`placed: ${key("dropped")}`, `refused: ${key("dropped")}`);
  await publish("orders", { text: key("retried"), answer: "RETRY" });
  await assertReceived(...Array(3).fill(`placed: ${key("retried")}`), `refused: ${key("retried")}`);
});

await check("bindings: output", async () => {
  const file = { fileName: key("file") };
  await client.binding.send("files", "create", { n: 1 }, file);
  const response = await client.binding.send("files", "get", undefined, file);
  assert.deepEqual(grpc ? JSON.parse(Buffer.from(response.data)) : response, { n: 1 });
});

// The SDK has these over gRPC only.
if (grpc) {
  await check("configuration: get", async () => {
    const { colour } = (await client.configuration.get("settings", ["colour"])).items;
    assert.deepEqual([colour.value, colour.version], ["blue", "7"]);
  });

  await check("configuration: subscribe and unsubscribe", async () => {
    let subscription;
    const change = await new Promise((resolve) => {
      subscription = client.configuration.subscribeWithKeys("settings", ["counter"], async (each) => resolve(each));
    });
    assert.match(change.items.counter.value, /^\d+$/);
    await (await subscription).stop();
  });

  await check("cryptography: encrypt and decrypt", async () => {
    const data = Buffer.from("secret ".repeat(14_000));
    const message = await client.crypto.encrypt(data, { componentName: "vault", keyName: "aes", keyWrapAlgorithm: "AES" });
    assert.ok(message.includes("dapr.io/enc/v1") && !message.includes("secret"));
    assert.deepEqual(await client.crypto.decrypt(message, { componentName: "vault" }), data);
  });
}

await client.stop();
console.log("done");
process.exit(0);
