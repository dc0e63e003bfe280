package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import dev.inlay.protocol.internal.workflow.WorkItem;
import dev.inlay.protocol.internal.workflow.WorkerCapability;
import dev.inlay.protocol.internal.workflow.WorkflowRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** History deltas and health pings, for the workers that ask for them. */
class WorkerCapabilityTests {

    private static final WorkerCapability CACHES = WorkerCapability.WORKER_CAPABILITY_STATEFUL_HISTORY;

    private final Lab lab = new Lab(1, 1, Lab.settings(false));
    private final WorkerStreams streams = lab.instances.get(0).engine.workers();
    private int sentEvents;
    private int pings;

    WorkerCapabilityTests() {
        lab.workers.get(0).dispose();
        lab.workflows.put("counts", flow -> {
            for (int step = 0; step < Integer.parseInt(flow.input()); step++) {
                flow.call("echo", "step " + step);
            }
            return "done";
        });
    }

    /** Caches as the SDKs do, but never evicts a history, and fails unless it gets exactly the stored one. */
    private Disposable connect(WorkerCapability... capabilities) {
        Map<String, List<HistoryEvent>> cache = new HashMap<>();
        return streams.connect(capabilities)
                .flatMap(item -> Mono.delay(Duration.ofMillis(1), lab.clock).flatMap(elapsed -> work(item, cache)))
                .subscribe(null, lab.failures::add);
    }

    private Mono<?> work(WorkItem item, Map<String, List<HistoryEvent>> cache) {
        if (item.hasHealthPing()) {
            return Mono.just(pings++);
        } else if (item.hasActivityRequest()) {
            return lab.runActivity(item.getActivityRequest()).doOnNext(streams::reply);
        }
        WorkflowRequest request = item.getWorkflowRequest();
        sentEvents += request.getPastEventsCount();
        List<HistoryEvent> past = new ArrayList<>();
        if (request.hasCachedHistory()) {
            past.addAll(cache.get(request.getInstanceId()));
            assertThat(past).hasSize(request.getCachedHistory().getEventCount());
        }
        past.addAll(request.getPastEventsList());
        cache.put(request.getInstanceId(), past);
        Mono<List<HistoryEvent>> stored =
                request.hasCachedHistory() ? lab.client().history(request.getInstanceId()) : Mono.just(past);
        return stored.doOnNext(events -> {
            assertThat(past.equals(events)).as("the history is the stored one").isTrue();
            streams.reply(Flow.run(
                    request.toBuilder().clearPastEvents().addAllPastEvents(past).build(), lab.workflows::get));
        });
    }

    private int eventsSentFor(int steps) {
        sentEvents = 0;
        lab.start("counts", "of" + steps, String.valueOf(steps));
        assertThat(lab.output("of" + steps)).isEqualTo("done");
        return sentEvents;
    }

    @Test
    void eachEventIsSentOnceAlsoIfThereAreSeveralWorkers() {
        connect(CACHES);
        connect(CACHES);

        assertThat(eventsSentFor(10)).isEqualTo(30);
        assertThat(eventsSentFor(100)).isEqualTo(300);
    }

    @Test
    void anOlderWorkerGetsWholeHistoriesAndNoPings() {
        connect();

        assertThat(eventsSentFor(10)).isEqualTo(165);
        lab.pass(Duration.ofMinutes(2));
        assertThat(pings).isZero();
    }

    @Test
    void aNewStreamGetsTheWholeHistory() {
        lab.workflows.put("waits", flow -> flow.call("echo", "a") + flow.event("go") + flow.call("echo", "c"));
        Disposable first = connect(CACHES);
        lab.start("waits", "a", "");
        lab.pass(Duration.ofSeconds(1));
        connect(CACHES);
        first.dispose();

        lab.raise("a", "go", "b");
        assertThat(lab.output("a")).isEqualTo("abc");
    }

    @Test
    void aRerunUnderAnIdThatWasUsedBeforeDoesNotContinueTheCachedHistory() {
        lab.workflows.put("waits", flow -> flow.call("echo", "a") + flow.call("echo", "b") + flow.event("go"));
        connect(CACHES);
        lab.start("waits", "source", "");
        lab.raise("source", "go", "!");
        lab.end("source");
        RerunWorkflowFromEventRequest.Builder rerun = RerunWorkflowFromEventRequest.newBuilder()
                .setSourceInstanceID("source")
                .setNewInstanceID("copy")
                .setEventID(1)
                .setOverwriteInput(true);
        lab.result(lab.client().rerun(rerun.setInput(StringValue.of("first")).build()));
        lab.pass(Duration.ofSeconds(1));
        lab.result(lab.client().purge("copy", false, true));

        lab.result(lab.client().rerun(rerun.setInput(StringValue.of("second")).build()));
        lab.raise("copy", "go", "?");
        assertThat(lab.output("copy")).isEqualTo("asecond?");
    }

    @Test
    void aWorkerThatAsksForPingsGetsOneEveryThirtySecondsUntilItLeaves() {
        Disposable worker = connect(WorkerCapability.WORKER_CAPABILITY_HEALTH_PING);
        lab.pass(Duration.ofSeconds(95));
        assertThat(pings).isEqualTo(3);

        worker.dispose();
        lab.pass(Duration.ofSeconds(95));
        assertThat(pings).isEqualTo(3);
    }
}
