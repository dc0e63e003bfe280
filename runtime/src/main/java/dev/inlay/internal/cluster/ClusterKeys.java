package dev.inlay.internal.cluster;

import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;

/** Keys and trusted certificates that the application supplies, as from an SSL bundle. Asked for each connection, so they can be rotated. */
public interface ClusterKeys {

    KeyManager[] keyManagers();

    TrustManager[] trustManagers();

    /** Names them in messages. */
    String describe();
}
