package dev.inlay.spring.internal.contract;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.lifecycle.LifecyclePhases;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.Ordered;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Publishes the application's contract while the web server starts, and waits for that before runners and requests can store work which
 * other instances would not know.
 */
public final class ContractLifecycle implements SmartLifecycle, ApplicationListener<ApplicationStartedEvent>, Ordered {

    private static final Logger LOG = LoggerFactory.getLogger(ContractLifecycle.class);

    /** A scheduler that is down, or a member that has crashed, does not delay the start any longer. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private final Contracts contracts;
    private final Sinks.Empty<Void> published = Sinks.empty();
    private volatile boolean running;

    public ContractLifecycle(InlayRuntime runtime, InlayProperties properties) {
        this.contracts = runtime.client(Contracts.class);
        contracts.confirmRemoval(properties.actors().removed());
    }

    @Override
    public void start() {
        running = true;
        // An application may define the runtime itself, and a contract that is not published is no reason to fail the
        // start.
        Mono.defer(contracts::publish)
                .doOnTerminate(published::tryEmitEmpty)
                .subscribe(
                        null,
                        failure -> LOG.warn("The application's contract was not published: {}", failure.toString()));
    }

    @Override
    public void onApplicationEvent(ApplicationStartedEvent event) {
        if (running) {
            published
                    .asMono()
                    .timeout(MAX_WAIT, Mono.empty(), TimeSource.system().scheduler())
                    .block();
            contracts.checkNamesOfActors();
        }
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return LifecyclePhases.COMPONENTS + 1;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
