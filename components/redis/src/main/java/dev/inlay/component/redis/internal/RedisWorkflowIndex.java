package dev.inlay.component.redis.internal;

import dev.inlay.error.CommonError;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.state.IndexUnusableException;
import dev.inlay.internal.state.WorkflowFilter;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.state.WorkflowRow.Position;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The index of workflows in keys that share a hash tag, so that one script changes them, also in a cluster.
 *
 * <ul>
 *   <li>{@code rows} is a hash by instance id. A value has revision, creation, update, status, name, version, and key and value of each
 *       tag, separated by NUL. A tombstone has only the revision.
 *   <li>{@code terms} is a sorted set in lexical order. A member is a term by which a row is found, NUL, its creation and its id.
 *   <li>{@code tombstones} is a sorted set of ids by the time of their purge.
 * </ul>
 */
final class RedisWorkflowIndex implements WorkflowIndex {

    /** What the keys begin with. */
    static final String MARK = "{inlay.workflows:";

    private static final int VERSION = 1;
    private static final String SEPARATOR = "\0";
    private static final int TIME_DIGITS = 18;

    private final LuaScript script;
    private final Mono<RedisConnection> link;
    private final RedisFailures failures;
    private final List<String> keys;

    /** The matching rows among some candidates. */
    private record Step(List<Position> candidates, List<WorkflowRow> rows) {}

    private RedisWorkflowIndex(LuaScript script, Mono<RedisConnection> link, RedisFailures failures, String app) {
        this.script = script;
        this.link = link;
        this.failures = failures;
        this.keys = Stream.of("rows", "terms", "tombstones", "format")
                .map(name -> MARK + app + "}:" + name)
                .toList();
    }

    /** @param link the connection at the time of its subscription */
    static Mono<WorkflowIndex> open(Mono<RedisConnection> link, RedisFailures failures, String app) {
        // An event loop must not read the file.
        return Mono.fromSupplier(() -> new LuaScript(LuaScript.read("workflows.lua")))
                .subscribeOn(Schedulers.boundedElastic())
                .map(script -> new RedisWorkflowIndex(script, link, failures, app))
                .delayUntil(RedisWorkflowIndex::checkFormat)
                .cast(WorkflowIndex.class);
    }

    private Mono<ScriptReply> checkFormat() {
        return run("format", List.of())
                .doOnNext(reply -> NewerFormatException.check("the key " + keys.get(0), reply.number(), VERSION))
                .onErrorMap(NewerFormatException.class, IndexUnusableException::new);
    }

    private Mono<ScriptReply> run(String operation, List<?> arguments) {
        List<Object> all = new ArrayList<>(List.of(operation));
        all.addAll(arguments);
        return link.flatMap(open -> ScriptReply.of(script, open, keys, all)).onErrorMap(error -> {
            Throwable described = failures.of(CommonError.INTERNAL, error);
            return RedisFailures.isDenied(error) || RedisFailures.isDeniedInScript(error)
                    ? new IndexUnusableException(described)
                    : described;
        });
    }

    /** The fields of those rows and tombstones that exist. */
    private Mono<Map<String, List<String>>> read(List<String> ids) {
        return run("read", ids).map(reply -> {
            Map<String, List<String>> found = new HashMap<>();
            for (String id : ids) {
                String value = reply.text();
                if (!value.isEmpty()) {
                    found.put(id, List.of(value.split(SEPARATOR, -1)));
                }
            }
            return found;
        });
    }

    @Override
    public Mono<Map<String, Long>> revisions(List<String> instanceIds) {
        return read(instanceIds).map(found -> {
            Map<String, Long> revisions = new HashMap<>();
            found.forEach((id, fields) -> revisions.put(id, Long.parseLong(fields.get(0))));
            return revisions;
        });
    }

    @Override
    public Mono<Set<Long>> write(List<Change> changes, Instant now) {
        List<Object> arguments = new ArrayList<>(List.of(now.toEpochMilli()));
        changes.forEach(change -> arguments.addAll(List.of(change.instanceId(), change.expected(), encode(change))));
        return run("write", arguments).map(reply -> {
            Set<Long> applied = new HashSet<>();
            while (reply.hasNext()) {
                applied.add(reply.number());
            }
            return applied;
        });
    }

