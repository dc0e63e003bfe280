package dev.inlay.internal.workflow;

import com.google.protobuf.Message;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.core.WorkflowTask;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.WorkItem;
import dev.inlay.protocol.internal.workflow.WorkerCapability;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * The workers of Dapr's SDKs, each of which reads work items from a stream, and replies in calls of its own. A step goes to the worker that
 * has cached its history, any other item to the next stream that can take one, and to another if that stream ends. Thread-safe.
 */
public final class WorkerStreams implements Worker {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerStreams.class);

    /** Activities have the id of their task. */
    private static final int OF_WORKFLOW = -1;

    /** How long a key waits for a second reply, which would otherwise be taken for that to the next step. */
    private static final Duration ECHO_WAIT = Duration.ofSeconds(2);

    /** Below the usual idle timeouts of proxies and load balancers. */
    private static final Duration PING_INTERVAL = Duration.ofSeconds(30);

    private final Serial serial = new Serial(error -> LOG.error("Failed to pass work to a workflow worker", error));
    private final Runnable onChange;
    private final TimeSource time;
    private final String tokenPrefix = RandomIds.uuid().substring(0, 8) + "-";
    private final AtomicLong tokens = new AtomicLong();
    private volatile int count;

    // Only in tasks of the serial.
    /** In the order of their turns. */
    private final Deque<WorkerStream> streams = new ArrayDeque<>();

    private final Set<Item> queue = new LinkedHashSet<>();
    /** In the order of sending, which the items of a lost stream keep. */
    private final Map<String, Item> sentByToken = new LinkedHashMap<>();

    /** A reply may have no token, so an item is not sent while another one has its key, unless workers have returned tokens. */
    private final Map<Key, Item> sentByKey = new HashMap<>();

    private final Map<Key, List<Item>> behindKey = new HashMap<>();
    private final WorkerCrashTracker<Key> lost;
    private final OrphanedActivities orphans;

    /** Keys whose item was answered, while another worker may still answer it, too. Each has the timer that ends the wait. */
    private final Map<Key, Disposable> awaitingEcho = new HashMap<>();

    /** Null until the first reply. */
    private @Nullable Boolean areTokensReturned;

    private boolean isClosed;

    private record Key(String instanceId, int taskId) {}

    private sealed interface Work {}

    private record StepWork(WorkflowTask task) implements Work {}

    private record ActivityWork(ActivityInvocation activity) implements Work {}

    private static final class Item {

        final Key key;
        final String name;
        final String token;

        final Work work;
        final MonoSink<Message> caller;

        /** The workers that do not know its name. */
        final List<WorkerStream> declined = new ArrayList<>(0);

        volatile boolean isCancelled;

        @Nullable WorkerStream stream;

        Item(Key key, String name, String token, Work work, MonoSink<Message> caller) {
            this.work = work;
            this.name = name;
            this.key = key;
            this.token = token;
            this.caller = caller;
        }

        boolean fits(WorkerStream candidate) {
            return candidate.hasDemand() && !declined.contains(candidate);
        }
    }

    /**
     * @param onChange runs when a worker has connected or disconnected
     * @param onLateReply gets the reply to an activity whose stream has ended, unless it was taken for that of a repetition
     */
    WorkerStreams(Runnable onChange, BiConsumer<ActivityInvocation, ActivityResponse> onLateReply, TimeSource time) {
        this.orphans = new OrphanedActivities(onLateReply);
        this.time = time;
        this.lost = new WorkerCrashTracker<>(time);
        this.onChange = onChange;
    }

    int count() {
        return count;
    }

    /** The items of one worker, which is connected while it is subscribed. Completes when the runtime stops. */
    public Flux<WorkItem> connect(WorkerCapability... capabilities) {
        List<WorkerCapability> declared = List.of(capabilities);
        return Flux.create(sink -> {
            WorkerStream stream =
                    new WorkerStream(sink, declared.contains(WorkerCapability.WORKER_CAPABILITY_STATEFUL_HISTORY));
            // Older workers fail on an item that they do not know.
            Disposable pings = declared.contains(WorkerCapability.WORKER_CAPABILITY_HEALTH_PING)
                    ? startPings(stream)
                    : Disposables.disposed();
            serial.execute(() -> {
                if (isClosed) {
                    // After an end with OK, SDKs reconnect without a back-off.
                    sink.error(Refusal.RETRY.exception("the runtime is stopping: ", null));
                } else {
                    opened(stream);
                }
            });
            sink.onRequest(demand -> serial.execute(this::send));
            sink.onDispose(() -> {
                pings.dispose();
                serial.execute(() -> ended(stream));
            });
        });
    }

    private Disposable startPings(WorkerStream stream) {
        long nanos = PING_INTERVAL.toNanos();
        return time.scheduler()
                .schedulePeriodically(() -> serial.execute(stream::ping), nanos, nanos, TimeUnit.NANOSECONDS);
    }

    private void opened(WorkerStream stream) {
        streams.add(stream);
        count = streams.size();
        onChange.run();
    }

    private void ended(WorkerStream stream) {
        if (!streams.remove(stream)) {
            return;
        }
        count = streams.size();
        for (Item unanswered : sentByToken.values().stream()
                .filter(item -> item.stream == stream)
                .toList()) {
            lost.add(unanswered.key);
            if (unanswered.work instanceof ActivityWork orphan) {
                orphans.add(orphan.activity(), unanswered.token);
            }
            queue.add(unanswered);
            forget(unanswered);
        }
        send();
        onChange.run();
    }

    @Override
    public Mono<WorkflowResponse> run(WorkflowTask workflowTask) {
        WorkflowGeneration run = workflowTask.run();
        return Mono.defer(() ->
                        run(new Key(run.instanceId(), OF_WORKFLOW), run.name(), new StepWork(workflowTask.copy())))
                .cast(WorkflowResponse.class);
    }

    @Override
    public Mono<ActivityResponse> run(ActivityInvocation activity) {
        Key key = new Key(activity.instanceId(), activity.task().getEventId());
        return run(key, activity.task().getTaskScheduled().getName(), new ActivityWork(activity))
                .cast(ActivityResponse.class);
    }

    private Mono<Message> run(Key key, String name, Work work) {
        return Mono.create(caller -> {
            Item item = new Item(key, name, tokenPrefix + tokens.incrementAndGet(), work, caller);
            caller.onCancel(() -> {
                item.isCancelled = true;
                serial.execute(() -> cancelled(item));
            });
            serial.execute(() -> {
                queue.add(item);
                send();
            });
        });
    }

    private void cancelled(Item item) {
        queue.remove(item);
        behindKey.computeIfPresent(
                item.key, (key, waiting) -> waiting.remove(item) && waiting.isEmpty() ? null : waiting);
        if (canTrustTokens() && sentByToken.containsKey(item.token)) {
            forget(item);
            send();
        }
    }

    private boolean canTrustTokens() {
        return Boolean.TRUE.equals(areTokensReturned);
    }

    private void send() {
        while (!queue.isEmpty()) {
            Item item = queue.iterator().next();
            if (!item.isCancelled) {
                CrashCount crashes = lost.count(item.key);
                if (crashes.isQuarantined(time.now())) {
                    item.caller.error(crashes.toException(item.name));
                } else if (streams.isEmpty()) {
                    item.caller.error(new NoWorkerException());
                } else if (!canTrustTokens()
                        && (sentByKey.containsKey(item.key) || awaitingEcho.containsKey(item.key))) {
                    behindKey
                            .computeIfAbsent(item.key, absent -> new ArrayList<>())
                            .add(item);
                } else if (!sendToNext(item)) {
                    return;
                }
            }
            queue.remove(item);
        }
    }

    /** False if no stream can take an item. */
    private boolean sendToNext(Item item) {
        if (item.declined.containsAll(streams)) {
            item.declined.clear();
        }
        WorkerStream stream = chooseFor(item);
        if (stream == null) {
            return false;
        }
        item.stream = stream;
        sentByToken.put(item.token, item);
        sentByKey.put(item.key, item);
        switch (item.work) {
            case StepWork step -> stream.send(step.task(), item.token);
            case ActivityWork work -> stream.send(work.activity(), item.token);
        }
        return true;
    }

    private @Nullable WorkerStream chooseFor(Item item) {
        for (WorkerStream stream : streams) {
            if (item.work instanceof StepWork && stream.hasHistoryOf(item.key.instanceId()) && item.fits(stream)) {
                return stream;
            }
        }
        for (int i = 0; i < streams.size(); i++) {
            WorkerStream stream = streams.remove();
            streams.add(stream);
            if (item.fits(stream)) {
                return stream;
            }
        }
        return null;
    }

    /** A reply that nobody waits for is ignored. */
    public void reply(WorkflowResponse response) {
        reply(new Key(response.getInstanceId(), OF_WORKFLOW), response.getCompletionToken(), response);
    }

    /** A reply that nobody waits for is ignored. */
    public void reply(ActivityResponse response) {
        reply(new Key(response.getInstanceId(), response.getTaskId()), response.getCompletionToken(), response);
    }

    private void reply(Key key, String token, Message response) {
        serial.execute(() -> {
            Item item = token.isEmpty() ? sentByKey.get(key) : sentByToken.get(token);
            if (item == null || !item.key.equals(key)) {
                if (response instanceof ActivityResponse late && orphans.deliver(late)) {
                    lost.remove(key);
                } else if (response instanceof WorkflowResponse) {
                    // The worker may have cached the history of an earlier step in place of the current one.
                    streams.forEach(stream -> stream.forgetHistoryOf(key.instanceId()));
                }
                endEchoWait(key);
                return;
            }
            areTokensReturned = !token.isEmpty() && !Boolean.FALSE.equals(areTokensReturned);
            // A worker whose stream has ended can still reply.
            if (lost.remove(key) && token.isEmpty()) {
                awaitEcho(key);
            }
            forget(item);
            if (item.work instanceof StepWork step && response instanceof WorkflowResponse decision) {
                Objects.requireNonNull(item.stream).replied(step.task(), decision);
            }
            boolean isPassedOn = UnknownNames.isIn(response, item.name) && passOn(item);
            send();
            if (!isPassedOn) {
                item.caller.success(response);
            }
        });
    }

    /**
     * gRPC has refused the reply to a step for its size, so the workflow stalls.
     *
     * @param maxSize the limit, in bytes
     */
    public void refused(String instanceId, int maxSize) {
        // The message has no size, so that a repetition does not add another stall.
        endRefused(
                new Key(instanceId, OF_WORKFLOW),
                caller -> caller.error(new StuckException(
                        StuckReason.PAYLOAD_SIZE,
                        "the reply of the workflow's code, with its result and the inputs of its tasks, exceeds the max body size of "
                                + maxSize
                                + " bytes (cure: increase daprd --max-body-size or inlay.max-body-size; for later"
                                + " workflows, smaller payloads or fewer tasks at a time)")));
    }

    /** gRPC has refused the reply to an activity for its size, so the activity fails. */
    public void refused(String instanceId, int taskId, long size, int maxSize) {
        endRefused(
                new Key(instanceId, taskId),
                caller -> caller.success(ActivityResponse.newBuilder()
                        .setFailureDetails(LimitedWorker.tooLarge(size, maxSize))
                        .build()));
    }

    private void endRefused(Key key, Consumer<MonoSink<Message>> outcome) {
        serial.execute(() -> {
            Item item = sentByKey.get(key);
            if (item != null) {
                lost.remove(key);
                forget(item);
                send();
                outcome.accept(item.caller);
            }
        });
    }

    /** False if no other worker is left to ask. */
    private boolean passOn(Item item) {
        item.declined.add(Objects.requireNonNull(item.stream));
        return !item.declined.containsAll(streams) && queue.add(item);
    }

    private void awaitEcho(Key key) {
        awaitingEcho.put(
                key,
                time.detachedScheduler()
                        .schedule(
                                () -> serial.execute(() -> endEchoWait(key)),
                                ECHO_WAIT.toNanos(),
                                TimeUnit.NANOSECONDS));
    }

    private void endEchoWait(Key key) {
        Disposable timer = awaitingEcho.remove(key);
        if (timer != null) {
            timer.dispose();
            release(key);
            send();
        }
    }

    private void forget(Item item) {
        sentByToken.remove(item.token);
        sentByKey.remove(item.key, item);
        release(item.key);
    }

    private void release(Key key) {
        List<Item> waiting = behindKey.remove(key);
        if (waiting != null) {
            queue.addAll(waiting);
        }
    }

    void close() {
        serial.execute(() -> {
            isClosed = true;
            List.copyOf(streams).forEach(WorkerStream::complete);
        });
    }
}
