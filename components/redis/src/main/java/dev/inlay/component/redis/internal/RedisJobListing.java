package dev.inlay.component.redis.internal;

import com.google.protobuf.ByteString;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.ListedData;
import dev.inlay.internal.job.store.QueueNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import reactor.core.publisher.Mono;

/** The lists of a {@link RedisJobStore}. */
record RedisJobListing(JobScript script) implements JobListing {

    @Override
    public Mono<List<String>> queues(String prefix) {
        return script.call("queues", prefix).map(reply -> {
            List<String> queues = new ArrayList<>();
            while (reply.hasNext()) {
                queues.add(reply.text());
            }
            queues.remove(prefix);
            return queues;
        });
    }

    @Override
    public Mono<List<Listed>> inQueue(String queue, Place from, int limit, boolean withData) {
        Instant time = from.time();
        return read(
                "inQueue",
                queue,
                limit,
                withData,
                time == null ? "" : JobEncoding.time(time),
                from.skipped(),
                QueueNames.isFailed(queue));
    }

    @Override
    public Mono<List<Listed>> inQueues(String prefix, int limit, boolean withData) {
        return read("inQueues", prefix, limit, withData);
    }

    @Override
    public Mono<List<Listed>> withPrefix(String prefix, int limit) {
        return read("withPrefix", prefix, limit, true);
    }

    private Mono<List<Listed>> read(String operation, String range, int limit, boolean withData, Object... more) {
        List<Object> arguments = new ArrayList<>(List.of(range, limit, withData ? ListedData.START : 0));
        arguments.addAll(List.of(more));
        return script.pages(operation, "", arguments, RedisJobListing::listed)
                .concatMapIterable(page -> page, 1)
                .take(limit)
                .collectList();
    }

    private static List<Listed> listed(ScriptReply reply) {
        List<Listed> found = new ArrayList<>();
        while (reply.hasNext()) {
            String queue = reply.text();
            RedisJob job = RedisJob.next(reply);
            Trigger trigger = job.trigger();
            ByteString data = job.data();
            found.add(new Listed(
                    trigger,
                    queue,
                    queue.startsWith(QueueNames.FORMER_FAILED)
                            ? JobEncoding.invertedTime(job.at())
                            : JobEncoding.time(job.at()),
                    ListedData.of(data == null ? null : data.toByteArray(), trigger.dataBytes())));
        }
        return found;
    }

    @Override
    public Mono<Long> count(String queue, int limit) {
        return script.call("countQueue", queue).map(reply -> Math.min(limit, reply.number()));
    }
}
