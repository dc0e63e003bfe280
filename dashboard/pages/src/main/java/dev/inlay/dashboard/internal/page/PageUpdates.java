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

    private static final Duration LIST_INTERVAL = Duration.ofSeconds(5);

    /** An open list pauses this many times as long as it took to read, so that a slow search does not keep the database busy. */
    private static final int LIST_PAUSE_FACTOR = 20;

    /** @param pause the least time until the next one */
    private record Update(String html, Duration pause) {}

    private PageUpdates() {}

    private static Mono<Update> update(Mono<String> content, boolean isList, TimeSource time) {
        return Mono.defer(() -> {
            long start = time.nanoTime();
            return content.map(html -> new Update(
                    html,
                    isList ? longer(LIST_INTERVAL, time.since(start).multipliedBy(LIST_PAUSE_FACTOR)) : Duration.ZERO));
        });
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    /** @param content is subscribed to for each update */
    static PageResponse stream(Mono<String> content, boolean isList, TimeSource time) {
        return PageResponse.of(200, MEDIA_TYPE, "")
                .followedBy(Flux.interval(Duration.ZERO, STREAM_INTERVAL, time.scheduler())
                        .onBackpressureDrop()
                        .concatMap(
                                tick -> update(content, isList, time).flatMapMany(update -> Mono.just(update.html())
                                        .concatWith(Mono.delay(update.pause(), time.scheduler())
                                                .then(Mono.empty()))),
                                1)
                        .distinctUntilChanged()
                        .doOnError(PageUpdates::log)
                        .onErrorComplete()
                        .map(PageUpdates::event));
    }

    /**
     * Sends one event, after which the browser reconnects. So an open page holds no thread of the application, does not delay its
     * shutdown, passes buffering proxies, and is authenticated again for each update.
     */
    static Mono<PageResponse> poll(Mono<String> content, boolean isList, TimeSource time) {
        return update(content, isList, time)
                .map(update -> retry(update.pause()) + event(update.html()))
                .doOnError(PageUpdates::log)
                .onErrorReturn(retry(Duration.ZERO) + "\n")
                .map(body -> PageResponse.of(200, MEDIA_TYPE, body));
    }

    private static String retry(Duration pause) {
        return "retry: " + longer(POLL_INTERVAL, pause).toMillis() + "\n";
    }

    /** Not as a warning, because the browser repeats its request every few seconds. A reload shows and logs the error. */
    private static void log(Throwable error) {
        LOG.debug("A page of the dashboard cannot be updated", error);
    }

    private static String event(String html) {
        return "data: " + html.replace("\r", "").replace("\n", "\ndata: ") + "\n\n";
    }
}
