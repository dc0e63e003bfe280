package dev.inlay.internal.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.inlay.time.TimeSource;
import io.micrometer.tracing.Tracer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A new guard stands for a new process, and a call that never ends for one during a crash. */
class CrashGuardTests {

    private final Map<String, byte[]> stored = new HashMap<>();
    private final List<String> log = new ArrayList<>();
    private VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private int reads;
    private boolean isDown;

    private CrashGuard restart(Duration after) {
        Duration now = after.plusMillis(clock.now(TimeUnit.MILLISECONDS));
        clock = VirtualTimeScheduler.create();
        clock.advanceTimeBy(now);
        return new CrashGuard(
                new HintStore() {
                    @Override
                    public Mono<byte[]> read(String id) {
                        reads++;
                        return isDown ? Mono.never() : Mono.justOrEmpty(stored.get(id));
                    }

                    @Override
                    public Mono<Void> write(String id, byte[] value) {
                        return Mono.fromRunnable(() -> stored.put(id, value));
                    }

                    @Override
                    public Mono<Void> delete(String id) {
                        return Mono.fromRunnable(() -> stored.remove(id));
                    }
                },
                TimeSource.of(clock),
                true);
    }

    private CrashGuard restart() {
        return restart(Duration.ofSeconds(20));
    }

    private void repeat(CrashGuard guard, String id, Mono<?> work) {
        subscribe(guard.run("method", id, work.doOnSubscribe(begun -> log.add(id))));
    }

    private void deliver(CrashGuard guard, String id, Mono<?> work) {
        subscribe(guard.runIfCrashing("method", () -> id, work.doOnSubscribe(begun -> log.add(id))));
    }

    private void subscribe(Mono<?> call) {
        call.subscribe(null, error -> log.add(error instanceof CrashLoopException ? "refused" : "failed"));
    }

    @Test
    void the_culprit_is_set_aside_for_a_while_and_the_work_beside_it_is_not() {
        for (int i = 0; i < 5; i++) {
            log.clear();
            CrashGuard guard = restart(Duration.ofMinutes(5));
            repeat(guard, "poison", Mono.never());
            repeat(guard, "innocent", Mono.never());
        }
        repeat(restart(Duration.ofMinutes(2)), "poison", Mono.empty());

        assertThat(log).containsExactly("refused", "innocent", "poison");
    }

    @Test
    void a_failure_is_no_crash() {
        for (int i = 0; i < 10; i++) {
            repeat(restart(), "work", Mono.error(new IllegalStateException()));
        }

        assertThat(log).hasSize(20).containsOnly("work", "failed");
        assertThat(stored).isEmpty();
    }

    @Test
    void an_event_ends_six_processes() {
        for (int i = 0; i < 7; i++) {
            deliver(restart(), "poison", Mono.never());
        }

        assertThat(log).hasSize(7).endsWith("poison", "refused");
    }

    @Test
    void events_cost_nothing_after_orderly_restarts_and_a_process_that_lasts_leaves_nothing() {
        for (int i = 0; i < 5; i++) {
            CrashGuard guard = restart();
            deliver(guard, "event", Mono.empty());
            subscribe(guard.close());
        }
        reads = 0;
        CrashGuard guard = restart();

        for (int i = 0; i < 100; i++) {
            deliver(guard, "event" + i, Mono.empty());
        }

        assertThat(log).hasSize(105);
        assertThat(reads).isOne();
        clock.advanceTimeBy(Duration.ofMinutes(6));
        assertThat(stored).isEmpty();
    }

    @Test
    void only_the_head_of_a_backlog_is_counted() {
        BackgroundMethod method = method(restart());

        for (int i = 0; i < 1000; i++) {
            subscribe(method.repeat("job" + i, Mono.fromRunnable(() -> log.add("job"))));
        }

        assertThat(log).hasSize(1000).containsOnly("job");
        assertThat(reads).isEqualTo(MethodLimits.RECOMMENDED + 1);
    }

    @Test
    void a_value_of_the_wrong_type_makes_a_context_malformed() {
        BackgroundMethod method =
                method(restart(), new NamedContext(List.of(), List.of(), List.of("tenant"), 100, () -> Tracer.NOOP));

        assertThatIllegalArgumentException().isThrownBy(() -> method.readForeignContext("long.tenant=abc"));
    }

    private BackgroundMethod method(CrashGuard guard) {
        return method(guard, StoredContext.NONE);
    }

    private BackgroundMethod method(CrashGuard guard, StoredContext context) {
        return new BackgroundMethod(
                new MethodLimits("method", 1, true, null, null),
                new NoAdvice(),
                new WorkAdmission(TimeSource.of(clock)),
                context,
                guard,
                new RunSupervisor(TimeSource.of(clock)));
    }

    private static final class NoAdvice implements MethodAdvice {
        @Override
        public boolean isAsync() {
            return false;
        }

        @Override
        public @Nullable Scheduler executor(Object bean) {
            return null;
        }

        @Override
        public @Nullable Object callWith(MethodAdvice.Around addition, Object bean, Callable<@Nullable Object> call)
                throws Exception {
            return addition.apply(call);
        }
    }

    @Test
    void work_runs_without_the_store() {
        isDown = true;
        CrashGuard guard = restart();

        deliver(guard, "event", Mono.empty());
        repeat(guard, "job", Mono.empty());
        clock.advanceTimeBy(Duration.ofSeconds(2));

        assertThat(log).containsExactlyInAnyOrder("event", "job");
    }
}
