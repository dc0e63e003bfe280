package dev.inlay.test;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Makes state stores, lock stores, brokers and bindings unavailable in a test with {@link InlayTest} or {@link AutoConfigureInlay}, whether they are in
 * memory or not. A call that fails does not reach the component; resiliency policies apply to it. Faults end with the test.
 * Thread-safe.
 *
 * <p>The methods take the name of a component, as {@code statestore}, and throw {@link IllegalArgumentException} if it is none of
 * these.
 */
public final class TestFaults {

    private final Map<String, Fault> faults = new ConcurrentHashMap<>();

    TestFaults() {}

    /** Lets all calls fail until {@link #recover}. A broker or cron binding also delivers no events until then. */
    public void fail(String component) {
        find(component).begin();
    }

    /** Lets the next calls fail, including those that the runtime makes for actors and jobs. Each retry is a call. */
    public void failNext(String component, int calls) {
        if (calls < 1) {
            throw new IllegalArgumentException("the number of calls must be positive: " + calls);
        }
        find(component).failNext(calls);
    }

    /** Lets calls succeed again. The component has kept its data. */
    public void recover(String component) {
        find(component).end();
    }

    private Fault find(String component) {
        Fault fault = faults.get(component);
        if (fault == null) {
            throw new IllegalArgumentException("there is no store, broker or binding '" + component
                    + "' (expected: one of " + String.join(", ", new TreeSet<>(faults.keySet())) + ")");
        }
        return fault;
    }

    Fault register(String component) {
        return faults.computeIfAbsent(component, name -> new Fault());
    }

    void recoverAll() {
        List.copyOf(faults.values()).forEach(Fault::end);
    }

    /** Whether one component fails. */
    static final class Fault {

        private Sinks.Empty<Void> recovery = Sinks.empty();
        private boolean isDown;
        private int failingCalls;

        synchronized void begin() {
            isDown = true;
        }

        synchronized void failNext(int calls) {
            failingCalls = calls;
        }

        void end() {
            Sinks.Empty<Void> waiting;
            synchronized (this) {
                isDown = false;
                failingCalls = 0;
                waiting = recovery;
                recovery = Sinks.empty();
            }
            waiting.tryEmitEmpty();
        }

        /** Counts a call, and returns whether it fails. */
        synchronized boolean rejectsCall() {
            if (failingCalls == 0) {
                return isDown;
            }
            failingCalls--;
            return true;
        }

        synchronized Mono<Void> whenAvailable() {
            return isDown ? recovery.asMono() : Mono.empty();
        }
    }
}
