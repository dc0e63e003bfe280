package dev.inlay.testkit.internal.redis;

import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.testkit.internal.identity.TestAuthority;
import dev.inlay.time.TimeSource;
import java.time.Duration;

/**
 * A new certificate for 127.0.0.1 with its authority.
 *
 * @param certificate PEM text: the certificate, then its issuer
 * @param key PEM text, PKCS#8
 * @param authority PEM text: the root certificate to trust
 */
public record TestCertificate(String certificate, String key, String authority) {

    /** Creates one that is valid for a day. */
    public static TestCertificate create() {
        TestAuthority authority = TestAuthority.create(
                "redis", KeyAlgorithm.ECDSA, TimeSource.system().now().minusSeconds(60));
        Svid svid = authority.issue(
                new SpiffeId("redis", "default", "redis"), KeyAlgorithm.ECDSA, Duration.ofDays(1), "127.0.0.1");
        return new TestCertificate(Pem.of(svid.chain()), Pem.of(svid.key()), authority.anchorsPem());
    }
}
