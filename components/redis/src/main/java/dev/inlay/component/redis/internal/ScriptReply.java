package dev.inlay.component.redis.internal;

import io.lettuce.core.output.ValueListOutput;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import reactor.core.publisher.Mono;

/** The reply of a script that takes and returns only strings, because Lua's numbers cannot hold every long. It is read once, in order. */
final class ScriptReply {

    private final Iterator<byte[]> values;

    private ScriptReply(List<byte[]> values) {
        this.values = values.iterator();
    }

    /** @param arguments bytes, or what is sent as its text */
    static Mono<ScriptReply> of(LuaScript script, RedisConnection connection, List<String> keys, List<?> arguments) {
        return script.run(connection, () -> new ValueListOutput<>(RedisConnection.CODEC), keys, command -> {
                    for (Object argument : arguments) {
                        command.add(
                                argument instanceof byte[] bytes
                                        ? bytes
                                        : argument.toString().getBytes(StandardCharsets.UTF_8));
                    }
                })
                .map(ScriptReply::new);
    }

    boolean hasNext() {
        return values.hasNext();
    }

    byte[] bytes() {
        return values.next();
    }

    String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    long number() {
        return Long.parseLong(text());
    }

    boolean flag() {
        return number() != 0;
    }
}
