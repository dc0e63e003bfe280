package dev.inlay.component.http.internal;

import static dev.inlay.binding.BindingException.invalidRequest;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The URL of an HTTP binding, and the URLs that requests and redirects make of it. Messages never contain it: it may be a secret. */
final class HttpTarget {

    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

    /** Some servers take a backslash for a slash, and ignore what follows a semicolon. */
    private static final Pattern PARENT = Pattern.compile("(^|[/\\\\])\\.\\.\\s*($|[/\\\\;?#\\x00])");

    private static final int MAX_DECODINGS = 4;
    private static final Pattern PARTS = Pattern.compile("(?i)(https?)://(?:([^/?#]*)@)?([^/?#]+)([^#]*)(?:#.*)?");
    private static final Pattern HOST = Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?");

    private final String origin;
    private final String path;
    private final String query;
    private final @Nullable String user;

    private HttpTarget(String origin, String pathAndQuery, @Nullable String user) {
        int mark = pathAndQuery.indexOf('?');
        this.origin = origin;
        this.path = mark < 0 ? pathAndQuery : pathAndQuery.substring(0, mark);
        this.query = mark < 0 ? "" : pathAndQuery.substring(mark + 1);
        this.user = user;
    }

    /** Null if it is no URL of HTTP. {@link URI} would refuse the host names with underscores that containers have. */
    static @Nullable HttpTarget parse(String url) {
        Matcher parts = PARTS.matcher(url.strip());
        if (!parts.matches()) {
            return null;
        }
        Matcher host = HOST.matcher(parts.group(3));
        if (!host.matches()) {
            return null;
        }
        String scheme = parts.group(1).toLowerCase(Locale.ROOT);
        int port = host.group(2) != null ? Integer.parseInt(host.group(2)) : scheme.equals("https") ? 443 : 80;
        String origin = scheme + "://" + host.group(1).toLowerCase(Locale.ROOT) + ":" + port;
        return port > 65_535 ? null : new HttpTarget(origin, escape(parts.group(4)), parts.group(2));
    }

    /** Scheme, host and port. */
    String origin() {
        return origin;
    }

    String url() {
        return origin + (path.isEmpty() ? "/" : path) + (query.isEmpty() ? "" : "?" + query);
    }

    /** The header for the user and password in the URL; null if it has none. */
    @Nullable String authorization() {
        if (user == null) {
            return null;
        }
        String login = unescape(escape(user.contains(":") ? user : user + ":"));
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(ISO_8859_1));
    }

    /** Appends the path of a request, which may have a query. A server gets no fragment, so a {@code #} is meant as text. */
    HttpTarget below(String requestPath) {
        if (requestPath.isEmpty()) {
            return this;
        }
        HttpTarget added = new HttpTarget(origin, escape(requestPath), user);
        if (CONTROL.matcher(requestPath).find() || leavesItsBase(added.path)) {
            throw invalidRequest("the metadata path is not valid (expected: a path below the URL of the binding,"
                    + " without .. and control characters)");
        }
        String both = query.isEmpty() || added.query.isEmpty() ? query + added.query : query + "&" + added.query;
        return new HttpTarget(
                origin, path.replaceFirst("/+$", "") + "/" + added.path.replaceFirst("^/+", "") + "?" + both, user);
    }

    /** Each proxy on the way may decode a path once more. */
    private static boolean leavesItsBase(String path) {
        String text = path;
        for (int i = 0; i < MAX_DECODINGS && !PARENT.matcher(text).find(); i++) {
            String decoded = unescape(text);
            if (decoded.equals(text)) {
                return false;
            }
            text = decoded;
        }
        return true;
    }

    /** Where a redirect leads; null if that is another server, which must not get the credentials and data for this one. */
    @Nullable HttpTarget redirect(String location) {
        HttpTarget next;
        try {
            // A location with only a query keeps the path, unlike in the older standard that URI follows.
            String reference = location.startsWith("?") ? (path.isEmpty() ? "/" : path) + location : location;
            next = parse(new URI(url()).resolve(new URI(reference)).toString());
        } catch (URISyntaxException e) {
            return null;
        }
        String upgraded = origin.replaceFirst("^http:(.*):80$", "https:$1:443");
        return next != null && (next.origin.equals(origin) || next.origin.equals(upgraded)) ? next : null;
    }

    /** Escapes what a URL cannot contain, and keeps the escapes that are there. */
    private static String escape(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < bytes.length; i++) {
            int next = bytes[i] & 0xff;
            boolean isAllowed = next == '%'
                    ? i + 2 < bytes.length && isHex(bytes[i + 1]) && isHex(bytes[i + 2])
                    : next > ' ' && next < 0x7f && "\"#<>[\\]^`{|}".indexOf(next) < 0;
            if (isAllowed) {
                escaped.append((char) next);
            } else {
                escaped.append(String.format("%%%02X", next));
            }
        }
        return escaped.toString();
    }

    private static boolean isHex(byte character) {
        return Character.digit(character, 16) >= 0;
    }

    /** Each character of the result stands for a byte. */
    private static String unescape(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(
                        escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))));
    }
}
