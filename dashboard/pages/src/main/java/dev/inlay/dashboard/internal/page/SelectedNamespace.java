package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.viewer.RequestCookies;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the selected namespace while the viewer goes from page to page. It stands in the address, which can be shared. A
 * cookie remembers it for addresses that have none.
 */
final class SelectedNamespace {

    private static final String PARAMETER = "namespace";
    private static final String COOKIE = "inlay-dashboard-namespace";

    private SelectedNamespace() {}

    /** The address with the remembered namespace; null if it already has one, or if none is selected. */
    static @Nullable String redirect(PageRequest request) {
        String uri = request.uri();
        return PageParameters.ofQuery(uri).containsKey(PARAMETER)
                ? null
                : RequestCookies.valuesOf(COOKIE, request.headers())
                        .filter(value -> !value.isEmpty())
                        .map(PageParameters::decodeValue)
                        .map(remembered -> uri + (uri.contains("?") ? '&' : '?') + PARAMETER + '=' + encode(remembered))
                        .findFirst()
                        .orElse(null);
    }

    /** Remembers the namespace of the address; null if it has none. */
    static @Nullable String cookie(PageRequest request) {
        String selected = PageParameters.ofQuery(request.uri()).get(PARAMETER);
        return selected == null ? null : COOKIE + '=' + encode(selected) + "; Path=/; HttpOnly; SameSite=Lax";
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
