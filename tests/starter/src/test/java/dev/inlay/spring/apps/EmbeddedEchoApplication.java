package dev.inlay.spring.apps;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.testkit.internal.wire.EchoApplication;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.reactive.function.server.RequestPredicates;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/** Responds like {@link EchoApplication}, but with the runtime in the same process. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class EmbeddedEchoApplication {

    /** @param actorTypes the actor types that the application hosts */
    @Bean
    RouterFunction<ServerResponse> echo(@Value("${actors:}") List<String> actorTypes) {
        return RouterFunctions.route(
                        RequestPredicates.GET("/dapr/config"),
                        request -> ServerResponse.ok().bodyValue(Map.of("entities", actorTypes)))
                .andRoute(RequestPredicates.all(), EmbeddedEchoApplication::respond);
    }

    /** Uses no scheduler and no placement unless the test has them, as a sidecar does. */
    @Bean
    InlayRuntimeCustomizer controlPlane(
            @Value("${scheduler:}") String scheduler, @Value("${placement:}") String placement) {
        return builder -> RuntimeBuilder.of(builder)
                .scheduler(ServiceAddresses.parse(scheduler))
                .placement(ServiceAddresses.parse(placement));
    }

    private static Mono<ServerResponse> respond(ServerRequest request) {
        String path = request.uri().getRawPath();
        int status = EchoApplication.statusOf(path);
        if (status > 0) {
            ServerResponse.BodyBuilder response =
                    ServerResponse.status(status).header("x-app", "1").contentType(MediaType.APPLICATION_JSON);
            return status == 204 ? response.build() : response.bodyValue("{\"app\":\"says\"}");
        }
        return request.bodyToMono(byte[].class)
                .defaultIfEmpty(new byte[0])
                .flatMap(body -> ServerResponse.ok()
                        .contentType(MediaType.APPLICATION_JSON)
                        .bodyValue(JsonCodec.standard()
                                .encode(describe(request, new String(body, StandardCharsets.ISO_8859_1)))));
    }

    private static Map<String, Object> describe(ServerRequest request, String body) {
        String query = request.uri().getRawQuery();
        Map<String, Object> description = new LinkedHashMap<>();
        description.put("method", request.method().name());
        description.put("path", request.uri().getRawPath() + (query == null ? "" : "?" + query));
        description.put("headers", fields(request.headers().asHttpHeaders()));
        description.put("body", body);
        return description;
    }

    private static Map<String, String> fields(HttpHeaders headers) {
        Map<String, String> fields = new TreeMap<>();
        headers.forEach((name, values) ->
                fields.merge(name.toLowerCase(Locale.ROOT), String.join(", ", values), (a, b) -> a + ", " + b));
        return fields;
    }
}
