package dev.inlay.formats.workflows;

import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/** Workflows that take one step at a time. */
@Workflow("Steps")
class Steps extends Scenario {

    Steps(WorkflowContext flow, Desk desk) {
        super(flow, desk);
    }

    @Run
    public String run(String scenario) {
        return switch (scenario) {
            case "plain" -> desk.work("only");
            case "in-flight" -> desk.work("first") + " " + desk.work("slow") + " " + desk.work("last");
            case "retry" -> desk.work("flaky");
            case "last-attempt" -> failureOf(() -> desk.work("refused")) + ", " + failureOf(() -> desk.fail("broken"));
            case "committed" -> desk.book("debit") + " " + desk.book("credit");
            case "sleep" -> sleep();
            case "timeout" -> desk.work("signalled " + flow.await(SHORT, () -> !signals.isEmpty()));
            case "signal" -> desk.work(flow.await(LONG, () -> signals.contains("go")) + " " + signals);
            case "uuid" -> uuids();
            case "once" -> once();
            case "patch" -> patches();
            case "stall" -> stall();
            case "values" -> values();
            default -> throw new WorkflowFailure("no scenario " + scenario);
        };
    }

    private static String failureOf(Supplier<String> call) {
        try {
            return call.get();
        } catch (ActivityFailure failure) {
            return failure.activity() + " " + failure.type() + " " + failure.reason();
        }
    }

    private String sleep() {
        Instant before = flow.now();
        flow.sleep(SHORT);
        return desk.work(before + " to " + flow.now());
    }

    private String uuids() {
        UUID payment = flow.uuid();
        String reserved = desk.work("reserve " + payment);
        UUID unrecorded = flow.uuid();
        awaitGo();
        desk.work("capture " + payment);
        desk.work("ship " + unrecorded);
        desk.work("mail " + flow.uuid());
        return reserved;
    }

    /** When the fixture was written, the first two lambdas returned {@code then} and 1. */
    private String once() {
        String before = flow.once(String.class, () -> "now") + " " + flow.once(Integer.class, () -> 2);
        awaitGo();
        return desk.work(before + " " + flow.once(String.class, () -> "later"));
    }

    /** The workflow {@code unpatched} began on code without the first call of {@code patched}. */
    private String patches() {
        String checked = flow.patched("check") ? desk.work("check") : "unchecked";
        desk.work("pack");
        awaitGo();
        return desk.work(checked + " " + flow.patched("check") + " " + flow.patched("later"));
    }

    /** When the fixture was written, a bug threw an exception after the first activity. */
    private String stall() {
        String first = desk.work("before the bug");
        awaitGo();
        return first + " " + desk.work("fixed " + signals);
    }

    private String values() {
        Desk.Invoice invoice = desk.invoice();
        List<String> paid = new ArrayList<>();
        for (String seller : invoice.sellers()) {
            paid.add(desk.work(seller));
            if (paid.size() == 2) {
                awaitGo();
            }
        }
        return invoice.due().toLocalDate() + " " + invoice.total() + " " + invoice.extras() + " " + paid;
    }
}
