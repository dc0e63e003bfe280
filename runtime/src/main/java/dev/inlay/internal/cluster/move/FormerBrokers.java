package dev.inlay.internal.cluster.move;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.cluster.move.MoveSource.EventFile;
import dev.inlay.internal.pubsub.BacklogSource;
import dev.inlay.internal.pubsub.sql.SqlBroker;
import dev.inlay.pubsub.MessageBroker;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The brokers of a {@link MoveSource}, as this instance finds them. Each call opens them anew. */
record FormerBrokers(MovePlan plan, AppIdentity app, MoveComponents components) {

    /** Empty unless this instance has the file, and the file has events or dead letters of the application. */
    Mono<EventFile> fileWithMessages() {
        return file().filterWhen(file -> components.with(
                MessageBroker.class, file.broker(), from -> EventCopy.hasMessages((BacklogSource) from, app)));
    }

    Mono<Void> copyFile(boolean isResumed, MoveLock lock, MoveCounts counts) {
        return file().flatMap(file -> copy(file.broker(), isResumed, lock, counts));
    }

    Mono<Void> copyServer(boolean isResumed, MoveLock lock, MoveCounts counts) {
        return copy(plan.source().broker(), isResumed, lock, counts);
    }

    private Mono<EventFile> file() {
        return Mono.justOrEmpty(plan.source().events()).filter(file -> file.changed() != null);
    }

    private Mono<Void> copy(@Nullable ComponentManifest former, boolean isResumed, MoveLock lock, MoveCounts counts) {
        if (former == null) {
            return Mono.empty();
        }
        return components.with(
                MessageBroker.class,
                plan.broker(),
                target -> components.with(
                        MessageBroker.class,
                        former,
                        from -> new EventCopy((BacklogSource) from, (SqlBroker) target, app, isResumed, lock, counts)
                                .copy()));
    }
}
