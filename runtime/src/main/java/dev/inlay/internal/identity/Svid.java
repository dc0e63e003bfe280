package dev.inlay.internal.identity;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/**
 * A certificate with an identity, and its private key. {@code toString} omits the key.
 *
 * @param id the identity in the certificate
 * @param key the private key of the first certificate
 * @param chain the program's certificate, followed by those of its issuers without the root
 */
public record Svid(SpiffeId id, PrivateKey key, List<X509Certificate> chain) {

    public Svid {
        chain = List.copyOf(chain);
    }

    /** The program's certificate. */
    public X509Certificate certificate() {
        return chain.get(0);
    }

    /** The start of its validity. */
    public Instant notBefore() {
        return certificate().getNotBefore().toInstant();
    }

    /** The end of its validity. */
    public Instant notAfter() {
        return certificate().getNotAfter().toInstant();
    }

    @Override
    public String toString() {
        return id + " until " + notAfter();
    }
}
