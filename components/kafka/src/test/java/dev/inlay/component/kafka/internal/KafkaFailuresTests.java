package dev.inlay.component.kafka.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.component.Outages;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class KafkaFailuresTests {

    @Test
    void a_timeout_is_an_outage_and_a_rejected_record_is_not() {
        KafkaFailures failures = new KafkaFailures("kafka:9092");

        assertThat(Outages.caused(failures.of(new TimeoutException("no leader"))))
                .isTrue();
        assertThat(Outages.caused(failures.of(new RecordTooLargeException("2 MB"))))
                .isFalse();
    }
}
