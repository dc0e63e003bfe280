package dev.inlay.message;

import dev.inlay.internal.support.PercentEncoding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The normalized path of a method. Normalization ensures that the path that access rules compare and the path that is
 * sent are the same. It follows Dapr: the path is percent-decoded; {@code .} and {@code ..} are resolved and never lead
 * above the root; control characters are rejected. Unlike in Dapr, {@code #} and {@code ?} are rejected only if they are
 * not encoded, and {@code ..;x} counts as {@code ..}, because Java servers remove path parameters.
 *
 * @param decoded the decoded and resolved path without leading slash, for access rules and policies
 * @param encoded the same path for the request line: as received if nothing had to be resolved, except that invalid
 *     characters are percent-encoded
 */
public record MethodPath(String decoded, String encoded) {

    private static final String UNRESERVED = "-._~!$&'()*+,;=:@/";

    /**
     * Normalizes a percent-encoded path, with or without leading slash, without query.
     *
     * @throws InvalidMethodException if it contains characters that are not allowed; the message names them
     */
    public static MethodPath of(String raw) {
        if (isPlain(raw)) {
            return new MethodPath(raw, raw);
        }
        MethodPath path = normalize(raw);
        check(path.decoded, endOf(raw) == raw.length());
        return path;
    }

    /** Whether all that could be decoded, encoded, resolved or read in another way is absent, as in most paths. */
    private static boolean isPlain(String path) {
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            boolean isWord =
                    (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
            if (!isWord && (c != '/' || i == 0)) {
                return false;
            }
        }
        return true;
    }

    private static MethodPath normalize(String raw) {
        String path = withoutLeadingSlashes(raw);
        String decoded = decode(path);
        String resolved = resolve(decoded);
        return new MethodPath(resolved, resolved.equals(decoded) ? encode(path, true) : encode(resolved, false));
    }

    /**
     * Normalizes a path that is not part of a URL, such as the method of a gRPC call. Percent signs in it are literal.
     * If it becomes part of a URL, Dapr does not encode sequences that look percent-encoded; such sequences are
     * therefore resolved, too.
     *
     * @throws InvalidMethodException if it contains characters that are not allowed; the message names them
     */
    public static MethodPath ofPlain(String plain) {
        String resolved = resolvePlain(plain);
        return new MethodPath(resolved, of(encode(resolved, true)).encoded);
    }

    static String resolvePlain(String plain) {
        String path = withoutLeadingSlashes(plain);
        check(path, false);
        return resolve(path);
    }

    /** The decoded path as the name of an actor's method, in which {@code #} and {@code ?} are never allowed. */
    String asName() {
        check(decoded, false);
        return decoded;
    }

    /**
     * All paths that applications may derive from this one: decoded once and twice, with encoded slashes as text and
     * as separators, with and without path parameters ({@code orders;v=1}), whole and up to a decoded {@code ?} or {@code
     * #}, with backslashes and with slashes instead. Access control must deny a call if a deny rule matches any of them,
     * and allow it only if all are allowed.
     */
    public Set<String> interpretations() {
        if (decoded.equals(encoded) && isPlain(encoded)) {
            return Set.of(decoded);
        }
        Set<String> interpretations = decodings();
        if (encoded.indexOf('%') >= 0) {
            String once = resolve(withoutLeadingSlashes(toPeerFormat()));
            interpretations.addAll(new MethodPath(once, normalize(encode(once, true)).encoded).decodings());
            for (String path : List.copyOf(interpretations)) {
                interpretations.add(resolve(path.substring(0, endOf(path))));
            }
        }
        for (String path : List.copyOf(interpretations)) {
            String slashed = path.indexOf('\\') < 0 ? path : resolve(path.replace('\\', '/'));
            interpretations.add(slashed);
            interpretations.add(withoutParameters(path));
            interpretations.add(withoutParameters(slashed));
        }
        return interpretations;
    }

    private Set<String> decodings() {
        Set<String> decodings = new LinkedHashSet<>(List.of(decoded, normalize(encoded).decoded));
        if (encoded.indexOf(';') >= 0) {
            // Servers remove parameters before decoding, so an encoded slash in a parameter is no separator.
            decodings.add(normalize(withoutParameters(encoded)).decoded);
        }
        return decodings;
    }

    private static String withoutParameters(String path) {
        return path.indexOf(';') < 0
                ? path
                : Arrays.stream(path.split("/", -1)).map(MethodPath::name).collect(Collectors.joining("/"));
    }

    /** Removes the parameters of a segment. */
    private static String name(String segment) {
        int parameters = segment.indexOf(';');
        return parameters < 0 ? segment : segment.substring(0, parameters);
    }

    /**
     * The first percent sign that is not followed by two hexadecimal digits, with the characters after it; null if
     * there is none. Dapr cannot send such a path to an application that speaks HTTP.
     */
    public static @Nullable String invalidEscape(String plain) {
        if (plain.indexOf('%') < 0) {
            return null;
        }
        byte[] bytes = plain.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '%' && !PercentEncoding.isEncoded(bytes, i)) {
                return new String(bytes, i, Math.min(3, bytes.length - i), StandardCharsets.UTF_8);
            }
        }
        return null;
    }

    /**
     * The path in the format of the internal protocol: decoded except for slashes, which would be taken for separators.
     */
    public String toPeerFormat() {
        String lower = encoded.toLowerCase(Locale.ROOT);
        if (!lower.contains("%2f")) {
            return decoded;
        }
        StringBuilder result = new StringBuilder();
        int from = 0;
        for (int slash = lower.indexOf("%2f"); slash >= 0; slash = lower.indexOf("%2f", from)) {
            result.append(decode(encoded.substring(from, slash))).append(encoded, slash, slash + 3);
            from = slash + 3;
        }
        return result.append(decode(encoded.substring(from))).toString();
    }

    private static String decode(String path) {
        if (invalidEscape(path) != null) {
            throw new InvalidMethodException(
                    "method contains a percent sign without two hexadecimal digits: " + quote(path));
        }
        return PercentEncoding.decodePath(path, StandardCharsets.UTF_8);
    }

    /** The position of the first character that ends a path in a URL; the length if there is none. */
    private static int endOf(String path) {
        int end = 0;
        while (end < path.length() && path.charAt(end) != '#' && path.charAt(end) != '?') {
            end++;
        }
        return end;
    }

    private static void check(String decoded, boolean delimitersWereEncoded) {
        for (int i = 0; i < decoded.length(); i++) {
            char c = decoded.charAt(i);
            if (c == 0 || (!delimitersWereEncoded && (c == '#' || c == '?'))) {
                throw new InvalidMethodException("method contains forbidden character: " + quote(decoded));
            } else if (c < 0x20 || c == 0x7f) {
                int position = decoded.substring(0, i).getBytes(StandardCharsets.UTF_8).length;
                throw new InvalidMethodException(
                        "method contains control character at position " + position + ": " + quote(decoded));
            }
        }
    }

    /** Quotes text as Go does, so that it cannot break lines in logs and responses. */
    private static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.chars().forEach(c -> {
            int escape = "\u0007\b\f\n\r\t\u000b\"\\".indexOf(c);
            if (escape >= 0) {
                quoted.append('\\').append("abfnrtv\"\\".charAt(escape));
            } else if (c < 0x20 || c == 0x7f) {
                quoted.append(String.format("\\x%02x", c));
            } else {
                quoted.append((char) c);
            }
        });
        return quoted.append('"').toString();
    }

    private static String resolve(String decoded) {
        if (!decoded.contains(".")) {
            return decoded;
        }
        Deque<String> segments = new ArrayDeque<>();
        String last = "";
        for (String segment : decoded.split("/", -1)) {
            last = name(segment);
            if (last.equals("..")) {
                segments.pollLast();
            } else if (!last.equals(".")) {
                segments.addLast(segment);
            }
        }
        String resolved = String.join("/", segments);
        boolean isFolder = (last.equals(".") || last.equals("..")) && !resolved.isEmpty();
        return withoutLeadingSlashes(isFolder ? resolved + "/" : resolved);
    }

    /** The request line adds one slash. More than one would be lost on the way. */
    private static String withoutLeadingSlashes(String path) {
        int start = 0;
        while (start < path.length() && path.charAt(start) == '/') {
            start++;
        }
        return path.substring(start);
    }

    /**
     * Encodes a path for the request line. Sequences that are already percent-encoded stay unchanged, because Dapr's
     * instances send decoded paths. Removes leading slashes.
     */
    public static String inRequestLine(String path) {
        return encode(withoutLeadingSlashes(path), true);
    }

    /** Percent-encodes a path. With {@code keepEncoded}, what is encoded already stays as it is. */
    public static String encode(String path, boolean keepEncoded) {
        if (isPlain(path)) {
            return path;
        }
        StringBuilder encoded = new StringBuilder(path.length() + 16);
        byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < bytes.length; i++) {
            byte value = bytes[i];
            boolean plain = (value >= 'a' && value <= 'z')
                    || (value >= 'A' && value <= 'Z')
                    || (value >= '0' && value <= '9')
                    || UNRESERVED.indexOf(value) >= 0;
            if (plain || (keepEncoded && PercentEncoding.isEncoded(bytes, i))) {
                encoded.append((char) value);
            } else {
                encoded.append('%')
                        .append(Character.toUpperCase(Character.forDigit(value >> 4 & 0xf, 16)))
                        .append(Character.toUpperCase(Character.forDigit(value & 0xf, 16)));
            }
        }
        return encoded.toString();
    }
}
