package dev.inlay.dashboard.internal.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.instance.RuntimeTransport;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class WorkLevelsTests implements RuntimeTransport {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Map<String, String> answers = new HashMap<>(Map.of(
            "/v1.0/metadata", "{'id':'shop','workflows':{'connectedWorkers':1}}",
            "/status", "{'warnings':['unreachable']}",
            "/v1.0-alpha1/subscriptions", "{'subscriptions':[{'waiting':7},{'waiting':1200},{}]}",
            "/v1.0-alpha1/workflows/queues",
                    "{'queues':[{'name':'a','waiting':3},{'name':'b'},{'name':'c','waiting':2}]}"));

    @Override
    public Mono<RuntimeApi.Answer> exchange(Request request) {
        String body = answers.getOrDefault(request.path(), "{}");
        return Mono.just(new RuntimeApi.Answer(200, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8), null));
    }

    @Override
    public boolean isSingleApplication() {
        return true;
    }

    private WorkLevels levels() {
        RuntimeApi api = new RuntimeApi(this);
        Instance self = new Instance("", "shop", "self", Instant.EPOCH, "127.0.0.1", 0, 0, 0, null);
        Fleet fleet = new Fleet(() -> List.of(self), api, TimeSource.system());
        fleet.refresh().block(LIMIT);
        return new WorkLevels(fleet, api, "shop");
    }

    @Test
    void theLargestBacklogCounts() {
        WorkLevels levels = levels();

        assertThat(levels.waitingEvents().block(LIMIT)).isEqualTo(1200);
        assertThat(levels.waitingWorkflows().block(LIMIT)).isEqualTo(3);
        assertThat(levels.clusterWarnings().block(LIMIT)).isEqualTo(1);
    }

    @Test
    void whatIsNotKnownIsNotZero() {
        answers.put("/v1.0/metadata", "{'id':'shop'}");
        answers.put("/v1.0-alpha1/subscriptions", "{'subscriptions':[{'topic':'orders'}]}");
        WorkLevels levels = levels();

        assertThat(levels.waitingEvents().blockOptional(LIMIT)).isEmpty();
        assertThat(levels.waitingWorkflows().blockOptional(LIMIT)).isEmpty();
    }
}
