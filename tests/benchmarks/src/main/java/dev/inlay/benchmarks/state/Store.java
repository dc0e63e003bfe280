package dev.inlay.benchmarks.state;

import dev.inlay.codec.JsonCodec;
import reactor.core.publisher.Mono;

/** A way to a state store. */
public interface Store {

    /** Returns the value; empty if there is none. */
    Mono<?> get(String key);

    Mono<?> save(String key, byte[] value);

    /** Saves the JSON of a value. */
    default Mono<?> saveValue(String key, Object value) {
        return save(key, JsonCodec.standard().encode(value));
    }

    /** Connects the raw client of a server, {@code Redis} or {@code PostgreSQL}. */
    static Store raw(String server, int port) {
        return server.equals(StateBenchmark.REDIS) ? new LettuceState(port) : new JdbcState(port);
    }
}
