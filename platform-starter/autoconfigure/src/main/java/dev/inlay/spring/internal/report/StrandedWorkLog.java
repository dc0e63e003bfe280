package dev.inlay.spring.internal.report;

import dev.inlay.InlayRuntime;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SmartApplicationListener;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Warns once of each {@link Finding} after the start, in the background. */
public final class StrandedWorkLog implements SmartApplicationListener {

    private static final Logger LOG = LoggerFactory.getLogger(StrandedWorkLog.class);

    /** The waits before the checks. During a rolling deployment, the instances of the old version still have the code at first. */
    private static final List<Duration> WAITS =
            List.of(Duration.ofSeconds(2), Duration.ofMinutes(2), Duration.ofMinutes(15));

    private final ApplicationContext context;
    private final AtomicBoolean isStarted = new AtomicBoolean();
    private final Disposable.Swap checks = Disposables.swap();

    public StrandedWorkLog(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
        return ContextClosedEvent.class.isAssignableFrom(type) || AvailabilityChangeEvent.class.isAssignableFrom(type);
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        if (event instanceof ContextClosedEvent closed && closed.getApplicationContext() == context) {
            checks.dispose();
        } else if (event instanceof AvailabilityChangeEvent<?> change
                && change.getState() == ReadinessState.ACCEPTING_TRAFFIC
                && !isStarted.getAndSet(true)) {
            checks.update(Flux.fromIterable(WAITS)
                    .concatMap(wait -> Mono.delay(wait, TimeSource.system().detachedScheduler())
                            .thenMany(check()))
                    .distinct(finding -> List.of(finding.kind(), finding.name()))
                    .subscribe(finding -> LOG.warn("{} (cure: {})", finding.problem(), finding.cure())));
        }
    }

    private Flux<Finding> check() {
        return Flux.defer(() -> new StrandedWork(context.getBean(InlayRuntime.class)).withoutCode())
                .subscribeOn(Schedulers.boundedElastic())
                .doOnError(error -> LOG.debug("Stored work without code cannot be looked for", error))
                .onErrorComplete();
    }
}
