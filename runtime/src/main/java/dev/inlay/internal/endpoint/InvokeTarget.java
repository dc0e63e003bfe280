package dev.inlay.internal.endpoint;

import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.support.PercentEncoding;
import dev.inlay.message.InvokeRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The target of an invocation. The first of these is used:
 *
 * <ul>
 *   <li>the header {@code dapr-app-id}; the whole path is the method
 *   <li>basic authentication with the user {@code dapr-app-id} and the app id as password
 *       ({@code http://dapr-app-id:orders@localhost/…}); the whole path is the method
 *   <li>the path {@code v1.0/invoke/<target>/method/<method>}
 * </ul>
 *
 * @param appId an app id, possibly with namespace, the name of an HTTPEndpoint or a URL
 * @param method the path to call, percent-encoded
 */
public record InvokeTarget(String appId, String method) {

    public static final String APP_ID_HEADER = "dapr-app-id";

    private static final String NAME = "InvokeService";
    private static final String PREFIX = "v1.0/invoke/";
    private static final String DIVIDER = "/method/";
    private static final String BASIC = "Basic ";
    private static final String USER = APP_ID_HEADER + ":";

    /**
     * @throws InlayException if the request has no target
     */
    public static InvokeTarget of(InvokeRequest request) {
        String named = request.headers().first(APP_ID_HEADER);
        if (named == null || named.isEmpty()) {
            named = passwordOf(request.headers().first("Authorization"));
        }
        if (named != null && !named.isEmpty()) {
            return new InvokeTarget(named, withoutTrailingSlash(request.method()));
        }
        return ofPath(request.method());
    }

    private static InvokeTarget ofPath(String path) {
        int divider = path.startsWith(PREFIX) ? path.indexOf(DIVIDER, PREFIX.length()) : -1;
        if (divider <= PREFIX.length()) {
            throw InlayException.of(InvokeError.NO_APP_ID);
        }
        String target =
                PercentEncoding.decodePath(path.substring(PREFIX.length(), divider), StandardCharsets.ISO_8859_1);
        return new InvokeTarget(
                withBothSlashes(target), withoutTrailingSlash(path.substring(divider + DIVIDER.length())));
    }

    /** Restores the double slash of a URL, which the normalization of the path has removed. */
    private static String withBothSlashes(String target) {
        int colon = target.indexOf(":/");
        boolean isUrl = colon == "http".length() || colon == "https".length();
        return isUrl && target.startsWith("http") && !target.startsWith("://", colon)
                ? target.substring(0, colon) + "://" + target.substring(colon + 2)
                : target;
    }

    private static String withoutTrailingSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    private static @Nullable String passwordOf(@Nullable String authorization) {
        if (authorization == null || !authorization.startsWith(BASIC)) {
            return null;
        }
        try {
            byte[] decoded = Base64.getDecoder().decode(authorization.substring(BASIC.length()));
            String user = new String(decoded, StandardCharsets.UTF_8);
            return user.regionMatches(true, 0, USER, 0, USER.length()) ? user.substring(USER.length()) : null;
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }

    /** The name for logs that hide paths. Contains the app id, but no URL. */
    static String endpointName(InvokeRequest request) {
        try {
            String appId = of(request).appId();
            return appId.contains("://") ? NAME : NAME + "/" + appId;
        } catch (InlayException noTarget) {
            return NAME;
        }
    }
}
