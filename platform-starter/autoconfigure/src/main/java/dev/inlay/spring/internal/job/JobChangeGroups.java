package dev.inlay.spring.internal.job;

import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.job.client.JobOutbox;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.outbox.StoredEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lets the changes of different jobs share a commit of the scheduler, although they have one key in the outbox. */
public final class JobChangeGroups {

    /** In the metadata of a change that is in order only with the changes of its own job. */
    private static final String ORDER_BY_JOB = "inlay-order-by-job";

    private JobChangeGroups() {}

    public static PublishRequest orderedByJob(PublishRequest change) {
        Map<String, String> metadata = new HashMap<>(change.metadata());
        metadata.put(ORDER_BY_JOB, "true");
        return new PublishRequest(
                change.pubsub(), change.topic(), change.data(), change.contentType(), metadata, MessageHeaders.empty());
    }

    /** Splits the events of one key into consecutive groups. Those of a group may be sent at the same time. */
    public static List<List<StoredEvent>> of(List<StoredEvent> events) {
        List<List<StoredEvent>> groups = new ArrayList<>();
        Set<String> jobs = new HashSet<>();
        for (StoredEvent event : events) {
            PublishRequest change = event.request();
            boolean mayShare = change.pubsub().equals(JobChanges.DESTINATION)
                    && change.metadata().containsKey(ORDER_BY_JOB)
                    && !change.topic().equals(JobOutbox.ANY_JOB);
            if (!mayShare || jobs.isEmpty() || jobs.contains(change.topic())) {
                groups.add(new ArrayList<>());
                jobs.clear();
            }
            groups.get(groups.size() - 1).add(event);
            if (mayShare) {
                jobs.add(change.topic());
            }
        }
        return groups;
    }
}
