package dev.inlay.e2e;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The dashboard of the cluster, as {@code inlay dashboard -k} opens it. */
final class Dashboard implements AutoCloseable {

    private static final Pattern LINK = Pattern.compile("(http://localhost:\\d+)(/login\\?t=\\S+)");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Process process;
    private final String address;
    private final HttpClient browser = HttpClient.newBuilder()
            .cookieHandler(new CookieManager())
            .followRedirects(HttpClient.Redirect.ALWAYS)
            .build();

    private Dashboard(Process process, String address) {
        this.process = process;
        this.address = address;
    }

    /** Starts the command, and signs in with the link that it prints. */
    static Dashboard open() {
        Path output = Cli.outputFile();
        Process process = Cli.start(output, "dashboard", "-k", "-p", "0");
        Matcher link = await().atMost(TIMEOUT)
                .until(
                        () -> {
                            if (!process.isAlive()) {
                                throw new IllegalStateException(
                                        "inlay dashboard -k has ended: " + Cluster.read(output));
                            }
                            return LINK.matcher(Cluster.read(output));
                        },
                        Matcher::find);
        Dashboard dashboard = new Dashboard(process, link.group(1));
        dashboard.get(link.group(2));
        return dashboard;
    }

    /** The content of a page. */
    String get(String path) {
        return send(HttpRequest.newBuilder(URI.create(address + path)));
    }

    /** The content of a page for the owner of a token. */
    String get(String path, String token) {
        return send(HttpRequest.newBuilder(URI.create(address + path)).header("Authorization", "Bearer " + token));
    }

    private String send(HttpRequest.Builder request) {
        try {
            return browser.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException e) {
            throw new IllegalStateException("the dashboard does not answer: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
    }
}
