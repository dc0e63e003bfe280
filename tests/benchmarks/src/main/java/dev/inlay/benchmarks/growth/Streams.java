package dev.inlay.benchmarks.growth;

import dev.inlay.benchmarks.rig.Payloads;
import dev.inlay.benchmarks.rig.Redis;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.reactive.RedisReactiveCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** Adds events to the streams of a Redis without a sidecar. */
final class Streams implements AutoCloseable {

    private static final String DATA = new String(Payloads.order(Payloads.SMALL), StandardCharsets.UTF_8);
    private static final Pattern ID = Pattern.compile("\"id\":\"(event-[^\"]+)\"");

    /** A script is atomic, so no subscriber gets an event before all are there. */
    private static final String ADD = """
            for _, topic in ipairs(KEYS) do
              for number = 1, tonumber(ARGV[1]) do
                redis.call('XADD', topic, '*', 'data', '{"specversion":"1.0","type":"order","source":"shop","id":"event-'
                  .. topic .. '-' .. number .. '","datacontenttype":"application/json","data":' .. ARGV[2] .. '}')
              end
            end
            return 0""";

    private final RedisClient client;
    private final RedisReactiveCommands<String, byte[]> commands;

    Streams(Redis redis) {
        client = RedisClient.create(RedisURI.create("127.0.0.1", redis.port()));
        commands = client.connect(RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE))
                .reactive();
    }

    @Override
    public void close() {
        client.shutdown();
    }

    /** Adds this many CloudEvents of 1 KiB to each topic. */
    void add(List<String> topics, int count) {
        commands.eval(
                        ADD,
                        ScriptOutputType.INTEGER,
                        topics.toArray(String[]::new),
                        Payloads.utf8(Integer.toString(count)),
                        Payloads.utf8(DATA))
                .blockLast(Measurements.LIMIT);
    }

    /** Returns the id of an event that was added. */
    static String id(byte[] event) {
        return ID.matcher(new String(event, StandardCharsets.UTF_8))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
