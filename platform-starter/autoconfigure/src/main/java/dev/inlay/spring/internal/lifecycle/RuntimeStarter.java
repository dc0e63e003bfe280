package dev.inlay.spring.internal.lifecycle;

import dev.inlay.InlayRuntime;
import dev.inlay.component.ComponentInitException;
import dev.inlay.time.TimeSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import reactor.core.publisher.Mono;

/**
 * Starts each {@link InlayRuntime} as soon as its bean is created, so that components connect while the remaining beans
 * are created. This includes a runtime that the application defines itself.
 */
public final class RuntimeStarter implements BeanPostProcessor {

    private static final Logger LOG = LoggerFactory.getLogger(RuntimeStarter.class);

    private final Map<InlayRuntime, Mono<Void>> starts = new ConcurrentHashMap<>();
    private final Map<InlayRuntime, Mono<Void>> secondStarts = new ConcurrentHashMap<>();
    private final Set<InlayRuntime> failedByComponent = ConcurrentHashMap.newKeySet();
    private final TimeSource time = TimeSource.system();

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean instanceof InlayRuntime runtime) {
            start(runtime).subscribe(null, error -> LOG.debug("The runtime did not start", error));
        }
        return bean;
    }

    /**
     * Starts the runtime once. Each call returns the result of that start, unless a component has failed it before the call: then the
     * start is repeated once, because the server may have come back while other beans were created.
     */
    Mono<Void> start(InlayRuntime runtime) {
        return (failedByComponent.contains(runtime) ? secondStarts : starts)
                .computeIfAbsent(runtime, this::startAndCache);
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
                .doOnError(ComponentInitException.class, failure -> failedByComponent.add(runtime))
                .cache();
    }
}
