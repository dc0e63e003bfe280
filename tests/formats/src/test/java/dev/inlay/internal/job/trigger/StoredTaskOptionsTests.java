package dev.inlay.internal.job.trigger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.formats.Fixture;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.job.OnDuplicate;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What is stored for concurrency keys and for the choice for a duplicate. */
class StoredTaskOptionsTests {

    private static final QueueTarget.Method METHOD =
            new QueueTarget.Application("default", "shop").taskMethod("Mails.send");

    private static String entry(String name) throws IOException {
        return new Fixture("after-29c4e4d7/task-options.txt").entry(name);
    }

    @Test
    void aTaskKeepsItsOptionsAndItsQueue() throws IOException {
        String key = TaskNames.concurrencyKey("Café #1");

        assertThat(EnvelopeCodec.decodeBeginning(entry("type")).onDuplicate()).isEqualTo(OnDuplicate.RUN_AGAIN);
        assertThat(EnvelopeCodec.decodeBeginning(entry("type")).concurrencyKey())
                .isEqualTo(key);
        assertThat(QueueNames.parked(METHOD.withKey(key))).isEqualTo(entry("queue"));
    }

    @Test
    void theReservationsAreReadUnlessALaterReleaseHasWrittenThem() throws IOException {
        String key = SchedulerDocuments.KEYS + METHOD;

        assertThat(SchedulerDocuments.decode(key, entry(key), ConcurrencyKeys.Holders.class)
                        .running())
                .isEqualTo(Map.of(7L, Map.of("north", 2, "version", 1)));
        assertThatThrownBy(() -> SchedulerDocuments.decode(key, "{\"version\":99}", ConcurrencyKeys.Holders.class))
                .isInstanceOf(NewerFormatException.class);
    }

    @Test
    void theOfferOfAnEarlierReleaseHasTheDefaultLimitForEachKey() throws IOException {
        assertThat(SchedulerDocuments.decode("methods", entry("offer"), MethodOffer.class))
                .isEqualTo(new MethodOffer("Mails.send", List.of(), true, 4, 2, 0));
    }
}
