package dev.inlay.internal.placement;

import dev.inlay.protocol.inlay.placement.v1.Draining;
import dev.inlay.protocol.inlay.placement.v1.DrainingActor;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the actors that a host is still draining, as type and id, to their message and back. */
public final class DrainingReports {

    public static final int MAX_ACTORS = 1000;

    /** In bytes. Placement passes a report on to each host that waits. */
    private static final int MAX_SIZE = 128 << 10;

    private DrainingReports() {}

    /** Null if it would be too large. */
    public static @Nullable Draining write(long version, Set<Map.Entry<String, String>> actors) {
        Draining.Builder report = Draining.newBuilder().setVersion(version);
        actors.stream()
                .sorted(Map.Entry.<String, String>comparingByKey().thenComparing(Map.Entry.comparingByValue()))
                .forEach(actor -> report.addActors(
                        DrainingActor.newBuilder().setType(actor.getKey()).setId(actor.getValue())));
        Draining message = report.build();
        return message.getSerializedSize() <= MAX_SIZE ? message : null;
    }

    public static Set<Map.Entry<String, String>> read(Draining report) {
        return report.getActorsList().stream()
                .map(actor -> Map.entry(actor.getType(), actor.getId()))
                .collect(Collectors.toUnmodifiableSet());
    }
}