    private static String encode(Change change) {
        List<String> fields = new ArrayList<>(List.of(Long.toString(change.revision())));
        WorkflowRow row = change.row();
        if (row != null) {
            fields.addAll(List.of(
                    digits(WorkflowRow.micros(row.createdAt())),
                    digits(WorkflowRow.micros(row.updatedAt())),
                    row.status(),
                    row.name(),
                    row.version()));
            row.tags().forEach((key, value) -> fields.addAll(List.of(key, value)));
        }
        return String.join(SEPARATOR, fields);
    }

    private static WorkflowRow decode(String id, List<String> fields) {
        Map<String, String> tags = new HashMap<>();
        for (int i = 6; i < fields.size(); i += 2) {
            tags.put(fields.get(i), fields.get(i + 1));
        }
        return new WorkflowRow(
                id,
                fields.get(4),
                fields.get(5),
                fields.get(3),
                WorkflowRow.instant(Long.parseLong(fields.get(1))),
                WorkflowRow.instant(Long.parseLong(fields.get(2))),
                tags);
    }

    private static String digits(long micros) {
        String text = Long.toString(micros);
        return "0".repeat(TIME_DIGITS - text.length()) + text;
    }

    /** Goes through the rows that meet the most selective condition, in steps that keep Redis responsive. */
    @Override
    public Mono<List<WorkflowRow>> find(WorkflowFilter filter, int limit) {
        return step(filter)
                .expand(step -> step.candidates().size() < MAX_BATCH
                        ? Mono.empty()
                        : step(filter.olderThan(step.candidates().get(MAX_BATCH - 1))))
                .concatMapIterable(Step::rows, 1)
                .take(limit)
                .collectList();
    }

    private Mono<Step> step(WorkflowFilter filter) {
        return candidates(filter)
                .flatMap(positions -> read(positions.stream()
                                .map(Position::instanceId)
                                .toList())
                        .map(found -> {
                            List<WorkflowRow> rows = new ArrayList<>();
                            for (Position position : positions) {
                                List<String> fields = found.getOrDefault(position.instanceId(), List.of());
                                // It may have been purged or replaced since.
                                WorkflowRow row = fields.size() > 1 ? decode(position.instanceId(), fields) : null;
                                if (row != null && row.position().equals(position) && filter.matches(row)) {
                                    rows.add(row);
                                }
                            }
                            return new Step(positions, rows);
                        }));
    }

    private Mono<List<Position>> candidates(WorkflowFilter filter) {
        List<String> anyOf = filter.statuses().isEmpty()
                ? List.of("all")
                : filter.statuses().stream().map(status -> "status:" + status).toList();
        List<Object> arguments = new ArrayList<>(List.of(
                digits(filter.fromMicros()),
                digits(filter.before().micros()) + filter.before().instanceId(),
                MAX_BATCH,
                anyOf.size()));
        arguments.addAll(anyOf);
        if (filter.name() != null) {
            arguments.add("name:" + filter.name());
        }
        filter.tags().forEach(tag -> arguments.add("tag:" + tag));
        return run("candidates", arguments).map(reply -> {
            List<Position> positions = new ArrayList<>();
            while (reply.hasNext()) {
                String text = reply.text();
                positions.add(
                        new Position(Long.parseLong(text.substring(0, TIME_DIGITS)), text.substring(TIME_DIGITS)));
            }
            // If Redis has evicted the rows, the terms of their earlier statuses remain.
            return positions.stream()
                    .distinct()
                    .sorted(Position.NEWEST_FIRST)
                    .limit(MAX_BATCH)
                    .toList();
        });
    }

    @Override
    public Mono<Void> deleteTombstones(Instant before) {
        return run("delete_tombstones", List.of(before.toEpochMilli(), MAX_BATCH))
                .then();
    }
}
