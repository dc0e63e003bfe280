"""A client of the application shop manages the workflows of the application billing, which has its worker in this process, too."""
import os

import dapr.ext.workflow as wf
import grpc

billing = wf.WorkflowRuntime(host="127.0.0.1", port=os.environ["BILLING_GRPC_PORT"])


@billing.activity(name="echo")
def echo(_, text):
    return text


@billing.workflow(name="invoice")
def invoice(context, text):
    first = yield context.call_activity(echo, input=text)
    return first + (yield context.wait_for_external_event("paid"))


def expect(actual, expected):
    assert actual == expected, f"{actual!r} instead of {expected!r}"


def status(instance_id):
    state = shop.get_workflow_state(instance_id, app_id="billing")
    return state and state.runtime_status.name


def output(instance_id):
    return shop.wait_for_workflow_completion(instance_id, timeout_in_seconds=60, app_id="billing").serialized_output


def refusal(call):
    try:
        call()
    except grpc.RpcError as error:
        print(error.details())
        return error.code().name


billing.start()
shop = wf.DaprWorkflowClient()
# This call waits until placement knows the worker.
wf.DaprWorkflowClient(host="127.0.0.1", port=os.environ["BILLING_GRPC_PORT"]).schedule_new_workflow("invoice", instance_id="own", input="")
try:
    shop.schedule_new_workflow("invoice", instance_id="a", input="tea ", app_id="billing")
    shop.wait_for_workflow_start("a", app_id="billing")
    shop.pause_workflow("a", app_id="billing")
    expect(status("a"), "SUSPENDED")
    shop.resume_workflow("a", app_id="billing")
    expect(status("a"), "RUNNING")
    shop.raise_workflow_event("a", "paid", data="paid", app_id="billing")
    expect(output("a"), '"tea paid"')
    expect(shop.get_workflow_state("a"), None)

    shop.rerun_workflow_from_event("a", 1, new_instance_id="b", input="coffee ", app_id="billing")
    shop.raise_workflow_event("b", "paid", data="paid", app_id="billing")
    expect(output("b"), '"coffee paid"')

    shop.terminate_workflow("own", app_id="billing")
    expect(status("own"), "TERMINATED")
    shop.purge_workflow("own", app_id="billing")
    expect(status("own"), None)

    expect(refusal(lambda: shop.rerun_workflow_from_event("a", 1, new_instance_id="b", app_id="billing")), "ALREADY_EXISTS")
    expect(refusal(lambda: shop.terminate_workflow("a", app_id="biling")), "UNAVAILABLE")
finally:
    billing.shutdown()
