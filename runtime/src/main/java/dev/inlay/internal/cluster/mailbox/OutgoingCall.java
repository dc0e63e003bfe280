package dev.inlay.internal.cluster.mailbox;

import dev.inlay.app.NoResponseException;
import java.util.function.LongPredicate;
import reactor.core.publisher.FluxSink;

/** A call that waits for its response, with what is known of its request. Belongs to the worker of the mailbox. */
final class OutgoingCall {

    final FluxSink<byte[]> responses;

    /** The row with the end of the request; 0 until there is an attempt to write it. */
    long sequence;

    /** Whether that row was inserted more than once. The recipient may then have taken one copy, although another is still there. */
    boolean mayHaveCopies;

    OutgoingCall(FluxSink<byte[]> responses) {
        this.responses = responses;
    }

    /** @param isWithdrawn whether the row with a sequence has certainly not been taken */
    void fail(String reason, LongPredicate isWithdrawn) {
        boolean isUnseen = sequence == 0 || (!mayHaveCopies && isWithdrawn.test(sequence));
        responses.error(new NoResponseException(reason, !isUnseen, null));
    }
}
