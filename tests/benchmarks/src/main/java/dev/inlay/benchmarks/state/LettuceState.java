package dev.inlay.benchmarks.state;

import dev.inlay.benchmarks.rig.RawRedis;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.reactive.RedisReactiveCommands;
import reactor.core.publisher.Mono;

/** Reads and writes Dapr's layout on Redis, a hash with data and version, with Lettuce alone. */
final class LettuceState implements Store {

    /** The least that a write needs: check the version, set the data, increment the version. */
    private static final String WRITE = """
            local version = redis.call('HGET', KEYS[1], 'version')
            if version and ARGV[1] ~= '' and version ~= ARGV[1] then return redis.error_reply('mismatch') end
            redis.call('HSET', KEYS[1], 'data', ARGV[2])
            return redis.call('HINCRBY', KEYS[1], 'version', 1)
            """;

    private static final byte[] ANY_VERSION = {};

    private final RedisReactiveCommands<String, byte[]> commands;
    private final String digest;

    LettuceState(int port) {
        commands = new RawRedis(port).connect();
        digest = String.valueOf(commands.scriptLoad(WRITE).block());
    }

    @Override
    public Mono<?> get(String key) {
        return commands.hgetall("raw||" + key).collectList().filter(fields -> !fields.isEmpty());
    }

    @Override
    public Mono<?> save(String key, byte[] value) {
        return commands.evalsha(digest, ScriptOutputType.INTEGER, new String[] {"raw||" + key}, ANY_VERSION, value)
                .then();
    }
}
