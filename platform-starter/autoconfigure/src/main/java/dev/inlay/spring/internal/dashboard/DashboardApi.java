package dev.inlay.spring.internal.dashboard;

import dev.inlay.InlayRuntime;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.internal.endpoint.DashboardRoutes;
import dev.inlay.internal.host.ProcessName;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.message.MessageTooLargeException;
import dev.inlay.spring.internal.outbox.Outbox;
import dev.inlay.spring.internal.outbox.OutboxLifecycle;
import dev.inlay.spring.internal.report.Finding;
import dev.inlay.spring.internal.report.MemberReport;
import dev.inlay.spring.internal.report.StrandedWork;
import dev.inlay.spring.internal.report.UndeliveredMessages;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Answers the requests of the dashboard in this process: a part of the runtime's API, and what only the starter knows. Thread-safe. */
public final class DashboardApi {

    public static final String MEMBERS = "/members";
    public static final String STATUS = "/status";
    private static final String OUTBOX = "/outbox";
    private static final String STRANDED = "/stranded-work";

    /** The overview asks every few seconds, and the search makes a query for each method that has tasks. */
    private static final Duration STRANDED_MAX_AGE = Duration.ofSeconds(10);

    /** In Base64, that is within the dashboard's limit. */
    private static final int MAX_ANSWER = 5 << 20;

    private static final int MAX_UNDELIVERED = 500;

    private final ProcessName instance = new ProcessName();
    private final InlayRuntime runtime;
    private final @Nullable OutboxLifecycle outboxes;
    private final Function<InvokeRequest, Mono<InvokeResponse>> api;

    private final Mono<List<Finding>> withoutCode;

    public record Answer(int status, byte[] body) {}

    /** @param withCommands whether it also answers all requests of {@code inlay workflow} and {@code inlay jobs} */
    public DashboardApi(
            InlayRuntime runtime, @Nullable OutboxLifecycle outboxes, boolean withCommands, TimeSource time) {
        this.runtime = runtime;
        this.outboxes = outboxes;
        this.api = new DashboardRoutes(ManagedRuntime.of(runtime).api(() -> {}), withCommands, time)::answer;
        this.withoutCode = Flux.defer(() -> new StrandedWork(runtime).withoutCode())
                .collectList()
                .cache(STRANDED_MAX_AGE, time.scheduler());
    }

    /** @param path the path and the query, encoded */
    public Mono<Answer> send(String method, String path, byte[] body) {
        if (path.startsWith(OUTBOX + "/") && (method.equals("POST") || method.equals("DELETE"))) {
            return json(changeUndelivered(method.equals("POST"), path.substring(OUTBOX.length() + 1)));
        }
        return switch (method.equals("GET") ? path : "") {
            case MEMBERS -> json(Mono.fromSupplier(this::members));
            case STATUS -> json(Mono.fromSupplier(this::status));
            case STRANDED -> json(withoutCode.map(this::stranded));
            case OUTBOX -> json(listUndelivered());
            default -> sendToRuntime(method, path, body);
        };
    }

    public Map<String, Object> members() {
        return new MemberReport(runtime).read().values();
    }

    /** What this instance knows of the cluster and the outbox, without a query. */
    public Map<String, Object> status() {
        Map<String, Object> status = new HashMap<>();
        ClusterStatus cluster = ManagedRuntime.of(runtime).clusterStatus();
        status.put(
                "warnings",
                Stream.of(
                                ManagedRuntime.of(runtime).secondInstanceWarning(),
                                cluster == null ? null : cluster.problem(),
                                cluster == null ? null : cluster.warning())
                        .filter(Objects::nonNull)
                        .toList());
        status.put("instance", instance.get());
        status.put("members", members());
        outbox().ifPresent(outbox -> status.put(
                "outbox",
                Map.of(
                        "waiting",
                        outbox.waiting(),
                        "lagSeconds",
                        outbox.lag().toSeconds(),
                        "rejected",
                        outbox.rejected(),
                        "problem",
                        Objects.requireNonNullElse(outbox.problem(), ""))));
        return status;
    }

    private Map<String, List<Finding>> stranded(List<Finding> withoutCode) {
        return Map.of(
                "findings",
                Stream.concat(withoutCode.stream(), new StrandedWork(runtime).unreadable().stream())
                        .toList());
    }

    private Optional<Outbox> outbox() {
        return outboxes == null ? Optional.empty() : outboxes.outbox().findFirst();
    }

    private Mono<UndeliveredMessages> undelivered() {
        return Mono.defer(() -> Mono.justOrEmpty(outbox().map(outbox -> outbox.client(UndeliveredMessages.class))));
    }

    private Mono<Map<String, List<Map<String, Object>>>> listUndelivered() {
        return undelivered()
                .flatMapMany(UndeliveredMessages::list)
                .take(MAX_UNDELIVERED)
                .map(message -> Map.<String, Object>of(
                        "id", message.id(),
                        "destination", message.destination(),
                        "topic", message.topic(),
                        "key", message.key(),
                        "created", message.created().toString(),
                        "reason", message.reason(),
                        "isDeadLetter", message.isDeadLetter()))
                .collectList()
                .map(messages -> Map.of("messages", messages));
    }

    private Mono<Map<String, Boolean>> changeUndelivered(boolean isRedelivery, String id) {
        return undelivered()
                .flatMap(messages -> isRedelivery ? messages.redeliver(id) : messages.discard(id))
                .defaultIfEmpty(false)
                .map(isFound -> Map.of("found", isFound));
    }

    private static Mono<Answer> json(Mono<?> content) {
        return content.map(value -> new Answer(200, JsonCodec.standard().encode(value)))
                .onErrorResume(error ->
                        Mono.just(new Answer(500, ErrorMessages.of(error).getBytes(StandardCharsets.UTF_8))));
    }

    private Mono<Answer> sendToRuntime(String method, String path, byte[] body) {
        String[] parts = path.split("\\?", 2);
        InvokeRequest request = new InvokeRequest(
                runtime.app().appId(),
                method,
                parts[0],
                parts.length > 1 ? parts[1] : "",
                MessageHeaders.builder().add("content-type", "application/json").build(),
                MessageBody.of(body));
        return api.apply(request)
                .flatMap(response -> response.body()
                        .toBytes(MAX_ANSWER)
                        .defaultIfEmpty(new byte[0])
                        .map(answer -> new Answer(response.status(), answer))
                        .onErrorReturn(
                                MessageTooLargeException.class,
                                new Answer(
                                        502,
                                        ("the answer has more than " + (MAX_ANSWER >> 20) + " MiB")
                                                .getBytes(StandardCharsets.UTF_8))));
    }
}
