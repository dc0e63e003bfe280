package dev.inlay.internal.job.trigger;

import static dev.inlay.testkit.internal.Proxies.proxy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class ConcurrencyPermitsTests {

    private static final QueueTarget.Method TARGET =
            new QueueTarget.Application("default", "shop").taskMethod("Mails.send");

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

    @ParameterizedTest
    @ValueSource(strings = {"{\"version\":99}", "no JSON"})
    void permitsAreGrantedWhenAnUnreadableDocumentIsGone(String unreadable) {
        AtomicReference<String> stored = new AtomicReference<>(unreadable);
        DocumentStore documents = proxy(
                DocumentStore.class,
                (store, method, arguments) ->
                        method.getName().equals("get") ? Mono.fromSupplier(stored::get) : Mono.just(true));
        JobStore shared = proxy(
                JobStore.class, (store, method, arguments) -> method.getName().equals("documents") ? documents : false);
        TimeSource time = TimeSource.of(clock);
        ConcurrencyPermits permits = new ConcurrencyPermits(shared, new LoopThread(clock, time), time);
        permits.registered(1, Set.of(1L));

        permits.want(TARGET, 2, 3, () -> {});
        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(permits.held(TARGET)).isZero();

        stored.set("");
        clock.advanceTimeBy(LoopThread.RETRY_DELAY);
        assertThat(permits.held(TARGET)).isEqualTo(2);
    }
}
