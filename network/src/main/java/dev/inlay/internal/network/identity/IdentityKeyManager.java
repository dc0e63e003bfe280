package dev.inlay.internal.network.identity;

import dev.inlay.internal.identity.Svid;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Provides the current certificate for TLS handshakes. A handshake calls this class several times; the alias ensures
 * that it gets the same certificate each time.
 */
final class IdentityKeyManager extends X509ExtendedKeyManager {

    private final Supplier<Svid> current;
    private final AtomicReference<@Nullable Entry> latest = new AtomicReference<>();

    /** A certificate with its alias, and the previous one, which running handshakes may still request. */
    private record Entry(String alias, Svid svid, @Nullable Entry previous) {

        @Nullable Svid find(@Nullable String requested) {
            if (alias.equals(requested)) {
                return svid;
            }
            return previous == null ? null : previous.find(requested);
        }
    }

    IdentityKeyManager(Supplier<Svid> current) {
        this.current = current;
    }

    private @Nullable String choose(@Nullable String @Nullable [] keyTypes) {
        Svid now = current.get();
        for (String type : keyTypes == null ? new String[0] : keyTypes) {
            if (now.key().getAlgorithm().equals(type)) {
                Entry next = latest.updateAndGet(last -> {
                    if (last != null && last.svid == now) {
                        return last;
                    }
                    Entry previous = last == null ? null : new Entry(last.alias, last.svid, null);
                    return new Entry(now.certificate().getSerialNumber().toString(), now, previous);
                });
                return next == null ? null : next.alias;
            }
        }
        return null;
    }

    private @Nullable Svid find(@Nullable String alias) {
        Entry last = latest.get();
        return last == null ? null : last.find(alias);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String @Nullable [] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return choose(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            @Nullable String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return choose(new String[] {keyType});
    }

    @Override
    public @Nullable String chooseClientAlias(
            String @Nullable [] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return choose(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(
            @Nullable String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return choose(new String[] {keyType});
    }

    @Override
    public String @Nullable [] getClientAliases(@Nullable String keyType, Principal @Nullable [] issuers) {
        return getServerAliases(keyType, issuers);
    }

    @Override
    public String @Nullable [] getServerAliases(@Nullable String keyType, Principal @Nullable [] issuers) {
        String alias = choose(new String[] {keyType});
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(@Nullable String alias) {
        Svid svid = find(alias);
        return svid == null ? null : svid.chain().toArray(new X509Certificate[0]);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(@Nullable String alias) {
        Svid svid = find(alias);
        return svid == null ? null : svid.key();
    }
}
