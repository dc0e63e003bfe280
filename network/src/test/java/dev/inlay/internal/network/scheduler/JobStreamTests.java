package dev.inlay.internal.network.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.job.model.ExtraFields;
import dev.inlay.internal.job.trigger.TriggerClaim;
import dev.inlay.internal.schedule.JobHandlers;
import dev.inlay.internal.schedule.JobNotFoundException;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequest;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestResultStatus;
import dev.inlay.protocol.internal.scheduler.WatchJobsResponse;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class JobStreamTests {

    /** A scheduler with an endless backlog, which sends what the stream asks for. */
    private static final class Backlog extends ClientCall<WatchJobsRequest, WatchJobsResponse> {

        private static final WatchJobsResponse JOB = WatchJobsResponse.newBuilder()
                .setData(Any.newBuilder().setValue(ByteString.copyFrom(new byte[1000])))
                .build();

        private @Nullable Listener<WatchJobsResponse> stream;
        private final List<WatchJobsRequest> sent = new ArrayList<>();
        private int requested;

        void sendRequested() {
            for (int i = 0; requested > 0 && i < 100; i++) {
                requested--;
                Objects.requireNonNull(stream).onMessage(JOB);
            }
        }

        @Override
        public void start(Listener<WatchJobsResponse> listener, Metadata headers) {
            stream = listener;
        }

        @Override
        public void request(int messages) {
            requested += messages;
        }

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(WatchJobsRequest message) {
            sent.add(message);
        }
    }

    private final Backlog backlog = new Backlog();
    private final List<Sinks.Empty<Void>> deliveries = new ArrayList<>();
    private final List<TriggerClaim> claims = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();

    private Disposable open() {
        JobHandlers handlers = new JobHandlers();
        handlers.onFailedTrigger(key -> failed.add(key.name()));
        handlers.startJobs(job -> {
            Sinks.Empty<Void> end = Sinks.empty();
            deliveries.add(end);
            return Mono.deferContextual(context -> {
                claims.add(context.get(TriggerClaim.class));
                return end.asMono();
            });
        });
        Channel scheduler = new Channel() {
            @Override
            @SuppressWarnings("unchecked")
            public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
                return (ClientCall<Q, A>) backlog;
            }

            @Override
            public String authority() {
                return "scheduler";
            }
        };
        TriggerLog log = new TriggerLog(TimeSource.system());
        return JobStream.open(scheduler, WatchJobsRequest.getDefaultInstance(), handlers, log, 2500, () -> {})
                .onErrorComplete()
                .subscribe();
    }

    @Test
    void aJobThatArrivesAfterTheEndOfTheStreamIsLeftToAnotherOne() {
        open().dispose();

        backlog.sendRequested();

        assertThat(deliveries).isEmpty();
    }

    @Test
    void aRunLosesItsClaimWhenTheConnectionBreaks() {
        open();
        backlog.sendRequested();
        CompletableFuture<Void> lost = claims.get(0).lost().toFuture();
        assertThat(lost).isNotDone();

        Objects.requireNonNull(backlog.stream).onClose(Status.UNAVAILABLE, new Metadata());

        assertThat(lost).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void noJobIsReadWhileThoseInProgressHaveTooManyBytes() {
        open();

        backlog.sendRequested();
        assertThat(deliveries).hasSize(3);

        deliveries.get(0).tryEmitEmpty();
        deliveries.get(1).tryEmitError(new IllegalStateException("no"));
        backlog.sendRequested();
        assertThat(deliveries).hasSize(5);
    }

    @Test
    void status404IsASuccessForSchedulersThatDoNotOfferTheJobToOthers() {
        open();
        backlog.sendRequested();

        deliveries.get(0).tryEmitError(new JobNotFoundException());

        assertThat(backlog.sent).last().extracting(WatchJobsRequest::getResult).satisfies(result -> {
            assertThat(result.getStatus()).isEqualTo(WatchJobsRequestResultStatus.SUCCESS);
            assertThat(ExtraFields.outcome(result)).isEqualTo(TriggerOutcome.NOT_FOUND);
        });
    }

    @Test
    void onlyTheFailureOfALastAttemptIsLoggedAndReported() {
        open();
        WatchJobsResponse.Builder last = WatchJobsResponse.newBuilder().setName("last");
        ExtraFields.markLastAttempt(last);
        ExtraFields.markRetry(last);
        ClientCall.Listener<WatchJobsResponse> stream = Objects.requireNonNull(backlog.stream);
        stream.onMessage(WatchJobsResponse.newBuilder().setName("first").build());
        stream.onMessage(last.build());

        try (LogLines log = new LogLines("dev.inlay.internal")) {
            deliveries.forEach(delivery -> delivery.tryEmitError(new IllegalStateException("out of paper")));

            assertThat(log.at(Level.ERROR))
                    .filteredOn(line -> line.endsWith("out of paper"))
                    .singleElement()
                    .asString()
                    .startsWith("Job 'last' has failed in its last attempt")
                    .contains("docs/jobs.md#failed-triggers");
        }
        assertThat(failed).containsExactly("last");
    }
}
