package dev.inlay.component.redis.internal;

import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.KeyRange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The documents of a {@link RedisJobStore}. */
record RedisJobDocuments(JobScript script) implements DocumentStore {

    @Override
    public Mono<List<Document>> read(KeyRange range, int limit) {
        return script.call("readDocuments", range.from(), range.to(), limit).map(reply -> {
            List<Document> found = new ArrayList<>();
            while (reply.hasNext()) {
                found.add(new Document(reply.text(), reply.text()));
            }
            return found;
        });
    }

    @Override
    public Mono<Boolean> write(String key, @Nullable String expected, String content, Instant expiry) {
        List<Object> arguments = new ArrayList<>(List.of(key, content, expiry.toEpochMilli()));
        if (expected != null) {
            arguments.add(expected);
        }
        return script.call("writeDocument", arguments).map(ScriptReply::flag);
    }

    @Override
    public Mono<Void> delete(KeyRange range) {
        return inPages(script.call("deleteDocuments", range.from(), range.to()));
    }

    @Override
    public Mono<Void> expire(Instant now) {
        return inPages(script.call("expireDocuments", now.toEpochMilli()));
    }

    private static Mono<Void> inPages(Mono<ScriptReply> page) {
        return page.repeat().takeUntil(reply -> !reply.flag()).then();
    }
}
