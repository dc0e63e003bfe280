package dev.inlay.dashboard.internal.page;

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
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The pages of the application {@code shop}, for whose runtime the test answers. */
abstract class EmbeddedPages implements RuntimeTransport {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Override
    public boolean isSingleApplication() {
        return true;
    }

    String get(String path) {
        return answer(HttpVerb.GET, path, Map.of()).body();
    }

    PageResponse submit(String path, Map<String, String> fields) {
        return answer(HttpVerb.POST, path, fields);
    }

    private PageResponse answer(HttpVerb method, String path, Map<String, String> fields) {
        RuntimeApi api = new RuntimeApi(this);
        Instance self = new Instance("", "shop", "self", Instant.EPOCH, "127.0.0.1", 0, 0, 0, null);
        Fleet fleet = new Fleet(() -> List.of(self), api, TimeSource.system());
        fleet.refresh().block(LIMIT);
        MessageHeaders headers =
                MessageHeaders.builder().set("Authorization", "Bearer secret").build();
        Access access = new TokenAccess(
                new ApplicationViewer("ann", true, false), "secret", new TokenAccess.Cookie("session", ""), "");
        Mono<Map<String, String>> form = access.visit(headers, "").map(visit -> {
            Map<String, String> all = new HashMap<>(fields);
            all.putAll(Map.of("token", visit.formToken(), "app", "shop"));
            return all;
        });
        // The time stands still, so the overview waits for its checks also on a busy machine.
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        clock.advanceTimeTo(Instant.now());
        return Dashboard.embedded(fleet, api, TimeSource.of(clock))
                .answer(new PageRequest(method, path, headers, form), access)
                .block(LIMIT);
    }
}
