package dev.inlay.component.redis.internal;

import dev.inlay.internal.deadletter.Pages;
import io.lettuce.core.Consumer;
import io.lettuce.core.Limit;
import io.lettuce.core.Range;
import io.lettuce.core.RedisBusyException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.StreamMessage;
import io.lettuce.core.XClaimArgs;
import io.lettuce.core.XGroupCreateArgs;
import io.lettuce.core.XReadArgs.StreamOffset;
import io.lettuce.core.models.stream.PendingMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A consumer group of a topic, which is a stream in Redis. The group knows which messages it has delivered last, and which
 * ones are pending: delivered to a consumer, but not acknowledged.
 *
 * @param link a connection that does not wait for messages
 */
record ConsumerGroup(RedisConnection link, String topic, String name) {

    private static final int PAGE = 1000;

    /** Small, because the sizes of messages are not known before they are read. */
    private static final int PEEK_PAGE = 4;

    /** Trims the topic by a strategy and a threshold, unless a message is pending or not delivered yet. */
    private static final String TRIM_IF_DONE = """
            if redis.call('EXISTS', KEYS[1]) == 0 then return 0 end
            for _, group in ipairs(redis.call('XINFO', 'GROUPS', KEYS[1])) do
              local field = {}
              for i = 1, #group, 2 do field[group[i]] = group[i + 1] end
              if field['name'] == ARGV[1] then
                local last = field['last-delivered-id']
                local rest = redis.call('XRANGE', KEYS[1], last, '+', 'COUNT', 2)
                if field['pending'] > 0 or (#rest > 0 and rest[#rest][1] ~= last) then return 0 end
              end
            end
            return redis.call('XTRIM', KEYS[1], ARGV[2], '~', ARGV[3])
            """;

    /** The number of waiting messages, and the last one that was delivered. Servers before Redis 7 have no lag. */
    private static final String STATUS = """
            if redis.call('EXISTS', KEYS[1]) == 0 then return {} end
            for _, group in ipairs(redis.call('XINFO', 'GROUPS', KEYS[1])) do
              local field = {}
              for i = 1, #group, 2 do field[group[i]] = group[i + 1] end
              if field['name'] == ARGV[1] then
                local last = field['last-delivered-id']
                if field['lag'] then return {field['pending'] + field['lag'], last} end
                local rest = redis.call('XRANGE', KEYS[1], last, '+', 'COUNT', 10001)
                local seen = rest[1] and rest[1][1] == last and 1 or 0
                return {field['pending'] + #rest - seen, last}
              end
            end
            return {}
            """;

    /** Resets the idle time of messages, unless another consumer has taken them over. */
    private static final String KEEP = """
            for i = 3, #ARGV do
              local pending = redis.call('XPENDING', KEYS[1], ARGV[1], ARGV[i], ARGV[i], 1)[1]
              if pending and pending[2] == ARGV[2] then
                redis.call('XCLAIM', KEYS[1], ARGV[1], ARGV[2], 0, ARGV[i], 'JUSTID')
              end
            end
            return 0
            """;

    /**
     * Lets others take over a page of a consumer's messages immediately, and returns its last id if it was full. Without messages, the
     * consumer is deleted.
     */
    private static final String LEAVE = """
            local pending = redis.call('XPENDING', KEYS[1], ARGV[1], ARGV[4], '+', ARGV[5], ARGV[2])
            for _, message in ipairs(pending) do
              redis.call('XCLAIM', KEYS[1], ARGV[1], ARGV[2], 0, message[1], 'IDLE', ARGV[3], 'JUSTID')
            end
            if #pending == 0 and ARGV[4] == '-' then redis.call('XGROUP', 'DELCONSUMER', KEYS[1], ARGV[1], ARGV[2]) end
            return #pending == tonumber(ARGV[5]) and pending[#pending][1]
            """;

    /** Deletes consumers without messages that have crashed. */
    private static final String CLEAN = """
            for _, consumer in ipairs(redis.call('XINFO', 'CONSUMERS', KEYS[1], ARGV[1])) do
              local field = {}
              for i = 1, #consumer, 2 do field[consumer[i]] = consumer[i + 1] end
              if field['pending'] == 0 and field['idle'] > tonumber(ARGV[2]) then
                redis.call('XGROUP', 'DELCONSUMER', KEYS[1], ARGV[1], field['name'])
              end
            end
            return 0
            """;

    /** Has no effect if the group exists. A new one begins with the oldest message of the topic. */
    Mono<Void> create() {
        return link.call(commands ->
                        commands.xgroupCreate(StreamOffset.from(topic, "0"), name, XGroupCreateArgs.Builder.mkstream()))
                .onErrorResume(
                        error -> error instanceof RedisBusyException
                                && String.valueOf(error.getMessage()).startsWith("BUSYGROUP"),
                        exists -> Mono.empty())
                .then();
    }

    /** How many messages are pending or not delivered yet; empty if there is no group. */
    Mono<Long> countWaiting() {
        return status().map(status -> (Long) status.get(0));
    }

