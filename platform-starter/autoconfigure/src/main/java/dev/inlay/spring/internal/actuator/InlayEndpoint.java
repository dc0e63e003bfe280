package dev.inlay.spring.internal.actuator;

import dev.inlay.InlayRuntime;
import dev.inlay.error.InlayException;
import dev.inlay.internal.actor.ActorRuntimeStatus;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.job.client.RawJobClient;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.internal.pubsub.SubscriptionStatus;
import dev.inlay.spring.internal.report.MemberReport;
import dev.inlay.spring.internal.report.ReportFields;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import reactor.core.publisher.Mono;

/**
 * Reports members, actors, subscriptions and jobs. It shows names and numbers only: metadata, data and error messages can contain
 * secrets. The report consists of maps and text, so that the application's JSON settings do not change it.
 */
@Endpoint(id = InlayEndpoint.ID)
public final class InlayEndpoint {

    static final String ID = "inlay";

    private static final Logger LOG = LoggerFactory.getLogger(InlayEndpoint.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final String SECOND_INSTANCE =
            "Another instance of this application runs actors and jobs without a cluster. Set inlay.cluster.store in all of them.";

    private final InlayRuntime runtime;
    private final TimeSource time;

    /** @param next null if only the scheduler of the control plane knows it */
    private record JobTime(
            String name,
            @Nullable String schedule,
            @Nullable Instant next) {}

    public InlayEndpoint(InlayRuntime runtime, TimeSource time) {
        this.runtime = runtime;
        this.time = time;
    }

    /** The report. A broker or scheduler that is unavailable only affects its own section. */
    @ReadOperation
    public Mono<Map<String, Object>> report() {
        return Mono.zip(
                subscriptions(),
                jobs(),
                (subscriptions, jobs) -> new ReportFields()
                        .with("appId", runtime.app().appId())
                        .with(
                                "warning",
                                ManagedRuntime.of(runtime).secondInstanceWarning() == null ? null : SECOND_INSTANCE)
                        .with("members", new MemberReport(runtime).read())
                        .with("actors", actors())
                        .with("subscriptions", subscriptions)
                        .with("jobs", jobs)
                        .values());
    }

    private ReportFields actors() {
        RawActorClient actors = runtime.client(RawActorClient.class);
        ActorRuntimeStatus status = actors.status();
        Map<String, Long> stuck = actors.stuckTurns().stream()
                .collect(Collectors.groupingBy(turn -> turn.actor().type(), Collectors.counting()));
        return ReportFields.section(
                        status.activeActors().entrySet(),
                        type -> new ReportFields()
                                .with("type", type.getKey())
                                .with("active", type.getValue())
                                .with("stuck", stuck.getOrDefault(type.getKey(), 0L)))
                .with("ready", status.isHostReady());
    }

    private Mono<ReportFields> subscriptions() {
        return Mono.defer(runtime.client(RawTopicClient.class)::subscriptions)
                .timeout(TIMEOUT, time.scheduler())
                .onErrorResume(error -> {
                    LOG.debug("The events of the subscriptions could not be counted", error);
                    return Mono.just(runtime.client(RawPublishClient.class).subscriptions().stream()
                            .map(subscription -> new SubscriptionStatus(subscription, null, null))
                            .toList());
                })
                .map(all -> ReportFields.section(all, InlayEndpoint::subscription));
    }

    private static ReportFields subscription(SubscriptionStatus status) {
        String deadLetterTopic = status.subscription().deadLetterTopic();
        return new ReportFields()
                .with("pubsub", status.subscription().pubsub())
                .with("topic", status.subscription().topic())
                .with("waiting", status.waiting())
                .with("deadLetterTopic", deadLetterTopic.isEmpty() ? null : deadLetterTopic)
                .with("deadLetters", status.deadLetters());
    }

    private Mono<ReportFields> jobs() {
        RawJobClient jobs = runtime.client(RawJobClient.class);
        return Mono.defer(() -> {
                    Instant now = time.now();
                    return jobs.list()
                            .filter(job -> !job.key().name().equals(ReservedJobs.REGISTRY))
                            .map(job -> new JobTime(job.key().name(), job.schedule(), jobs.nextTime(job)))
                            .collect(() -> new NextJobs(now), NextJobs::add);
                })
                .map(NextJobs::section)
                .timeout(TIMEOUT, time.scheduler())
                .onErrorResume(error -> {
                    LOG.debug("The jobs could not be listed", error);
                    String code =
                            error instanceof InlayException known ? known.code().code() : "UNAVAILABLE";
                    return Mono.just(new ReportFields().with("error", code));
                });
    }

    /** Counts all jobs, and keeps those that are triggered first. */
    private static final class NextJobs {

        private final TreeSet<JobTime> first =
                new TreeSet<>(Comparator.comparing((JobTime job) -> job.next() == null ? Instant.MAX : job.next())
                        .thenComparing(JobTime::name));
        private final Instant now;
        private int total;
        private int timed;
        private int due;

        NextJobs(Instant now) {
            this.now = now;
        }

        void add(JobTime job) {
            total++;
            Instant next = job.next();
            if (next != null) {
                timed++;
                due += next.isAfter(now) ? 0 : 1;
            }
            first.add(job);
            if (first.size() > ReportFields.MAX_ITEMS) {
                first.pollLast();
            }
        }

        ReportFields section() {
            return ReportFields.section(
                            first,
                            job -> new ReportFields()
                                    .with("name", job.name())
                                    .with("schedule", job.schedule())
                                    .with(
                                            "nextTime",
                                            job.next() == null
                                                    ? null
                                                    : job.next().toString()))
                    .with("total", total)
                    .with("due", timed == 0 && total > 0 ? null : due);
        }
    }
}
