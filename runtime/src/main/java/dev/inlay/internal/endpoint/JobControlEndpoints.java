package dev.inlay.internal.endpoint;

import static dev.inlay.internal.endpoint.JobControlResponses.list;
import static dev.inlay.internal.endpoint.JobControlResponses.object;
import static dev.inlay.internal.endpoint.JobControlResponses.runs;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.job.control.JobInspection;
import dev.inlay.internal.job.control.JobSearch;
import dev.inlay.internal.job.control.RunQuery;
import dev.inlay.job.JobClient;
import dev.inlay.message.InvokeResponse;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** An addition to Dapr's API: the methods, pauses and runs of jobs. The routes begin with {@code jobs}, so the same API rules apply. */
final class JobControlEndpoints implements HttpBlock {

    /** The dash keeps these routes apart from those of a job. */
    private static final String ALL = "v1.0-alpha1/jobs/-";

    private static final String ONE = "v1.0-alpha1/jobs/{name}";
    static final int DEFAULT_LIMIT = 20;

    private final ApiBackend backend;

    JobControlEndpoints(ApiBackend backend) {
        this.backend = backend;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                route(
                        "ListJobMethods",
                        "GET",
                        ALL + "/methods",
                        call -> list("methods", jobs().methods(), JobControlResponses::writeMethod)),
                route(
                        "ListPausedJobs",
                        "GET",
                        ALL + "/paused",
                        call -> list("paused", jobs().paused(), JsonGenerator::writeString)),
                route("SummarizeJobs", "GET", ALL + "/summary", this::summarize),
                route(
                        "ListConcurrencyKeys",
                        "GET",
                        ALL + "/concurrency-keys",
                        call -> KeyBacklogEndpoint.answer(inspection(), call)),
                route("SearchJobs", "GET", ALL + "/search", this::search),
                route("SearchTasks", "GET", ALL + "/tasks", call -> TaskSearchEndpoints.search(jobs(), call)),
                route("CountTasks", "GET", ALL + "/tasks/count", call -> TaskSearchEndpoints.count(jobs(), call)),
                route(
                        "ListRunningJobs",
                        "GET",
                        ALL + "/running",
                        call -> runs(inspection().running(limit(call)))),
                route(
                        "CancelJobRun",
                        "POST",
                        ALL + "/running/{id}/cancel",
                        call -> found(inspection().cancelRun(call.parameter("id")))),
                route("GetJobStatus", "GET", ONE + "/status", this::status),
                route("ListJobRuns", "GET", ONE + "/runs", call -> runs(jobs().runs(name(call), limit(call)))),
                route(
                        "ListFailedJobRuns",
                        "GET",
                        ONE + "/failed-runs",
                        call -> runs(jobs().failedRuns(name(call), limit(call)))),
                route(
                        "PauseJob",
                        "POST",
                        ONE + "/pause",
                        call -> jobs().pause(name(call)).thenReturn(Responses.NO_CONTENT)),
                route(
                        "ResumeJob",
                        "POST",
                        ONE + "/resume",
                        call -> jobs().resume(name(call)).thenReturn(Responses.NO_CONTENT)),
                route("RunJob", "POST", ONE + "/run", call -> found(jobs().runNow(name(call)))),
                route("CancelJob", "POST", ONE + "/cancel", call -> found(jobs().cancel(name(call)))));
    }

    private static Route route(
            String name, String verb, String pattern, Function<ApiCall, Mono<InvokeResponse>> answer) {
        return Route.of(name, verb, pattern, call -> {
            call.request().body().release();
            return answer.apply(call);
        });
    }

    private JobClient jobs() {
        return backend.client(JobClient.class);
    }

    private static String name(ApiCall call) {
        return call.parameter("name");
    }

    private static int limit(ApiCall call) {
        return limit(call, RunQuery.MAX_LIMIT);
    }

    private static int limit(ApiCall call, int max) {
        int limit = call.limit(DEFAULT_LIMIT);
        if (limit > max) {
            throw InlayException.of(CommonError.BAD_REQUEST, "limit is " + limit + " (expected: at most " + max + ")");
        }
        return limit;
    }

    private Mono<InvokeResponse> status(ApiCall call) {
        return jobs().status(name(call))
                .map(status -> object(status, JobControlResponses::writeStatus))
                .defaultIfEmpty(Responses.NO_CONTENT);
    }

    private static Mono<InvokeResponse> found(Mono<Boolean> change) {
        return change.map(result -> object(result, (json, found) -> json.writeBooleanField("found", found)));
    }

    private JobInspection inspection() {
        return backend.client(JobInspection.class);
    }

    private Mono<InvokeResponse> summarize(ApiCall call) {
        String method = text(call, "method");
        return list(
                "methods",
                method.isEmpty()
                        ? inspection().summaries()
                        : inspection().summary(method).flux(),
                JobControlResponses::writeSummary);
    }

    private Mono<InvokeResponse> search(ApiCall call) {
        JobSearch.Kind kind = switch (text(call, "kind")) {
            case "" -> JobSearch.Kind.ALL;
            case "named" -> JobSearch.Kind.NAMED;
            case "recurring" -> JobSearch.Kind.RECURRING;
            default ->
                throw InlayException.of(
                        CommonError.BAD_REQUEST, "kind is unknown (expected: named, recurring or none)");
        };
        return inspection()
                .search(new JobSearch(
                        kind, text(call, "prefix"), text(call, "pageToken"), limit(call, JobSearch.MAX_LIMIT)))
                .map(page -> object(page, JobControlResponses::writePage));
    }

    static String text(ApiCall call, String parameter) {
        return Objects.requireNonNullElse(call.query(parameter), "");
    }
}
