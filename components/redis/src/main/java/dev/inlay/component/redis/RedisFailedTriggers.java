package dev.inlay.component.redis;

import com.google.protobuf.ByteString;
import dev.inlay.internal.schedule.Retention;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.job.internal.store.FailedJobs;
import dev.inlay.job.internal.store.FailedTriggerStore;
import dev.inlay.scheduler.FailedTrigger;
import dev.inlay.scheduler.FailedTriggers;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** The failed triggers of a {@link RedisJobStore}. An operation on many is atomic for each page of them. */
final class RedisFailedTriggers implements FailedTriggerStore {

    private static final Logger LOG = LoggerFactory.getLogger(RedisJobStore.class);

    private record Trimmed(int deleted, boolean hasMore) {}

    private final JobScript script;

    RedisFailedTriggers(JobScript script) {
        this.script = script;
    }

    private static String tooOld(Instant now) {
        return JobEncoding.invertedTime(now.minus(Retention.MAX_AGE));
    }

    @Override
    public Mono<FailedTriggers.Page> list(String prefix, int limit, Instant now) {
        int listed = Math.max(0, Math.min(limit, FailedTriggers.MAX_LISTED));
        return script.jobs("listFailed", "", prefix, tooOld(now), listed, FailedJobs.DATA_START)
                .take(listed)
                .map(RedisFailedTriggers::listed)
                .collectList()
                .flatMap(triggers -> script.call("countFailed", prefix, tooOld(now))
                        .map(reply ->
                                new FailedTriggers.Page(Math.max((int) reply.number(), triggers.size()), triggers)));
    }

    private static FailedTrigger listed(StoredJob kept) {
        ByteString data = kept.data();
        return FailedJobs.listed(
                kept.trigger(), JobEncoding.invertedTime(kept.at()), data == null ? null : data.toByteArray());
    }

    @Override
    public Mono<Integer> retry(String prefix, @Nullable String id, Instant now) {
        return change("retry", id, prefix, tooOld(now), JobEncoding.time(now));
    }

    @Override
    public Mono<Integer> discard(String prefix, @Nullable String id, Instant now) {
        return change("discard", id, prefix, tooOld(now));
    }

    private Mono<Integer> change(String operation, @Nullable String id, String... arguments) {
        List<String> all =
                Stream.concat(Stream.of(arguments), Stream.ofNullable(id)).toList();
        return script.pages(operation, "", all, reply -> (int) reply.number()).reduce(0, Integer::sum);
    }

    @Override
    public Mono<Void> trim(String prefix, Retention retention, Instant now) {
        return script.call("trim", prefix, tooOld(now), retention.count(), retention.bytes())
                .map(reply -> new Trimmed((int) reply.number(), reply.flag()))
                .repeat()
                .takeUntil(step -> !step.hasMore())
                .reduce(0, (sum, step) -> sum + step.deleted())
                .doOnNext(TriggerLog::discarded)
                .doOnError(error -> LOG.debug("Old failed triggers cannot be deleted", error))
                .onErrorComplete()
                .then();
    }
}
