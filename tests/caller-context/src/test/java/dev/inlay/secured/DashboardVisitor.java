package dev.inlay.secured;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.http.HttpHeaders;
import org.springframework.web.util.HtmlUtils;

/** Uses the dashboard as a browser does: keeps cookies, follows redirects, and submits the fields of a page. */
final class DashboardVisitor {

    private static final Pattern FORM = Pattern.compile("(?s)<form [^>]*method=\"post\".*?</form>");
    private static final Pattern INPUT = Pattern.compile("<input [^>]*>");

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(new CookieManager())
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();
    private final Map<String, String> headers = new LinkedHashMap<>();
    private final String root;

    DashboardVisitor(String root) {
        this.root = root;
    }

    DashboardVisitor as(String user) {
        return with("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(user, "secret", StandardCharsets.UTF_8));
    }

    DashboardVisitor with(String header, String value) {
        headers.put(header, value);
        return this;
    }

    HttpResponse<String> get(String path) {
        return send(HttpRequest.newBuilder(URI.create(root + path)));
    }

    HttpResponse<String> post(String path, Map<String, String> fields) {
        String form = fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return send(HttpRequest.newBuilder(URI.create(root + path))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    /** The fields of the last form of a page that changes something, with all boxes checked. */
    Map<String, String> fieldsOf(String path) {
        String page = get(path).body();
        String form = FORM.matcher(page)
                .results()
                .reduce((first, last) -> last)
                .map(found -> found.group())
                .orElse("");
        assertThat(form).as(page).isNotEmpty();
        Map<String, String> fields = new LinkedHashMap<>();
        INPUT.matcher(form)
                .results()
                .forEach(input -> fields.put(attribute(input.group(), "name"), attribute(input.group(), "value")));
        fields.remove("");
        return fields;
    }

    private static String attribute(String tag, String name) {
        Matcher value = Pattern.compile(" " + name + "=\"([^\"]*)").matcher(tag);
        return value.find() ? HtmlUtils.htmlUnescape(value.group(1)) : "";
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        headers.forEach(request::header);
        try {
            return client.send(request.timeout(Duration.ofMinutes(1)).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
