package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.instance.RuntimeTransport;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.internal.support.ErrorMessages;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Passes the requests of the commands with {@code --url} to the runtime of the application that serves the dashboard. A
 * change arrives as a form, so that it passes the same CSRF protection as one of a browser. An answer is wrapped, so that the command can
 * tell it from those of the application's security.
 */
record CommandRelay(RuntimeApi api) {

    static final String PATH = "/api";

    private static final Logger LOG = LoggerFactory.getLogger(CommandRelay.class);
    private static final InetSocketAddress UNUSED_ADDRESS = InetSocketAddress.createUnresolved("localhost", 0);

    /** A forced purge waits several times for a worker or its store. */
    private static final Duration TIMEOUT = Duration.ofSeconds(110);

    /** Only printable characters, so that a path cannot forge a line of the log. */
    private static final Pattern ROUTES = Pattern.compile(
            "(?![^?]*/\\.\\.([/?]|$))/(v1\\.0/(metadata|workflows)|v1\\.0-alpha1/(workflows|jobs|failed-triggers))([/?][!-~]*)?");

    /** Without a path, the result has the fields that a change must contain. */
    Mono<Object> read(Access.Visit visit, Map<String, String> query) {
        String path = query.get("path");
        if (path != null) {
            return send(HttpVerb.GET, path, "");
        }
        Map<String, String> fields = new HashMap<>(visit.formFields());
        fields.put("token", visit.formToken());
        return Mono.just(Map.of("fields", fields, "mayChange", visit.viewer().mayChange()));
    }

    Mono<Object> change(PageParameters form) {
        HttpVerb method = form.raw("method").equals("DELETE") ? HttpVerb.DELETE : HttpVerb.POST;
        String path = form.raw("path");
        Mono<Object> answer = send(method, path, form.raw("body"));
        LOG.info(
                "{} asked with a command through the dashboard for {} {}",
                form.viewer().name(),
                method,
                path);
        return answer;
    }

    private Mono<Object> send(HttpVerb method, String path, String body) {
        if (!ROUTES.matcher(path).matches()) {
            throw new IllegalArgumentException(
                    "The commands have no such route (expected: one for workflows or jobs).");
        }
        return api.exchange(new RuntimeTransport.Request(
                        method, UNUSED_ADDRESS, path, Map.of(), body.getBytes(StandardCharsets.UTF_8), TIMEOUT))
                .map(answer -> wrapped(answer.status(), answer.text()))
                .onErrorResume(error -> Mono.just(wrapped(504, ErrorMessages.of(error))));
    }

    private static Object wrapped(int status, String body) {
        return Map.of("status", status, "body", body);
    }
}
