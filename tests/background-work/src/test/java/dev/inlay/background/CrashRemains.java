package dev.inlay.background;

import dev.inlay.InlayRuntime;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.call.CrashCounter;
import dev.inlay.internal.call.CrashGuard;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.typed.activity.SideStore;
import dev.inlay.protocol.internal.workflow.BackendWorkflowState;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.Repetitions;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.beans.factory.BeanFactory;
import reactor.core.publisher.Mono;

/** Gives an application the stored data that five crashes during one piece of work would have left. */
record CrashRemains(BlockContext app) {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String WORKFLOWS = "dapr.internal.default.office.workflow";

    CrashRemains(BeanFactory beans) {
        this(beans.getBean(InlayRuntime.class).client(LazyWorkflows.class).context());
    }

    static String uuid(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    void ofJob(String method, String name) {
        byte[] stored = read("office||dapr.internal.jobs||app||" + name).bytes();
        Map<?, ?> job = Objects.requireNonNull(JsonCodec.standard().decode(stored, Map.class));
        long created = Micros.of(Instant.parse(String.valueOf(job.get("created"))));
        count(CrashGuard.KIND, method + "/" + name + ":" + created, "crashes=4".getBytes(StandardCharsets.UTF_8));
    }

    void ofStep(String workflowName, String executionId, int pastEvents) {
        count(
                CrashGuard.KIND,
                workflowName + "/" + uuid(executionId + "/" + pastEvents),
                "crashes=4".getBytes(StandardCharsets.UTF_8));
    }

    /** Takes over a workflow from an application in which its activity has begun and does not end. */
    void ofActivity(BeanFactory crashed, String workflow) throws IOException {
        CrashRemains source = new CrashRemains(crashed);
        String keys = StateStore.beginningWith("office||" + WORKFLOWS + "||" + workflow + "||");
        for (String key : get(source.store().keysLike(keys).collectList())) {
            StateValue value = source.read(key);
            store().set(new StoreSet(key, value)).block(LIMIT);
            if (key.contains("||history-")) {
                eventsIn(value.bytes()).forEach(event -> countIfActivity(workflow, event));
            }
        }
        JobKey guard = new JobKey(JobTarget.actor(WORKFLOWS, workflow), "new-event-guard-crashed");
        app.scheduler()
                .schedule(
                        new JobSpec(
                                guard,
                                null,
                                "0s",
                                null,
                                null,
                                JobData.NONE,
                                new FailurePolicy.Constant(Duration.ofSeconds(1), null)),
                        true)
                .block(LIMIT);
    }

    /** The chunk of a compact history begins with a zero and its version. */
    private static List<HistoryEvent> eventsIn(byte[] stored) throws IOException {
        return stored[0] == 0
                ? BackendWorkflowState.parseFrom(Arrays.copyOfRange(stored, 2, stored.length))
                        .getHistoryList()
                : List.of(HistoryEvent.parseFrom(stored));
    }

    private void countIfActivity(String workflow, HistoryEvent event) {
        if (event.hasTaskScheduled()) {
            Repetitions repetitions = Repetitions.newBuilder()
                    .setCount(4)
                    .setNotBefore(Instant.now().plus(CrashCounter.MEMORY).getEpochSecond())
                    .build();
            count(
                    "repetitions",
                    workflow + "/" + event.getTaskScheduled().getTaskExecutionId() + "/" + event.getEventId(),
                    repetitions.toByteArray());
        }
    }

    private void count(String kind, String work, byte[] value) {
        SideStore.unobserved(app, kind, CrashCounter.MEMORY)
                .write(uuid(work), value)
                .block(LIMIT);
    }

    private StateValue read(String key) {
        return get(store().get(new StoreGet(key))).value();
    }

    private StateStore store() {
        return get(Objects.requireNonNull(new ActorStore(app.components(), null).find())
                .whenReady());
    }

    private static <T> T get(Mono<T> result) {
        return Objects.requireNonNull(result.block(LIMIT));
    }
}
