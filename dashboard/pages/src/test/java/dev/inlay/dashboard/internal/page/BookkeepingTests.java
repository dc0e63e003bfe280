package dev.inlay.dashboard.internal.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.instance.RuntimeTransport;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.dashboard.internal.viewer.ApplicationViewer;
import dev.inlay.dashboard.internal.viewer.TokenAccess;
import dev.inlay.time.TimeSource;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** What Inlay keeps for itself is not shown as the application's. */
class BookkeepingTests implements RuntimeTransport {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Map<String, String> ANSWERS = Map.of(
            "/v1.0/metadata", """
                {'id':'shop','actorRuntime':{'activeActors':[{'type':'Cart'}]},'components':[
                {'name':'statestore','type':'state.postgresql','capabilities':['ACTOR']},
                {'name':'inlay-cluster','type':'cluster.postgresql'}]}
                """,
            "/v1.0-alpha1/state/statestore/keys", """
                {'keys':['Cart||7||inlay.activation','Cart||7||inlay-outbox','Cart||7||inlay-reminders','Cart||7||inlay-wood']}
                """,
            "/v1.0/actors/Cart/7/state/inlay-wood", "'walnut'");

    @Override
    public Mono<RuntimeApi.Answer> exchange(Request request) {
        String body = ANSWERS.getOrDefault(request.path().replaceFirst("\\?.*", ""), "{}");
        return Mono.just(new RuntimeApi.Answer(200, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8), null));
    }

    @Override
    public boolean isSingleApplication() {
        return true;
    }

    private String get(String path) {
        RuntimeApi api = new RuntimeApi(this);
        Instance self = new Instance("", "shop", "self", Instant.EPOCH, "127.0.0.1", 0, 0, 0, null);
        Fleet fleet = new Fleet(() -> List.of(self), api, TimeSource.system());
        fleet.refresh().block(LIMIT);
        HttpHeaders headers = new DefaultHttpHeaders().set("Authorization", "Bearer secret");
        Access access = new TokenAccess(
                new ApplicationViewer("ann", true, false), "secret", new TokenAccess.Cookie("session", ""), "");
        return Dashboard.embedded(fleet, api, TimeSource.system())
                .answer(new PageRequest(HttpMethod.GET, path, headers, Mono.empty()), access)
                .block(LIMIT)
                .body();
    }

    @Test
    void theStateOfAnActorHasOnlyTheKeysOfTheApplication() {
        assertThat(get("/actors?actor=7&list=true"))
                .contains("inlay-wood", "walnut")
                .doesNotContain("inlay.activation", "inlay-outbox", "inlay-reminders");
    }

    @Test
    void theStoreOfTheClusterIsNoComponentOfTheApplication() {
        assertThat(List.of("/components", "/applications/shop"))
                .allSatisfy(path -> assertThat(get(path)).contains("statestore").doesNotContain("inlay-cluster"));
    }
}
