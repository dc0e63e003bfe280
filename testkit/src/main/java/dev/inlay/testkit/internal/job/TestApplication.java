package dev.inlay.testkit.internal.job;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.NoSettings;
import dev.inlay.internal.call.Invocation;
import dev.inlay.internal.call.MethodInvoker;
import dev.inlay.internal.call.SupervisedRun;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.job.client.JobBlock;
import dev.inlay.internal.job.run.JobDefinition;
import dev.inlay.internal.job.run.JobPolicy;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.internal.time.CallerContext;
import dev.inlay.job.JobContext;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The jobs building block on a scheduler, with functions in place of the methods of beans. */
final class TestApplication {

    static final int CAPACITY = 4;

    /** The methods that are running share the places, as they do in the starter. */
    private final Limiter places;

    private final int capacity;
    private final BlockInstance<?> block;

    TestApplication(AppIdentity app, JobScheduler scheduler, TimeSource time) {
        this(app, scheduler, CAPACITY, time);
    }

    @SuppressWarnings("NullAway") // The block uses none of the rest.
    TestApplication(AppIdentity app, JobScheduler scheduler, int capacity, TimeSource time) {
        CallerContext.load();
        this.capacity = capacity;
        places = new Limiter("the methods", capacity, QueueLimit.STANDARD);
        block = new JobBlock()
                .create(
                        new BlockContext(
                                app,
                                null,
                                null,
                                null,
                                Telemetry.none(),
                                JsonCodec.standard(),
                                time,
                                () -> null,
                                Set.of(),
                                null,
                                null,
                                scheduler,
                                null,
                                0,
                                Keyring.NONE),
                        NoSettings.INSTANCE);
    }

    <T> T client(Class<T> type) {
        return block.clients().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    /** Adds a method for its tasks, and for the jobs whose names begin with its own and a hyphen. */
    void add(String name, @Nullable Duration runsAfter, JobPolicy policy, Function<JobContext, Mono<Void>> body) {
        MethodInvoker invoker = invoker(name, arguments -> body.apply(JobContext.current()));
        client(JobRegistry.class)
                .add(new JobDefinition(
                        name, List.of(name + "-*"), true, runsAfter, policy, invoker, (job, data) -> new Object[0]));
    }

    /** Adds a method only for tasks, which gets the JSON of its arguments. */
    JobDefinition addTask(String name, JobPolicy policy, Function<String, Mono<Void>> body) {
        JobDefinition method = new JobDefinition(
                name,
                List.of(),
                true,
                Duration.ZERO,
                policy,
                invoker(name, arguments -> body.apply(String.valueOf(arguments[0]))),
                (job, data) -> new Object[] {new String(data, StandardCharsets.UTF_8)});
        client(JobRegistry.class).add(method);
        return method;
    }

    private MethodInvoker invoker(String name, Function<@Nullable Object[], Mono<Void>> body) {
        return new MethodInvoker() {
            @Override
            public int capacity() {
                return capacity;
            }

            @Override
            public <T> Mono<T> admit(int priority, Mono<T> work) {
                return places.run(0, work);
            }

            @Override
            public Mono<Void> invoke(Invocation call, @Nullable Object... arguments) {
                SupervisedRun run = new SupervisedRun(name);
                call.run().accept(run);
                return run.subscribe(Mono.defer(() -> body.apply(arguments)))
                        .contextWrite(outer -> CallerContext.withScope(outer, call.scope()))
                        .then();
            }
        };
    }

    Mono<Void> start() {
        return block.startInbound();
    }

    Mono<Void> stop() {
        return block.stopInbound().then(block.close());
    }
}
