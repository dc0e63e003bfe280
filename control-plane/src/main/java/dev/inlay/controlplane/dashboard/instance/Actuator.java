package dev.inlay.controlplane.dashboard.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.instance.RuntimeApi.Answer;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Wraps requests for the endpoint {@code inlaydashboard} of an application's Actuator, and unwraps the answers. Thread-safe. */
public final class Actuator {

    static final String USERNAME = "INLAY_ACTUATOR_USERNAME";
    static final String PASSWORD = "INLAY_ACTUATOR_PASSWORD";
    static final String TOKEN = "INLAY_ACTUATOR_TOKEN";

    private static final String ENDPOINT = "/inlaydashboard";

    private final URI url;
    private final String authorization;
    private final ObjectMapper json = new ObjectMapper();

    /** What is sent to Actuator. */
    record Request(HttpVerb method, String url, Map<String, String> headers, byte @Nullable [] body) {}

    /**
     * @param address of Actuator, as {@code https://shop.example.com/actuator}
     * @param environment returns an empty text for a variable that is not set
     * @throws IllegalArgumentException if the address is invalid; the message does not repeat it, because it may have a password
     */
    public Actuator(String address, UnaryOperator<String> environment) {
        this.url = parse(address.replaceAll("(" + ENDPOINT + ")?/*$", ""));
        String user = environment.apply(USERNAME);
        String token = environment.apply(TOKEN).strip();
        byte[] login = (user + ":" + environment.apply(PASSWORD)).getBytes(StandardCharsets.UTF_8);
        this.authorization = !token.isEmpty()
                ? "Bearer " + token
                : user.isEmpty() ? "" : "Basic " + Base64.getEncoder().encodeToString(login);
    }

    private static URI parse(String address) {
        String invalid = "the address of Actuator is invalid (expected: as https://shop.example.com/actuator)";
        URI url;
        try {
            url = new URI(address);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(invalid);
        }
        String authority = Objects.requireNonNullElse(url.getRawAuthority(), "");
        if (authority.contains("@")) {
            throw new IllegalArgumentException(
                    "the address of Actuator has a login, which other users of this machine can see (expected: "
                            + USERNAME + " and " + PASSWORD + ")");
        } else if (!address.matches("https?://[^?#]+") || authority.isEmpty()) {
            throw new IllegalArgumentException(invalid);
        }
        return url;
    }

    /** Without the endpoint. */
    public URI url() {
        return url;
    }

    Request wrap(HttpVerb method, String path, byte @Nullable [] body) {
        Map<String, String> headers = new HashMap<>(Map.of("Accept", "application/json"));
        if (!authorization.isEmpty()) {
            headers.put("Authorization", authorization);
        }
        if (method.equals(HttpVerb.GET)) {
            return new Request(
                    method, url + ENDPOINT + "?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8), headers, null);
        }
        headers.put("Content-Type", "application/json");
        String wrapped = json.createObjectNode()
                .put("method", method.name())
                .put("path", path)
                .put("body", body == null ? "" : new String(body, StandardCharsets.UTF_8))
                .toString();
        return new Request(HttpVerb.POST, url + ENDPOINT, headers, wrapped.getBytes(StandardCharsets.UTF_8));
    }

    /** @throws IllegalStateException if the answer is not the runtime's, with a message for the viewer */
    Answer unwrap(Request request, Answer outer) {
        JsonNode wrapped = outer.status() == 200 ? read(outer) : json.missingNode();
        if (!wrapped.path("status").isInt()) {
            throw new IllegalStateException(
                    url + " " + explain(outer.status(), !request.method().equals(HttpVerb.GET)));
        }
        return new Answer(
                wrapped.path("status").asInt(),
                wrapped.has("json")
                        ? wrapped.path("json").toString().getBytes(StandardCharsets.UTF_8)
                        : Base64.getDecoder().decode(wrapped.path("body").asText()),
                null);
    }

    private JsonNode read(Answer answer) {
        try {
            return json.readTree(answer.body());
        } catch (IOException loginPage) {
            return json.missingNode();
        }
    }

    private static String explain(int status, boolean isChange) {
        String login = "(expected: " + USERNAME + " and " + PASSWORD + " for HTTP Basic, or " + TOKEN + ")";
        if (isChange && (status == 401 || status == 403)) {
            return "refuses changes with status " + status
                    + " (expected: a user who may POST to the endpoint inlaydashboard, without a CSRF token)";
        } else if (isChange && (status == 404 || status == 405)) {
            return "is read-only (to allow changes: management.endpoint.inlaydashboard.access=unrestricted)";
        }
        return switch (status) {
            case 400 ->
                "refuses the request, as it does if it asks for no login (expected: Spring Security protects the endpoint inlaydashboard)";
            case 401 -> "needs a login, or does not accept this one " + login;
            case 403 -> "refuses this user, or needs a login " + login;
            case 301, 302, 303, 307, 308 -> "redirects to another address, or to a login page " + login;
            case 200, 404 ->
                "has no endpoint inlaydashboard (expected: the address of Actuator, management.endpoint.inlaydashboard.access, and the endpoint in management.endpoints.web.exposure.include)";
            default -> "answers with status " + status;
        };
    }
}
