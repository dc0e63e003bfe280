package dev.inlay.internal.network.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.cluster.ClusterKeys;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.MemberKeys;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.RevocableCredentials;
import dev.inlay.time.TimeSource;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** How a member proves that it is one: with the application's own keys, or else with keys from the database. Thread-safe. */
public sealed interface ClusterIdentity extends MemberKeys {

    /** @param trustDomain that of a certificate from the database */
    static ClusterIdentity of(AppIdentity app, String trustDomain, @Nullable ClusterKeys keys, TimeSource time) {
        if (keys != null) {
            SuppliedContexts contexts = new SuppliedContexts(keys);
            return new Supplied(contexts, contexts.credentials());
        }
        SpiffeId id = new SpiffeId(trustDomain, app.namespaceOrDefault(), app.appId());
        StoredIdentity identity = new StoredIdentity(id, time, Schedulers.boundedElastic());
        IdentityTls tls = new IdentityTls(identity, time).withoutResumption();
        PeerCredentials mutual = PeerCredentials.mutualTls(tls, trustDomain, id.namespace());
        return new Stored(identity, new RevocableCredentials(mutual, identity.replacements()));
    }

    /** No handshake succeeds before {@link #start} has completed. */
    PeerCredentials credentials();

    record Stored(StoredIdentity identity, PeerCredentials credentials) implements ClusterIdentity {

        @Override
        public Mono<Void> start(ClusterStore store) {
            // The first TLS context of a JVM reads files, which must not happen on an event loop.
            Mono<?> loaded = Mono.fromRunnable(credentials::forServer).subscribeOn(Schedulers.boundedElastic());
            return Mono.when(loaded, identity.start(store));
        }

        @Override
        public void close() {
            identity.close();
        }
    }

    record Supplied(SuppliedContexts contexts, PeerCredentials credentials) implements ClusterIdentity {

        @Override
        public Mono<Void> start(ClusterStore store) {
            return Mono.<Void>fromRunnable(contexts::start).subscribeOn(Schedulers.boundedElastic());
        }
    }
}
