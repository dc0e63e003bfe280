package dev.inlay.internal.job.run;

import dev.inlay.codec.CodecException;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.contract.ContractReader;
import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.UndeliveredException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Checks the data of a method's jobs against the contract, before they use up anything.
 *
 * @param reader null for a method without data
 * @param isCall whether the data are the list of a task's arguments, instead of one value
 */
record StoredArguments(@Nullable ContractReader reader, boolean isCall) {

    /** Emits the data as this version of the method would have stored them. Declines the trigger if the method would misread them. */
    Mono<byte[]> read(JobData data) {
        byte[] body = JobMessages.body(data);
        String stamp = EnvelopeCodec.decodeBeginning(data.type()).stamp();
        if (reader == null || body.length == 0 || reader.stamp().equals(stamp)) {
            return Mono.just(body);
        }
        Mono<byte[]> checked =
                isCall ? bind(reader, stamp, body) : reader.value(null, body).thenReturn(body);
        return checked.onErrorMap(NotUnderstoodException.class, UndeliveredException::notUnderstood);
    }

    private static Mono<byte[]> bind(ContractReader reader, @Nullable String stamp, byte[] body) {
        List<byte[]> stored;
        try {
            stored = JsonText.elements(body);
        } catch (CodecException noList) {
            // No version has written that, so the attempt fails.
            return Mono.just(body);
        }
        return reader.arguments(stamp, stored).map(reader::withDefaults).map(JsonText::list);
    }

    /** The type of the data of a new task. */
    @Nullable String stamp() {
        return reader == null || !isCall ? null : reader.stamp();
    }
}
