package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.contract.ContractReader;
import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Reads the stored arguments and results of a method, which other code may have written. An empty stamp stands for none. Thread-safe.
 *
 * @param contract null if this application does not declare the method
 */
public record SignatureReader(Signature signature, @Nullable ContractReader contract) {

    public static SignatureReader undeclared(Signature signature) {
        return new SignatureReader(signature, null);
    }

    /** @param what the stored value, as the subject of a sentence */
    public static StuckException stall(String what, NotUnderstoodException cause) {
        return new StuckException(
                StuckReason.MISMATCH,
                what + " would be misread, because " + cause.reason() + " (cure: " + cause.cure() + ")");
    }

    /** Waits while the history of the contract is being read. */
    static <T> @Nullable T await(Mono<T> reading) {
        return BlockingCalls.await(reading, "a read of a stored value", "the thread of a workflow");
    }

    /** To be stored beside what this code writes.  */
    public String stamp() {
        return contract == null ? "" : contract.stamp();
    }

    /** Null if there is nothing to check. */
    private @Nullable ContractReader contractFor(String stamp) {
        return contract == null || contract.stamp().equals(stamp) ? null : contract;
    }

    /** Emits the input as this code would have written it. Fails with {@link NotUnderstoodException}. */
    public Mono<String> bind(String stamp, String input) {
        ContractReader reader = contractFor(stamp);
        List<byte[]> stored = reader == null ? null : split(reader, stamp, input);
        if (reader == null || stored == null) {
            return Mono.just(input);
        }
        return stamp.isEmpty()
                ? reader.arguments(null, stored).thenReturn(input)
                : reader.arguments(stamp, stored).map(reader::withDefaults).map(Signature::join);
    }

    /** One argument is stored bare, so only the writer's parameters tell a list of arguments from an argument that is a list. Null if it is no list. */
    private static @Nullable List<byte[]> split(ContractReader reader, String stamp, String input) {
        byte[] json = input.getBytes(StandardCharsets.UTF_8);
        if (json.length == 0) {
            return List.of();
        }
        try {
            return reader.argumentCount(stamp) > 1 ? JsonText.elements(json) : List.of(json);
        } catch (CodecException reportedWhenItIsDecoded) {
            return null;
        }
    }

    /**
     * May block.
     *
     * @throws NotUnderstoodException if they would be misread
     * @throws CodecException if they do not fit
     */
    public @Nullable Object[] readArguments(String stamp, String input, JsonCodec codec) {
        return signature.readArguments(
                contractFor(stamp) == null ? input : Objects.requireNonNull(await(bind(stamp, input))), codec);
    }

    /** Whether {@link #readArguments} would succeed. Reports no wait, because the caller has other code to try. May block. */
    public boolean canRead(String stamp, String input, JsonCodec codec) {
        ContractReader reader = stamp.isEmpty() ? null : contractFor(stamp);
        List<byte[]> stored = reader == null ? null : split(reader, stamp, input);
        if (reader != null && stored != null && Boolean.FALSE.equals(await(reader.understands(stamp, stored)))) {
            return false;
        }
        try {
            readArguments(stamp, input, codec);
            return true;
        } catch (CodecException | NotUnderstoodException e) {
            return false;
        }
    }

    /** As {@link #readArguments}. */
    public @Nullable Object readResult(String stamp, String json, JsonCodec codec) {
        ContractReader reader = signature.hasResult() ? contractFor(stamp) : null;
        if (reader != null) {
            await(reader.value(stamp.isEmpty() ? null : stamp, json.getBytes(StandardCharsets.UTF_8)));
        }
        return signature.readResult(json, codec);
    }
}
