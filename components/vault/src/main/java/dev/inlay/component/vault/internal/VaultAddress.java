package dev.inlay.component.vault.internal;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where the API of a server is.
 *
 * @param base the URL before {@code /v1/}; behind a proxy it can have a path
 */
record VaultAddress(URI base) {

    private static final String API = "/v1/";

    static VaultAddress of(ComponentMetadata metadata) {
        VaultAddress address =
                parse(Objects.requireNonNullElse(metadata.find("vaultAddr"), VaultSecretStoreFactory.DEFAULT_ADDRESS));
        if (address == null) {
            // It may contain a password.
            throw new InvalidComponentException("metadata field 'vaultAddr' is no address of a server (expected: a URL"
                    + " as https://vault.example.com:8200, without user, query or fragment)");
        }
        return address;
    }

    private static @Nullable VaultAddress parse(String url) {
        if (!url.strip().matches("(?i)https?://[^/?#@]+(/[^?#]*)?")) {
            return null;
        }
        try {
            return new VaultAddress(new URI(url.strip().replaceFirst("/+$", "")));
        } catch (URISyntaxException e) {
            return null;
        }
    }

    /** The server that a standby names; null if the location is not one of the API, or would get the token without TLS. */
    @Nullable VaultAddress redirectedTo(@Nullable String location) {
        VaultAddress active = location == null || !location.contains(API)
                ? null
                : parse(location.substring(0, location.indexOf(API)));
        return active == null || (isSecure() && !active.isSecure()) ? null : active;
    }

    boolean isSecure() {
        return "https".equalsIgnoreCase(base.getScheme());
    }

    /** @param path encoded, as {@code sys/health} */
    String url(String path) {
        return base + API + path;
    }

    String authority() {
        return base.getRawAuthority();
    }
}
