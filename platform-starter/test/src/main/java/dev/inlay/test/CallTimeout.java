package dev.inlay.test;

import dev.inlay.internal.support.Durations;
import dev.inlay.test.RunningWork.Operation;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.WeakHashMap;

/** Fails the calls of a test that have been open for too much real time at one virtual time. For one thread. */
final class CallTimeout {

    private final Timeline timeline;
    private final RunningWork activity;
    private final TimeSource realTime = TimeSource.system();
    private final Map<Operation, Seen> calls = new WeakHashMap<>();

    /** When a call was first seen at a virtual time. */
    private record Seen(long virtualTime, long realTime) {}

    CallTimeout(Timeline timeline, RunningWork activity) {
        this.timeline = timeline;
        this.activity = activity;
    }

    void abortOverdueCalls(Duration timeout) {
        for (Operation call : activity.calls()) {
            long virtualTime = timeline.elapsed();
            Seen seen = calls.get(call);
            if (seen == null || seen.virtualTime() != virtualTime) {
                calls.put(call, new Seen(virtualTime, realTime.nanoTime()));
            } else if (realTime.since(seen.realTime()).compareTo(timeout) > 0) {
                call.abort(activity.failure(
                        "the call has not finished after " + Durations.format(timeout) + " of real time",
                        "TestTime.advance if it waits for a retry; otherwise TestTime.setTimeout"));
            }
        }
    }
}
