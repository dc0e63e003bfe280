package dev.inlay.internal.call;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/**
 * Holds background work back while a connection pool is busy, because counting transactions misses queries outside of them, and
 * the requests. It reads the pools only while there is such work. Its state is guarded by the {@link WorkAdmission}.
 */
final class PoolPressure {

    private static final Duration PERIOD = Duration.ofMillis(200);

    private final WorkAdmission admission;
    private final int connections;
    private final Mono<PoolLoad> nextReading;
    private final Map<MethodCalls, ConcurrencyWindow> active = new HashMap<>();

    PoolPressure(WorkAdmission admission, int connections, Mono<PoolLoad> load, TimeSource time) {
        this.admission = admission;
        this.connections = connections;
        this.nextReading = Mono.delay(PERIOD, time.detachedScheduler()).then(load.onErrorReturn(PoolLoad.UNKNOWN));
    }

    ConcurrencyWindow newWindow(MethodLimits method) {
        return new ConcurrencyWindow(connections, method.concurrency());
    }

    void started(MethodCalls method) {
        ConcurrencyWindow window = method.window;
        if (window != null) {
            window.started(method.running);
            if (active.put(method, window) == null && active.size() == 1) {
                nextReading.subscribe(this::adjust);
            }
        }
    }

    private void adjust(PoolLoad load) {
        List<MethodCalls> changed = new ArrayList<>();
        admission.change(() -> {
            // Requests alone can keep a pool busy, and must not starve the work that they create.
            int min = Math.max(1, connections / 2 / active.size());
            int uncounted = load.active()
                    - active.keySet().stream().mapToInt(method -> method.held).sum();
            active.forEach((method, window) -> {
                if (window.adjust(method.running, roomFor(method, load, uncounted), min)) {
                    changed.add(method);
                }
            });
            active.keySet().removeIf(method -> method.running == 0);
            if (!active.isEmpty()) {
                nextReading.subscribe(this::adjust);
            }
        });
        changed.forEach(method -> method.onLimitChange.run());
    }

    /** @param uncounted the connections in use that belong to no transaction of background work. The method may have all of them */
    private static int roomFor(MethodCalls method, PoolLoad load, int uncounted) {
        int waiting = load.waitingThreads() + method.blocked();
        if (uncounted <= 0) {
            return waiting > 0 ? -waiting : Integer.MAX_VALUE;
        }
        return waiting > 0 || load.spare() < 0
                ? Math.min(-waiting, load.spare())
                : load.spare() * Math.max(1, method.running / uncounted);
    }
}
