package dev.inlay.spring.lifecycle;

import dev.inlay.InlayRuntime;
import dev.inlay.annotation.InternalApi;
import dev.inlay.component.ComponentInitException;
import dev.inlay.component.ComponentStatus;
import dev.inlay.time.TimeSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import reactor.core.publisher.Mono;

/**
 * Starts each {@link InlayRuntime} as soon as its bean is created, so that components connect while the remaining beans
 * are created. This includes a runtime that the application defines itself.
 */
@InternalApi
public final class RuntimeStarter implements BeanPostProcessor {

    private static final Logger LOG = LoggerFactory.getLogger(RuntimeStarter.class);

    private final Map<InlayRuntime, Mono<Void>> starts = new ConcurrentHashMap<>();
    private final Map<InlayRuntime, Mono<Void>> secondStarts = new ConcurrentHashMap<>();
    private final TimeSource time = TimeSource.system();

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean instanceof InlayRuntime runtime) {
            start(runtime).subscribe(null, error -> LOG.debug("The runtime did not start", error));
        }
        return bean;
    }

    /**
     * Starts the runtime once. Each call returns the result of that start, unless the component that failed it has become ready
     * while other beans were created: then the start is repeated.
     */
    Mono<Void> start(InlayRuntime runtime) {
        return starts.computeIfAbsent(runtime, this::startAndCache)
                .onErrorResume(
                        error -> hasRecovered(runtime, error),
                        error -> secondStarts.computeIfAbsent(runtime, this::startAndCache));
    }

    private static boolean hasRecovered(InlayRuntime runtime, Throwable error) {
        return error instanceof ComponentInitException failure
                && runtime.components().stream()
                        .anyMatch(status -> status.state() == ComponentStatus.State.READY
                                && status.displayName().equals(failure.displayName()));
    }

    private Mono<Void> startAndCache(InlayRuntime runtime) {
        return Mono.defer(() -> {
                    long startTime = time.nanoTime();
                    return runtime.start()
                            .doOnSuccess(nothing -> LOG.debug(
                                    "{} components were ready after {} ms",
                                    runtime.components().size(),
                                    time.since(startTime).toMillis()));
                })
                .cache();
    }
}
