package dev.inlay.spring.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.job.client.JobOutbox;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.outbox.StoredEvent;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JobChangeGroupsTests {

    /** A topic that begins with a minus is that of a change in the order of all calls. */
    private static String groups(String... topics) {
        List<StoredEvent> events = Stream.of(topics)
                .map(topic -> {
                    PublishRequest change = new PublishRequest(
                            JobChanges.DESTINATION, topic, new byte[0], "", Map.of(), MessageHeaders.empty());
                    return new StoredEvent(
                            0, "jobs", topic.startsWith("-") ? change : JobChangeGroups.orderedByJob(change));
                })
                .toList();
        return JobChangeGroups.of(events).stream()
                .map(group ->
                        group.stream().map(event -> event.request().topic()).toList())
                .toList()
                .toString();
    }

    @Test
    void aChangeWaitsForTheEarlierOneOfItsJob() {
        assertThat(groups("a", "b", "a", "b", "c")).isEqualTo("[[a, b], [a, b, c]]");
    }

    @Test
    void nothingOvertakesTheDeletionOfAPrefixOrAChangeInStrictOrder() {
        assertThat(groups("a", JobOutbox.ANY_JOB, "b", "-c", "-d", "e", "f"))
                .isEqualTo("[[a], [jobs], [b], [-c], [-d], [e, f]]");
    }
}
