package dev.inlay.component.redis.internal;

import dev.inlay.internal.job.store.FailedQueues;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.QueueNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import reactor.core.publisher.Mono;

/** The failed triggers of a {@link RedisJobStore}. */
record RedisFailedQueues(JobScript script, JobListing listing) implements FailedQueues {

    @Override
    public Mono<List<JobListing.Listed>> former(String prefix, int limit) {
        return listing.inQueues(QueueNames.FORMER_FAILED + ":" + prefix, limit, false);
    }

    @Override
    public Mono<Boolean> adopt(JobListing.Listed former, String queue) {
        return script.call("adopt", former.queue(), former.trigger().key(), queue, JobEncoding.time(former.at()))
                .map(ScriptReply::flag);
    }

    @Override
    public Mono<List<String>> oldest(String queue, Instant until, int limit) {
        return script.pages("oldest", "", List.of(queue, JobEncoding.time(until), limit), RedisFailedQueues::kept)
                .concatMapIterable(page -> page, 1)
                .take(limit)
                .collectList();
    }

    private static List<String> kept(ScriptReply reply) {
        List<String> found = new ArrayList<>();
        while (reply.hasNext()) {
            found.add(reply.text());
        }
        return found;
    }

    @Override
    public Mono<Boolean> retry(String queue, String key, Instant now) {
        return script.call("retry", queue, key, JobEncoding.time(now)).map(ScriptReply::flag);
    }

    @Override
    public Mono<Boolean> discard(String queue, String key, Instant until) {
        return script.call("discard", queue, key, JobEncoding.time(until)).map(ScriptReply::flag);
    }
}
