// Runs a workflow before and after the test restarts the sidecar, with the same worker. That reconnects only if its stream has ended with OK.
import { existsSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { DaprWorkflowClient, WorkflowRuntime } from "@dapr/dapr";

const address = { daprHost: "127.0.0.1", daprPort: process.env.DAPR_GRPC_PORT };
const echo = async (_, value) => value;

await new WorkflowRuntime(address).registerWorkflow(echo).start();
const client = new DaprWorkflowClient(address);

// The client and the worker each reconnect after a back-off, and a start fails until then.
async function run(value) {
  while (true) {
    try {
      const instance = await client.scheduleNewWorkflow(echo, value);
      console.log(`result ${(await client.waitForWorkflowCompletion(instance, true, 60)).serializedOutput}`);
      return;
    } catch (error) {
      console.log(error.message);
      await setTimeout(500);
    }
  }
}

await run(1);
while (!existsSync(process.env.RESTARTED_FILE)) {
  await setTimeout(50);
}
await run(2);
process.exit(0);
