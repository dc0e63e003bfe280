package dev.inlay.internal.network.oauth;

import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.token.AccessTokenType;
import com.nimbusds.oauth2.sdk.token.BearerAccessToken;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import net.minidev.json.JSONObject;
import org.jspecify.annotations.Nullable;

/** The response of a token endpoint, successful or not. */
public final class TokenReply {

    private final JSONObject document;

    private TokenReply(JSONObject document) {
        this.document = document;
    }

    /** Never fails: a body that cannot be read has no token. */
    public static TokenReply parse(byte[] body) {
        return new TokenReply(Documents.jsonOrForm(body));
    }

    /**
     * An access token.
     *
     * @param type in its usual spelling: providers use any case, some applications do not
     * @param lifetime null if the provider specifies none that is positive
     */
    public record AccessToken(
            String type, String value, @Nullable Duration lifetime) {

        @Override
        public String toString() {
            return "an access token";
        }
    }

    /** Null if there is none. */
    public @Nullable AccessToken accessToken() {
        JSONObject members = Documents.select(document, "access_token");
        // Providers omit the type, or have one of their own.
        members.put("token_type", AccessTokenType.BEARER.getValue());
        String seconds = text("expires_in");
        if (seconds.matches("[1-9]\\d{0,9}(\\.\\d+)?")) {
            members.put("expires_in", Double.valueOf(seconds));
        }
        try {
            BearerAccessToken token = BearerAccessToken.parse(members);
            long lifetime = token.getLifetime();
            return new AccessToken(type(), token.getValue(), lifetime > 0 ? Duration.ofSeconds(lifetime) : null);
        } catch (ParseException | IllegalArgumentException e) {
            return null;
        }
    }

    private String type() {
        String type = text("token_type");
        return switch (type.toLowerCase(Locale.ROOT)) {
            case "", "bearer" -> "Bearer";
            case "mac" -> "MAC";
            case "basic" -> "Basic";
            default -> type;
        };
    }

    /** The id token as it was sent; empty if there is none. */
    public String idToken() {
        return text("id_token");
    }

    /** The error code, such as {@code invalid_client}; empty if there is none. */
    public String error() {
        return Objects.requireNonNullElse(errorObject().getCode(), "");
    }

    /** The provider's explanation of the error; empty if there is none. */
    public String errorDescription() {
        return Objects.requireNonNullElse(errorObject().getDescription(), "");
    }

    private ErrorObject errorObject() {
        return ErrorObject.parse(Documents.select(document, "error", "error_description"));
    }

    private String text(String name) {
        return Objects.toString(document.get(name), "");
    }
}
