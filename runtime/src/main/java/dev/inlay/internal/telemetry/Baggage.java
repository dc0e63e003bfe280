package dev.inlay.internal.telemetry;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates W3C baggage. Malformed baggage is rejected, because otherwise it would be dropped silently later on. */
public final class Baggage {

    /** A list member: a token, a percent-encoded value, and any properties. */
    private static final Pattern MEMBER =
            Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+\\s*=\\s*[!#-+\\--:<-\\[\\]-~]*(\\s*;[^,]*)?");

    private Baggage() {}

    /** The error in the header's value, as daprd words it; null if it is valid or absent. */
    public static @Nullable String fault(@Nullable String value) {
        if (value == null) {
            return null;
        }
        for (String member : value.split(",", -1)) {
            if (!MEMBER.matcher(member.strip()).matches()) {
                return "invalid baggage header: invalid baggage list-member: \"" + member + "\"";
            }
        }
        return null;
    }
}
