package dev.inlay.aws.internal;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Opens the clients of a component when they are first needed, and closes them. Thread-safe.
 *
 * @param <C> what holds the clients
 */
public final class AwsService<C> {

    private final String name;
    private final AwsSettings settings;
    private final Function<AwsConnection, C> opener;
    private @Nullable AwsConnection connection;
    private volatile @Nullable C clients;
    private boolean isClosed;

    /**
     * @param name as {@code the binding}
     * @param opener may block
     */
    public AwsService(String name, AwsSettings settings, Function<AwsConnection, C> opener) {
        this.name = name;
        this.settings = settings;
        this.opener = opener;
    }

    /** After a failure, as for an invalid {@code ~/.aws/config}, the next call tries again. */
    public Mono<C> open() {
        return Mono.defer(() -> {
            C open = clients;
            return open != null ? Mono.just(open) : SdkThreads.blocking(this::openNow);
        });
    }

    private synchronized C openNow() {
        if (isClosed) {
            throw new IllegalStateException(name + " is closed");
        }
        C open = clients;
        if (open == null) {
            AwsConnection created = new AwsConnection(settings);
            try {
                open = opener.apply(created);
            } catch (RuntimeException | LinkageError e) {
                created.abandon();
                throw e;
            }
            connection = created;
            clients = open;
        }
        return open;
    }

    public Mono<Void> close() {
        return SdkThreads.blocking(this::closeNow).then();
    }

    private synchronized boolean closeNow() {
        AwsConnection open = connection;
        connection = null;
        clients = null;
        isClosed = true;
        if (open != null) {
            open.close();
        }
        return open != null;
    }
}
