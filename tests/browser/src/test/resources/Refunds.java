package dev.inlay.samples.order;

import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Update;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.stereotype.Component;

/** Added to order-service by the tests, so that the dashboard has a workflow in each state. */
@Component
class Refunds implements ApplicationRunner {

    private final WorkflowClient workflows;

    Refunds(WorkflowClient workflows) {
        this.workflows = workflows;
    }

    @Override
    public void run(ApplicationArguments arguments) {
        for (String id : List.of("waiting", "declined", "stalled", "signalled", "cancelled", "terminated", "remote", "retried")) {
            StartOptions options = StartOptions.withId(id).tag("customer", id.equals("declined") ? "ann" : "bob");
            workflows.start(Refund.class, options, refund -> refund.run(new Parcel(id, "<b>kettle</b>", 4990))).block();
        }
        workflows.update(Refund.class, "waiting", refund -> refund.deduct(500)).block();
        workflows.signal(Refund.class, "declined", refund -> refund.decide(true)).block();
        workflows.signal(Refund.class, "retried", refund -> refund.decide(true)).block();
        System.out.println("The refunds have started");
    }
}

record Parcel(String id, String content, int cents) {}

@Workflow("Refund")
class Refund {

    private final WorkflowContext flow;
    private final ReturnsDesk desk;
    private boolean isGranted;
    private int deducted;

    Refund(WorkflowContext flow, ReturnsDesk desk) {
        this.flow = flow;
        this.desk = desk;
    }

    @Run
    public String run(Parcel parcel) {
        flow.onFailure(() -> desk.closeCase(parcel));
        desk.inspect(parcel);
        if (parcel.id().equals("stalled")) {
            throw new IllegalStateException("the parcel has no address");
        }
        flow.child(Pickup.class, parcel.id() + "-pickup").run(parcel);
        if (!flow.await(Duration.ofDays(3), () -> isGranted)) {
            throw new WorkflowFailure("nobody has decided");
        }
        return desk.repay(parcel);
    }

    @Signal
    public void decide(boolean grants) {
        isGranted = grants;
    }

    @Update
    public int deduct(int cents) {
        deducted += cents;
        return deducted;
    }
}

@Workflow("Pickup")
class Pickup {

    private final WorkflowContext flow;

    Pickup(WorkflowContext flow) {
        this.flow = flow;
    }

    @Run
    public String run(Parcel parcel) {
        flow.sleep(Duration.ofMillis(500));
        return "picked up";
    }
}

@Activities
class ReturnsDesk {

    private final Map<String, Integer> calls = new ConcurrentHashMap<>();

    @Activity(backoff = "300ms")
    public String inspect(Parcel parcel) {
        if (calls.merge("inspect " + parcel.id(), 1, Integer::sum) < 3) {
            throw new IllegalStateException("the scanner is busy");
        }
        return "undamaged";
    }

    @Activity(attempts = 1)
    public String repay(Parcel parcel) {
        if (List.of("declined", "retried").contains(parcel.id()) && calls.merge("repay " + parcel.id(), 1, Integer::sum) == 1) {
            throw new IllegalStateException("the bank has declined the transfer");
        }
        return "repaid";
    }

    public void closeCase(Parcel parcel) {}
}
