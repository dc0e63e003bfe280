package dev.inlay.brokers.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import dev.inlay.protocol.internal.workflow.RaiseEventRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * A load balancer that starts each {@link LoadWorkflow} in turn, at a fixed rate. It never repeats a start, which would run a workflow
 * again that has ended. It repeats an event only until that is acknowledged.
 */
final class WorkflowLoad implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final int MAX_IN_PROGRESS = 100;

    /** So many that each instance almost certainly hosts one of them. */
    private static final int STREAK = 20;

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService callers = Executors.newCachedThreadPool();
    private final Semaphore permits = new Semaphore(MAX_IN_PROGRESS);
    private final List<WorkflowService> instances = new CopyOnWriteArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger sent = new AtomicInteger();
    private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<Integer> unapproved = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> failures = new ConcurrentHashMap<>();

    private volatile boolean isPaused;

    record Start(String id, LoadWorkflow workflow, boolean isAcknowledged) {}

    void start(int perSecond) {
        var unused = clock.scheduleAtFixedRate(this::sendNext, 0, 1_000_000 / perSecond, TimeUnit.MICROSECONDS);
    }

    /** Starts no workflows meanwhile. */
    void pauseFor(Runnable task) {
        isPaused = true;
        task.run();
        isPaused = false;
    }

    void add(WorkflowService instance) {
        instances.add(instance);
    }

    /** Sends it no more calls; those in progress continue. */
    synchronized void remove(WorkflowService instance) {
        instances.remove(instance);
    }

    private synchronized WorkflowService nextInstance() {
        return instances.get(calls.getAndIncrement() % instances.size());
    }

    private void sendNext() {
        if (!isPaused && permits.tryAcquire()) {
            int number = sent.getAndIncrement();
            callers.execute(() -> {
                try {
                    send(number);
                } finally {
                    permits.release();
                }
            });
        }
    }

    private void send(int number) {
        boolean needsEvent = workflow(number) == LoadWorkflow.EVENT;
        try {
            var unused = nextInstance()
                    .client()
                    .startInstance(CreateInstanceRequest.newBuilder()
                            .setInstanceId(id(number))
                            .setName(workflow(number).name())
                            .setInput(StringValue.of(id(number)))
                            .build());
            acknowledged.add(number);
        } catch (StatusRuntimeException e) {
            count(e);
        }
        if (needsEvent && !(acknowledged.contains(number) && approve(number))) {
            unapproved.add(number);
        }
    }

    /** False if the event has to be sent again. */
    private boolean approve(int number) {
        try {
            var unused = nextInstance()
                    .client()
                    .raiseEvent(RaiseEventRequest.newBuilder()
                            .setInstanceId(id(number))
                            .setName("approval")
                            .setInput(StringValue.of(LoadWorkflow.APPROVAL))
                            .build());
            return true;
        } catch (StatusRuntimeException e) {
            count(e);
            return e.getStatus().getCode() == Status.Code.NOT_FOUND;
        }
    }

    private void count(StatusRuntimeException failure) {
        failures.merge(String.valueOf(failure.getMessage()).replaceAll("\\d+", "#"), 1, Integer::sum);
    }

    private static String id(int number) {
        return "w-" + number;
    }

    private static LoadWorkflow workflow(int number) {
        return LoadWorkflow.values()[number % LoadWorkflow.values().length];
    }

    /** Waits until a series of new starts is acknowledged, which shows that every workflow has a host that answers. */
    void awaitRecovery() {
        int first = sent.get();
        await("starts that succeed").atMost(PATIENCE).until(() -> IntStream.range(first, sent.get())
                .anyMatch(from -> IntStream.range(from, from + STREAK).allMatch(acknowledged::contains)));
    }

    /** Goes on until so many starts are acknowledged, and then delivers the remaining events. Returns all starts. */
    List<Start> finish(int count) throws InterruptedException {
        while (acknowledged.size() < count) {
            awaitRecovery();
        }
        clock.shutdown();
        assertThat(clock.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        await("calls in progress").atMost(PATIENCE).until(() -> permits.availablePermits() == MAX_IN_PROGRESS);
        await("events").atMost(PATIENCE).until(() -> {
            unapproved.removeIf(this::approve);
            return unapproved.isEmpty();
        });
        return IntStream.range(0, sent.get())
                .mapToObj(number -> new Start(id(number), workflow(number), acknowledged.contains(number)))
                .toList();
    }

    int acknowledged() {
        return acknowledged.size();
    }

    /** How many calls have failed, by their message. */
    Map<String, Integer> failures() {
        return Map.copyOf(failures);
    }

    @Override
    public void close() {
        clock.shutdownNow();
        callers.shutdownNow();
    }
}
