package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.PeerMatchers;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import reactor.core.publisher.Flux;

/**
 * The TLS credentials for connections between instances. They are read for each new connection, so certificates can be
 * rotated.
 */
public interface PeerCredentials {

    /** The credentials for a connection to the given application. */
    ChannelCredentials forClient(AppIdentity callee);

    /** The credentials of the internal port. */
    ServerCredentials forServer();

    /**
     * The credentials for a connection to a service of the control plane.
     *
     * @param service its name in its certificate, as {@code dapr-placement}
     */
    ChannelCredentials forService(String service);

    /** Emits whenever certificates that were accepted are no longer trusted, so that callers must authenticate again. Never fails. */
    default Flux<?> revocations() {
        return Flux.never();
    }

    /** Describes the certificate of this program, for messages. */
    default String describe() {
        return "the certificate of this program";
    }

    /** No TLS. Dapr's default without a control plane. */
    static PeerCredentials plaintext() {
        return Plaintext.INSTANCE;
    }

    /**
     * Mutual TLS: both sides present certificates that are signed by a trusted root.
     *
     * @param trustDomain the trust domain of the control plane
     * @param namespace the namespace of the control plane
     */
    static PeerCredentials mutualTls(IdentityTls tls, String trustDomain, String namespace) {
        return new MutualTls(tls, trustDomain, namespace);
    }

    /**
     * No TLS between instances, but mutual TLS with the control plane, which accepts nothing else in a cluster.
     *
     * @param trustDomain the trust domain of the control plane
     * @param namespace the namespace of the control plane
     */
    static PeerCredentials mutualTlsForServices(IdentityTls tls, String trustDomain, String namespace) {
        return new ServicesOnly(mutualTls(tls, trustDomain, namespace));
    }

    /** Those of another for the control plane, and no TLS between instances. */
    record ServicesOnly(PeerCredentials services) implements PeerCredentials {

        @Override
        public ChannelCredentials forClient(AppIdentity callee) {
            return plaintext().forClient(callee);
        }

        @Override
        public ServerCredentials forServer() {
            return plaintext().forServer();
        }

        @Override
        public ChannelCredentials forService(String service) {
            return services.forService(service);
        }

        @Override
        public String describe() {
            return services.describe();
        }
    }

    /**
     * Mutual TLS. Any caller with a valid certificate is accepted; a callee must have the identity of the application
     * that is called.
     */
    record MutualTls(IdentityTls tls, String trustDomain, String namespace) implements PeerCredentials {

        @Override
        public ChannelCredentials forClient(AppIdentity callee) {
            String namespace = callee.namespaceOrDefault();
            return tls.client(PeerMatchers.app(namespace, callee.appId()));
        }

        @Override
        public ServerCredentials forServer() {
            return tls.server(PeerMatchers.any());
        }

        @Override
        public ChannelCredentials forService(String service) {
            return tls.client(PeerMatchers.exactly(new SpiffeId(trustDomain, namespace, service)));
        }

        @Override
        public String describe() {
            return tls.describeCertificate();
        }
    }

    /** No TLS. */
    enum Plaintext implements PeerCredentials {
        INSTANCE;

        @Override
        public ChannelCredentials forClient(AppIdentity callee) {
            return InsecureChannelCredentials.create();
        }

        @Override
        public ServerCredentials forServer() {
            return InsecureServerCredentials.create();
        }

        @Override
        public ChannelCredentials forService(String service) {
            return InsecureChannelCredentials.create();
        }
    }
}
