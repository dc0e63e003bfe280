package dev.inlay.spring.internal.redis;

import dev.inlay.component.redis.internal.RedisConnectionSettings.Tls;
import io.lettuce.core.SslOptions;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;

/** Converts Spring Boot's SSL bundles to the settings of Redis components. */
public final class RedisTls {

    private RedisTls() {}

    /** Returns the settings, or null for no encryption if the bundle is null. */
    public static @Nullable Tls of(@Nullable SslBundle bundle) {
        if (bundle == null) {
            return null;
        }
        SslOptions.Builder options = SslOptions.builder()
                .jdkSslProvider()
                .keyManager(bundle.getManagers().getKeyManagerFactory())
                .trustManager(bundle.getManagers().getTrustManagerFactory());
        String[] ciphers = bundle.getOptions().getCiphers();
        if (ciphers != null) {
            options.cipherSuites(ciphers);
        }
        String[] protocols = bundle.getOptions().getEnabledProtocols();
        if (protocols != null) {
            options.protocols(protocols);
        }
        return new Tls(true, options.build());
    }
}
