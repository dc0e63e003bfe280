package dev.inlay.cli.application;

import dev.inlay.cli.local.ApiConnection;
import dev.inlay.cli.local.ApiResponse;
import dev.inlay.cli.local.FailedRequestException;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reaches the runtime of an application through the dashboard that the application serves. Thread-safe. */
final class DashboardClient implements ApiConnection.Transport {

    private static final String USERNAME = "INLAY_DASHBOARD_USERNAME";
    private static final String PASSWORD = "INLAY_DASHBOARD_PASSWORD";
    private static final String TOKEN = "INLAY_DASHBOARD_TOKEN";
    private static final String LOGIN =
            "(expected: " + USERNAME + " and " + PASSWORD + " for HTTP Basic, or " + TOKEN + ")";
    private static final Pattern URL = Pattern.compile("https?://[\\w.:\\[\\]-]+(/[\\w./~%-]*)?");
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final String url;
    private final String authorization;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .cookieHandler(new CookieManager())
            .build();

    /** The message of the exception does not repeat the URL, which may have a password or a token. */
    DashboardClient(String url, Map<String, String> environment) throws UsageException {
        if (!URL.matcher(url).matches()) {
            throw new UsageException(
                    "--url is invalid (expected: as https://shop.example.com/inlay, without a login or a query)");
        }
        this.url = url.replaceFirst("(/overview)?/*$", "");
        String user = environment.getOrDefault(USERNAME, "");
        String token = environment.getOrDefault(TOKEN, "").strip();
        if (!token.matches("[!-~]*")) {
            throw new UsageException(TOKEN + " is invalid (expected: ASCII without spaces)");
        }
        byte[] login = (user + ":" + environment.getOrDefault(PASSWORD, "")).getBytes(StandardCharsets.UTF_8);
        this.authorization = !token.isEmpty()
                ? "Bearer " + token
                : user.isEmpty() ? "" : "Basic " + Base64.getEncoder().encodeToString(login);
    }

    @Override
    public ApiResponse send(HttpRequest request, byte[] body) throws FailedRequestException {
        String query = request.uri().getRawQuery();
        String path = request.uri().getRawPath() + (query == null ? "" : "?" + query);
        JsonObject answer = request.method().equals("GET")
                ? exchange(to("?path=" + ApiConnection.encode(path)), "status")
                : change(request.method(), path, new String(body, StandardCharsets.UTF_8));
        return new ApiResponse(answer.number("status"), answer.text("body"));
    }

    /** One at a time, because the application may replace its CSRF token with each request. */
    private synchronized JsonObject change(String method, String path, String body) throws FailedRequestException {
        JsonObject visit = exchange(to(""), "fields");
        if (!Boolean.parseBoolean(visit.text("mayChange"))) {
            throw new FailedRequestException(
                    "This user may only read at " + url + " (expected: the role in inlay.dashboard.write-role)");
        }
        Map<Object, Object> fields = new LinkedHashMap<>(visit.object("fields").fields());
        fields.putAll(Map.of("method", method, "path", path, "body", body));
        String form = fields.entrySet().stream()
                .map(field -> ApiConnection.encode(field.getKey().toString()) + "="
                        + ApiConnection.encode(field.getValue().toString()))
                .collect(Collectors.joining("&"));
        return exchange(
                to("").header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(form)),
                "status");
    }

    private HttpRequest.Builder to(String query) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + "/api" + query))
                .header("Accept", "application/json")
                .timeout(TIMEOUT);
        return authorization.isEmpty() ? request : request.header("Authorization", authorization);
    }

    /** @param field one that only an answer of the dashboard has */
    private JsonObject exchange(HttpRequest.Builder request, String field) throws FailedRequestException {
        try {
            HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
            JsonObject answer = JsonApi.json(new ApiResponse(response.statusCode(), response.body()));
            if (response.statusCode() != 200 || !answer.has(field)) {
                throw new FailedRequestException(url + " " + explain(response.statusCode()));
            }
            return answer;
        } catch (HttpTimeoutException e) {
            throw new FailedRequestException(url + " has not answered in time; the request may still take effect");
        } catch (IOException e) {
            throw new FailedRequestException(
                    url + " cannot be reached: " + Objects.requireNonNullElse(e.getMessage(), "no connection"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FailedRequestException("interrupted");
        }
    }

    private static String explain(int status) {
        return switch (status) {
            case 401 -> "needs a login, or does not accept this one " + LOGIN;
            case 403 ->
                "refuses this user (expected: a role of the dashboard; from another machine without Spring Security, inlay.dashboard.token)";
            case 301, 302, 303, 307, 308 ->
                "redirects to another address, or to a login page " + LOGIN
                        + ". A command cannot use a login form, so the application needs httpBasic() or bearer tokens for this path";
            case 200, 404 ->
                "is no dashboard (expected: the application's URL with inlay.dashboard.path, and inlay.dashboard.enabled=true)";
            default -> "answers with status " + status;
        };
    }
}
