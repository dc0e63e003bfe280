package dev.inlay.component.redis.internal;

import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.job.store.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import reactor.core.publisher.Mono;

/** The members and documents of a cluster in Redis. Each operation is one call of {@code members.lua}, which describes the keys. */
final class RedisClusterStore implements ClusterStore {

    /** Of all keys, also those of jobs. */
    private static final int FORMAT = 1;

    private final ComponentLink link;

    /** The data of jobs must not delay the renewal of a lease. */
    private final ComponentLink jobLink;

    private final ClusterKeyNames names;
    private final List<String> keys;

    RedisClusterStore(ComponentLink link, ClusterKeyNames names) {
        this.link = link;
        this.jobLink = new ComponentLink(link);
        this.names = names;
        this.keys = List.of(
                names.shared("members"), names.shared("leases"), names.shared("documents"), names.shared("format"));
    }

    @Override
    public Mono<Void> init() {
        return link.open(
                        () -> ClusterScripts.MEMBERS,
                        opened -> ScriptReply.of(ClusterScripts.MEMBERS, opened, keys, List.of("format", FORMAT))
                                .doOnNext(reply -> NewerFormatException.check(
                                        "the Redis key " + names.shared("members"), reply.number(), FORMAT)))
                .then(jobLink.openBeside(link));
    }

    private Mono<ScriptReply> run(Object... arguments) {
        return link.use(open -> ScriptReply.of(ClusterScripts.MEMBERS, open, keys, List.of(arguments)));
    }

    @Override
    public Mono<Boolean> put(String id, String description, Duration lease) {
        return run("put", id, description, lease.toMillis()).map(ScriptReply::flag);
    }

    @Override
    public Mono<Renewal> renew(String id, Duration lease, Acknowledgement acknowledgement) {
        return run("renew", id, lease.toMillis(), acknowledgement.version() + " " + acknowledgement.draining())
                .filter(ScriptReply::hasNext)
                .map(reply -> new Renewal(reply.number(), reply.flag()));
    }

    @Override
    public Mono<Void> remove(String id) {
        return run("remove", id).then();
    }

    @Override
    public Mono<Void> evictExpired() {
        return run("evict").then();
    }

    @Override
    public Mono<Snapshot> list() {
        return run("list").map(reply -> {
            long version = reply.number();
            List<Row> rows = new ArrayList<>();
            while (reply.hasNext()) {
                rows.add(new Row(reply.text(), reply.text(), new Acknowledgement(reply.number(), reply.text())));
            }
            rows.sort(Comparator.comparing(Row::id));
            return new Snapshot(version, rows);
        });
    }

    @Override
    public Mono<Instant> now() {
        return run("now").map(reply -> Instant.EPOCH.plus(reply.number(), ChronoUnit.MICROS));
    }

    @Override
    public Mono<String> document(String name) {
        return run("document", name).filter(ScriptReply::hasNext).map(ScriptReply::text);
    }

    @Override
    public Mono<String> replaceDocument(String name, String expected, String next) {
        return run("replaceDocument", name, expected, next).map(ScriptReply::text);
    }

    @Override
    public JobStore jobs(String namespace, String appId) {
        return new RedisJobStore(new JobScript(jobLink, name -> names.ofApplication(namespace, appId, name)));
    }

    @Override
    public Mono<Void> ping() {
        return link.use(RedisConnection::probeWrites);
    }

    @Override
    public String address() {
        return link.settings().address();
    }

    @Override
    public Mono<Void> close() {
        return jobLink.close().then(link.close());
    }
}
