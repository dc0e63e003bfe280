package dev.inlay.internal.network.identity;

import java.security.cert.X509Certificate;
import java.util.List;
import reactor.core.publisher.Flux;

/**
 * The root certificates that sign the certificates of other programs. They can change while a program runs.
 * Thread-safe.
 */
public interface TrustAnchors {

    /** The current trust anchors; at least one. */
    List<X509Certificate> certificates();

    /** The current trust anchors as PEM. */
    String pem();

    /** Emits the new PEM after each change from now on. Never fails; completes when the source is no longer watched. */
    Flux<String> changes();

    /**
     * Trust anchors that never change.
     *
     * @param source the origin of the text for error messages, as {@code the environment variable DAPR_TRUST_ANCHORS}
     * @throws IllegalArgumentException if the text contains no certificate, or an invalid one
     */
    static TrustAnchors of(String pem, String source) {
        return FixedTrustAnchors.parse(pem, source);
    }
}
