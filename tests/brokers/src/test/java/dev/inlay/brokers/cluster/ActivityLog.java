package dev.inlay.brokers.cluster;

import com.google.protobuf.Timestamp;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What all workers have seen of activities, each of which is known by its result. Thread-safe. */
final class ActivityLog {

    private final Map<String, List<Run>> runs = new HashMap<>();
    private final Map<String, Recorded> recorded = new HashMap<>();
    private final List<String> replaced = new ArrayList<>();

    record Run(String result, int instance, Instant at) {}

    /** @param seen when a worker first got it as a past event, which was after its commit */
    private record Recorded(Timestamp event, Instant seen) {}

    synchronized void ran(String result, int instance) {
        runs.computeIfAbsent(result, absent -> new ArrayList<>()).add(new Run(result, instance, Instant.now()));
    }

    synchronized void sawHistory(List<HistoryEvent> history) {
        for (HistoryEvent event : history) {
            if (event.hasTaskCompleted()) {
                String result = event.getTaskCompleted().getResult().getValue();
                Recorded first = recorded.putIfAbsent(result, new Recorded(event.getTimestamp(), Instant.now()));
                if (first != null && !first.event().equals(event.getTimestamp())) {
                    replaced.add(result);
                }
            }
        }
    }

    synchronized boolean ranAgain(String result) {
        return runs.getOrDefault(result, List.of()).size() > 1;
    }

    synchronized int activities() {
        return runs.size();
    }

    synchronized int repetitions() {
        return runs.values().stream().mapToInt(each -> each.size() - 1).sum();
    }

    synchronized int recordedResults() {
        return recorded.size();
    }

    /** Results that a history had from one run, and later from another. */
    synchronized List<String> replacedResults() {
        return List.copyOf(replaced);
    }

    /** The runs that began more than a margin after their result was seen in a history. */
    synchronized List<Run> runsAfterTheirResult(Duration margin) {
        return recorded.entrySet().stream()
                .flatMap(result -> runs.getOrDefault(result.getKey(), List.of()).stream()
                        .filter(run -> run.at().isAfter(result.getValue().seen().plus(margin))))
                .toList();
    }
}
