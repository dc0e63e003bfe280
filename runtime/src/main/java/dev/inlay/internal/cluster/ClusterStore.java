package dev.inlay.internal.cluster;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentCategory;
import dev.inlay.internal.cluster.mailbox.MailboxStore;
import dev.inlay.internal.job.store.JobStore;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The database through which instances form a cluster. */
@ComponentCategory("cluster")
public interface ClusterStore extends Component, MemberStore {

    /** Reads the clock of the database. */
    Mono<Instant> now();

    /** A text that all members share, such as their keys; empty if there is none. */
    Mono<String> document(String name);

    /**
     * Stores a text if the current one is as expected.
     *
     * @param expected no characters if there must be none
     * @return the text that is stored afterwards; no characters if there is none
     */
    Mono<String> replaceDocument(String name, String expected, String next);

    /**
     * A new replica's view of the jobs of one application. Applications share nothing: each has its own jobs, replicas and failed
     * triggers, even under equal keys. Connects to nothing, and is closed with this component. Its calls must not delay the renewal of a
     * lease.
     */
    JobStore jobs(String namespace, String appId);

    /** The table through which members call each other; null if this kind of store has none. Connects to nothing. */
    default @Nullable MailboxStore mailbox() {
        return null;
    }
}
