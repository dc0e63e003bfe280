package dev.inlay.internal.network.identity;

import dev.inlay.internal.identity.Svid;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The response of sentry. {@code toString} omits the tokens.
 *
 * @param trustAnchors the current trust anchors as PEM; empty if sentry sent none
 * @param jwt the token for the trust domain and all audiences; null if sentry issues none
 * @param audienceJwts a token for each requested audience
 * @param jwtExpiry when the token expires; null if there is none
 */
public record IssuedIdentity(
        Svid svid,
        String trustAnchors,
        @Nullable String jwt,
        Map<String, String> audienceJwts,
        @Nullable Instant jwtExpiry) {

    /** Protects sentry from programs whose clock is ahead. For them, every certificate seems to be expired. */
    private static final Duration MIN_DELAY = Duration.ofMillis(400);

    public IssuedIdentity {
        audienceJwts = Map.copyOf(audienceJwts);
    }

    /**
     * When to request the next one: after half of the validity of the certificate or the token, whichever is earlier.
     * If the certificate's validity starts long before it is issued, half of the remaining time counts.
     */
    Instant renewAt(Instant issued) {
        Instant half = halfBetween(svid.notBefore(), svid.notAfter());
        if (!half.isAfter(issued)) {
            half = halfBetween(issued, svid.notAfter());
        }
        if (jwtExpiry != null && halfBetween(issued, jwtExpiry).isBefore(half)) {
            half = halfBetween(issued, jwtExpiry);
        }
        Instant soonest = issued.plus(MIN_DELAY);
        return half.isBefore(soonest) ? soonest : half;
    }

    private static Instant halfBetween(Instant begin, Instant end) {
        return begin.plus(Duration.between(begin, end).dividedBy(2));
    }

    @Override
    public String toString() {
        return svid.toString();
    }
}
