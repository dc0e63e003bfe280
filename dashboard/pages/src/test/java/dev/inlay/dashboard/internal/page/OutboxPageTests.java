package dev.inlay.dashboard.internal.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.instance.RuntimeTransport;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.dashboard.internal.viewer.ApplicationViewer;
import dev.inlay.dashboard.internal.viewer.TokenAccess;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class OutboxPageTests implements RuntimeTransport {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Map<String, String> ANSWERS = Map.of(
            "GET /v1.0/metadata", "{'id':'shop'}",
            "GET /status", "{'outbox':{'waiting':3,'lagSeconds':90,'rejected':2}}",
            "GET /outbox", """
                {'messages':[
                {'id':'0-1','destination':'inlay:workflows','topic':'','key':'<i>order','created':'2026-01-01T00:00:00Z','reason':'<i>ended','isDeadLetter':true},
                {'id':'0-2','destination':'pubsub','topic':'<i>orders','key':'','created':'2026-01-01T00:00:00Z','reason':'too large','isDeadLetter':false}]}
                """,
            "POST /outbox/0-1", "{'found':true}",
            "DELETE /outbox/0-2", "{'found':true}");

    private final MessageHeaders headers =
            MessageHeaders.builder().set("Authorization", "Bearer secret").build();
    private final Access access = new TokenAccess(
            new ApplicationViewer("ann", true, false), "secret", new TokenAccess.Cookie("session", ""), "");
    private PageRoutes routes;

    @Override
    public Mono<RuntimeApi.Answer> exchange(Request request) {
        String body = ANSWERS.getOrDefault(request.method() + " " + request.path(), "{}");
        return Mono.just(new RuntimeApi.Answer(200, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8), null));
    }

    @Override
    public boolean isSingleApplication() {
        return true;
    }

    @BeforeEach
    void createPages() {
        RuntimeApi api = new RuntimeApi(this);
        Instance self = new Instance("", "shop", "self", Instant.EPOCH, "127.0.0.1", 0, 0, 0, null);
        Fleet fleet = new Fleet(() -> List.of(self), api, TimeSource.system());
        fleet.refresh().block(LIMIT);
        routes = Dashboard.embedded(fleet, api, TimeSource.system());
    }

    private PageResponse submit(String action, String id) {
        Mono<Map<String, String>> form = access.visit(headers, "")
                .map(visit -> Map.of("token", visit.formToken(), "app", "shop", "action", action, "id", id));
        return routes.answer(new PageRequest(HttpVerb.POST, "/outbox", headers, form), access)
                .block(LIMIT);
    }

    @Test
    void undeliveredMessagesAreListedAsTextAndOnlyADeadLetterCanBeDeliveredAgain() {
        String page = routes.answer(new PageRequest(HttpVerb.GET, "/outbox", headers, Mono.empty()), access)
                .block(LIMIT)
                .body();

        assertThat(page)
                .contains("./workflow?app=shop&amp;id=%3Ci%3Eorder", "&lt;i&gt;ended", "&lt;i&gt;orders", "1 min 30 s")
                .containsOnlyOnce("Deliver again")
                .containsOnlyOnce("retried every minute")
                .doesNotContain("<i>");
    }

    @Test
    void aChangeReturnsToThePageUnlessTheMessageIsGone() {
        assertThat(List.of(submit("retry", "0-1"), submit("discard", "0-2")))
                .allSatisfy(done -> assertThat(done.headers().first("Location")).isEqualTo("./outbox"));
        assertThat(submit("retry", "0-3").body()).contains("delivered or removed in the meantime");
    }
}
