package dev.inlay.internal.network.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.endpoint.ApiServerFixture;
import dev.inlay.internal.network.api.ApiOptions;
import io.netty.handler.codec.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Web pages in a browser cannot call the applications on the same machine. */
class CrossOriginGuardTests {

    private final ApiServerFixture api = new ApiServerFixture();
    private final List<String> called = new ArrayList<>();

    @AfterEach
    void stop() {
        api.close();
    }

    private void start(String origins, @Nullable String token) {
        ApiOptions defaults = ApiServerFixture.options();
        api.application = request -> {
            called.add(request.method());
            return reactor.core.publisher.Mono.just(ApiServerFixture.text("done"));
        };
        api.start(
                new ApiOptions(
                        defaults.listenAddresses(),
                        0,
                        0,
                        null,
                        "",
                        null,
                        token,
                        origins,
                        defaults.maxBodySize(),
                        defaults.readBufferSize(),
                        false),
                builder -> builder);
    }

    private int call(HttpMethod verb, String path, String host, @Nullable String origin, @Nullable String site) {
        Integer status = api.client()
                .headers(headers -> {
                    headers.set("host", host);
                    if (origin != null) {
                        headers.set("origin", origin);
                    }
                    if (site != null) {
                        headers.set("sec-fetch-site", site);
                    }
                })
                .request(verb)
                .uri(path)
                .response()
                .map(response -> response.status().code())
                .block(ApiServerFixture.LIMIT);
        return status == null ? 0 : status;
    }

    @ParameterizedTest
    @CsvSource({
        "POST, localhost:3500, https://evil.example, ",
        "POST, localhost:3500, null, cross-site",
        "POST, localhost:3500, http://localhost:8080, same-site",
        "GET, localhost:3500, , cross-site",
        "GET, localhost:3500, , same-site",
        "GET, evil.example:3500, , ",
        "POST, evil.example:3500, http://evil.example:3500, same-origin",
        "GET, 127.0.0.1.nip.io:3500, , ",
        "OPTIONS, localhost:3500, https://evil.example, "
    })
    void a_page_that_is_not_allowed_can_have_nothing_done(
            String verb, String host, @Nullable String origin, @Nullable String site) {
        start("none", null);

        assertThat(call(HttpMethod.valueOf(verb), "/v1.0/invoke/x/method/m", host, origin, site))
                .isEqualTo(403);
        assertThat(called).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:3500, , ",
        "127.0.0.1:3500, , ",
        "'[::1]:3500', , ",
        "orders:3500, , ",
        "host.docker.internal:3500, , ",
        "localhost:3500, , none",
        "localhost:3500, http://localhost:3500, same-origin",
        "localhost:3500, http://localhost:3000, same-site",
        "api.example.com, https://api.example.com, same-origin"
    })
    void programs_and_the_pages_that_are_allowed_call_as_ever(
            String host, @Nullable String origin, @Nullable String site) {
        start("none,http://localhost:3000,https://api.example.com", null);

        assertThat(call(HttpMethod.POST, "/v1.0/invoke/x/method/m", host, origin, site))
                .isEqualTo(200);
    }

    @Test
    void the_error_tells_how_to_allow_a_page() {
        start("none", null);

        assertThat(api.client()
                        .headers(headers -> headers.set("origin", "http://localhost:3000"))
                        .get()
                        .uri("/v1.0/metadata")
                        .responseContent()
                        .aggregate()
                        .asString()
                        .block(ApiServerFixture.LIMIT))
                .contains("'http://localhost:3000'", "inlay.api.allowed-origins");
    }

    @Test
    void any_host_name_is_accepted_if_a_token_is_required() {
        start("none", "secret");

        assertThat(call(HttpMethod.GET, "/v1.0/metadata", "api.example.com", null, null))
                .isEqualTo(401);
    }

    @Test
    void requests_of_pages_are_rejected_by_default() {
        start("", null);

        assertThat(call(HttpMethod.POST, "/v1.0/invoke/x/method/m", "localhost", "https://any.example", "cross-site"))
                .isEqualTo(403);
        assertThat(call(HttpMethod.GET, "/v1.0/metadata", "any.example", null, null))
                .isEqualTo(403);
        assertThat(called).isEmpty();
    }
}