    /** The first messages that are pending or not delivered yet. */
    Flux<StreamMessage<String, byte[]>> peek(int limit) {
        Flux<StreamMessage<String, byte[]>> pending = Pages.read(
                        limit,
                        (@Nullable PendingMessage last) -> pending(last == null ? "-" : after(last.getId()), PAGE))
                .concatMap(message -> find(message.getId()), 0);
        Flux<StreamMessage<String, byte[]>> others = status().map(
                        status -> new String((byte[]) status.get(1), StandardCharsets.US_ASCII))
                .flatMapMany(delivered -> Pages.read(
                        limit,
                        (@Nullable StreamMessage<String, byte[]> last) -> range(
                                        after(last == null ? delivered : last.getId()), "+", PEEK_PAGE)
                                .collectList()));
        return pending.concatWith(others).take(limit);
    }

    private Mono<List<Object>> status() {
        return link.call(commands ->
                        commands.<List<Object>>eval(STATUS, ScriptOutputType.MULTI, new String[] {topic}, bytes(name)))
                .filter(status -> !status.isEmpty());
    }

    private Flux<StreamMessage<String, byte[]>> range(String from, String to, int limit) {
        return link.call(commands -> commands.xrange(topic, Range.create(from, to), Limit.from(limit)))
                .flatMapIterable(messages -> messages);
    }

    /** The pending messages in pages, in the order of their publication. */
    Flux<List<PendingMessage>> pending() {
        return pending("-", PAGE)
                .expand(page -> page.size() < PAGE
                        ? Mono.empty()
                        : pending(after(page.get(page.size() - 1).getId()), PAGE));
    }

    private Mono<List<PendingMessage>> pending(String from, int limit) {
        return link.call(commands -> commands.xpending(topic, name, Range.create(from, "+"), Limit.from(limit)));
    }

    /** The ids of the first messages that a consumer has. */
    Mono<List<String>> pendingOf(String consumer, int limit) {
        return link.call(commands -> commands.xpending(
                        topic, Consumer.from(name, consumer), Range.create("-", "+"), Limit.from(limit)))
                .map(pending -> pending.stream().map(PendingMessage::getId).toList());
    }

    Mono<Void> acknowledge(List<String> ids) {
        return link.run(commands -> commands.xack(topic, name, ids.toArray(String[]::new)));
    }

    /** Gives a consumer messages that nobody has worked on for some time. Returns their ids. */
    Mono<List<String>> claim(String consumer, List<String> ids, Duration idle) {
        return ids.isEmpty()
                ? Mono.empty()
                : link.call(commands -> commands.xclaim(
                                topic,
                                Consumer.from(name, consumer),
                                new XClaimArgs().minIdleTime(idle).justid(),
                                ids.toArray(String[]::new)))
                        .map(claimed ->
                                claimed.stream().map(StreamMessage::getId).toList());
    }

    /** Lets a message of a consumer count as idle for the given time. */
    Mono<Void> markIdle(String consumer, String id, Duration idle) {
        return link.run(commands -> commands.xclaim(
                topic,
                Consumer.from(name, consumer),
                new XClaimArgs().idle(idle).justid(),
                id));
    }

    /** Says that a consumer works on messages. Leaves out those that another one has taken over. */
    Mono<Void> keep(String consumer, Collection<String> ids) {
        List<byte[]> arguments = new ArrayList<>(List.of(bytes(name), bytes(consumer)));
        ids.forEach(id -> arguments.add(bytes(id)));
        return ids.isEmpty() ? Mono.empty() : run(KEEP, arguments);
    }

    /** Reads a message; empty if the topic does not keep it any more. */
    Mono<StreamMessage<String, byte[]>> find(String id) {
        return range(id, id, 1).next();
    }

    /** Ends a consumer. The messages that it did not acknowledge count as idle for the given time. */
    Mono<Void> leave(String consumer, Duration idle) {
        // In pages, since a script blocks the server, and a backlog has no limit.
        return leave(consumer, idle, "-")
                .expand(last -> leave(consumer, idle, after(last)))
                .then();
    }

    private Mono<String> leave(String consumer, Duration idle, String from) {
        byte[][] arguments = {bytes(name), bytes(consumer), millis(idle), bytes(from), bytes(Integer.toString(PAGE))};
        return link.call(commands ->
                        commands.<byte[]>eval(LEAVE, ScriptOutputType.VALUE, new String[] {topic}, arguments))
                .map(last -> new String(last, StandardCharsets.US_ASCII));
    }

    /** Deletes consumers that have neither messages nor read for some time. */
    Mono<Void> clean(Duration unusedFor) {
        return run(CLEAN, List.of(bytes(name), millis(unusedFor)));
    }

    /** Trims the topic as {@code XTRIM} does, but only if no message waits for this group. */
    Mono<Void> trimIfDone(String strategy, String threshold) {
        return run(TRIM_IF_DONE, List.of(bytes(name), bytes(strategy), bytes(threshold)));
    }

    private Mono<Void> run(String script, List<byte[]> arguments) {
        return link.run(commands -> commands.<Long>eval(
                script, ScriptOutputType.INTEGER, new String[] {topic}, arguments.toArray(byte[][]::new)));
    }

    /** The smallest id that is greater. */
    private static String after(String id) {
        int dash = id.indexOf('-');
        return id.substring(0, dash + 1) + Long.toUnsignedString(Long.parseUnsignedLong(id.substring(dash + 1)) + 1);
    }

    private static byte[] millis(Duration duration) {
        return bytes(Long.toString(duration.toMillis()));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
