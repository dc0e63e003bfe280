package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.viewer.Viewer;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.job.model.TaskNames;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Asks one application for background work that has failed or is late. */
record WorkChecks(ApplicationApi api, Texts texts, Viewer viewer, String app, Instant now) {

    static final Duration LATE = Duration.ofMinutes(1);

    /** A failed workflow may be kept for ever. */
    private static final Duration RECENT = Duration.ofDays(7);

    private static final int MAX_WORKFLOWS = 100;
    private static final long LARGE_BACKLOG = 1000;

    /**
     * @param unchecked what could not be read, and why
     * @param scopes which checks have covered only one of several instances
     */
    record Result(List<Problem> problems, List<String> unchecked, List<String> scopes) {

        static final Result NONE = new Result(List.of(), List.of(), List.of());

        static Result of(Problem problem) {
            return new Result(List.of(problem), List.of(), List.of());
        }

        static Result notChecked(String reason) {
            return new Result(List.of(), List.of(reason), List.of());
        }

        Result plus(Result other) {
            return new Result(
                    Stream.concat(problems.stream(), other.problems.stream()).toList(),
                    Stream.concat(unchecked.stream(), other.unchecked.stream())
                            .distinct()
                            .toList(),
                    Stream.concat(scopes.stream(), other.scopes.stream()).toList());
        }
    }

    Mono<Result> run() {
        List<InstanceState> instances = api.instances(viewer, app);
        List<Flux<Result>> checks = new ArrayList<>();
        if (api.api().isSingleApplication()) {
            checks.add(reads().status().map(this::ofInstance).flux());
            checks.add(strandedWork().map(Result::of));
        }
        checks.addAll(new JobChecks(new JobApi(api, viewer, app), texts, now).all());
        checks.add(stuckTurns(instances).map(Result::of));
        if (reads().hasWorker()) {
            // In this order, a runtime that would ignore indexOnly fails at the queues, and scans nothing.
            checks.add(Flux.concat(queues(), workflows("STALLED", Instant.MIN), workflows("FAILED", now.minus(RECENT)))
                    .map(Result::of));
        }
        if (!Topics.subscribers(instances).isEmpty()) {
            checks.add(reads().subscriptions().map(this::ofSubscription));
        }
        if (instances.stream().allMatch(state -> state.metadata() == null)) {
            checks.add(Flux.just(Result.notChecked(
                    app + " has not sent its metadata, so its workflows, subscriptions and actors are unknown.")));
        }
        return Flux.fromIterable(checks)
                .concatMap(check -> check.onErrorResume(error -> Mono.just(ofError(error))))
                .reduce(Result.NONE, Result::plus);
    }

    private WorkReads reads() {
        return new WorkReads(api, viewer, app);
    }

    private Result ofError(Throwable error) {
        if (error instanceof ApplicationApi.MissingRouteException) {
            return Result.notChecked(
                    app + " runs Dapr's sidecar or an older Inlay, or its API rules deny some routes.");
        }
        return FailedReads.lacksScheduler(error) ? Result.NONE : Result.notChecked(app + ": " + error.getMessage());
    }

    private Flux<Problem> strandedWork() {
        return api.get(viewer, app, "/stranded-work")
                .flatMapIterable(answer -> answer.path("findings"))
                .map(finding -> new Problem(
                        finding.path("problem").asText(),
                        "Cure: " + finding.path("cure").asText() + ".",
                        linkOf(
                                finding.path("kind").asText(),
                                finding.path("name").asText())));
    }

    private String linkOf(String kind, String name) {
        return switch (kind) {
            case "TASKS" ->
                Links.to(JobListPage.PATH, "app", app, "view", "waiting", "text", TaskNames.PREFIX + name + ":");
            case "JOBS" -> Links.to(JobListPage.PATH, "app", app, "view", "waiting", "text", name.replace("*", ""));
            case "DORMANT_SCHEDULE" -> JobPage.link(app, ReservedJobs.DORMANT_PREFIX + name);
            case "WORKFLOWS" -> Links.to(WorkflowListPage.PATH, "app", app, "name", name);
            default -> "/applications/" + Links.encode(app);
        };
    }

    private Flux<Problem> stuckTurns(List<InstanceState> instances) {
        return Flux.fromIterable(ApplicationPage.actors(instances))
                .filter(type -> type.stuck() > 0)
                .map(type -> new Problem(
                        app + " has " + texts.count(type.stuck(), "stuck actor"),
                        "Calls of " + type.type() + " do not end.",
                        Links.to("/actors", "app", app, "type", type.type())));
    }

