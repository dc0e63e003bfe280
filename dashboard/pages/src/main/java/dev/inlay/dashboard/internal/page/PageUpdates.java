package dev.inlay.dashboard.internal.page;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sends the content of an open page as server-sent events. Without an event, the page says that it is not up to date. */
final class PageUpdates {

    static final String MEDIA_TYPE = "text/event-stream";

    private static final Logger LOG = LoggerFactory.getLogger(PageUpdates.class);
    private static final Duration STREAM_INTERVAL = Duration.ofSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private PageUpdates() {}

    /** @param content is subscribed to for each update */
    static PageResponse stream(Mono<String> content, TimeSource time) {
        return PageResponse.of(200, MEDIA_TYPE, "")
                .followedBy(Flux.interval(Duration.ZERO, STREAM_INTERVAL, time.scheduler())
                        .onBackpressureDrop()
                        .concatMap(tick -> content, 1)
                        .distinctUntilChanged()
                        .doOnError(PageUpdates::log)
                        .onErrorComplete()
                        .map(PageUpdates::event));
    }

    /**
     * Sends one event, after which the browser reconnects. So an open page holds no thread of the application, does not delay its
     * shutdown, passes buffering proxies, and is authenticated again for each update.
     */
    static Mono<PageResponse> poll(Mono<String> content) {
        return content.map(PageUpdates::event)
                .doOnError(PageUpdates::log)
                .onErrorReturn("\n")
                .map(event -> PageResponse.of(200, MEDIA_TYPE, "retry: " + POLL_INTERVAL.toMillis() + "\n" + event));
    }

    /** Not as a warning, because the browser repeats its request every few seconds. A reload shows and logs the error. */
    private static void log(Throwable error) {
        LOG.debug("A page of the dashboard cannot be updated", error);
    }

    private static String event(String html) {
        return "data: " + html.replace("\r", "").replace("\n", "\ndata: ") + "\n\n";
    }
}
