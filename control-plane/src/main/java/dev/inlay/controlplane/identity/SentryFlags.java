package dev.inlay.controlplane.identity;

import dev.inlay.internal.network.identity.TrustAnchorsFile;
import dev.inlay.process.internal.flag.ParsedFlags;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import reactor.core.publisher.Mono;

/** Reads the flags by which roles outside of Kubernetes, too, find a remote sentry. */
public final class SentryFlags {

    private SentryFlags() {}

    /**
     * The sentry of {@code --sentry-address}, {@code --trust-domain} and {@code --trust-anchors-file}. Waits until there are
     * trust anchors.
     *
     * @param namespace the namespace of the control plane
     * @param published the trust anchors as long as the file is missing; empty if unknown
     */
    public static Mono<SentryEndpoint> endpoint(
            ParsedFlags flags, String namespace, Mono<String> published, TimeSource time) {
        String address = flags.text("sentry-address");
        return TrustAnchorsFile.open(Path.of(flags.text("trust-anchors-file")), published, time)
                .map(anchors -> new SentryEndpoint(
                        address.isEmpty() ? "dapr-sentry." + namespace + ".svc:443" : address,
                        flags.text("trust-domain"),
                        namespace,
                        anchors));
    }
}
