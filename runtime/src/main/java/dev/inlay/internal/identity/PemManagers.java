package dev.inlay.internal.identity;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Key managers and trust managers from the PEM text in a manifest. Text that is no PEM causes an IllegalArgumentException. */
public final class PemManagers {

    private static final char[] NO_PASSWORD = {};

    private PemManagers() {}

    public static KeyManagerFactory keys(String certificates, String key) throws GeneralSecurityException, IOException {
        return keys(Pem.certificates(certificates), Pem.privateKey(key));
    }

    public static KeyManagerFactory keys(List<X509Certificate> chain, PrivateKey key)
            throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        store.setKeyEntry("client", key, NO_PASSWORD, chain.toArray(Certificate[]::new));
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, NO_PASSWORD);
        return managers;
    }

    /** @param authorities null for those of the JVM */
    public static TrustManagerFactory trust(@Nullable String authorities) throws GeneralSecurityException, IOException {
        return authorities == null ? trustOf(null) : trustOnly(Pem.certificates(authorities));
    }

    public static TrustManagerFactory trustOnly(List<X509Certificate> authorities)
            throws GeneralSecurityException, IOException {
        if (authorities.isEmpty()) {
            throw new IllegalArgumentException("the text has no certificate");
        }
        KeyStore store = emptyStore();
        for (X509Certificate authority : authorities) {
            store.setCertificateEntry("authority-" + store.size(), authority);
        }
        return trustOf(store);
    }

    private static TrustManagerFactory trustOf(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(store);
        return managers;
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
