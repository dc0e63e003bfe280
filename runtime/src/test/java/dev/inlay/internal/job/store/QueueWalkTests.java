package dev.inlay.internal.job.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobListing.Listed;
import dev.inlay.internal.job.store.JobListing.Place;
import dev.inlay.internal.job.store.JobListing.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

class QueueWalkTests {

    private final List<Listed> queue = new ArrayList<>();
    private Runnable afterRead = () -> {};

    private final JobListing listing = new JobListing() {
        @Override
        public Mono<List<Listed>> inQueue(String name, Place from, int limit, boolean withData) {
            return Mono.fromSupplier(() -> queue.stream()
                            .dropWhile(job -> from.time() != null && job.at().isBefore(from.time()))
                            .skip(from.skipped())
                            .limit(limit)
                            .toList())
                    .doOnNext(_ -> afterRead.run());
        }

        @Override
        public Mono<List<String>> queues(String prefix) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Mono<List<Listed>> inQueues(String prefix, int limit, boolean withData) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Mono<List<Listed>> withPrefix(String prefix, int limit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Mono<Long> count(String name, int limit) {
            throw new UnsupportedOperationException();
        }
    };

    private void fill(int count, int jobsPerTime) {
        IntStream.range(0, count)
                .mapToObj(i -> new Listed(
                        new Trigger("job-" + i, 0, new QueueTarget.Application("default", "shop"), null, null, 0),
                        "queue",
                        Instant.ofEpochSecond(i / jobsPerTime),
                        ListedData.NONE))
                .forEach(queue::add);
    }

    private List<Step> walk(Place from) {
        return listing.walk("queue", from, 1, false).collectList().block();
    }

    private static List<String> keys(List<Listed> jobs) {
        return jobs.stream().map(job -> job.trigger().key()).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 600, 3000})
    void a_job_that_stays_is_read_once_while_others_leave(int jobsPerTime) {
        fill(3000, jobsPerTime);
        Random random = new Random(jobsPerTime);
        afterRead = () -> {
            queue.removeFirst();
            queue.removeIf(_ -> random.nextInt(30) == 0);
        };

        List<String> read = keys(walk(Place.FIRST).stream().map(Step::job).toList());

        assertThat(queue).isNotEmpty();
        assertThat(keys(queue)).isSubsetOf(read);
        assertThat(read).doesNotHaveDuplicates();
    }

    @Test
    void the_next_page_begins_with_the_next_job_after_the_last_one_has_left() {
        fill(3, 1);
        Place afterFirst = walk(Place.FIRST).getFirst().next();
        assertThat(walk(afterFirst)).map(Step::job).isEqualTo(queue.subList(1, 3));

        queue.removeFirst();

        assertThat(walk(afterFirst)).map(Step::job).isEqualTo(queue);
    }

    @Test
    void the_next_page_has_each_job_with_the_same_time_after_earlier_ones_have_left() {
        fill(3000, 3000);
        Place afterHalf = walk(Place.FIRST).get(1499).next();
        List<Listed> rest = List.copyOf(queue.subList(1500, 3000));

        queue.subList(0, 100).clear();
        assertThat(walk(afterHalf)).map(Step::job).isEqualTo(rest);

        queue.subList(0, 1400).clear();
        assertThat(walk(afterHalf)).map(Step::job).isEqualTo(rest);
    }
}
