package dev.inlay.internal.identity;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The identity of an instance, contained in its certificate: {@code spiffe://<trust domain>/ns/<namespace>/<app id>}.
 *
 * @see <a href="https://github.com/spiffe/spiffe/blob/main/standards/SPIFFE-ID.md">SPIFFE-ID</a>
 */
public record SpiffeId(String trustDomain, String namespace, String appId) {

    private static final Pattern FORM = Pattern.compile("spiffe://([^/]+)/ns/([^/]+)/([^/]+)(?:/.*)?");

    /** Parses a URI. Further path segments are ignored. Null if it does not have Dapr's format. */
    public static @Nullable SpiffeId parse(String uri) {
        Matcher form = FORM.matcher(uri);
        return form.matches() ? new SpiffeId(form.group(1), form.group(2), form.group(3)) : null;
    }

    @Override
    public String toString() {
        return "spiffe://" + trustDomain + "/ns/" + namespace + "/" + appId;
    }
}
