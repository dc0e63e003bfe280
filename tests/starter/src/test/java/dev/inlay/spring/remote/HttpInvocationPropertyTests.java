package dev.inlay.spring.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.network.ApiServers;
import dev.inlay.spring.apps.ApplicationLauncher;
import java.io.ByteArrayInputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A random request has the same result whether it goes directly to an application, through the HTTP API of the application's runtime, or
 * through two runtimes. WebFlux is called within the process; Tomcat is called over HTTP, as a sidecar calls its application.
 */
@Tag("slow")
class HttpInvocationPropertyTests {

    private static final List<String> VERBS = List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");
    private static final List<String> PATHS = List.of("a", "a/b.c", "a%20b", "Z%C3%BCrich", "a;b=c", "a+b:@,");
    private static final List<String> QUERIES = List.of("", "?a", "?a=1&a=2", "?a=%26+b", "?a=Z%C3%BCrich", "?a=/?&&");
    private static final List<String> VALUES = List.of("1", "a, b", "\"a b\"", "a=b; c", "%41", "", "x".repeat(1500));
    private static final List<String> TYPES =
            List.of("", "application/json", "text/plain;charset=UTF-16", "multipart/mixed;boundary=A");
    private static final List<Integer> SIZES = List.of(0, 0, 1, 1000, 65_536, 65_537, 150_000);
    private static final List<Integer> STATUSES = List.of(200, 200, 201, 302, 404, 418, 500, 503);

    private final Random random = new Random(1);
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void aCallThroughInlayHasTheResultOfADirectCall(@TempDir Path folder) throws Exception {
        try (ApplicationLauncher launcher = new ApplicationLauncher(folder)) {
            List<Instance> instances = List.of(
                    start(launcher, "webflux", WebApplicationType.REACTIVE),
                    start(launcher, "mvc", WebApplicationType.SERVLET));
            for (int i = 0; i < 90; i++) {
                Instance callee = any(instances);
                String target = any(PATHS) + any(QUERIES);
                HttpRequest.Builder request = randomRequest();
                Map<String, Object> direct = resultOf(request, callee.port(), target);
                assertThat(direct.get("x-received")).asString().contains("hash");
                for (Instance caller : instances) {
                    String route = "v1.0/invoke/" + callee.appId() + "/method/" + target;
                    assertThat(resultOf(request, caller.apiPort(), route))
                            .as("call %d, from %s to %s", i, caller.appId(), callee.appId())
                            .containsAllEntriesOf(direct);
                }
            }
        }
    }

    private HttpRequest.Builder randomRequest() {
        String verb = any(VERBS);
        boolean hasBody = verb.startsWith("P") || random.nextInt(4) == 0;
        byte[] body = new byte[hasBody ? any(SIZES) : 0];
        random.nextBytes(body);
        HttpRequest.Builder request = HttpRequest.newBuilder()
                .timeout(Duration.ofMinutes(1))
                .method(
                        verb,
                        body.length > 0 && random.nextInt(3) == 0
                                ? BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body))
                                : BodyPublishers.ofByteArray(body))
                .headers(
                        "x-value",
                        any(VALUES),
                        "X-Value",
                        any(VALUES),
                        "cookie",
                        "a=1",
                        "x-status",
                        "" + any(STATUSES));
        String type = any(TYPES);
        if (!type.isEmpty()) {
            request.header("content-type", type);
        }
        return random.nextInt(3) == 0 ? request.header("x-chunked", "true") : request;
    }

    private Map<String, Object> resultOf(HttpRequest.Builder request, int port, String target) throws Exception {
        HttpResponse<byte[]> response = http.send(
                request.uri(URI.create("http://127.0.0.1:" + port + "/" + target))
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());
        Map<String, Object> result = new TreeMap<>();
        result.put("status", response.statusCode());
        result.put("body", response.body().length + " bytes, hash " + Arrays.hashCode(response.body()));
        for (String name : List.of("x-received", "x-value", "set-cookie", "content-type")) {
            result.put(name, response.headers().allValues(name));
        }
        // A response in chunks may gain a length, and the response to HEAD may omit a length of 0.
        response.headers()
                .firstValue("content-length")
                .filter(length -> !length.equals("0"))
                .ifPresent(length -> result.put("length", length));
        return result;
    }

    private static Instance start(ApplicationLauncher launcher, String appId, WebApplicationType type) {
        ConfigurableApplicationContext context = launcher.start(
                MirrorApplication.class,
                appId,
                type,
                "--inlay.state.embedded=false",
                "--inlay.pubsub.embedded=false",
                "--inlay.api.enabled=true",
                "--inlay.api.http-port=0",
                "--inlay.api.grpc-port=0",
                "--inlay.api.metrics-port=0",
                "--inlay.internal-grpc-port=0");
        return new Instance(
                appId,
                context.getEnvironment().getRequiredProperty("local.server.port", Integer.class),
                ((InetSocketAddress) context.getBean(ApiServers.class)
                                .httpAddresses()
                                .get(0))
                        .getPort());
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private record Instance(String appId, int port, int apiPort) {}
}
