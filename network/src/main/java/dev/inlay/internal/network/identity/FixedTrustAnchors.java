package dev.inlay.internal.network.identity;

import dev.inlay.internal.identity.Pem;
import java.security.cert.X509Certificate;
import java.util.List;
import reactor.core.publisher.Flux;

/** Trust anchors that never change. */
record FixedTrustAnchors(List<X509Certificate> certificates, String pem) implements TrustAnchors {

    /**
     * @param source the origin of the text, for the error message
     * @throws IllegalArgumentException if the text contains no certificate
     */
    static FixedTrustAnchors parse(String pem, String source) {
        List<X509Certificate> roots;
        try {
            roots = Pem.certificates(pem);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(source + ": " + e.getMessage(), e);
        }
        if (roots.isEmpty()) {
            throw new IllegalArgumentException(source
                    + " contains no certificate (expected: one or more roots as PEM, -----BEGIN CERTIFICATE-----)");
        }
        return new FixedTrustAnchors(List.copyOf(roots), pem);
    }

    @Override
    public Flux<String> changes() {
        return Flux.never();
    }
}
