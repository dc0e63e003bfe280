package dev.inlay.spring.internal.cluster;

import dev.inlay.internal.cluster.ClusterKeys;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/** The keys of {@code inlay.cluster.ssl-bundle}, which follow Spring Boot's reload of the bundle. Thread-safe. */
final class BundleKeys implements ClusterKeys {

    private final String name;
    private volatile KeyManager[] keys;
    private volatile TrustManager[] trusted;

    private BundleKeys(String name, SslBundle bundle) {
        this.name = name;
        this.keys = bundle.getManagers().getKeyManagers();
        this.trusted = bundle.getManagers().getTrustManagers();
    }

    /** @throws InvalidConfigurationPropertyValueException if there is no such bundle; the runtime checks its content */
    static BundleKeys of(String name, @Nullable SslBundles bundles) {
        if (bundles == null || !bundles.getBundleNames().contains(name)) {
            throw new InvalidConfigurationPropertyValueException(
                    "inlay.cluster.ssl-bundle",
                    name,
                    "There is no SSL bundle with this name. Define it under spring.ssl.bundle, or remove the property to use"
                            + " keys from the database.");
        }
        BundleKeys keys = new BundleKeys(name, bundles.getBundle(name));
        bundles.addBundleUpdateHandler(name, keys::update);
        return keys;
    }

    private void update(SslBundle bundle) {
        KeyManager[] newKeys = bundle.getManagers().getKeyManagers();
        trusted = bundle.getManagers().getTrustManagers();
        keys = newKeys;
    }

    @Override
    public KeyManager[] keyManagers() {
        return keys.clone();
    }

    @Override
    public TrustManager[] trustManagers() {
        return trusted.clone();
    }

    @Override
    public String describe() {
        return "the SSL bundle '" + name + "'";
    }
}
