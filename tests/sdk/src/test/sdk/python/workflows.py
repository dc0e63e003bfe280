"""Runs workflows with Dapr's Python SDK. Prints "halfway" when the test is to kill the sidecar, and exits after a failed check."""
import collections
import os
import threading
import traceback
from datetime import timedelta

import dapr.ext.workflow as wf

LIMIT = 120
runtime = wf.WorkflowRuntime()
client = wf.DaprWorkflowClient()
runs = collections.Counter()
hanging = threading.Event()
repeated = threading.Event()


@runtime.activity
def double(_, value):
    return 2 * value


@runtime.activity
def fail_twice(_):
    runs["fail_twice"] += 1
    if runs["fail_twice"] <= 2:
        raise ValueError("not yet")
    return runs["fail_twice"]


@runtime.activity
def count(_):
    runs["count"] += 1


@runtime.activity
def hang_once(_):
    runs["hang_once"] += 1
    if runs["hang_once"] == 1:
        hanging.set()
        repeated.wait()
    repeated.set()


@runtime.workflow
def chain(flow, value):
    for _ in range(3):
        value = yield flow.call_activity(double, input=value)
    return value


@runtime.workflow
def fan_out(flow, size):
    return sum((yield wf.when_all([flow.call_activity(double, input=i + 1) for i in range(size)])))


@runtime.workflow
def approval(flow, seconds):
    event = flow.wait_for_external_event("approve")
    winner = yield wf.when_any([event, flow.create_timer(timedelta(seconds=seconds))])
    return event.get_result() if winner == event else "expired"


@runtime.workflow
def parent(flow, seconds):
    return (yield flow.call_child_workflow(approval, input=seconds, instance_id=flow.instance_id + "-child"))


@runtime.workflow
def total(flow, so_far):
    amount = yield flow.wait_for_external_event("add")
    if amount < 0:
        return so_far
    flow.continue_as_new(so_far + amount, save_events=True)


@runtime.workflow
def retrying(flow):
    policy = wf.RetryPolicy(first_retry_interval=timedelta(milliseconds=100), max_number_of_attempts=5)
    return (yield flow.call_activity(fail_twice, retry_policy=policy))


@runtime.workflow
def survivor(flow):
    yield flow.call_activity(count)
    yield flow.call_activity(hang_once)
    return (yield flow.call_child_workflow(chain, input=1))


def check(description, actual, expected):
    assert actual == expected, f"{description}: {actual!r} is not {expected!r}"
    print(f"ok - {description}", flush=True)


def end(instance):
    return client.wait_for_workflow_completion(instance, timeout_in_seconds=LIMIT)


def output(instance):
    state = end(instance)
    assert state.runtime_status == wf.WorkflowStatus.COMPLETED, str(state)
    return state.serialized_output


def main():
    runtime.start()
    start = client.schedule_new_workflow
    check("activities", output(start(chain, input=5)), "40")
    check("fan-out", output(start(fan_out, input=20)), "420")
    check("retries", output(start(retrying)), "3")
    check("child and timer", output(start(parent, input=0.2)), '"expired"')

    instance = start(total, input=100)
    for amount in (1, 2, 3, -1):
        client.raise_workflow_event(instance, "add", data=amount)
    check("continue-as-new", output(instance), "106")

    instance = start(approval, input=3600)
    client.pause_workflow(instance)
    client.raise_workflow_event(instance, "approve", data="yes")
    check("suspend", client.get_workflow_state(instance).runtime_status, wf.WorkflowStatus.SUSPENDED)
    client.resume_workflow(instance)
    check("resume and event", output(instance), '"yes"')

    instance = start(parent, input=3600)
    client.wait_for_workflow_start(instance + "-child", timeout_in_seconds=LIMIT)
    client.terminate_workflow(instance)
    check("terminate", end(instance + "-child").runtime_status, wf.WorkflowStatus.TERMINATED)
    client.purge_workflow(instance)
    check("purge", [client.get_workflow_state(each) for each in (instance, instance + "-child")], [None, None])

    instance = start(survivor)
    assert hanging.wait(LIMIT), "the activity did not begin"
    print("halfway", flush=True)
    assert repeated.wait(LIMIT), "the activity was not repeated"
    check("killed sidecar", (output(instance), runs["count"], runs["hang_once"]), ("8", 1, 2))


# The threads of the worker would keep the process alive.
try:
    main()
    os._exit(0)
except Exception:
    traceback.print_exc()
    os._exit(1)
