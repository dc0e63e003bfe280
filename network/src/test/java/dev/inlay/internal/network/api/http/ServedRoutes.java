package dev.inlay.internal.network.api.http;

import dev.inlay.internal.endpoint.ApiBackend;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/** Lets tests in other packages go through the routes of the API. */
public final class ServedRoutes {

    private ServedRoutes() {}

    /** The verb and the pattern of each route that has a word in its name. */
    public static Stream<Arguments> named(ApiBackend backend, String word) {
        return HttpBlocks.routes(backend.app(), HttpBlocks.of(backend)).stream()
                .filter(route -> route.name().contains(word))
                .flatMap(route -> route.verbs().stream().map(verb -> Arguments.of(verb, "/" + route.pattern())));
    }
}
