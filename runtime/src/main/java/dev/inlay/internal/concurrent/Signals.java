package dev.inlay.internal.concurrent;

import dev.inlay.internal.time.ApplicationCode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.MonoSink;

/** Completes subscribers that share a queue. */
final class Signals {

    private static final Logger LOG = LoggerFactory.getLogger(Signals.class);

    private Signals() {}

    /** Never throws: a faulty subscriber must not leave the others of its queue waiting. */
    static void complete(MonoSink<Void> sink, @Nullable Throwable failure) {
        try {
            ApplicationCode.signal(sink, failure == null ? sink::success : () -> sink.error(failure));
        } catch (RuntimeException | Error e) {
            LOG.warn("The subscriber of a queued operation has failed", e);
        }
    }
}
