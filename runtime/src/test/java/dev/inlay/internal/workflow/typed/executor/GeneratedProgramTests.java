package dev.inlay.internal.workflow.typed.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.internal.workflow.LabContractStore;
import dev.inlay.internal.workflow.core.Commit;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.Step;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.internal.workflow.typed.declaration.Catalog;
import dev.inlay.internal.workflow.typed.declaration.Proxies;
import dev.inlay.internal.workflow.typed.declaration.Values;
import dev.inlay.internal.workflow.typed.declaration.WorkflowContracts;
import dev.inlay.internal.workflow.typed.history.NewEvents;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.CompleteWorkflowAction;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionCompletedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.programs.ProgramModel;
import dev.inlay.workflow.programs.ProgramModel.Cancel;
import dev.inlay.workflow.programs.ProgramModel.Result;
import dev.inlay.workflow.programs.ProgramWorkflow;
import dev.inlay.workflow.programs.ProgramWorkflow.Order;
import dev.inlay.workflow.programs.Statement;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Generated workflow programs have the results and effects of {@link ProgramModel}. */
class GeneratedProgramTests {

    private static final int PROGRAMS = Integer.getInteger("programs", 300);
    private static final JsonCodec JSON = JsonCodec.standard();
    private static final Step.Rules RULES = new Step.Rules("app", "", 4 << 20, name -> true);

    private static final Proxies INTERFACES = new Proxies() {
        @Override
        public <T> T create(Class<T> type, InvocationHandler handler) {
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
        }
    };

    private final ThreadPoolExecutor threads =
            (ThreadPoolExecutor) Executors.newCachedThreadPool(DetachedThreads.factory("program"));

    @AfterEach
    void close() {
        threads.shutdown();
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, true", "true, false"})
    void aProgramDoesWhatTheModelDoes(boolean replaysEachStep, boolean hasTailCalls) {
        Random random = new Random(60);
        int cancelled = 0;
        for (int i = 0; i < PROGRAMS; i++) {
            long seed = random.nextLong();
            Cancel cancel = new Cancel(1 + 2 * random.nextInt(i % 4 == 0 ? 40 : 8), random.nextBoolean());
            Driver driver = new Driver(replaysEachStep, hasTailCalls);

            Result result = driver.run(seed, cancel);

            assertThat(result).as("seed %d, %s", seed, cancel).isEqualTo(ProgramModel.run(seed, cancel));
            cancelled += result.value().contains("cancelled") ? 1 : 0;
            assertThat(driver.replay()).as("seed %d, %s", seed, cancel).isEqualTo(result.value());
        }

        assertThat(cancelled).isGreaterThan(PROGRAMS / 10);
        await().until(() -> threads.getActiveCount() == 0);
    }

    private static String valueOf(StringValue result, TaskFailureDetails failure) {
        return result.getValue().isEmpty()
                ? "failed: " + failure.getErrorMessage()
                : JSON.decode(result.getValue().getBytes(StandardCharsets.UTF_8), String.class);
    }

    /** Stands for the engine around one workflow, with exact times. */
    private final class Driver {

        final StoredInstance instance = new StoredInstance("w");
        private final Catalog catalog;
        private final Class<?> workflow;
        private final Executions executions;
        private final NavigableMap<Integer, List<HistoryEvent>> due = new TreeMap<>();
        private final List<String> effects = new ArrayList<>();

        Driver(boolean replaysEachStep, boolean hasTailCalls) {
            catalog = new Catalog(
                    INTERFACES,
                    new Values(JSON, "app"),
                    threads,
                    AnnotationReader.PLAIN,
                    new WorkflowContracts(new Contracts(new LabContractStore(), JSON, TimeSource.system()), JSON));
            workflow = hasTailCalls ? ProgramWorkflow.class : ProgramWorkflow.WithoutTailCalls.class;
            catalog.host(List.of(workflow), Set.of(ProgramWorkflow.Steps.class), Map.of());
            executions = new Executions(catalog, !replaysEachStep, 4 << 20, TimeSource.system());
        }

        Result run(long seed, Cancel cancel) {
            HistoryEvent.Builder start = Events.at(Instant.EPOCH);
            start.getExecutionStartedBuilder()
                    .setName(workflow.getSimpleName())
                    .setInput(StringValue.of(Long.toString(seed)));
            at(0).add(start.build());
            for (int time = 2; time <= Statement.LAST_SIGNAL; time += 2) {
                at(time).add(raised("tick", time));
            }
            at(cancel.time()).add(raised(Messages.CANCEL, 0));
            while (!instance.hasEnded()) {
                int time = due.firstKey();
                List<HistoryEvent> events = due.remove(time);
                if (cancel.sharesStep() && time + 1 == cancel.time() && due.containsKey(cancel.time())) {
                    events.addAll(due.remove(cancel.time()));
                }
                step(events, time & ~1);
            }
            ExecutionCompletedEvent end = instance.history().end().getExecutionCompleted();
            return new Result(valueOf(end.getResult(), end.getFailureDetails()), effects);
        }

        private List<HistoryEvent> at(int time) {
            return due.computeIfAbsent(time, absent -> new ArrayList<>());
        }

        private static HistoryEvent raised(String name, int input) {
            return Events.at(Instant.EPOCH)
                    .setEventRaised(EventRaisedEvent.newBuilder()
                            .setName(name)
                            .setInput(StringValue.of(Integer.toString(input))))
                    .build();
        }

        private void step(List<HistoryEvent> events, int time) {
            Instant now = Instant.ofEpochSecond(time);
            Step step = new Step(instance, events, RULES, now);
            if (step.workflowTask() != null) {
                step.reply(executions.run(step.workflowTask()).block(Duration.ofMinutes(1)), now);
            }
            Commit commit = step.commit();
            instance.apply(commit);
            for (HistoryEvent task : commit.appended()) {
                if (task.hasTimerCreated()) {
                    at((int) task.getTimerCreated().getFireAt().getSeconds()).add(Events.fired(task, now));
                } else if (task.hasTaskScheduled()) {
                    Order order = JSON.decode(
                            task.getTaskScheduled().getInput().getValueBytes().toByteArray(), Order.class);
                    effects.add(order.label() + "@" + time);
                    ActivityResponse.Builder response = order.fails()
                            ? ActivityResponse.newBuilder().setFailureDetails(Events.failure("Refused", order.label()))
                            : ActivityResponse.newBuilder().setResult(StringValue.of('"' + order.label() + '"'));
                    at(time + order.seconds()).add(Events.result(task, response.build(), now));
                }
            }
        }

        String replay() {
            List<HistoryEvent> history = instance.history().events();
            try (Interpreter code =
                    new Interpreter(catalog, instance.run(), history, NewEvents.none(), (step, isBusy, count) -> {
                        throw new IllegalStateException("the code waits after the end of its history");
                    })) {
                CompleteWorkflowAction end = code.run().getActions(0).getCompleteWorkflow();
                return valueOf(end.getResult(), end.getFailureDetails());
            }
        }
    }
}
