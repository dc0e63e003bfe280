// Runs workflows with Dapr's JavaScript SDK. Prints "halfway" when the test is to kill the sidecar, and exits after a failed check.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { DaprWorkflowClient, WorkflowRuntime, WorkflowRuntimeStatus } from "@dapr/dapr";

const LIMIT = 120;
const address = { daprHost: "127.0.0.1", daprPort: process.env.DAPR_GRPC_PORT };
const runs = { count: 0, hangOnce: 0 };

const double = async (_, value) => 2 * value;
const count = async () => ++runs.count;
const hangOnce = async () => (++runs.hangOnce === 1 ? new Promise(() => {}) : runs.hangOnce);

async function* chain(flow, value) {
  for (let i = 0; i < 3; i++) {
    value = yield flow.callActivity(double, value);
  }
  return value;
}

async function* fanOut(flow, size) {
  const results = yield flow.whenAll(Array.from({ length: size }, (_, i) => flow.callActivity(double, i + 1)));
  return results.reduce((sum, each) => sum + each);
}

async function* approval(flow, seconds) {
  const event = flow.waitForExternalEvent("approve");
  const winner = yield flow.whenAny([event, flow.createTimer(seconds)]);
  return winner === event ? event.getResult() : "expired";
}

async function* parent(flow, seconds) {
  return yield flow.callChildWorkflow(approval, seconds, `${flow.getWorkflowInstanceId()}-child`);
}

async function* countUp(flow, value) {
  const doubled = yield flow.callActivity(double, value);
  if (doubled > 10) {
    return doubled;
  }
  flow.continueAsNew(doubled, true);
}

async function* survivor(flow) {
  yield flow.callActivity(count);
  yield flow.callActivity(hangOnce);
  return yield flow.callChildWorkflow(chain, 1);
}

async function startWorker() {
  const runtime = new WorkflowRuntime(address);
  [double, count, hangOnce].forEach((activity) => runtime.registerActivity(activity));
  [chain, fanOut, approval, parent, countUp, survivor].forEach((workflow) => runtime.registerWorkflow(workflow));
  await runtime.start();
}

await startWorker();
const client = new DaprWorkflowClient(address);

function check(description, actual, expected) {
  assert.deepEqual(actual, expected, `${description}: ${actual} is not ${expected}`);
  console.log(`ok - ${description}`);
}

const start = (workflow, input) => client.scheduleNewWorkflow(workflow, input);
const end = (instance) => client.waitForWorkflowCompletion(instance, true, LIMIT);

async function output(instance) {
  const state = await end(instance);
  assert.equal(state.runtimeStatus, WorkflowRuntimeStatus.COMPLETED, JSON.stringify(state));
  return state.serializedOutput;
}

async function until(condition) {
  while (!condition()) {
    await setTimeout(50);
  }
}

check("activities", await output(await start(chain, 5)), "40");
check("fan-out", await output(await start(fanOut, 20)), "420");
check("child and timer", await output(await start(parent, 1)), '"expired"');
check("continue-as-new", await output(await start(countUp, 1)), "16");

let instance = await start(approval, 3600);
await client.suspendWorkflow(instance);
await client.raiseEvent(instance, "approve", "yes");
check("suspend", (await client.getWorkflowState(instance, false)).runtimeStatus, WorkflowRuntimeStatus.SUSPENDED);
await client.resumeWorkflow(instance);
check("resume and event", await output(instance), '"yes"');

instance = await start(approval, 3600);
await client.terminateWorkflow(instance, "enough");
check("terminate", (await end(instance)).runtimeStatus, WorkflowRuntimeStatus.TERMINATED);
await client.purgeWorkflow(instance);
check("purge", await client.getWorkflowState(instance, false), undefined);

instance = await start(survivor);
await until(() => runs.hangOnce === 1);
console.log("halfway");
// The worker of this SDK does not reconnect if its first stream fails.
await until(() => existsSync(process.env.RESTARTED_FILE));
await startWorker();
check("killed sidecar", [await output(instance), runs.count, runs.hangOnce], ["8", 1, 2]);
process.exit(0);
