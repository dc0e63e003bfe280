package dev.inlay.workflow.internal;

import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import dev.inlay.message.RandomIds;
import dev.inlay.protocol.internal.workflow.ActivityRequest;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.TaskScheduledEvent;
import dev.inlay.protocol.internal.workflow.WorkItem;
import dev.inlay.protocol.internal.workflow.WorkflowInstance;
import dev.inlay.protocol.internal.workflow.WorkflowRequest;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.core.Refusal;
import dev.inlay.workflow.internal.core.StuckException;
import dev.inlay.workflow.internal.core.StuckReason;
import dev.inlay.workflow.internal.core.WorkflowTask;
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
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * The workers of Dapr's SDKs, each of which reads work items from a stream, and replies in calls of its own. An item goes to the next stream
 * that can take one, and to another if that stream ends. Thread-safe.
 */
public final class WorkerStreams implements Worker {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.runtime.wfengine");

    /** Activities have the id of their task. */
    private static final int OF_WORKFLOW = -1;

    /** How long a key waits for a second reply, which would otherwise be taken for that to the next step. */
    private static final Duration ECHO_WAIT = Duration.ofSeconds(2);

    private final Serial serial = new Serial(error -> LOG.error("Failed to pass work to a workflow worker", error));
    private final Runnable onChange;
    private final TimeSource time;
    private final String tokenPrefix = RandomIds.uuid().substring(0, 8) + "-";
    private final AtomicLong tokens = new AtomicLong();
    private volatile int count;

    // Only in tasks of the serial.
    /** In the order of their turns. */
    private final Deque<FluxSink<WorkItem>> streams = new ArrayDeque<>();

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

    private static final class Item {

        final Key key;
        final String name;
        final WorkItem message;

        /** Null for a step. */
        final @Nullable Activity activity;

        final MonoSink<Message> caller;

        /** The workers that do not know its name. */
        final List<FluxSink<WorkItem>> declined = new ArrayList<>(0);

        volatile boolean isCancelled;

        @Nullable FluxSink<WorkItem> stream;

        Item(Key key, String name, WorkItem message, @Nullable Activity activity, MonoSink<Message> caller) {
            this.activity = activity;
            this.name = name;
            this.key = key;
            this.message = message;
            this.caller = caller;
        }
    }

    /**
     * @param onChange runs when a worker has connected or disconnected
     * @param onLateReply gets the reply to an activity whose stream has ended, unless it was taken for that of a repetition
     */
    WorkerStreams(Runnable onChange, BiConsumer<Activity, ActivityResponse> onLateReply, TimeSource time) {
        this.orphans = new OrphanedActivities(onLateReply);
        this.time = time;
        this.lost = new WorkerCrashTracker<>(time);
        this.onChange = onChange;
    }

    int count() {
        return count;
    }

    /** The items of one worker, which is connected while it is subscribed. Completes when the runtime stops. */
    public Flux<WorkItem> connect() {
        return Flux.create(stream -> {
            serial.execute(() -> opened(stream));
            stream.onRequest(demand -> serial.execute(this::send));
            stream.onDispose(() -> serial.execute(() -> ended(stream)));
        });
    }

    private void opened(FluxSink<WorkItem> stream) {
        if (isClosed) {
            // After an end with OK, SDKs reconnect without a back-off.
            stream.error(Refusal.RETRY.exception("the runtime is stopping: ", null));
            return;
        }
        streams.add(stream);
        count = streams.size();
        onChange.run();
    }

    private void ended(FluxSink<WorkItem> stream) {
        if (!streams.remove(stream)) {
            return;
        }
        count = streams.size();
        for (Item unanswered : sentByToken.values().stream()
                .filter(item -> item.stream == stream)
                .toList()) {
            lost.add(unanswered.key);
            if (unanswered.activity != null) {
                orphans.add(unanswered.activity, unanswered.message.getCompletionToken());
            }
            queue.add(unanswered);
            forget(unanswered);
        }
        send();
        onChange.run();
    }

    @Override
    public Mono<WorkflowResponse> run(WorkflowTask workflowTask) {
        return run(
                        new Key(workflowTask.run().instanceId(), OF_WORKFLOW),
                        workflowTask.run().name(),
                        null,
                        item -> item.setWorkflowRequest(WorkflowRequest.newBuilder()
                                .setInstanceId(workflowTask.run().instanceId())
                                .setExecutionId(
                                        StringValue.of(workflowTask.run().executionId()))
                                .addAllPastEvents(workflowTask.past())
                                .addAllNewEvents(workflowTask.added())))
                .cast(WorkflowResponse.class);
    }

    @Override
    public Mono<ActivityResponse> run(Activity activity) {
        return run(
                        new Key(activity.instanceId(), activity.task().getEventId()),
                        activity.task().getTaskScheduled().getName(),
                        activity,
                        item -> item.setActivityRequest(request(activity)))
                .cast(ActivityResponse.class);
    }

    private static ActivityRequest.Builder request(Activity activity) {
        TaskScheduledEvent task = activity.task().getTaskScheduled();
        ActivityRequest.Builder request = ActivityRequest.newBuilder()
                .setName(task.getName())
                .setWorkflowInstance(WorkflowInstance.newBuilder().setInstanceId(activity.instanceId()))
                .setTaskId(activity.task().getEventId())
                .setTaskExecutionId(task.getTaskExecutionId());
        if (task.hasVersion()) {
            request.setVersion(task.getVersion());
        }
        if (task.hasInput()) {
            request.setInput(task.getInput());
        }
        return task.hasParentTraceContext() ? request.setParentTraceContext(task.getParentTraceContext()) : request;
    }

    private Mono<Message> run(
            Key key, String name, @Nullable Activity activity, UnaryOperator<WorkItem.Builder> content) {
        return Mono.create(caller -> {
            WorkItem.Builder message = WorkItem.newBuilder().setCompletionToken(tokenPrefix + tokens.incrementAndGet());
            Item item = new Item(key, name, content.apply(message).build(), activity, caller);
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
        if (canTrustTokens() && sentByToken.containsKey(item.message.getCompletionToken())) {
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
        for (int i = 0; i < streams.size(); i++) {
            FluxSink<WorkItem> stream = streams.remove();
            streams.add(stream);
            if (stream.requestedFromDownstream() > 0 && !item.declined.contains(stream)) {
                item.stream = stream;
                sentByToken.put(item.message.getCompletionToken(), item);
                sentByKey.put(item.key, item);
                stream.next(item.message);
                return true;
            }
        }
        return false;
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
        sentByToken.remove(item.message.getCompletionToken());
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
            List.copyOf(streams).forEach(FluxSink::complete);
        });
    }
}