    private Flux<Problem> workflows(String status, Instant since) {
        return api.get(
                        viewer,
                        app,
                        Links.to(
                                WorkflowApi.SEARCH,
                                "indexOnly",
                                "true",
                                "status",
                                status,
                                "limit",
                                Integer.toString(MAX_WORKFLOWS)))
                .flatMapIterable(answer -> answer.path("instances"))
                .filter(workflow ->
                        Instant.parse(workflow.path("updatedAt").asText()).isAfter(since))
                .collectList()
                .filter(found -> !found.isEmpty())
                .map(found -> new Problem(
                        app + " has " + (found.size() == MAX_WORKFLOWS ? "at least " : "")
                                + texts.count(found.size(), texts.words(status) + " workflow"),
                        "The newest has the id "
                                + Excerpts.ofName(
                                        found.get(0).path("instanceId").asText() + " ("
                                                + found.get(0).path("name").asText() + ")"),
                        Links.to(WorkflowListPage.PATH, "app", app, "status", status)))
                .flux();
    }

    private Flux<Problem> queues() {
        return reads().queues()
                .filter(queue -> Objects.requireNonNullElse(queue.waiting(), 0L) >= LARGE_BACKLOG)
                .map(queue -> new Problem(
                        app + " has a backlog of workflows",
                        queue.waiting() + " wait in the queue " + queue.name(),
                        Links.to(QueuePage.PATH, "app", app)));
    }

    private Result ofSubscription(JsonNode subscription) {
        String topic = subscription.path("topic").asText();
        long dead = subscription.path("deadLetters").asLong();
        long waiting = subscription.path("waiting").asLong();
        List<Problem> problems = new ArrayList<>();
        if (dead > 0) {
            problems.add(new Problem(
                    app + " has " + texts.count(dead, "dead letter"), "The topic is " + topic, TopicPage.PATH));
        }
        if (waiting >= LARGE_BACKLOG) {
            problems.add(new Problem(
                    app + " has a backlog of events", waiting + " wait in the topic " + topic, TopicPage.PATH));
        }
        boolean isUncounted = subscription.path("countFailed").asBoolean()
                || (!subscription.path("deadLetterTopic").asText().isEmpty() && !subscription.has("deadLetters"));
        return new Result(
                problems,
                isUncounted
                        ? List.of(app + ": the broker has not counted the dead letters of the topic " + topic + ".")
                        : List.of(),
                List.of());
    }

    /** The members of a cluster do not tell each other their problems. */
    private Result ofInstance(JsonNode status) {
        String instance = WorkReads.instanceOf(status);
        List<String> reasons = new ArrayList<>(reads().warningsOf(status));
        if (reasons.isEmpty() && !status.at("/members/hasLease").asBoolean(true)) {
            reasons.add("The instance has no lease in the cluster.");
        }
        Stream<Problem> unhealthy = reasons.stream()
                .map(reason -> new Problem(
                        "An instance of " + app + " is unhealthy",
                        instance + ": " + reason,
                        "/applications/" + Links.encode(app)));
        return new Result(
                Stream.concat(unhealthy, ofOutbox(status.path("outbox")).stream())
                        .toList(),
                List.of(),
                status.at("/members/total").asInt() > 1
                        ? List.of("Health, stuck actors and errors of the outbox are those of " + instance
                                + " only. The other checks cover all instances.")
                        : List.of());
    }

    private List<Problem> ofOutbox(JsonNode outbox) {
        List<Problem> problems = new ArrayList<>();
        Duration lag = Duration.ofSeconds(outbox.path("lagSeconds").asLong());
        String problem = outbox.path("problem").asText();
        if (lag.compareTo(LATE) > 0 || !problem.isEmpty()) {
            problems.add(new Problem(
                    "The outbox of " + app + " is behind",
                    problem.isEmpty()
                            ? "Its oldest event has waited for " + texts.span(lag.toMillis()) + ". Waiting: "
                                    + outbox.path("waiting").asLong()
                            : problem,
                    OutboxPage.PATH));
        }
        if (outbox.path("rejected").asLong() > 0) {
            problems.add(new Problem(
                    "The outbox of " + app + " has "
                            + texts.count(outbox.path("rejected").asLong(), "undelivered message"),
                    "A broker has rejected events, or a workflow has refused a start or a signal.",
                    OutboxPage.PATH));
        }
        return problems;
    }
}
