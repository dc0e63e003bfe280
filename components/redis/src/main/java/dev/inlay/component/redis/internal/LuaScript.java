package dev.inlay.component.redis.internal;

import io.lettuce.core.RedisNoScriptException;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.output.IntegerOutput;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * The Lua scripts that apply all changes. Redis runs a script without interruption, so the ETag check and the write, or
 * a whole transaction, are atomic.
 *
 * <p>A script is called by its digest. Its text is sent only if the server does not know it yet.
 */
final class LuaScript {

    /** Writes one hash. */
    static final LuaScript SET = new LuaScript(read("set.lua"));

    /** Checks expected values and applies any changes, all or none. */
    static final LuaScript TRANSACT = new LuaScript(read("transact.lua"));

    /** Writes one hash if one expected value is present, and replaces that value. */
    static final LuaScript FENCED_SET = new LuaScript(withTransact("fenced-set.lua"));

    /** The first step of a {@link ClusterJournal}. */
    static final LuaScript COMMIT = new LuaScript(withTransact("commit.lua"));

    /** The second step, for each key. */
    static final LuaScript APPLY = new LuaScript(withTransact("apply.lua"));

    /** The last step. */
    static final LuaScript FINISH = new LuaScript(read("finish.lua"));
    /** Acquires a lock. */
    static final LuaScript LOCK = new LuaScript(read("lock.lua"));
    /** Renews or releases a lock. */
    static final LuaScript OWN_LOCK = new LuaScript(read("own-lock.lua"));

    private final byte[] text;
    private final byte[] digest;

    LuaScript(String source) {
        this.text = source.getBytes(StandardCharsets.UTF_8);
        this.digest = digest(text);
    }

    /** Calls this script. */
    <T> Mono<T> run(
            RedisConnection link,
            Supplier<CommandOutput<String, byte[], T>> output,
            List<String> keys,
            Consumer<CommandArgs<String, byte[]>> values) {
        return link.send(() -> command(CommandType.EVALSHA, digest, output.get(), keys, values))
                .onErrorResume(
                        RedisNoScriptException.class,
                        unknown -> link.send(() -> command(CommandType.EVAL, text, output.get(), keys, values)));
    }

    /** Executes a transaction. Fails if one of its conditions is not met. */
    static Mono<Void> run(RedisConnection link, PlannedTransaction transaction) {
        return result(link.send(() -> call(transaction)), link, transaction);
    }

    /** The command that calls the script by its digest. */
    static AsyncCommand<String, byte[], Long> call(PlannedTransaction transaction) {
        Call call = Call.of(transaction);
        return call.command(CommandType.EVALSHA, call.script.digest);
    }

    /** The result of a {@link #call}, or of a second call with the text of the script if the server did not know it. */
    static Mono<Void> result(Mono<Long> reply, RedisConnection link, PlannedTransaction transaction) {
        return transaction.check(reply.onErrorResume(RedisNoScriptException.class, unknown -> {
            Call call = Call.of(transaction);
            return link.send(() -> call.command(CommandType.EVAL, call.script.text));
        }));
    }

    /** The fastest script that can execute a transaction, and the arguments in the form that this script takes. */
    private record Call(LuaScript script, List<String> keys, Consumer<CommandArgs<String, byte[]>> values) {

        static Call of(PlannedTransaction transaction) {
            if (transaction.isSingleSet()) {
                return new Call(SET, transaction.keys(), transaction.writes().get(0)::addAlone);
            }
            return transaction.isFencedSet()
                    ? new Call(FENCED_SET, transaction.keys(), transaction::addFenced)
                    : new Call(TRANSACT, transaction.keys(), transaction::addArguments);
        }

        AsyncCommand<String, byte[], Long> command(CommandType type, byte[] digestOrText) {
            return LuaScript.command(type, digestOrText, new IntegerOutput<>(RedisConnection.CODEC), keys, values);
        }
    }

    private static <T> AsyncCommand<String, byte[], T> command(
            CommandType type,
            byte[] script,
            CommandOutput<String, byte[], T> output,
            List<String> keys,
            Consumer<CommandArgs<String, byte[]>> values) {
        CommandArgs<String, byte[]> arguments = new CommandArgs<>(RedisConnection.CODEC)
                .add(script)
                .add(keys.size())
                .addKeys(keys);
        values.accept(arguments);
        return RedisConnection.command(type, output, arguments);
    }

    /** Scripts cannot call each other. */
    static String withTransact(String file) {
        return "local function transact(KEYS, ARGV)\n" + read("transact.lua") + "\nend\n" + read(file);
    }

    static String read(String file) {
        try (InputStream stream = LuaScript.class.getResourceAsStream(file)) {
            return new String(Objects.requireNonNull(stream, file).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] digest(byte[] text) {
        try {
            byte[] sha1 = MessageDigest.getInstance("SHA-1").digest(text);
            return HexFormat.of().formatHex(sha1).getBytes(StandardCharsets.US_ASCII);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-1", e);
        }
    }
}
