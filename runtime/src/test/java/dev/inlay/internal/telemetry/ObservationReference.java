package dev.inlay.internal.telemetry;

import dev.inlay.internal.boot.BuildingBlocks;
import dev.inlay.internal.boot.GeneratedPage;
import dev.inlay.internal.telemetry.InlayObservation.DescribedKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes the reference page of the user guide. */
final class ObservationReference {

    private static final String METERS = """

            ## Counters and gauges

            Inlay registers these meters in the application's `MeterRegistry`. Each replica reports what it has seen itself, so
            add up the replicas, except for the gauges of the cluster. Reading a meter causes no I/O. The [gauges of jobs](../monitoring.md)
            are an exception to both rules. A series appears when it
            first changes, unless the table says otherwise. After 200 different topics, actor types or workflow names, further
            ones have the value `OTHER`.

            | meter | type | tags | what is measured |
            |---|---|---|---|
            | `inlay.workflow.ended` | counter | `status`, `workflow.name` | Workflows that have ended. The status is `completed`, `failed` or `terminated`. |
            | `inlay.workflow.stuck` | gauge | `reason` | [Workflows that cannot go on](workflow-telemetry.md#stuck-workflows). |
            | `inlay.actor.stuck` | gauge | `actor.type` | Actors whose method, reminder or timer has been running for more than 30 seconds. |
            | `inlay.jobs.duration` | timer | `method` | The duration of each attempt on this instance. |
            | `inlay.jobs.failures` | counter | `method` | The attempts on this instance that have failed or timed out. |
            | `inlay.jobs.lateness` | timer | `method` | The time from the due time to the start of the first attempt. |
            | `inlay.jobs.backlog` | gauge | `method` | The due jobs that wait for their turn, on all instances together. It is `NaN` if the scheduler does not report it, as with Dapr's. |
            | `inlay.jobs.failed` | gauge | `method` | The [failed triggers](../jobs.md#failed-triggers) that are kept, on all instances together. It is `NaN` as the backlog is. |
            | `inlay.jobs.last.success` | gauge | `method` | The end of the latest successful run on any instance, in seconds since the epoch. It is `NaN` if the instance knows of none. |
            | `inlay.triggers.failed` | counter | `kind` | [Triggers that have used up their attempts](../jobs.md#failed-triggers). The kind is `job` or `reminder`. Both series exist from the start. |
            | `inlay.pubsub.dead.letters` | counter | `component`, `operation` | Events that Inlay has published to a dead letter topic. The operation is the topic of the subscription. Events that a broker moves to its own dead letter queue are not counted. |
            | `inlay.bindings.dead.letters` | counter | `component` | Events of an input binding that Inlay has sent to its `deadLetterBinding`. |
            | `inlay.cluster.lease` | gauge | | 1 while the replica holds its lease in the cluster, and otherwise 0. It exists from the start of a member. |
            | `inlay.cluster.members` | gauge | | The instances of all applications in the member list that the replica has last read. It exists together with the previous gauge. |
            | `inlay.cluster.warnings` | gauge | | The problems that the replica has with its cluster. |
            | `inlay.pubsub.backlog` | gauge | | The events that wait in the subscription with the largest backlog, for all replicas together. It is `NaN` if no broker reports a backlog. |
            | `inlay.pubsub.dead.letters.kept` | gauge | | The dead letters of the subscription that has the most, for all replicas together. It is `NaN` if no broker reports any. |
            | `inlay.workflow.backlog` | gauge | | The workflows that wait in the queue with the largest backlog, for all replicas together. It is `NaN` without queues. |

            The last four exist only with [the dashboard inside the application](../dashboard.md#inside-your-application). A scrape starts their queries, at most
            every ten seconds, and gets the result of the previous ones. So they are `NaN` at the first scrape.

            [The outbox](../outbox.md) adds three gauges.
            """;

    private ObservationReference() {}

    static List<DescribedObservation> all() {
        List<DescribedObservation> all = new ArrayList<>();
        BuildingBlocks.all("statestore").forEach(block -> all.addAll(block.observations()));
        all.addAll(List.of(InlayObservation.values()));
        return all;
    }

    static String markdown() {
        StringBuilder page =
                new StringBuilder(String.format("""
                <!-- Made from InlayObservation and the building blocks. To write this page:
                     %s -->
                # Observations

                Inlay observes its operations with Micrometer. Each observation is a timer (`<name>`, and `<name>.active`
                for those under way) and, where a tracer is there, a span. Keys of timers have few values and are on the
                span too; keys of spans are on the span only. Micrometer adds the key `error` to every timer: the class of
                the error, or `none`.

                Spring Boot 4.2 records the timers `<name>.active` only with `management.metrics.observations.include-active-long-task-timer=true`.
                Those of `inlay.actor.client` and `inlay.jobs.trigger`, which Inlay's alerts and dashboard query, are always recorded.

                | timer | span | what is observed |
                |---|---|---|
                """, GeneratedPage.command(ObservationReferenceTests.class)));
        for (DescribedObservation observation : all()) {
            row(page, code(observation.getName()), code(observation.getContextualName()), observation.description());
        }
        page.append(METERS);
        Map<String, List<String>> namesByKeys = new LinkedHashMap<>();
        for (DescribedObservation observation : all()) {
            namesByKeys
                    .computeIfAbsent(keysOf(observation), keys -> new ArrayList<>())
                    .add(code(observation.getName()));
        }
        page.append("\n## Keys\n");
        namesByKeys.forEach((keys, names) -> page.append("\nThe keys of ")
                .append(String.join(", ", names))
                .append(":\n\n")
                .append(keys));
        return page.toString();
    }

    private static String keysOf(DescribedObservation observation) {
        StringBuilder table = new StringBuilder("| key | on | value |\n|---|---|---|\n");
        for (DescribedKey key : observation.getLowCardinalityKeyNames()) {
            row(table, code(key.asString()), "timer and span", key.description());
        }
        for (DescribedKey key : observation.getHighCardinalityKeyNames()) {
            row(table, code(key.asString()), "span", key.description());
        }
        return table.toString();
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    private static void row(StringBuilder page, String... cells) {
        page.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }
}
