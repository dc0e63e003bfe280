package dev.inlay.spring.internal.lifecycle;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import reactor.core.publisher.Mono;

/**
 * Keeps the application serving for a while before it shuts down. It is the first listener, and no lifecycle bean,
 * because Spring's executors reject tasks from {@link ContextClosedEvent} on.
 */
public final class ShutdownDelay implements ApplicationListener<ContextClosedEvent>, Ordered {

    private static final Logger LOG = LoggerFactory.getLogger(ShutdownDelay.class);

    private final ApplicationContext context;
    private final Duration delay;
    private final Mono<Void> drainApi;
    private final TimeSource time;
    private volatile boolean draining;

    /** @param drainApi moves the clients of the API to other instances */
    public ShutdownDelay(ApplicationContext context, Duration delay, Mono<Void> drainApi, TimeSource time) {
        this.context = context;
        this.delay = delay;
        this.drainApi = drainApi;
        this.time = time;
    }

    /** Whether responses must close their connections. */
    public boolean isDraining() {
        return draining;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (event.getApplicationContext() != context || delay.isZero() || delay.isNegative()) {
            return;
        }
        draining = true;
        LOG.info("Serving for another {} ms before the shutdown", delay.toMillis());
        Mono.when(drainApi, Mono.delay(delay, time.scheduler())).block();
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** The addresses of Dapr's API that a load balancer uses. */
    public interface Ingress {

        /** Moves the clients away. */
        Mono<Void> drain();
    }
}
