package dev.inlay.internal.network.identity;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolver.ResolutionResult;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC name resolver for the services of a control plane. It uses DNS, but reports a name that cannot be resolved as
 * an unreachable address. gRPC's own resolver logs a warning with a stack trace for each failed look-up, twice a second
 * while a control plane is down; here the callers log one line. Connection attempts back off for up to two minutes,
 * with random delays.
 */
public final class ServiceNameResolverProvider extends NameResolverProvider {

    private static final String SCHEME = "inlay-service";

    static {
        NameResolverRegistry.getDefaultRegistry().register(new ServiceNameResolverProvider());
    }

    private ServiceNameResolverProvider() {}

    /**
     * The target for a gRPC channel.
     *
     * @param address host and port
     */
    public static String target(String address) {
        return SCHEME + ":///" + address;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /** Lowest, so that it is never used for targets without a scheme. */
    @Override
    protected int priority() {
        return 0;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args arguments) {
        if (!SCHEME.equals(target.getScheme())) {
            return null;
        }
        NameResolverProvider dns = Objects.requireNonNull(
                NameResolverRegistry.getDefaultRegistry().getProviderForScheme("dns"), "gRPC provides it");
        URI address = URI.create("dns://" + target.getRawPath());
        return new LenientNameResolver(Objects.requireNonNull(dns.newNameResolver(address, arguments)));
    }

    private static final class LenientNameResolver extends NameResolver {

        private final NameResolver dns;

        LenientNameResolver(NameResolver dns) {
            this.dns = dns;
        }

        @Override
        public String getServiceAuthority() {
            return dns.getServiceAuthority();
        }

        @Override
        public void start(Listener2 listener) {
            dns.start(new Listener2() {
                @Override
                public void onResult(ResolutionResult result) {
                    listener.onResult(result.getAddressesOrError().hasValue() ? result : unresolvedAddress());
                }

                @Override
                public Status onResult2(ResolutionResult result) {
                    if (result.getAddressesOrError().hasValue()) {
                        return listener.onResult2(result);
                    }
                    listener.onResult2(unresolvedAddress());
                    // Returning the error makes gRPC repeat the look-up.
                    return result.getAddressesOrError().getStatus();
                }

                @Override
                public void onError(Status error) {
                    listener.onResult(unresolvedAddress());
                }
            });
        }

        /** Connecting to this address fails with "unresolved address". */
        private ResolutionResult unresolvedAddress() {
            return ResolutionResult.newBuilder()
                    .setAddressesOrError(StatusOr.fromValue(List.of(
                            new EquivalentAddressGroup(InetSocketAddress.createUnresolved(getServiceAuthority(), 0)))))
                    .build();
        }

        @Override
        public void refresh() {
            dns.refresh();
        }

        @Override
        public void shutdown() {
            dns.shutdown();
        }
    }
}
